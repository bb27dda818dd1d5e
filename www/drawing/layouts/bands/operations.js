// The reads and writes on the clients' lanes of the bands figure.

import { centreOf, clamp, contains, rectAround } from "../../geometry.js";
import { LAYER } from "../../scene.js";
import { DASH } from "../../sizes.js";
import { BANDS, MEASURED } from "../../sizes/bands.js";
import { PLANNED, fillOf, spanOf } from "./grid.js";

/**
 * @import { Size } from "../../geometry.js"
 * @import { Colour, Style } from "../../scene.js"
 * @import { Run } from "./bands.js"
 * @typedef {ReturnType<typeof operationAt>} Operation
 */

const [BEFORE, AFTER] = [-1, 1];

/** @param {Run} run */
export function addOperations(run) {
  const operations = run.figure.calls.map((_, index) => operationAt(run, index));
  for (const operation of operations) {
    if (operation.sentMs !== null) addBar(run, operation);
    if (operation.sentMs !== operation.atMs) addQueueing(run, operation);
    if (operation.isStale) addPin(run, operation);
  }
  for (const operation of operations.filter(({ isStale }) => isStale)) labelStaleRead(run, operation);
  for (const operation of operations.filter(({ isSent, isStale }) => isSent && !isStale)) {
    if (operation.waits) labelWait(run, operation);
    else labelOperation(run, operation);
  }
}

/**
 * Returns the state of an operation at the time up to which the run has been played.
 * @param {Run} run @param {number} index
 */
function operationAt(run, index) {
  const { figure, panel, grid, rows, nowMs } = run;
  const operation = { ...figure.calls[index], ...panel.operations[index] };
  const { atMs, sentMs, answeredMs, gaveUpMs, staleAtMs, isWrite, client } = operation;
  const [fromMs, toMs] = [sentMs ?? figure.endMs, answeredMs ?? gaveUpMs ?? figure.endMs];
  const isAnswered = answeredMs !== null && answeredMs <= nowMs;
  const value = isAnswered || isWrite ? operation.value : null;
  return {
    ...operation,
    key: `operation ${index}`,
    isSent: sentMs !== null && sentMs <= nowMs,
    isAnswered,
    isLeftOpen: !isAnswered && nowMs >= toMs,
    isStale: isAnswered && staleAtMs !== null,
    // A comparison counts the wait from when the request was due, to match the measurements shown with the run.
    elapsedMs: Math.floor(Math.min(nowMs, toMs)) - (figure.measured ? atMs : fromMs),
    planned: grid.during(rows.clients[client], fromMs, toMs),
    bar: grid.during(rows.clients[client], fromMs, Math.min(nowMs, toMs)),
    value,
    ...namesOf(run, { ...operation, value, isRefusal: isAnswered && operation.isRefusal }),
  };
}

/**
 * Returns an operation's labels: its verb with its value, the verb alone, and the value alone.
 * @param {Pick<Run, "t" | "valueNames">} words
 * @param {{isWrite: boolean, value: number | null, label?: string | null, argument?: string | null,
 *   isRefusal?: boolean}} operation
 */
export function namesOf({ t, valueNames }, { isWrite, value, label, argument, isRefusal }) {
  const key = isWrite ? "bands.write" : "bands.read";
  const [verb, valueName] = [label ?? t(key), value === null ? "" : valueNames[value][0]];
  if (isRefusal) return { verb, valueName: "✗", name: t("compare.refusedRequest", { request: verb }) };
  if (!valueName || (label && valueName === argument)) return { verb, valueName, name: verb };
  return { verb, valueName, name: label ? `${label} → ${valueName}` : t(`${key}Value`, { value: valueName }) };
}

/** @param {Operation} operation @returns {Style} */
function barStyle({ isStale, waits, value }) {
  if (isStale) return { fill: "bad", stroke: "bad" };
  if (waits) return { fill: "ink", stroke: "panel" };
  return { fill: value === null ? "panel" : fillOf(value), stroke: "ink" };
}

