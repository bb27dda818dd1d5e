// The drawing code that any arrangement may need, but the first picture does not.

export { cutAt, cutShapes, drawCuts, healActions } from "./cuts.js";
export { dotLayout } from "./dots.js";
export { drawGroups, groupLabels } from "./draw-groups.js";
export { drawLog, drawTable, drawTrack } from "./draw-parts.js";
export { drawQuorums } from "./draw-quorums.js";
