// A race of timers: a bar for each node, as long as its timeout and filled as far as time has passed.

import { clamp, inflate } from "../geometry.js";
import { LAYER } from "../scene.js";
import { CARD, RACE } from "../sizes.js";
import { addStopwatch, addTimerButton, nextTimer } from "./symbols.js";

/**
 * @import { Race } from "../../../crates/web/types/picture.js"
 * @import { Rect } from "../geometry.js"
 * @import { Context } from "../layouts/context.js"
 */

/** @type {import("../scene.js").Style} */
const MARK = { fill: "ok", stroke: "panel", lineWidth: 1.5 };

/** @type {(context: Context, race: Race, box: Rect) => void} */
export function addRace(context, race, box) {
  const { scene, small, em, isNarrow } = context;
  const { padding, size, header, footer, marks } = isNarrow
    ? { padding: 9, size: small, header: 44, footer: 6, marks: [] }
    : { padding: 16, size: Math.max(em, 16), header: 80, footer: 48, marks: race.marks };
  const { x, w } = inflate(box, -padding);
  const legend = { size: Math.min(small, RACE.maxLegendSize), maxWidth: w - 1.4 * small };
  scene.placer.reserve(box);
  scene.group({ key: "race", role: "race", layer: LAYER.background }, () => {
    scene.rect(box, { radius: CARD.radius, fill: "panel", stroke: "line", lineWidth: 1.2 });
    scene.text(race.name, { x, y: box.y + 0.36 * header }, { size: size + 1, weight: 700, maxWidth: w });
    const [noteY, footerY] = [box.y + 0.74 * header, box.y + box.h - footer / 2];
    addStopwatch(scene, { x: x + small / 2, y: noteY + 1 }, 0.45 * small, { remaining: 0.6, colour: "client" });
    scene.text(race.note, { x: x + 1.4 * small, y: noteY }, { ...legend, colour: "soft" });
    if (marks.length === 0) return;
    scene.circle({ x: x + small / 2, y: footerY }, RACE.markRadius, MARK);
    scene.text(marks[0].text, { x: x + 1.4 * small, y: footerY }, { ...legend, colour: "ok" });
  });
  addBars(context, { ...race, marks }, { x, y: box.y + header, w, h: box.h - header - footer }, size);
}

/** @type {(context: Context, race: Race, area: Rect, nameSize: number) => void} */
function addBars(context, { timers, marks, frozenMs }, area, nameSize) {
  const { moving, measurer, frame, small: size, isNarrow } = context;
  const left = area.x + 2.2 * nameSize;
  const labelWidth = Math.max(...timers.map(({ text }) => measurer.width(text, { size }))) + 8;
  const scale =
    (area.x + area.w - left - labelWidth) / Math.max(1, ...timers.map(({ armedMs, dueMs }) => dueMs - armedMs));
  const pitch = area.h / timers.length;
  const h = Math.min(RACE.maxBarHeight, 0.68 * pitch);
  const hasFinishLine = !isNarrow && timers.every(({ armedMs }) => armedMs === timers[0].armedMs);
  timers.forEach(({ armedMs, dueMs, text, note, isWinner }, node) => {
    const y = area.y + (node + 0.5) * pitch;
    const xAt = (/** @type {number} */ ms) => left + (clamp(ms, armedMs, dueMs) - armedMs) * scale;
    const barUntil = (/** @type {number} */ ms) => ({ x: left, y: y - h / 2, w: xAt(ms) - left, h });
    const end = xAt(dueMs);
    // No button if the bar shows a timer that has since been reset, or on a phone, where the bars are too thin for a
    // finger.
    if (!isNarrow && nextTimer(frame.nodes[node])?.dueMs === dueMs)
      addTimerButton(context, `race ${node}`, node, barUntil(dueMs));
    moving.push((scene, { nowMs }) =>
      scene.group({ key: `race ${node}`, role: "race-bar", motion: "none" }, () => {
        scene.rect(barUntil(dueMs), { radius: 4, fill: "client", opacity: 0.16 });
        scene.rect(barUntil(frozenMs ?? nowMs), { radius: 4, fill: "client", opacity: isWinner ? 1 : 0.34 });
        if (isWinner && hasFinishLine) scene.rect({ ...area, x: end - 1, w: 2 }, { fill: "client" });
        scene.text(
          frame.nodes[node].name,
          { x: area.x, y },
          { size: nameSize, weight: 700, colour: isWinner ? "client" : "ink" },
        );
        scene.text(
          text,
          { x: end + 6, y },
          isWinner ? { size, weight: 700, colour: "client" } : { size, colour: "soft" },
        );
        if (h > size + 4 && measurer.width(note, { size, weight: 700 }) + size < end - left) {
          scene.text(note, { x: end - 8, y }, { size, weight: 700, colour: "bg", align: "right" });
        }
        for (const { ms } of marks.filter((mark) => mark.node === node && mark.ms >= armedMs)) {
          scene.circle({ x: xAt(ms), y }, RACE.markRadius, MARK);
        }
      }),
    );
  });
}

/**
 * Adds a label that explains the timer icon of one card, if the card has no parts below its header.
 * @param {Context} context @param {number} node
 */
export function addTimerName({ scene, frame, figure, tiles, em, small, t }, node) {
  const [timer, box] = [nextTimer(frame.nodes[node]), tiles[node]];
  if (!timer || figure.tiles[node].isLeader || box.h > CARD.threeRowHeaderEm * em || box.w < 10.4 * em) return;
  scene.label({
    key: "timer name",
    texts: [`↑ ${t("stage.timer", { name: timer.name })}`],
    style: { size: small, colour: "client" },
    positions: ({ w }) => [{ x: box.x + 1.2 * em + w / 2, y: box.y + box.h + 0.85 * em }],
  });
}
