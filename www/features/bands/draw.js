// Draws the figure as SVG, as far as it has been played.

import { ICON_PATHS } from "../../lib/dom.js";
import "../../ui/more-icons.js";
import { html, svg } from "../../ui/html.js";
import { Labels, after, along, backAlong, before, beside } from "./labels.js";
import { FONT_MIN, within } from "./layout.js";
import { clientName, operationName, valueName, wordsOf } from "./words.js";

/** @typedef {import("./layout.js").Box} Box */
/** @typedef {import("./layout.js").Layout} Layout */
/** @typedef {import("./layout.js").PanelLayout} PanelLayout */
/** @typedef {import("./words.js").Panel} Panel */
/** @typedef {{page: import("./page.js").FigurePage, layout: Layout, labels: Labels, nowMs: number}} Sheet */

const STRONG = { isBold: true };
const ALARM = { isBold: true, look: "bad" };

/** @param {Box} box @param {string} look @param {number} [radius] */
const rectangle = ({ x, y, width, height }, look, radius = 0) =>
  svg`<rect class=${look} x=${x} y=${y} width=${Math.max(0, width)} height=${height} rx=${radius}></rect>`;

/** @param {string} d @param {string} look */
const path = (d, look) => svg`<path class=${look} d=${d}></path>`;

/** @param {Box} box */
const middle = ({ y, height }) => y + height / 2;

/** A row between two times. @param {Layout} layout @param {Box} row @param {number} fromMs @param {number} toMs @returns {Box} */
export const span = ({ x }, row, fromMs, toMs) => ({ ...row, x: x(fromMs), width: x(toMs) - x(fromMs) });

/** @param {import("./page.js").FigurePage} page @param {Layout} layout @param {string} family of its letters */
export function picture(page, layout, family) {
  const { panels, endMs } = page.figure;
  const nowMs = page.playback.simMs;
  const sheet = { page, layout, nowMs, labels: new Labels(layout.font, family) };
  const marks = [panels.map((panel, index) => run(sheet, panel, layout.panels[index])), strip(sheet), axis(sheet)];
  return html`
    <svg class="picture" aria-hidden="true" width=${layout.width} height=${layout.height} font-size=${layout.font}>
      ${marks}
      ${nowMs < endMs && layout.panels.map(({ box, top }) => path(`M${layout.x(nowMs)} ${top}V${box.y + box.height}`, "playhead"))}
      ${sheet.labels.placed.map((placed) => label(placed, layout.font))}
    </svg>`;
}

/** @param {import("./labels.js").Label} placed @param {number} font */
function label(placed, font) {
  const { text, icon, isBold, look = "", padding = 0, size } = placed;
  const [x, y] = [placed.x + padding, middle(placed)];
  return svg`
    <g class="label ${look}">
      ${padding > 0 && rectangle(placed, "ground", 4)}
      ${icon && svg`<path d=${ICON_PATHS[icon]} transform="translate(${x - 1} ${y - font / 2}) scale(${font / 16})"></path>`}
      <text class=${isBold && "bold"} font-size=${size ?? font} x=${icon ? x + font + 2 : x} y=${y}>${text}</text>
    </g>`;
}

/** The partition's bar, above all three runs. @param {Sheet} sheet */
function strip({ page, layout, labels }) {
  const { partition, replicas, endMs } = page.figure;
  if (!partition) {
    labels.inside(layout.strip, [page.t("bands.addPartition")], { look: "soft" });
    return rectangle(layout.strip, "planned", 5);
  }
  const bar = span(layout, layout.strip, partition.fromMs, partition.toMs);
  const values = { replica: replicas[partition.replica] };
  const texts = [page.t("bands.partition", values), page.t("bands.cutOff", values)];
  labels.keepClear(bar);
  if (!labels.inside({ ...bar, x: bar.x + 9, width: bar.width - 18 }, texts, ALARM))
    labels.inRow(layout.strip, texts, beside(bar), ALARM);
  if (partition.toMs < endMs) labels.inRow(layout.strip, [page.t("bands.healed")], after(bar), { look: "soft" });
  const grip = (/** @type {number} */ x) => `M${x} ${bar.y + 6}v${bar.height - 12}`;
  const inset = Math.min(5, bar.width / 4);
  return [rectangle(bar, "partition", 5), path(grip(bar.x + inset) + grip(bar.x + bar.width - inset), "grips")];
}

