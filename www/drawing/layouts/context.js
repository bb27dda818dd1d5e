// The contract of the stage's layouts. A layout receives a Space, chooses the boxes of the tiles, creates a Context,
// and adds parts to the context's scene.

import { CLIENT_BASE } from "../../core/types.js";
import { SceneBuilder } from "../scene.js";
import { STAGE, TEXT } from "../sizes.js";
import { canSeatClients, clientColumn, clientRows } from "./clients.js";

/**
 * @import { Callout, Part, Picture } from "../../../crates/web/types/picture.js"
 * @import { Frame, NextAction, Playground, Selection, Descriptor } from "../../core/types.js"
 * @import { Point, Rect } from "../geometry.js"
 * @import { Target } from "../scene.js"
 * @import { ClientBox } from "./clients.js"
 */

/**
 * @typedef {object} Input one step, and the reader's focus
 * @property {Frame} frame
 * @property {Picture} figure in the chosen view
 * @property {Pick<Descriptor, "title" | "period" | "letter" | "operations" | "timers" | "names">} descriptor
 * @property {import("../../locale/keys.js").Translate} t
 * @property {string} language
 * @property {(id: number) => {short: string, period: number} | null | undefined} labelOf the default label of a message
 * @property {boolean} isManual no time passes by itself
 * @property {NextAction | null} next the action to highlight
 * @property {boolean} [isPlaying] steps follow each other quickly, so labels should stay in place
 * @property {boolean} [isStill] no other step is shown, so no space is kept for one
 * @property {boolean} [isInteractive]
 * @property {boolean} [showsIdleClients]
 * @property {boolean} [hidesIdleNodes] a node that takes no part in the run gets no lane
 * @property {Selection} [selection]
 * @property {Target | null} [hover]
 * @property {number[]} [blamed] the nodes at which a design fails, in place of the figure's
 * @property {((context: Context) => void) | null} [overlay] adds the marks that a panel asks for
 * @property {any} [data] the result of the layout's `query`
 * @property {any} [state] the `state` of the last clicked target of type "state", such as an open fold
 *
 * @typedef {Input & ReturnType<typeof dimensionsOf> & {callouts: Callout[], measurer: import("../text.js").TextMeasurer}} Space
 *
 * @typedef {Rect & {lines?: number, isFlat?: boolean}} TileBox `lines` is the number of lines for parts; a flat card has
 *   its status beside its name
 * @typedef {{nowMs: number, flights: import("../flights.js").Flight[]}} Moment
 *
 * @typedef {object} Placement
 * @property {number} em the font size
 * @property {TileBox[]} tiles by tile; the first boxes are those of the nodes
 * @property {ClientBox[]} [clients] in place of the default boxes
 * @property {Rect} [bounds] in place of the default bounds
 * @property {boolean} [isAbridged] cards lack parts that a larger stage would show
 *
 * @typedef {object} Output
 * @property {SceneBuilder} scene
 * @property {number} small the font size of labels and cells
 * @property {((scene: SceneBuilder, moment: Moment) => void)[]} moving functions that add shapes to each animation frame
 * @property {{text: string, mood?: "bad" | "ok", leads: boolean}} [verdict] a result about all runs of the figure's text, for
 *   the caption; it `leads` if the step says less
 * @property {Dragging} [dragging] set if a drag moves a node or client, instead of cutting links
 * @typedef {Space & Placement & Output} Context
 *
 * @typedef {object} Dragging
 * @property {(endpoint: number, point: Point) => number} siteAt the site that a drop would move to; -1 for none
 * @property {(endpoint: number, point: Point) => import("../scene.js").Group[]} preview
 *
 * @typedef {object} Query the open run, for a layout that needs more than the frame
 * @property {Playground} playground
 * @property {Frame} frame
 * @property {import("../figure.js").View} [view]
 * @property {string} language
 * @property {boolean} isNarrow
 * @property {number} [focus] the node that is hovered or selected
 * @property {(name: string, load: () => Promise<unknown>) => unknown} [fetchCode] loads code once, and then lays out again
 * @property {() => boolean} [mustYield] true if the frame's time is over; the next frame then repeats the query
 *
 * @typedef {object} Layout
 * @property {(space: Space) => Context | null} layout pure; null if no variant fits
 * @property {(query: Query) => unknown} [query] reads further data from the core, before the layout
 * @property {() => Promise<unknown>} [prepare] fetches the part of the core that `query` needs
 */

/** The font sizes to try, relative to the stage's base size. */
const FONT_SCALES = [1.12, 1, 0.93, 0.86, 0.8];

/**
 * @template {Part["kind"]} Kind
 * @param {{parts: Part[]}} owner a figure or a tile
 * @param {Kind} kind
 */
export const partsOf = ({ parts }, kind) =>
  /** @type {Extract<Part, {kind: Kind}>[]} */ (parts.filter((part) => part.kind === kind));

