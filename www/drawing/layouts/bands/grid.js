// The lanes and the time axis of the bands figure. The grid does not depend on the times of requests and faults, so
// nothing moves under the pointer during a drag.

import { clamp } from "../../geometry.js";
import { BANDS, MEASURED } from "../../sizes/bands.js";

/**
 * @import { CallView, Compared, FaultView as Fault, Side } from "../../../../crates/web/types/compare.js"
 * @import { BandsCall, BandsPanel } from "../../../../crates/web/types/types.js"
 * @import { Rect } from "../../geometry.js"
 * @typedef {ReturnType<typeof bandsGrid>} Grid
 * @typedef {BandsCall & Partial<CallView>} Call
 * @typedef {Pick<BandsPanel, "id" | "bands" | "operations"> & Partial<BandsPanel & Side>} Panel
 *
 * @typedef {Pick<Compared, "script" | "endMs" | "replicas" | "clients" | "faults" | "values" | "sites" | "key"> & {
 *   isFirst: boolean, callMsMax: number, faultMsMin: number, calls: Call[], panels: Panel[],
 *   originMs?: number, takesRequests?: boolean, measured?: Pick<Compared, "period" | "groups">}} Figure only a comparison is `measured`
 */

/**
 * Converts a time of the figure to the time on its runs' clock, which includes a comparison's warm-up. Readers see only
 * the latter, so that a side has the same times when it is opened in the playground.
 * @param {Pick<Figure, "originMs">} figure @param {number} ms
 */
export const clockMs = ({ originMs = 0 }, ms) => originMs + ms;

/** The replicas' names in one run. @param {Pick<Figure, "replicas">} figure @param {Partial<Panel>} panel */
export const replicasIn = ({ replicas }, { replicaNames = replicas }) => replicaNames;

/**
 * Lists the subjects of something that applies to all runs, such as a fault, with both names if the runs differ.
 * @param {import("../../../locale/keys.js").Translate} t @param {Figure} figure @param {string[]} subjects
 */
export function sharedNames(t, figure, subjects) {
  const [first, second] = figure.panels.map((panel) =>
    subjects.map((name) => replicasIn(figure, panel)[figure.replicas.indexOf(name)] ?? name).join(", "),
  );
  return first === second ? first : t("compare.otherBelow", { first, second });
}

/**
 * Returns the dimensions of the grid that depend on the width but not on the height.
 * @param {Figure} figure @param {number} width
 */
function frameOf({ measured, faults }, width) {
  const { variants } = measured ? MEASURED : BANDS;
  const variant = variants.find(({ minWidth }) => width >= minWidth) ?? variants[0];
  const groupsMax = faults.some(({ kind }) => kind === "fail") && faults.length > 1 ? 3 : 2;
  const footer = measured && !variant.isWide ? (groupsMax + 1) * MEASURED.rowHeight : 0;
  const strips = stripsOf(faults);
  return { ...variant, groupsMax, footer, strips, top: (Math.max(0, ...strips) + 1) * BANDS.stripHeight };
}

/**
 * Returns, for each fault, the index of the row above the runs that holds its bar. Faults share rows only if there are
 * more than `MEASURED.ownStripsMax`.
 * @param {Fault[]} faults
 */
function stripsOf(faults) {
  /** @type {number[]} */
  const strips = [];
  for (const { fromMs, toMs } of faults) {
    const overlaps = (/** @type {number} */ other) => faults[other].fromMs < toMs && fromMs < faults[other].toMs;
    const taken = new Set(strips.filter((_, other) => faults.length <= MEASURED.ownStripsMax || overlaps(other)));
    strips.push(faults.findIndex((_, strip) => !taken.has(strip)));
  }
  return strips;
}

/**
 * Returns the minimum height of a figure that compares runs with their measurements.
 * @param {Figure} figure @param {number} width
 */
export function minHeightOf(figure, width) {
  const { isWide, heading, footer, top, groupsMax } = frameOf(figure, width);
  const lanes = (figure.clients.length + figure.replicas.length) * MEASURED.minPitch + 2 * BANDS.panelPadding;
  const panel = Math.max(heading + lanes + footer, isWide ? groupsMax * MEASURED.groupHeight : 0);
  return top + figure.panels.length * (panel + BANDS.panelGap) + BANDS.axisHeight;
}

