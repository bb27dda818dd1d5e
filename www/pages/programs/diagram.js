// Time from left to right, a line for each node and client, and messages between them. An event takes one step,
// however much time passed before it, so that quick messages can be told apart.

import { h } from "../../lib/dom.js";
import { colourOfPeriod, readColours } from "../../lib/theme.js";
import { isClient } from "./recording.js";

/** @typedef {import("./run.js").OwnRun} OwnRun */

/** Events that are drawn; logs and words are not. */
const DRAWN = new Set(["say", "arrive", "lost", "copy", "crash", "exit", "start", "pause", "resume"]);
const STEP = 9;
const NAMES = 46;
/** Rows that are closer than this cannot all have a name. */
const NAME_HEIGHT = 11;
const PIXEL_RATIO_MAX = 3;
/** The events that are looked through for those that are drawn. */
const LOOKED_MAX = 20_000;

/**
 * @param {HTMLElement} host
 * @param {OwnRun} run
 */
export function createDiagram(host, run) {
  const canvas = h("canvas", { class: "diagram", role: "img" });
  host.append(canvas);
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
  let colours = readColours(host);
  /** The events that stand in the picture, by their numbers, from left to right. @type {number[]} */
  let columns = [];

  const draw = () => {
    const { width, height } = canvas.getBoundingClientRect();
    if (width < 1 || !run.recording.header) return;
    const ratio = Math.min(PIXEL_RATIO_MAX, devicePixelRatio || 1);
    canvas.width = Math.round(width * ratio);
    canvas.height = Math.round(height * ratio);
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    canvas.setAttribute("aria-label", run.t("programs.diagram"));
    const { recording, index } = run;
    const { events, ways } = recording;

    columns = [];
    const most = Math.floor((width - NAMES - 12) / STEP);
    for (let at = index - 1; at >= 0 && columns.length < most && index - at < LOOKED_MAX; at--) {
      if (DRAWN.has(events[at].do) && events[at].node !== "c0" && events[at].to !== "c0") columns.push(at);
    }
    columns.reverse();
    const places = new Map(columns.map((at, column) => [at, NAMES + 8 + column * STEP]));
    const asking = [...recording.now.clients].filter(([, { open, last }]) => open || last).map(([name]) => name);
    const names = [...recording.nodes, ...asking];
    const apart = height / names.length;
    const row = (/** @type {string | undefined} */ name) => (names.indexOf(name ?? "") + 0.5) * apart;

    context.font = "11px system-ui, sans-serif";
    context.textBaseline = "middle";
    const every = Math.ceil(NAME_HEIGHT / apart);
    for (const [place, name] of names.entries()) {
      context.fillStyle = colours.soft;
      const y = Math.max(NAME_HEIGHT / 2, row(name));
      if (place % every === 0) context.fillText(name.length > 7 ? `…${name.slice(-6)}` : name, 8, y, NAMES - 10);
      line(NAMES, row(name), width, row(name), colours.line, 1);
    }
    const drawn = new Set();
    for (const at of columns) {
      const event = events[at];
      const x = places.get(at) ?? 0;
      const { msg } = event;
      if (msg === undefined) {
        if (event.do !== "start") mark(x, row(event.node), event.do === "resume" ? colours.ok : colours.bad);
        continue;
      }
      const way = ways.get(msg);
      const said = run.bodyOf(msg);
      if (!way || !said || drawn.has(msg)) continue;
      drawn.add(msg);
      const [from, to] = [places.get(way.sent - 1) ?? NAMES, places.get(way.ended - 1) ?? width];
      const isLost = events[way.ended - 1]?.do === "lost";
      const term = said.body.term;
      const isNear = isClient(said.from) || isClient(said.to);
      const colour = isLost ? colours.bad : isNear ? colours.client : colours.ink;
      if (Number.isInteger(term)) line(from, row(said.from), to, row(said.to), colourOfPeriod(colours, term), 5);
      line(from, row(said.from), to, row(said.to), colour, 1.2, isLost);
      if (isLost) mark(to, row(said.to), colours.bad);
    }
  };

  /**
   * @param {number} x @param {number} y @param {number} toX @param {number} toY
   * @param {string} colour @param {number} width @param {boolean} [isBroken]
   */
  function line(x, y, toX, toY, colour, width, isBroken = false) {
    context.beginPath();
    context.moveTo(x, y);
    context.lineTo(toX, toY);
    context.strokeStyle = colour;
    context.lineWidth = width;
    context.setLineDash(isBroken ? [3, 3] : []);
    context.stroke();
    context.setLineDash([]);
  }

  /** @param {number} x @param {number} y @param {string} colour */
  function mark(x, y, colour) {
    line(x - 4, y - 4, x + 4, y + 4, colour, 2);
    line(x - 4, y + 4, x + 4, y - 4, colour, 2);
  }

  canvas.addEventListener("click", ({ clientX }) => {
    const column = Math.round((clientX - canvas.getBoundingClientRect().left - NAMES - 8) / STEP);
    const at = columns[Math.max(0, Math.min(columns.length - 1, column))];
    if (at !== undefined) run.seek(at + 1);
  });
  new ResizeObserver(draw).observe(canvas);
  for (const event of ["open", "moment", "heard", "language"]) run.on(event, () => !canvas.hidden && draw());
  run.on("theme", () => {
    colours = readColours(host);
    draw();
  });
}
