// The figure in the page: its picture, and over it the elements that pointers, keys and screen readers use.

import { canvasText } from "../../drawing/backends/canvas.js";
import { SvgView } from "../../drawing/backends/svg-view.js";
import { inflate } from "../../drawing/geometry.js";
import { bandsScene } from "../../drawing/layouts/bands/bands.js";
import { bandsGrid } from "../../drawing/layouts/bands/grid.js";
import { activeBeside } from "../../lib/dom.js";
import { icon, withValue } from "../../ui/components.js";
import { html, live, render } from "../../ui/html.js";
import "../../ui/more-icons.js";
import { addPartition, drag, offerCall, onKey, timeAt } from "./editing.js";
import { clientName, operationName, outcome, replicasSummary, valueName, wordsOf } from "./words.js";

/** @typedef {import("../../drawing/geometry.js").Rect} Rect */
/** @typedef {import("./editing.js").Layout} Layout */
/** @typedef {import("./page.js").FigurePage} FigurePage */

/** The minimum width of a handle, in pixels. */
const GRIP = 26;

/** @param {Rect} rect */
const at = ({ x, y, w, h }) => `left:${x}px;top:${y}px;width:${w}px;height:${h}px`;

/** @param {Rect} rect */
const grabbable = (rect) => inflate(rect, Math.max(0, GRIP - rect.w) / 2, 2);

/** @param {HTMLElement} host @param {FigurePage} page */
export function createFigure(host, page) {
  const view = new SvgView();
  view.element.classList.add("picture");
  function show() {
    if (page.isEmpty || host.clientWidth === 0) return;
    const hadFocus = host.contains(activeBeside(host));
    const { figure, playback, language } = page;
    const grid = bandsGrid(figure, { width: host.clientWidth, height: host.clientHeight });
    const valueNames = figure.values.map((_, value) => valueName(page, value));
    view.show(
      bandsScene({ figure, grid, nowMs: playback.simMs, t: page.t.bind(page), valueNames }, canvasText(language)),
    );
    const layout = { ...grid, view };
    host.classList.toggle("wide", layout.isWide);
    host.style.fontSize = `${layout.fontSize}px`;
    const runs = layout.panels.map((_, index) => runControls(page, layout, index));
    render([view.element, partitionControls(page, layout), runs, scrubber(page, layout)], host);
    // The focused operation has been removed from the script.
    if (hadFocus && !host.contains(activeBeside(host)))
      /** @type {HTMLElement | null} */ (host.querySelector("[data-handle]"))?.focus({ preventScroll: true });
  }
  page.on(["change", "edit"], show);
  new ResizeObserver(show).observe(host);
}

/**
 * @param {FigurePage} page
 * @param {Layout} layout
 * @param {import("./editing.js").Handle} handle
 * @param {{box: Rect, name: string, ms: number, text: string, rows?: Rect[]}} what
 */
function slider(page, layout, handle, { box, name, ms, text, rows }) {
  const keys = page.t(typeof handle === "number" ? "bands.keys.call" : "bands.keys.partition");
  return html`
    <div class="handle" data-handle=${handle} role="slider" tabindex="0" .style=${at(box)} title=${`${name} · ${text}`}
      aria-label=${name} aria-description=${keys} aria-valuemin="0" aria-valuemax=${page.figure.endMs}
      aria-valuenow=${ms} aria-valuetext=${text}
      @pointerdown=${(/** @type {PointerEvent} */ event) => drag(page, event, handle, layout, rows)}
      @keydown=${(/** @type {KeyboardEvent} */ event) => onKey(page, event, handle)}></div>`;
}