/** @param {Run} run @param {Operation} operation */
function addBar({ chart }, operation) {
  const { key, planned, bar, isWrite, isSent, isAnswered } = operation;
  const radius = isWrite ? BANDS.radius : BANDS.readRadius;
  chart.scene.placer.reserve(planned);
  if (!isAnswered) chart.span({ key: `${key} plan`, ...spanOf(planned), style: { ...PLANNED, radius } });
  if (isSent)
    chart.span({ key, role: "operation", ...spanOf(bar), style: { ...barStyle(operation), lineWidth: 1.3, radius } });
}

/** Marks when a call was due, if its client was busy then. @param {Run} run @param {Operation} operation */
function addQueueing({ chart, grid }, { key, atMs, planned }) {
  const { scene, point } = chart;
  const [u, v, size] = [grid.x(atMs), planned.y + planned.h, BANDS.pinRadius - 0.5];
  chart.group({ key: `${key} queue` }, "queue", LAYER.marks, () => {
    scene.path([point(u, v + 2), point(planned.x, v + 2)], { stroke: "soft", lineWidth: 1.5, dash: DASH.dotted });
    scene.path([point(u, v - size), point(u + size, v + size), point(u - size, v + size)], {
      fill: "panel",
      stroke: "ink",
      closed: true,
    });
  });
}

/** Connects a stale read to the replica that served the read. @param {Run} run @param {Operation} operation */
function addPin({ chart, figure, grid, rows }, { key, staleAtMs, client, replica, bar }) {
  const [u, v] = [grid.x(staleAtMs ?? 0), centreOf(rows.replicas[replica ?? figure.clients[client][1]]).y];
  const [extent, radius] = [[v > bar.y ? bar.y + bar.h : bar.y, v], BANDS.pinRadius];
  chart.rule({ key: `${key} pin`, layer: LAYER.marks, u, extent, style: { stroke: "bad", lineWidth: 2 } });
  chart.event({ key: `${key} source`, u, v, radius, style: { fill: "bad", stroke: "bad" } });
  chart.scene.placer.reserve(chart.area(u - radius, u + radius, [Math.min(...extent), Math.max(...extent)]), {
    yields: true,
  });
}

/**
 * Writes the first text that fits into a bar, and returns its width, or 0.
 * @param {Run} run @param {Operation} operation @param {string[]} texts @param {Colour} [colour]
 */
function labelInside({ chart: { scene }, figure, grid }, { key, bar }, texts, colour) {
  const maxWidth = Math.min(bar.w - (figure.measured ? MEASURED : BANDS).minPadding, BANDS.textShare * bar.w);
  const fonts = [{ size: grid.fontSize, weight: 700 }, { size: grid.minFont, weight: 700 }, { size: grid.minFont }];
  const font = fonts.find((candidate) => scene.measurer.firstFitting(texts, candidate, maxWidth));
  if (!font) return 0;
  return scene.group({ key: `${key} text`, layer: LAYER.labels }, () =>
    scene.text(texts, centreOf(bar), { ...font, colour, align: "center", maxWidth }),
  );
}

/**
 * Places a label next to an operation's bar, far enough from other marks that it clearly belongs to this bar.
 * @param {Run} run @param {Operation} operation @param {string[]} texts @param {number[]} sides
 * @param {import("../lanes/chart.js").Label["style"]} [style]
 */
function labelBeside({ chart, rows }, { key, bar }, texts, sides, style) {
  const { x, y } = centreOf(bar);
  const positions = (/** @type {Size} */ { w }) =>
    sides.flatMap((side) => {
      const centre = { x: x + side * ((bar.w + w) / 2 + BANDS.ownGap), y };
      const margin = rectAround({ x: clamp(centre.x + side * (w / 2 + BANDS.otherGap), chart.start, chart.end), y });
      return contains(rows.bounds, rectAround(centre, w, 0)) && chart.scene.placer.isFree(margin) ? [centre] : [];
    });
  return chart.label({ key: `${key} label`, texts, style, positions });
}

/**
 * Labels an operation beside its bar, and returns true if the label includes the value. A read's value is never placed
 * before the read.
 * @param {Run} run @param {Operation} operation
 */
