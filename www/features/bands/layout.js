// Where the rows and times of the figure lie, for a size. Nothing here depends on the script, so nothing moves under
// the pointer while it is edited.

/** @typedef {{x: number, y: number, width: number, height: number}} Box */
/** @typedef {ReturnType<typeof layOut>} Layout */
/** @typedef {Layout["panels"][number]} PanelLayout */

/** Below this width a run's name stands above its rows, not beside them. */
const WIDE_FROM = 860;
const STRIP = 28,
  AXIS = 46,
  GAP = 6,
  PADDING = 5,
  HEADING = 26;
/** The smallest type of a wide figure, in pixels. */
export const FONT_MIN = 14;
/** Times snap to this, in milliseconds. */
export const SNAP_MS = 10;

/** @param {number} value @param {number} least @param {number} most */
export const within = (value, least, most) => Math.max(least, Math.min(most, value));

/** @param {import("./page.js").Bands} figure @param {number} width @param {number} height */
export function layOut({ endMs, panels, clients, replicas }, width, height) {
  const isWide = width >= WIDE_FROM;
  const heading = isWide ? 0 : HEADING;
  const panelHeight = (height - STRIP - AXIS + GAP) / panels.length - GAP;
  const row = (panelHeight - heading - 2 * PADDING) / (clients.length + replicas.length);
  const font = isWide ? within(Math.round(Math.min(row * 0.52, width / 80)), FONT_MIN, 19) : width < 560 ? 13 : 14;
  const left = isWide ? Math.round(font * 20) : 32;
  const right = width - (isWide ? 14 : 8);
  /** @type {(y: number, inset: number) => Box} */
  const rowAt = (y, inset) => ({ x: left, y: y + inset, width: right - left, height: row - 2 * inset });
  return {
    width,
    height,
    isWide,
    font,
    left,
    right,
    strip: { x: left, y: 1, width: right - left, height: STRIP - 4 },
    axisY: height - AXIS,
    /** @param {number} ms */
    x: (ms) => left + ((right - left) * ms) / endMs,
    /** The time that a distance stands for. @param {number} pixels */
    ms: (pixels) => Math.round((pixels * endMs) / (right - left) / SNAP_MS) * SNAP_MS,
    panels: panels.map((_, index) => {
      const y = STRIP + index * (panelHeight + GAP);
      const top = y + heading + PADDING;
      return {
        box: { x: 0, y, width, height: panelHeight },
        /** Where the partition's shade begins. */
        top: y + heading,
        clients: clients.map((_, client) => rowAt(top + client * row, 2)),
        replicas: replicas.map((_, replica) => rowAt(top + (clients.length + replica) * row + 2, row >= 30 ? 4 : 3)),
      };
    }),
  };
}

/** The row that is nearest to a height. @param {Box[]} rows @param {number} y */
export function nearestRow(rows, y) {
  const distances = rows.map((row) => Math.abs(row.y + row.height / 2 - y));
  return distances.indexOf(Math.min(...distances));
}
