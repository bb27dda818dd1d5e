// The box beside the locks: the waits-for graph while somebody waits, and otherwise the committed rows.

import { between, centreOf, curve, distance, rectAround } from "../../geometry.js";
import { SIZES, addChip, addTitledFrame, colourOf } from "./style.js";

/**
 * @import { Point, Rect } from "../../geometry.js"
 * @import { Sheet } from "./style.js"
 */

/** The centres of the nodes of the waits-for graph, as fractions of its area, for two, three and four connections. */
const CORNERS = [
  [
    [0, 0.5],
    [1, 0.5],
  ],
  [
    [0, 0],
    [1, 0],
    [0.5, 1],
  ],
  [
    [0, 0],
    [1, 0],
    [1, 1],
    [0, 1],
  ],
];

/** @param {Sheet} sheet @param {Rect} box */
export function addWaits(sheet, box) {
  const { scene, view, small, t } = sheet;
  scene.group({ key: "waits", role: "waits", motion: "none" }, () => {
    const area = addTitledFrame(sheet, box, t("sessions.whoWaits"));
    const members = [...new Set(view.waits.flatMap(({ from, to }) => [from, to]))].sort((a, b) => a - b);
    const [radius, footer] = [1.3 * small, view.isDeadlock ? SIZES.lineEm * small : 0];
    const [w, h] = [area.w - 2 * radius, area.h - footer - 2 * radius - 4];
    const centre = (/** @type {number} */ connection) => {
      const [across, down] = CORNERS[members.length - 2][members.indexOf(connection)];
      return { x: area.x + radius + across * w, y: area.y + radius + down * h };
    };
    const bow = members.length === 2 ? Math.min(0.6 * w, h + radius) : 2 * small;
    for (const { from, to, label } of view.waits) {
      const isMutual = view.waits.some((other) => other.from === to && other.to === from);
      addEdge(
        sheet,
        [centre(from), centre(to)],
        { radius, bow: isMutual ? bow : 0 },
        members.length === 2 ? label : "",
      );
    }
    for (const connection of members) {
      const colour = colourOf(connection);
      const style = { stroke: colour, lineWidth: 2, radius, colour };
      addChip(sheet, rectAround(centre(connection), 2 * radius), view.connections[connection], style);
    }
    const position = { x: centreOf(area).x, y: area.y + area.h - footer / 2 };
    if (view.isDeadlock)
      scene.text(t("sessions.cycle"), position, { size: small, colour: "bad", align: "center", maxWidth: area.w });
  });
}

/** @param {Sheet} sheet @param {Point[]} ends @param {{radius: number, bow: number}} shape @param {string} label */
function addEdge(sheet, [from, to], { radius, bow }, label) {
  const { scene, view, small: size } = sheet;
  const [middle, length] = [between(from, to, 0.5), distance(from, to)];
  const control = { x: middle.x + (bow * (to.y - from.y)) / length, y: middle.y - (bow * (to.x - from.x)) / length };
  const [start, end] = [from, to].map((point) => between(point, control, (radius + 2) / distance(point, control)));
  scene.path(curve(start, control, end), { stroke: view.isDeadlock ? "bad" : "client", lineWidth: 2, arrow: true });
  if (!label) return;
  const w = Math.min(length - 2 * radius - 24, sheet.measurer.width(label, { size }) + 14);
  const box = rectAround(between(between(start, end, 0.5), control, 0.5), w, size + 8);
  addChip(sheet, box, label, { stroke: "soft", radius: size, weight: 400 });
}

/** @param {Sheet} sheet @param {Rect} box */
export function addTables(sheet, box) {
  const { scene, view, measurer, small: size, t } = sheet;
  scene.group({ key: "tables", role: "tables", motion: "none" }, () => {
    const area = addTitledFrame(sheet, box, t("sessions.committed"));
    const lineHeight = SIZES.lineEm * size;
    const capacity = Math.max(1, Math.floor(area.h / lineHeight));
    const texts = view.tables.map(({ rows, count }) => {
      if (count === 0) return [t("sessions.noRows")];
      return count > rows.length ? [...rows, t("sessions.moreRows", { count: count - rows.length })] : rows;
    });
    // Each database row gets a line of its own if there is room.
    const isRoomy = texts.flat().length + texts.length <= capacity;
    const lines = view.tables.flatMap(({ name }, index) =>
      isRoomy
        ? [name + t("page.colon"), ...texts[index]]
        : measurer.wrap(name + t("page.colon") + texts[index].join(", "), { size }, area.w),
    );
    lines.slice(0, capacity).forEach((line, index) => {
      const text = index === capacity - 1 && lines.length > capacity ? `${line} …` : line;
      scene.text(text, { x: area.x, y: area.y + (index + 0.5) * lineHeight }, { size, maxWidth: area.w });
    });
  });
}