/** @param {Sheet} sheet */
function axis({ page, layout, labels }) {
  const { endMs } = page.figure;
  const row = { x: 0, y: layout.axisY + 5, width: layout.width, height: 20 };
  const count = layout.right - layout.left > 640 ? 10 : 5;
  return Array.from({ length: count + 1 }, (_, tick) => {
    const ms = (tick * endMs) / count;
    const x = layout.x(ms);
    const texts = [...((layout.isWide && tick < count) || tick === 0 ? [page.t("bar.ms", { ms })] : []), String(ms)];
    labels.inRow(row, texts, (width) => [Math.min(x - width / 2, layout.width - width - 1)], { look: "soft" });
    return path(`M${x} ${layout.axisY}v5`, "tick");
  });
}

/** @param {Sheet} sheet @param {Panel} panel @param {PanelLayout} rows */
function run(sheet, panel, rows) {
  const { page, layout } = sheet;
  const { box } = rows;
  const frame = { x: 0.5, y: box.y, width: box.width - 1, height: box.height };
  const [shade, cuts] = partitionIn(sheet, rows);
  // In the order in which their labels matter.
  const [pins, operations] = operationsIn(sheet, panel, rows);
  const agreements = convergence(sheet, panel, rows);
  const bands = rows.replicas.map((row, replica) => band(sheet, panel.bands[replica], row));
  /** @type {(row: Box, text: string, look: string) => unknown} */
  const name = (row, text, look) =>
    svg`<text class="name ${look}" x=${layout.left - (layout.isWide ? 9 : 6)} y=${middle(row)}>${text}</text>`;
  const { clients, replicas } = page.figure;
  return [
    rectangle(frame, "sheet", 10),
    shade,
    rows.clients.map((row, client) => [
      name(row, layout.isWide ? clientName(page, client) : clients[client][0], "bold"),
    ]),
    rows.replicas.map((row, replica) => name(row, replicas[replica], "soft")),
    bands,
    cuts,
    agreements,
    pins,
    operations,
  ];
}

/** The partition's shade, and a torn edge between its replica and each neighbour. @param {Sheet} sheet @param {PanelLayout} rows */
function partitionIn({ page, layout }, { box, top, replicas }) {
  const { partition } = page.figure;
  if (!partition) return [];
  const shade = span(layout, { ...box, y: top, height: box.y + box.height - top }, partition.fromMs, partition.toMs);
  const teeth = Math.max(2, Math.round(shade.width / 7));
  const tear = (/** @type {number} */ upper) => {
    const y = (middle(replicas[upper]) + middle(replicas[upper + 1])) / 2;
    const points = Array.from(
      { length: teeth + 1 },
      (_, at) => `${shade.x + (at * shade.width) / teeth} ${y + (at % 2 ? -2.2 : 2.2)}`,
    );
    return path(`M${points.join("L")}`, "tear");
  };
  const edges = [partition.replica - 1, partition.replica].filter((upper) => upper >= 0 && upper + 1 < replicas.length);
  return [rectangle(shade, "shade"), edges.map(tear)];
}

/** @param {Sheet} sheet @param {Panel["bands"][number]} values @param {Box} row */
function band({ page, layout, labels, nowMs }, values, row) {
  const past = values.filter(({ fromMs }) => fromMs <= nowMs);
  const pieces = past.map(({ value, fromMs, toMs }) => {
    const piece = span(layout, row, fromMs, Math.min(toMs, nowMs));
    labels.inRow(row, [valueName(page, value)], along(piece));
    return rectangle({ ...piece, width: piece.width - 1 }, `value-${value}`, 3);
  });
  return [nowMs < page.figure.endMs && rectangle(row, "future", 3), pieces];
}

