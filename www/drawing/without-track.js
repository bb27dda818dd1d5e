// A figure without its strip of phases. The strip follows the latest request, and distracts from a run's outcome.

/** @import { Part, Picture } from "../../crates/web/types/picture.js" */

/** @template {{step: number | null}} T @param {T} item @returns {T} */
const unnumbered = (item) => ({ ...item, step: null });

/** @param {Part} part @returns {Part} */
const withoutNumbers = (part) => (part.kind === "table" ? { ...part, rows: part.rows.map(unnumbered) } : part);

/** The numbers that refer to the strip go with it. @param {Picture} figure @returns {Picture} */
export const withoutTrack = (figure) => ({
  ...figure,
  parts: figure.parts.filter(({ kind }) => kind !== "track"),
  tiles: figure.tiles.map((tile) => ({ ...tile, parts: tile.parts.map(withoutNumbers) })),
  kinds: figure.kinds.map(unnumbered),
  traces: figure.traces.map(unnumbered),
});
