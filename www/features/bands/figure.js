// The figure in the page: its picture, and over it the elements that pointers, keys and screen readers use.

import { activeBeside } from "../../lib/dom.js";
import { icon, withValue } from "../../ui/components.js";
import { html, live, render } from "../../ui/html.js";
import { picture, span } from "./draw.js";
import { addPartition, drag, offerCall, onKey } from "./editing.js";
import { layOut } from "./layout.js";
import { clientName, operationName, outcome, replicasSummary, wordsOf } from "./words.js";

/** @typedef {import("./layout.js").Box} Box */
/** @typedef {import("./layout.js").Layout} Layout */
/** @typedef {import("./page.js").FigurePage} FigurePage */

/** The least width of what can be grabbed, in pixels. */
const GRIP = 26;

/** @param {Box} box */
const at = ({ x, y, width, height }) => `left:${x}px;top:${y}px;width:${width}px;height:${height}px`;

/** @param {Box} box @returns {Box} */
function grabbable({ x, y, width, height }) {
  const wide = Math.max(GRIP, width);
  return { x: x - (wide - width) / 2, y: y - 2, width: wide, height: height + 4 };
}

/** @param {HTMLElement} host @param {FigurePage} page */
export function createFigure(host, page) {
  function show() {
    if (page.isEmpty || host.clientWidth === 0) return;
    const hadFocus = host.contains(activeBeside(host));
    const layout = layOut(page.figure, host.clientWidth, host.clientHeight);
    host.classList.toggle("wide", layout.isWide);
    host.style.fontSize = `${layout.font}px`;
    const runs = layout.panels.map((_, index) => runControls(page, layout, index));
    render(
      [
        picture(page, layout, getComputedStyle(host).fontFamily),
        partitionControls(page, layout),
        runs,
        scrubber(page, layout),
      ],
      host,
    );
    // What had the focus has been removed from the script.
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
 * @param {{box: Box, name: string, ms: number, text: string, rows?: Box[]}} what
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
    // A click by a key has no place.
    const add = (/** @type {MouseEvent} */ click) =>
      addPartition(page, click.detail > 0 ? layout.ms(click.offsetX) : endMs / 2);
    return html`
      <button type="button" class="room" data-handle="none" aria-label=${page.t("bands.addPartition")}
        .style=${at(layout.strip)} @click=${add}></button>`;
  }
  const { fromMs, toMs, replica } = partition;
  const bar = grabbable(span(layout, layout.strip, fromMs, toMs));
  // The ends give way, so that the middle of a short partition can still be grabbed.
  const inset = Math.min(GRIP / 2, (bar.width - GRIP) / 2);
  /** @type {(end: "from" | "to", x: number, ms: number) => unknown} */
  const end = (end, x, ms) =>
    slider(page, layout, end, {
      box: { ...bar, x, width: Math.min(GRIP, layout.width - x) },
      name: page.t(`bands.say.${end}`),
      ms,
      text: page.t("bar.ms", { ms }),
    });
  return [
    slider(page, layout, "partition", {
      box: { ...bar, x: bar.x + inset, width: bar.width - 2 * inset },
      name: page.t("bands.partition", { replica: replicas[replica] }),
      ms: fromMs,
      text: page.t("bands.say.span", { from: fromMs, to: toMs }),
    }),
    end("from", bar.x + inset - GRIP, fromMs),
    end("to", bar.x + bar.width - inset, toMs),
  ];
}

/** @param {FigurePage} page @param {Layout} layout @param {number} index of the run */
function runControls(page, layout, index) {
  const { calls, partition, panels, endMs } = page.figure;
  const [panel, rows] = [panels[index], layout.panels[index]];
  const [name, gist, how] = ["", ".gist", ".how"].map((part) => wordsOf(page, panel.id + part));
  const openRun = page.t("bands.openRun", { how });
  const heading = layout.isWide
    ? { ...rows.box, width: layout.left - 4.6 * layout.font }
    : { ...rows.box, height: rows.top - rows.box.y + 4 };
  const rooms = rows.clients.map(
    (row, client) => html`
      <div class="room" data-client=${client} .style=${at(grabbable(row))}
        @click=${(/** @type {MouseEvent} */ click) => offerCall(page, click, client, layout.ms(click.offsetX))}></div>`,
  );
  const cutOff =
    partition &&
    html`
      <div class="handle cut-off" .style=${at(grabbable(span(layout, rows.replicas[partition.replica], partition.fromMs, partition.toMs)))}
        @pointerdown=${(/** @type {PointerEvent} */ event) => drag(page, event, "partition", layout, rows.replicas)}></div>`;
  const operations = calls.map(({ client, isWrite, atMs }, call) => {
    const { sentMs, answeredMs } = panel.operations[call];
    const [fromMs, toMs] = sentMs === null ? [atMs, atMs] : [sentMs, answeredMs ?? endMs];
    return slider(page, layout, call, {
      box: grabbable(span(layout, rows.clients[client], fromMs, toMs)),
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
      ${rooms}${cutOff}${operations}
    </section>`;
}

/** @param {FigurePage} page @param {Layout} layout */
function scrubber(page, { left, right, height }) {
  const ms = Math.floor(page.playback.simMs);
  // Its thumb's middle lies on the time.
  const box = { x: left - 8, y: height - 24, width: right - left + 16, height: 24 };
  return html`
    <input class="scrubber" type="range" min="0" max=${page.figure.endMs} step="5" .value=${live(String(ms))}
      .style=${at(box)} aria-label=${page.t("page.time")} aria-valuetext=${page.t("bar.ms", { ms })}
      @input=${withValue((value) => page.playback.seek(Number(value)))}>`;
}
