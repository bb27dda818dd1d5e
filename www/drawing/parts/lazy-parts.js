// The parts of a figure that the first picture does not have. index.js loads them on demand.

import { addCutBadges } from "./cut-badges.js";
import { addGroups } from "./groups.js";
import { partitionLines } from "./partition-lines.js";
import { addTable } from "./table.js";
import { addBanner, addTrack } from "./track.js";

export default { addBanner, addCutBadges, addGroups, addTable, addTrack, partitionLines };
