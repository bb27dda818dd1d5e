// A button for each isolation level, with the result of the same order of statements there, and one for the
// table of anomalies.

import { MOODS, SIZES, addChip, addOpener } from "./style.js";

/** @import { Sheet } from "./style.js" */

/** Extra height for the first heading, so that the button for the table of anomalies fits. */
const BUTTON_ROOM = 8;

/** @param {Sheet} sheet */
const sizesOf = ({ small }) => ({ family: small + 5, chip: 2 * small + 16 });

/** @param {Sheet} sheet @param {boolean} isWide */
export function levelsHeight(sheet, isWide) {
  const { family, chip } = sizesOf(sheet);
  return BUTTON_ROOM + (isWide ? family + chip : 2 * (family + chip) + 4);
}

/** @param {Sheet} sheet @param {import("../../geometry.js").Rect} area @param {boolean} isWide */
export function addLevels(sheet, area, isWide) {
  const { levels } = sheet.view;
  const families = [...new Set(levels.map(({ family }) => family))];
  const { family: familyHeight, chip: h } = sizesOf(sheet);
  const gap = 4;
  levels.forEach((level, index) => {
    const row = families.indexOf(level.family);
    const siblings = isWide ? levels : levels.filter(({ family }) => family === level.family);
    const pitch = (area.w + gap - (isWide ? SIZES.gap : 0)) / siblings.length;
    const x = area.x + siblings.indexOf(level) * pitch + (isWide ? row * SIZES.gap : 0);
    const top = area.y + BUTTON_ROOM + (isWide ? 0 : row * (familyHeight + h + gap));
    sheet.scene.group({ key: `level ${index}`, role: "level", motion: "none" }, () => {
      if (level.family !== levels[index - 1]?.family)
        sheet.scene.text(level.family, { x: x + 2, y: top + sheet.small / 2 }, { size: sheet.small, weight: 700 });
      addLevel(sheet, level, { x, y: top + familyHeight, w: pitch - gap, h });
    });
  });
  if (sheet.isInteractive) addTableButton(sheet, { ...area, h: BUTTON_ROOM + familyHeight });
}

/** @param {Sheet} sheet @param {import("../../geometry.js").Rect} heading */
function addTableButton(sheet, heading) {
  const [key, text] = ["levels table", sheet.t("sessions.table")];
  const w = sheet.measurer.width(text, { size: sheet.small }) + 2 * SIZES.padding;
  const bounds = { ...heading, x: heading.x + heading.w - w, w };
  sheet.scene.group({ key, role: "button", motion: "none" }, () =>
    addChip(sheet, { ...bounds, h: bounds.h - 4 }, text, { stroke: "soft", radius: SIZES.radius, weight: 400 }),
  );
  const attributes = { "aria-label": text, "aria-haspopup": "dialog" };
  sheet.scene.controls.push({ key, bounds, target: { type: "level" }, attributes });
}

/** @param {Sheet} sheet @param {Sheet["view"]["levels"][number]} level @param {import("../../geometry.js").Rect} bounds */
function addLevel(sheet, { family, name, label, details, mood, isChosen, run }, bounds) {
  const { scene, small, t } = sheet;
  const { x, y, w, h } = bounds;
  const { sign, colour } = MOODS[mood];
  const radius = SIZES.radius - 1;
  const style = /** @type {const} */ ({ size: small, align: "center", maxWidth: w - 12 });
  scene.rect(bounds, { fill: "panel", stroke: isChosen ? "ink" : "line", lineWidth: isChosen ? 2 : 1, radius });
  if (isChosen) scene.rect({ ...bounds, h: h / 2 }, { fill: "ink", radius });
  const lines = sheet.measurer.wrap(name, style, style.maxWidth);
  const longestLine = lines.reduce((longest, line) => (line.length > longest.length ? line : longest));
  scene.text([name, longestLine], { x: x + w / 2, y: y + h / 4 }, { ...style, colour: isChosen ? "bg" : "soft" });
  const isBold = isChosen && sheet.measurer.fits(label, { size: small, weight: 700 }, style.maxWidth);
  scene.text(
    [sign + label, label],
    { x: x + w / 2, y: y + 0.75 * h },
    { ...style, colour, weight: isBold ? 700 : 400 },
  );
  const attributes = {
    "aria-label": `${family} ${name}${t("page.colon")}${label}`,
    "aria-pressed": String(isChosen),
    "aria-disabled": String(run === null),
    title: details,
  };
  const key = `level ${family} ${name}`;
  if (run !== null) addOpener(sheet, { key, bounds, run, attributes });
  else if (sheet.isInteractive)
    scene.controls.push({ key, bounds, attributes, target: { type: "notice", text: details } });
}