/** @param {Figure} figure @param {{width: number, height: number}} size */
export function bandsGrid(figure, { width, height }) {
  const { endMs, panels, clients, replicas, measured, sites } = figure;
  const { isWide, heading, footer, minFont, maxFont, leftEm, right, strips, top } = frameOf(figure, width);
  const { stripHeight, axisHeight, panelGap, panelPadding, clientInset, replicaInset } = BANDS;
  const panelHeight = (height - top - axisHeight + panelGap) / panels.length - panelGap;
  const pitch = (panelHeight - heading - footer - 2 * panelPadding) / (clients.length + replicas.length);
  const fontSize = clamp(Math.round(Math.min(pitch / BANDS.minPitchEm, width / BANDS.minWidthEm)), minFont, maxFont);
  const siteWidth = isWide && sites.length > 0 ? MEASURED.siteEm * fontSize : 0;
  const left = Math.round(leftEm * fontSize + siteWidth);
  const length = width - right - left;
  const x = (/** @type {number} */ ms) => left + (length * ms) / endMs;
  /** @type {(y: number, inset: number) => Rect} */
  const row = (y, inset) => {
    const h = Math.min(pitch - 2 * inset, measured ? MEASURED.maxThickness - 2 * inset : Infinity);
    return { x: left, y: y + (pitch - h) / 2, w: length, h };
  };
  // In a comparison, a client's lane is above or below the replicas, whichever is nearer to the client's home replica.
  const above = clients.filter(([, home]) => !measured || 2 * home < replicas.length);
  const lanes = [...above, ...replicas, ...clients.filter((client) => !above.includes(client))];
  const strip = { x: left, y: 1, w: length, h: stripHeight - 2 * clientInset };
  const measuresX = left + length + MEASURED.gap;
  return {
    width,
    height,
    isWide,
    fontSize,
    minFont,
    /** The room for the names of the lanes. */
    nameWidth: BANDS.nameEm * fontSize + siteWidth,
    /** The rectangle of the first row of fault bars, above the runs. */
    strip,
    /** The lane of each fault's bar. */
    strips: strips.map((index) => ({ ...strip, y: strip.y + index * stripHeight })),
    axisY: height - axisHeight,
    x,
    msPerPixel: endMs / length,
    /** The part of a row between two times. @type {(row: Rect, fromMs: number, toMs: number) => Rect} */
    during: (rect, fromMs, toMs) => ({ ...rect, x: x(fromMs), w: x(toMs) - x(fromMs) }),
    panels: panels.map((_, index) => {
      const y = top + index * (panelHeight + panelGap);
      const yOf = (/** @type {typeof lanes[number]} */ lane) =>
        y + heading + panelPadding + lanes.indexOf(lane) * pitch;
      const shift = measured ? 0 : clientInset;
      return {
        frame: { x: 0.5, y, w: width - 1, h: panelHeight },
        bounds: { x: left, y: y + heading, w: length, h: panelHeight - heading - footer },
        measures: isWide
          ? { x: measuresX, y, w: width - measuresX - 1, h: panelHeight }
          : { x: 1, y: y + panelHeight - footer, w: width - 2, h: footer },
        clients: clients.map((client) => row(yOf(client), clientInset)),
        replicas: replicas.map((replica) => row(yOf(replica) + shift, replicaInset)),
        /** The space after each replica but the last. */
        gaps: replicas.slice(1).map((replica) => row(yOf(replica) + shift - pitch / 2, replicaInset)),
      };
    }),
  };
}

/**
 * Returns the faults with the nodes that they affect in one run. A fault that targets a role may hit different nodes in
 * each run.
 * @param {Figure} figure @param {Panel} panel
 */
export const faultsIn = ({ faults }, { targets }) =>
  faults.map((fault, index) => ({ ...fault, nodes: targets?.[index] ?? fault.nodes }));

/** True if a partition runs through the gap after a replica. @param {Fault} fault @param {number} gap */
export const isTorn = ({ kind, nodes }, gap) => kind === "partition" && nodes.includes(gap) !== nodes.includes(gap + 1);

/**
 * Converts a rectangle to a span of a lane chart.
 * @param {Rect} rect
 */
export const spanOf = ({ x, y, w, h }) => ({ from: x, to: x + w, v: y + h / 2, thickness: h });

const VALUE_FILLS = /** @type {const} */ (["t1", "t2", "t4", "t3", "t5", "t6", "t7"]);

/** @param {number} value its index */
export const fillOf = (value) => VALUE_FILLS[value % VALUE_FILLS.length];

/** @type {import("../../scene.js").Style} */
export const PLANNED = { stroke: "soft", dash: [4, 3], opacity: 0.7 };
