// The figure in the page: its picture, and over it the elements that pointers, keys and screen readers use.

import { canvasText } from "../../drawing/backends/canvas.js";
import { SvgView } from "../../drawing/backends/svg-view.js";
import { inflate } from "../../drawing/geometry.js";
import { bandsScene } from "../../drawing/layouts/bands/bands.js";
import { faultNames } from "../../drawing/layouts/bands/faults.js";
import { bandsGrid, clockMs, faultsIn, minHeightOf } from "../../drawing/layouts/bands/grid.js";
import { activeBeside } from "../../lib/dom.js";
import { withValue } from "../../ui/components.js";
import { html, live, render } from "../../ui/html.js";
import "../../ui/more-icons.js";
import { addPartition, drag, offerCall, onKey, timeAt } from "./editing.js";
import { callName, outcome, runSummary, valueNamesOf } from "./words.js";

/** @typedef {import("../../drawing/geometry.js").Rect} Rect */
/** @typedef {import("./editing.js").Layout} Layout */
/** @typedef {import("./page.js").BandsPage} BandsPage */

/** The minimum width of a handle, in pixels. */
const GRIP = 26;

/** @param {Rect} rect */
const at = ({ x, y, w, h }) => `left:${x}px;top:${y}px;width:${w}px;height:${h}px`;

/** @param {Rect} rect */
const grabbable = (rect) => inflate(rect, Math.max(0, GRIP - rect.w) / 2, 2);

/** @param {HTMLElement} host @param {BandsPage} page */
export function createFigure(host, page) {
  const view = new SvgView();
  view.element.classList.add("picture");
  function show() {
    if (page.isEmpty || host.clientWidth === 0) return;
    const hadFocus = host.contains(activeBeside(host));
    const { figure, playback, language } = page;
    if (figure.measured) host.style.minHeight = `${minHeightOf(figure, host.clientWidth)}px`;
    const grid = bandsGrid(figure, { width: host.clientWidth, height: host.clientHeight });
    const valueNames = valueNamesOf(page);
    view.show(
      bandsScene({ figure, grid, nowMs: playback.simMs, t: page.t.bind(page), valueNames }, canvasText(language)),
    );
    const layout = { ...grid, view };
    host.classList.toggle("wide", layout.isWide);
    host.style.fontSize = `${layout.fontSize}px`;
    const runs = layout.panels.map((_, index) => runControls(page, layout, index, valueNames));
    render([view.element, stripControls(page, layout), runs, scrubber(page, layout)], host);
    // The focused operation has been removed from the script.
    if (hadFocus && !host.contains(activeBeside(host)))
      /** @type {HTMLElement | null} */ (host.querySelector("[data-handle]"))?.focus({ preventScroll: true });
  }
  page.on(["change", "edit"], show);
  // A comparison sets its own height, which a `ResizeObserver` callback must not do, so its redraw is deferred.
  new ResizeObserver(() => (page.figure?.measured ? page.changed() : show())).observe(host);
}

/**
 * @param {BandsPage} page
 * @param {Layout} layout
 * @param {import("./editing.js").Handle} handle
 * @param {{box: Rect, name: string, ms: number, text: string, rows?: Rect[]}} what
 */
function slider(page, layout, handle, { box, name, ms, text, rows }) {
  const keys = page.t(typeof handle === "number" ? "bands.keys.call" : "bands.keys.partition");
  const id = typeof handle === "number" ? handle : (handle.end ?? page.figure.faults[handle.fault].kind);
  return html`
    <div class="handle" data-handle=${id} role="slider" tabindex="0" .style=${at(box)} title=${`${name} · ${text}`}
      aria-label=${name} aria-description=${keys} aria-valuemin="0" aria-valuemax=${page.figure.endMs}
      aria-valuenow=${ms} aria-valuetext=${text}
      @pointerdown=${(/** @type {PointerEvent} */ event) => drag(page, event, handle, layout, rows)}
      @keydown=${(/** @type {KeyboardEvent} */ event) => onKey(page, event, handle)}></div>`;
}

/** @param {BandsPage} page @param {Layout} layout */
function stripControls(page, layout) {
  const { faults, replicas, endMs } = page.figure;
  if (faults.length > 0 || replicas.length === 1) return faults.map((_, index) => faultControls(page, layout, index));
  // A click triggered from the keyboard has no pointer position.
  const add = (/** @type {MouseEvent} */ click) =>
    addPartition(page, click.detail > 0 ? timeAt(layout, click) : endMs / 2);
  return html`
    <button type="button" class="add-area" data-handle="none" aria-label=${page.t("bands.addPartition")}
      .style=${at(layout.strip)} @click=${add}></button>`;
}

