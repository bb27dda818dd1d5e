// The drawing code that any arrangement may need, but the first picture does not.

import { tileOf } from "./card-tile.js";
import { cutAt, cutShapes, drawCuts, healActions } from "./cuts.js";
import { dotLayout, drawPoints } from "./dots.js";
import { drawArrows } from "./draw-arrows.js";
import { drawClients } from "./draw-clients.js";
import { drawGroups, groupLabels } from "./draw-groups.js";
import { drawLog, drawTable, drawTrack } from "./draw-parts.js";
import { drawPlaceholder } from "./draw-placeholder.js";
import { drawQuorums } from "./draw-quorums.js";
import { seatClients } from "./seats.js";

export default {
  drawPlaceholder,
  tileOf,
  cutAt,
  cutShapes,
  drawCuts,
  healActions,
  drawArrows,
  drawClients,
  dotLayout,
  drawPoints,
  drawGroups,
  groupLabels,
  drawLog,
  drawTable,
  drawTrack,
  drawQuorums,
  seatClients,
};