/** @template {Part["kind"]} Kind @param {{parts: Part[]}} owner @param {Kind} kind */
export const partOf = (owner, kind) => partsOf(owner, kind).at(0);

/** @type {(bounds: Rect, height: number) => Rect} */
export const withoutTop = (bounds, height) => ({ ...bounds, y: bounds.y + height, h: bounds.h - height });

/** @param {Input} input @param {{width: number, height: number}} size */
function dimensionsOf({ frame, figure }, { width, height }) {
  const { slide, reference } = STAGE;
  const [count, isNarrow] = [frame.nodes.length, width < STAGE.narrowBelow];
  const isSlide = width >= slide.width && height >= slide.height && count <= slide.nodes;
  const minFontSize = isSlide ? slide.minFontSize : TEXT.minSize;
  const scaled = reference.fontSize * Math.min(width / reference.width, height / reference.height);
  const base = isNarrow ? STAGE.narrowFontSize : Math.min(STAGE.maxFontSize, scaled);
  const sizes = FONT_SCALES.slice(Number(isNarrow)).map((scale) =>
    Math.max(minFontSize, Math.round(base * scale * 2) / 2),
  );
  const { clients, bounds } = (isNarrow ? clientRows : clientColumn)(frame.clients.length, width, height);
  const canSeat = canSeatClients(frame, width, height);
  const hasBanner = partOf(figure, "track") && bounds.h > STAGE.banner.minStageHeight;
  const h = isNarrow || count > 8 ? STAGE.banner.compactHeight : STAGE.banner.height;
  const banner = hasBanner ? { ...bounds, ...(canSeat && { x: STAGE.margin, w: width - 2 * STAGE.margin }), h } : null;
  return {
    width,
    height,
    /** The number of nodes. */
    count,
    isNarrow,
    minFontSize,
    /** Largest first. */
    fontSizes: [...new Set(sizes)],
    /** The default boxes: a column on the left, or rows at the bottom of a narrow stage. */
    clients,
    /** True if the stage is large enough for clients to stand beside their nodes. */
    canSeat,
    /** The box of the banner that shows the figure's track (its sequence of stages), if it has one. */
    banner,
    /** The area that remains for the nodes. */
    bounds: banner ? withoutTop(bounds, h + STAGE.banner.gap) : bounds,
  };
}

/** @type {(input: Input, size: {width: number, height: number}, measurer: Space["measurer"]) => Space} */
export const spaceOf = (input, size, measurer) => ({
  ...input,
  ...dimensionsOf(input, size),
  callouts: input.figure.callouts.filter(({ language }) => language === input.language),
  measurer,
});

/** Starts a scene in which labels keep off the tiles and clients. @param {Space} space @param {Placement} placement @returns {Context} */
export function createContext(space, placement) {
  const scene = new SceneBuilder(space, space.measurer);
  const small = Math.max(space.minFontSize, Math.round(placement.em * STAGE.smallFontEm));
  const clients = placement.clients ?? space.clients;
  for (const box of [...placement.tiles, ...clients, space.banner]) if (box) scene.placer.reserve(box);
  return { ...space, ...placement, clients, scene, small, moving: [] };
}

/**
 * Returns the box of a port: a tile's box, or a client's box if `port` is at least `CLIENT_BASE`.
 * @type {(boxes: {tiles: Rect[], clients: Rect[]}, port: number) => Rect}
 */
export const boxOf = ({ tiles, clients }, port) => (port >= CLIENT_BASE ? clients[port - CLIENT_BASE] : tiles[port]);

/**
 * Returns the port (tile index or client id) that represents a node or client as a whole. For a node with one tile per
 * role, this is the first role in use, since unused roles are not drawn.
 * @type {(context: Pick<Context, "figure" | "tiles">, endpoint: number) => number}
 */
export const homePort = ({ figure, tiles }, endpoint) =>
  Math.max(
    endpoint,
    figure.tiles.findIndex(({ node, isUnused }, tile) => node === endpoint && !isUnused && tiles[tile]),
  );

/** @type {(context: Context, endpoint: number) => Rect} */
export const homeBox = (context, endpoint) => boxOf(context, homePort(context, endpoint));

/** How a node is highlighted. @param {Input} input @param {number} node */
export function focusOf({ frame: { last }, figure, selection, hover, blamed = figure.blamed, next, isPlaying }, node) {
  return {
    isSelected: selection?.type === "node" && selection.node === node,
    isHovered: hover?.type === "node" && hover.node === node,
    /** The last action happened at the node. */
    isTouched: !isPlaying && last.touched === node,
    /** An action that applies to all nodes (`everyone`) has just changed this node. */
    isChanged: figure.changed.includes(node),
    isBlamed: blamed.includes(node),
    /** A timer of the node fires next. */
    isNext: next?.node === node,
  };
}