/** A line wherever the replicas come to agree, and the verdict on the end. @param {Sheet} sheet @param {Panel} panel @param {PanelLayout} rows */
function convergence({ page, layout, labels, nowMs }, { agreements, ending, oddReplica }, { replicas }) {
  const { endMs } = page.figure;
  const [first, last] = [replicas[0], replicas[replicas.length - 1]];
  const lines = agreements
    .filter((ms) => ms <= nowMs)
    .map((ms, index) => {
      const isLasting = ending === "converged" && index === agreements.length - 1;
      const width = isLasting ? 4 : 2;
      const line = { x: layout.x(ms) - width / 2, y: first.y - 2, width, height: last.y + last.height - first.y + 4 };
      if (isLasting) {
        const flag = { look: "flag", icon: "check", isBold: true, padding: 7 };
        const sides = (/** @type {number} */ wide) => [line.x + 1, line.x + width - 1 - wide, layout.right - wide - 1];
        [1, 0, 2].some((row) => labels.inRow(replicas[row], [page.t("bands.ending.converged")], sides, flag));
      }
      labels.keepClear(line);
      return rectangle(line, "agreement");
    });
  if (oddReplica !== null && nowMs >= endMs) {
    const row = replicas[oddReplica];
    const texts = [wordsOf(page, `ending.${ending}`, { ms: endMs }), wordsOf(page, `short.${ending}`)];
    // The beginning of the band is left to the name of its value.
    const rest = span(layout, row, endMs / 4, endMs);
    labels.inRow(row, texts, backAlong(rest), { isBold: ending !== "masked", look: ending, padding: 6 });
  }
  return lines;
}

/** The pins from stale reads to their replicas, and the operations. @param {Sheet} sheet @param {Panel} panel @param {PanelLayout} rows */
function operationsIn(sheet, panel, rows) {
  const { page, layout, labels, nowMs } = sheet;
  const { calls, clients, endMs } = page.figure;
  const all = panel.operations.map((operation, index) => {
    const { sentMs, answeredMs, staleAtMs } = operation;
    const call = calls[index];
    const row = rows.clients[call.client];
    const isSent = sentMs !== null && sentMs <= nowMs;
    const isAnswered = answeredMs !== null && answeredMs <= nowMs;
    const whole = sentMs === null ? null : span(layout, row, sentMs, answeredMs ?? endMs);
    const box = isSent ? span(layout, row, sentMs, Math.min(nowMs, answeredMs ?? endMs)) : null;
    if (whole) labels.keepClear(whole);
    const above = rows.clients[call.client - 1];
    return { ...operation, ...call, row, above, whole, box, isAnswered, isStale: isAnswered && staleAtMs !== null };
  });
  const pins = all.map(({ isStale, staleAtMs, row, client }) => {
    if (!isStale) return null;
    const [x, y] = [layout.x(staleAtMs ?? 0), middle(rows.replicas[clients[client][1]])];
    const top = row.y + row.height;
    labels.keepClear({ x: x - 4, y: top, width: 8, height: y - top });
    return svg`${path(`M${x} ${top}V${y}`, "pin")}<circle class="stale" cx=${x} cy=${y} r="5"></circle>`;
  });
  const shapes = [];
  for (const one of [...all.filter(({ isStale }) => isStale), ...all.filter(({ isStale }) => !isStale)]) {
    const { box, whole, row, isWrite, isAnswered, isStale, waits, value, atMs, sentMs } = one;
    const radius = isWrite ? 3 : 7;
    if (whole && !isAnswered) shapes.push(rectangle(whole, "planned", radius));
    if (box) {
      const known = isAnswered || isWrite ? value : null;
      const look = isStale ? "stale" : waits ? "waiting" : known === null ? "open" : `value-${known}`;
      shapes.push(rectangle(box, `operation ${look}`, radius), nameOperation(sheet, { ...one, box, value: known }));
    }
    if (sentMs !== atMs) {
      const [x, y] = [layout.x(atMs), row.y + row.height];
      shapes.push(
        path(`M${x} ${y + 2}H${layout.x(sentMs ?? endMs)}`, "queued"),
        path(`M${x} ${y - 4}l5 8h-10z`, "due"),
      );
    }
  }
  return [pins, shapes];
}