/** @param {BandsPage} page @param {Layout} layout @param {number} fault its index */
function faultControls(page, layout, fault) {
  const { kind, fromMs, toMs } = page.figure.faults[fault];
  const bar = grabbable(layout.during(layout.strips[fault], fromMs, toMs));
  // The handles of the ends move outwards, so that the middle of a short fault can still be grabbed.
  const inset = Math.min(GRIP / 2, (bar.w - GRIP) / 2);
  /** @type {(end: "from" | "to", x: number, ms: number) => unknown} */
  const grip = (end, x, ms) =>
    slider(
      page,
      layout,
      { fault, end },
      {
        box: { ...bar, x, w: Math.min(GRIP, layout.width - x) },
        name: page.t(kind === "partition" ? `bands.say.${end}` : `compare.say.${end}`),
        ms,
        text: page.t("bar.ms", { ms: clockMs(page.figure, ms) }),
      },
    );
  return [
    slider(
      page,
      layout,
      { fault },
      {
        box: { ...bar, x: bar.x + inset, w: bar.w - 2 * inset },
        name: faultNames(page.t.bind(page), page.figure, page.figure.faults[fault])[0],
        ms: fromMs,
        text: page.t("bands.say.span", { from: clockMs(page.figure, fromMs), to: clockMs(page.figure, toMs) }),
      },
    ),
    grip("from", bar.x + inset - GRIP, fromMs),
    grip("to", bar.x + bar.w - inset, toMs),
  ];
}

/**
 * Returns the handles by which faults are dragged from one node to another.
 * @param {BandsPage} page @param {Layout} layout @param {number} run
 */
function placeControls(page, layout, run) {
  return faultsIn(page.figure, page.figure.panels[run]).map((fault, index) => {
    const places = page.placesOf(fault);
    const rows = layout.panels[run][places.rows];
    // Every row has an element, because a drag ends when its element is removed.
    return rows.map((row, place) => {
      const isTaken = places.taken.includes(place);
      return html`
        <div class=${isTaken && "handle cut-off"} .style=${isTaken ? at(grabbable(layout.during(row, fault.fromMs, fault.toMs))) : ""}
          @pointerdown=${(/** @type {PointerEvent} */ event) => drag(page, event, { fault: index, run }, layout, rows)}></div>`;
    });
  });
}

/** @param {BandsPage} page @param {Layout} layout @param {number} run @param {string[][]} valueNames */
function runControls(page, layout, run, valueNames) {
  const { calls, panels, endMs, takesRequests = true } = page.figure;
  const [panel, rows, { name, content }] = [panels[run], layout.panels[run], page.heading(run)];
  const heading = layout.isWide
    ? { ...rows.frame, w: rows.bounds.x - layout.nameWidth }
    : { ...rows.frame, h: rows.bounds.y - rows.frame.y + 4 };
  const tracks = rows.clients.map(
    (row, client) => html`
      <div class="add-area" data-client=${client} .style=${at(grabbable(row))}
        @click=${(/** @type {MouseEvent} */ click) => offerCall(page, click, client, timeAt(layout, click))}></div>`,
  );
  const operations = calls.map((call, index) => {
    const [{ client, atMs }, { sentMs, answeredMs }] = [call, panel.operations[index]];
    const [fromMs, toMs] =
      sentMs === null ? [atMs, atMs] : [sentMs, answeredMs ?? panel.operations[index].gaveUpMs ?? endMs];
    return slider(page, layout, index, {
      box: grabbable(layout.during(rows.clients[client], fromMs, toMs)),
      name: callName(page, call),
      ms: atMs,
      text: outcome(page, panel, index, valueNames),
      rows: rows.clients,
    });
  });
  return html`
    <section data-run=${panel.id} aria-label=${name}>
      <div class="run-name" .style=${at(heading)}>${content}</div>
      <p class="unseen">${runSummary(page, panel, valueNames)}</p>
      ${takesRequests && tracks}${placeControls(page, layout, run)}${operations}
    </section>`;
}

/** @param {BandsPage} page @param {Layout} layout */
function scrubber(page, { strip, height }) {
  const ms = Math.floor(page.playback.simMs);
  // The slider is wider than the time axis by half its thumb on each side, so that the thumb's centre marks the time.
  const box = { x: strip.x - 8, y: height - 24, w: strip.w + 16, h: 24 };
  return html`
    <input class="scrubber" type="range" min="0" max=${page.figure.endMs} step="5" .value=${live(String(ms))}
      .style=${at(box)} aria-label=${page.t("page.time")} aria-valuetext=${page.t("bar.ms", { ms: clockMs(page.figure, ms) })}
      @input=${withValue((value) => page.playback.seek(Number(value)))}>`;
}
