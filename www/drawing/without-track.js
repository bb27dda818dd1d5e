// A figure without its strip of phases. The strip follows the latest request, and distracts from a run's outcome.

/** @import { Part, Picture } from "../../crates/web/types/picture.js" */

/** @template {{step: number | null}} T @param {T} item @returns {T} */
const unnumbered = (item) => ({ ...item, step: null });

/** @param {Part} part @returns {Part} */
const withoutNumbers = (part) => (part.kind === "table" ? { ...part, rows: part.rows.map(unnumbered) } : part);

/**
 * Returns the figure without its track (the strip of protocol phases) and without the step numbers that refer to the
 * track.
 * @param {Picture} figure @returns {Picture}
 */
export const withoutTrack = (figure) => ({
  ...figure,
  parts: figure.parts.filter(({ kind }) => kind !== "track"),
  tiles: figure.tiles.map((tile) => ({ ...tile, parts: tile.parts.map(withoutNumbers) })),
  kinds: figure.kinds.map(unnumbered),
  traces: figure.traces.map(unnumbered),
});