/** @param {FigurePage} page @param {Layout} layout */
function partitionControls(page, layout) {
  const { partition, replicas, endMs } = page.figure;
  if (!partition) {
    // A click by a key has no position.
    const add = (/** @type {MouseEvent} */ click) =>
      addPartition(page, click.detail > 0 ? timeAt(layout, click) : endMs / 2);
    return html`
      <button type="button" class="add-area" data-handle="none" aria-label=${page.t("bands.addPartition")}
        .style=${at(layout.strip)} @click=${add}></button>`;
  }
  const { fromMs, toMs, replica } = partition;
  const bar = grabbable(layout.during(layout.strip, fromMs, toMs));
  // The handles of the ends move outwards, so that the middle of a short partition can still be grabbed.
  const inset = Math.min(GRIP / 2, (bar.w - GRIP) / 2);
  /** @type {(end: "from" | "to", x: number, ms: number) => unknown} */
  const end = (end, x, ms) =>
    slider(page, layout, end, {
      box: { ...bar, x, w: Math.min(GRIP, layout.width - x) },
      name: page.t(`bands.say.${end}`),
      ms,
      text: page.t("bar.ms", { ms }),
    });
  return [
    slider(page, layout, "partition", {
      box: { ...bar, x: bar.x + inset, w: bar.w - 2 * inset },
      name: page.t("bands.partition", { replica: replicas[replica] }),
      ms: fromMs,
      text: page.t("bands.say.span", { from: fromMs, to: toMs }),
    }),
    end("from", bar.x + inset - GRIP, fromMs),
    end("to", bar.x + bar.w - inset, toMs),
  ];
}

/** @param {FigurePage} page @param {Layout} layout @param {number} index of the run */
function runControls(page, layout, index) {
  const { calls, partition, panels, endMs } = page.figure;
  const [panel, rows] = [panels[index], layout.panels[index]];
  const [name, gist, how] = ["", ".gist", ".how"].map((part) => wordsOf(page, panel.id + part));
  const openRun = page.t("bands.openRun", { how });
  const heading = layout.isWide
    ? { ...rows.frame, w: rows.bounds.x - 4.6 * layout.fontSize }
    : { ...rows.frame, h: rows.bounds.y - rows.frame.y + 4 };
  const tracks = rows.clients.map(
    (row, client) => html`
      <div class="add-area" data-client=${client} .style=${at(grabbable(row))}
        @click=${(/** @type {MouseEvent} */ click) => offerCall(page, click, client, timeAt(layout, click))}></div>`,
  );
  const cutOff =
    partition &&
    html`
      <div class="handle cut-off" .style=${at(grabbable(layout.during(rows.replicas[partition.replica], partition.fromMs, partition.toMs)))}
        @pointerdown=${(/** @type {PointerEvent} */ event) => drag(page, event, "partition", layout, rows.replicas)}></div>`;
  const operations = calls.map(({ client, isWrite, atMs }, call) => {
    const { sentMs, answeredMs } = panel.operations[call];
    const [fromMs, toMs] = sentMs === null ? [atMs, atMs] : [sentMs, answeredMs ?? endMs];
    return slider(page, layout, call, {
      box: grabbable(layout.during(rows.clients[client], fromMs, toMs)),
      name: page.t("bands.say.call", {
        client: clientName(page, client),
        operation: operationName(page, isWrite, null),
      }),
      ms: atMs,
      text: outcome(page, panel, call),
      rows: rows.clients,
    });
  });
  return html`
    <section data-run=${panel.id} aria-label=${name}>
      <div class="run-name" .style=${at(heading)}>
        <h2>${name}</h2>
        <p>${gist}</p>
        <a href=${page.linkTo("", panel.link)} target=${page.isEmbedded && "_blank"} aria-label=${openRun}
          title=${openRun}><span>${how}</span>${icon("chevron", 13)}</a>
      </div>
      <p class="unseen">${replicasSummary(page, panel)}</p>
      ${tracks}${cutOff}${operations}
    </section>`;
}

/** @param {FigurePage} page @param {Layout} layout */
function scrubber(page, { strip, height }) {
  const ms = Math.floor(page.playback.simMs);
  // The middle of the thumb lies on the time.
  const box = { x: strip.x - 8, y: height - 24, w: strip.w + 16, h: 24 };
  return html`
    <input class="scrubber" type="range" min="0" max=${page.figure.endMs} step="5" .value=${live(String(ms))}
      .style=${at(box)} aria-label=${page.t("page.time")} aria-valuetext=${page.t("bar.ms", { ms })}
      @input=${withValue((value) => page.playback.seek(Number(value)))}>`;
}
