// The figure of a frame, ready to be drawn: the protocol's own, or else one of the nodes' cards.

/**
 * @typedef {import("../../src/page/types.js").Part} Part
 * @typedef {import("../../src/page/types.js").Cell} Cell
 * @typedef {import("../../src/page/types.js").Tile} Tile
 * @typedef {import("../../src/page/types.js").Figure} Figure
 * @typedef {import("../core/types.js").Frame} Frame
 * @typedef {"figure" | "circle" | "lanes"} View
 */

/** With more nodes than this, all are dots. */
export const CARDS_MAX = 24;

/**
 * @param {Frame} frame
 * @param {View} [view]
 * @param {() => typeof import("./parts.js").default | null | undefined} [partsCode] asked for only if it is needed
 * @returns {Figure}
 */
export function figureOf({ figure, nodes }, view, partsCode) {
  if (!figure?.tiles.length) {
    const code = nodes.length <= CARDS_MAX && partsCode?.();
    const tiles = code ? nodes.map(code.tileOf) : [];
    const none = {
      tiers: [],
      parts: [],
      routes: [],
      arrows: [],
      requests: [],
      background: [],
      bystanders: [],
      byzantine: [],
      commands: [],
      isDesign: false,
      isDeclared: false,
    };
    figure = { arrangement: "circle", tiles, summary: "", ...none };
  }
  if (
    !view ||
    view === "figure" ||
    figure.tiles.length === 0 ||
    nodes.length > CARDS_MAX ||
    view === figure.arrangement
  )
    return figure;
  const tiles = nodes.map((_, node) => ({
    ...figure.tiles[node],
    tier: 0,
    parts: figure.tiles.flatMap((tile) => (tile.node === node ? tile.parts : [])),
  }));
  return { ...figure, arrangement: view, tiles, routes: [], parts: [] };
}

/** The figure's part of a kind. @param {{parts: Part[]}} holder @param {Part["kind"]} kind */
export const partOfKind = ({ parts }, kind) => parts.find((part) => part.kind === kind);

/** The heights on a card, in em. */
export const HEIGHTS = Object.freeze({ edge: 0.35, title: 1.7, status: 1.35, line: 2.02 });

/** The lines that a part wants. @param {Part} part */
const linesOf = ({ kind, size }) => (kind === "table" ? size : 1);

/**
 * The most lines that a tile wants. A tally that does not name its nodes needs none. One that counts nothing yet has
 * its line, so that no card moves when it begins.
 * @param {Tile[]} tiles
 */
export const linesWanted = (tiles) =>
  Math.max(
    0,
    ...tiles.map(({ parts }) =>
      parts.reduce((sum, part) => sum + (isAnonymous(part) && part.size > 0 ? 0 : linesOf(part)), 0),
    ),
  );

/** @param {Part} part */
const isAnonymous = ({ kind, name }) => kind === "tally" && name === "";

/**
 * The parts that get lines of their own, where a card has only so many. Tables shrink first, then a tally moves
 * beside the status, then parts are left out from the end.
 * @param {Tile} tile
 * @param {number} most
 */
export function partsWithin({ parts }, most) {
  const shown = parts.filter((part) => !isAnonymous(part)).map((part) => ({ part, lines: linesOf(part) }));
  while (shown.reduce((sum, { lines }) => sum + lines, 0) > Math.max(0, most)) {
    const [long, tally] = [shown.find(({ lines }) => lines > 1), shown.findIndex(({ part }) => part.kind === "tally")];
    if (long && long.lines > 2) long.lines--;
    else if (tally >= 0) shown.splice(tally, 1);
    else if (long) long.lines--;
    else shown.pop();
  }
  return shown;
}

/** @typedef {{em: number, lines: number, isFlat?: boolean}} CardSize -1 lines: no status either. A flat card has its
 *   status beside its name. */

/** The least width of a flat card, in em. */
export const FLAT_WIDTH = 16;

/** @param {CardSize} size */
export const headHeight = ({ em, lines, isFlat }) =>
  (2 * HEIGHTS.edge + HEIGHTS.title + (lines < 0 || isFlat ? 0 : HEIGHTS.status)) * em;

/**
 * The height of a card. Empty parts at its end take no room.
 * @param {Tile | null} tile null for the highest that a card may get
 * @param {CardSize} size
 */
export function cardHeight(tile, size) {
  const { em, lines } = size;
  const shown = tile ? partsWithin(tile, lines) : [];
  while (shown.at(-1)?.part.cells.length === 0 && shown.at(-1)?.part.kind !== "table") {
    const { kind, size } = shown[shown.length - 1].part;
    if (kind === "tally" && size > 0) break;
    shown.pop();
  }
  const used = tile ? shown.reduce((sum, part) => sum + part.lines, 0) : Math.max(0, lines);
  return Math.round(headHeight(size) + (used * HEIGHTS.line + (used > 0 ? (size.isFlat ? 0.6 : 0.3) : 0)) * em);
}

/**
 * Of a role that a node does not play, only a small place is kept. The head of a lane may be as small, and is none.
 * @param {number} width
 * @param {{em: number, plot?: object}} layout
 */
export const isPlaceholder = (width, { em, plot }) => width < 4 * em && !plot;

/** True if a tile's node stands in another tier too. @param {Figure} figure @param {Tile} tile */
export const hasTwin = ({ tiles }, { node, tier }) => tiles.some((other) => other.node === node && other.tier !== tier);

/** True if a tile is drawn as the leader's. @param {Tile} tile @param {import("../core/types.js").NodeState} node */
export const isLeader = ({ leads }, { status, view }) => status !== "down" && (leads ?? view.shape === "double");

/** The ink that goes with the colour of each period, from the first. */
const INKS = /** @type {const} */ (["client", "append", "ok", "vote", "client", "append", "vote"]);

/** The ink of a tally or a group; undefined if its members have no colour. @param {Cell[]} cells */
export const inkOfMembers = (cells) => INKS[((cells[0]?.colour ?? 0) - 1) % INKS.length];
