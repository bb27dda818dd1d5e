// The lanes and the time axis of the figure "Strong, weak, eventual". The grid does not depend on the script, so
// nothing moves under the pointer during an edit.

import { clamp } from "../../geometry.js";
import { BANDS } from "../../sizes/bands.js";

/**
 * @import { Rect } from "../../geometry.js"
 * @typedef {ReturnType<typeof bandsGrid>} Grid
 */

/** @param {import("../../../../src/page/types.js").Bands} figure @param {{width: number, height: number}} size */
export function bandsGrid({ endMs, panels, clients, replicas }, { width, height }) {
  const variant = BANDS.variants.find(({ minWidth }) => width >= minWidth) ?? BANDS.variants[0];
  const { isWide, heading, minFont, maxFont } = variant;
  const { stripHeight, axisHeight, panelGap, panelPadding, clientInset, replicaInset } = BANDS;
  const panelHeight = (height - stripHeight - axisHeight + panelGap) / panels.length - panelGap;
  const pitch = (panelHeight - heading - 2 * panelPadding) / (clients.length + replicas.length);
  const fontSize = clamp(Math.round(Math.min(pitch / BANDS.minPitchEm, width / BANDS.minWidthEm)), minFont, maxFont);
  const left = Math.round(variant.leftEm * fontSize);
  const length = width - variant.right - left;
  const x = (/** @type {number} */ ms) => left + (length * ms) / endMs;
  /** @type {(y: number, inset: number) => Rect} */
  const row = (y, inset) => ({ x: left, y: y + inset, w: length, h: pitch - 2 * inset });
  return {
    width,
    height,
    isWide,
    fontSize,
    minFont,
    /** The lane of the partition's bar, above the runs. */
    strip: { x: left, y: 1, w: length, h: stripHeight - 2 * clientInset },
    axisY: height - axisHeight,
    x,
    msPerPixel: endMs / length,
    /** The part of a row between two times. @type {(row: Rect, fromMs: number, toMs: number) => Rect} */
    during: (rect, fromMs, toMs) => ({ ...rect, x: x(fromMs), w: x(toMs) - x(fromMs) }),
    panels: panels.map((_, index) => {
      const y = stripHeight + index * (panelHeight + panelGap);
      const top = y + heading + panelPadding;
      return {
        frame: { x: 0.5, y, w: width - 1, h: panelHeight },
        bounds: { x: left, y: y + heading, w: length, h: panelHeight - heading },
        clients: clients.map((_, client) => row(top + client * pitch, clientInset)),
        replicas: replicas.map((_, replica) =>
          row(top + (clients.length + replica) * pitch + clientInset, replicaInset),
        ),
      };
    }),
  };
}

/** A rectangle as a span of a lane chart. @param {Rect} rect */
export const spanOf = ({ x, y, w, h }) => ({ from: x, to: x + w, v: y + h / 2, thickness: h });

/** The fill of each value, from the initial value on. */
export const VALUE_FILLS = /** @type {const} */ (["t1", "t2", "t4", "t3", "t5"]);

/** @type {import("../../scene.js").Style} */
export const PLANNED = { stroke: "soft", dash: [4, 3], opacity: 0.7 };