function nameBeside(run, operation) {
  const { name, valueName, verb, isWrite, isAnswered } = operation;
  const sides = [...(isAnswered ? [AFTER] : []), ...(isWrite ? [BEFORE] : [])];
  if (labelBeside(run, operation, [name, valueName], sides)) return true;
  if (!isWrite) labelBeside(run, operation, [verb], [BEFORE]);
  return false;
}

/** @param {Run} run @param {Operation} operation */
function labelOperation(run, operation) {
  const { name, verb, valueName, isLeftOpen } = operation;
  if (labelInside(run, operation, [name])) return;
  if (labelInside(run, operation, [valueName || (isLeftOpen ? "?" : "")]))
    labelBeside(run, operation, [verb], [BEFORE, AFTER]);
  else nameBeside(run, operation);
}

/** @param {Run} run @param {Operation} operation */
function labelStaleRead(run, operation) {
  const { chart, t } = run;
  const { key, bar, client, valueName, isStillStale } = operation;
  labelInside(run, operation, [valueName], "panel");
  const texts = [t(isStillStale ? "bands.stillStale" : "bands.staleRead")];
  const style = /** @type {const} */ ({ weight: 700, colour: "bad", icon: "cross" });
  const above = (/** @type {Size} */ { w }) => [
    chart.point(clamp(centreOf(bar).x, chart.start + w / 2, chart.end - w / 2), chart.lanes[client - 1]),
  ];
  const variants = [
    () => labelBeside(run, operation, texts, [AFTER, BEFORE], style),
    () =>
      client > 0 &&
      !run.figure.measured &&
      chart.label({ key: `${key} label`, texts, style: { ...style, paddingX: BANDS.otherGap }, positions: above }),
    () => labelBeside(run, operation, [t("bands.stale")], [AFTER, BEFORE], style),
    () => labelBeside(run, operation, ["✗"], [AFTER, BEFORE], { ...style, icon: undefined }),
  ];
  variants.some((place) => place());
}

/**
 * Returns the candidate labels for an operation that waits until the faults end. They give no duration, because it
 * would say nothing about the protocol.
 * @param {Run} run @param {string} value
 */
function untimedWait({ figure, t }, value) {
  const period = figure.measured?.period ?? "faults";
  const waits = [t("compare.waitsUntil", { until: t(`compare.until.${period}`) }), t(`compare.untilShort.${period}`)];
  return [...(value ? waits.map((wait) => t("compare.waitThen", { wait, value })) : []), ...waits, t("compare.waits")];
}

/** The duration of a wait, between arrows to both ends of the bar. @param {Run} run @param {Operation} operation */
function labelWait(run, operation) {
  const { chart, t } = run;
  const { key, bar, elapsedMs: ms, valueName: value, isWrite, isLeftOpen } = operation;
  const open = operation.gaveUpMs
    ? [t("compare.gaveUp", { ms })]
    : [t("bands.waitsUnanswered", { ms }), t("bands.unanswered")];
  const texts = isLeftOpen ? open : [t("bands.waits", { ms }), t("bar.ms", { ms })];
  const lacksValue = !nameBeside(run, operation) && !isWrite && value;
  if (lacksValue) texts.unshift(t("bands.waitsThen", { ms, value }), t("bands.waitsThenShort", { ms, value }));
  if (run.figure.measured) texts.push(isLeftOpen ? "?" : `${ms}ms`);
  const isTimed = !operation.awaitsEnd || operation.gaveUpMs;
  const width = labelInside(run, operation, isTimed ? texts : untimedWait(run, lacksValue || ""), "panel");
  const offsets = [width / 2 + BANDS.arrowGap, bar.w / 2 - BANDS.arrowGap];
  if (width === 0 || offsets[1] - offsets[0] < BANDS.minArrow) return;
  const { x, y } = centreOf(bar);
  for (const side of [BEFORE, AFTER]) {
    const points = offsets.map((offset) => chart.point(x + side * offset, y));
    chart.arrow({
      key: `${key} arrow ${side}`,
      layer: LAYER.marks,
      points,
      style: { stroke: "panel", lineWidth: 1.5 },
    });
  }
}