/**
 * Labels an operation; returns the arrows that span a long wait.
 * @param {Sheet} sheet
 * @param {Panel["operations"][number] & {box: Box, row: Box, above?: Box, isWrite: boolean, isAnswered: boolean, isStale: boolean}} operation
 */
function nameOperation({ page, layout, labels, nowMs }, operation) {
  const { box, row, above, isWrite, isAnswered, isStale, isStillStale, waits, value, sentMs, answeredMs } = operation;
  const name = operationName(page, isWrite, value);
  const values = value === null ? [] : [valueName(page, value)];
  const verb = operationName(page, isWrite, null);
  const isLeftOpen = !isAnswered && nowMs >= page.figure.endMs;
  /** Names it beside its mark, and says whether with its value: left of a read, that would stand before it was known. */
  const nameBeside = () => {
    if (isAnswered && labels.naming(row, box, [name, ...values], isWrite ? beside(box) : after(box))) return true;
    return labels.naming(row, box, isWrite ? [name, ...values] : [verb], before(box)) !== null && isWrite;
  };
  const padded = { ...box, x: box.x + 2, width: box.width - 4 };
  const size = Math.min(layout.font, FONT_MIN);
  /** A short mark takes its value in smaller type, and then in thinner. @param {string[]} texts @param {string} [look] */
  const valueInside = (texts, look) =>
    labels.inside(padded, texts, { ...STRONG, look }) ??
    labels.inside(padded, texts, { ...STRONG, look, size }) ??
    labels.inside(box, texts, { look, size });
  if (isStale) {
    valueInside(values, "inverse");
    const text = page.t(isStillStale ? "bands.stillStale" : "bands.staleRead");
    const style = { ...ALARM, icon: "cross" };
    const centred = (/** @type {number} */ width) => [
      within(box.x + (box.width - width) / 2, row.x, row.x + row.width - width),
    ];
    const isNamed =
      labels.naming(row, box, [text], beside(box), style) ?? (above && labels.apart(above, [text], centred, style));
    if (!isNamed) labels.naming(row, box, [page.t("bands.stale"), ""], beside(box), style);
  } else if (waits) {
    const ms = Math.floor(Math.min(nowMs, answeredMs ?? nowMs)) - (sentMs ?? 0);
    const texts = isLeftOpen
      ? [page.t("bands.waitsUnanswered", { ms }), page.t("bands.unanswered")]
      : [page.t("bands.waits", { ms }), page.t("bar.ms", { ms })];
    if (!nameBeside() && !isWrite && value !== null) {
      const answer = { ms, value: values[0] };
      texts.unshift(page.t("bands.waitsThen", answer), page.t("bands.waitsThenShort", answer));
    }
    const words = labels.inside(box, texts, { isBold: true, look: "inverse" });
    if (!words || words.x - box.x < 36) return null;
    const [y, from, to] = [middle(box), box.x + 8, box.x + box.width - 8];
    const head = (/** @type {number} */ x, /** @type {number} */ back) => `M${x + back} ${y - 4}L${x} ${y}l${back} 4`;
    const shafts = `M${from} ${y}H${words.x - 9}M${words.x + words.width + 9} ${y}H${to}`;
    return path(shafts + head(from, 7) + head(to, -7), "arrows");
  } else if (!labels.inside(box, [name], STRONG)) {
    const short = isLeftOpen && !isWrite ? ["?"] : values;
    const hasValue = valueInside(short);
    const left = (/** @type {number} */ width) => beside(box)(width).reverse();
    if (hasValue) labels.naming(row, box, [verb], left);
    else nameBeside();
  }
  return null;
}
