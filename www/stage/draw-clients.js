// Draws the clients: who they are, what they asked last, and what they were told.

import { CLIENT_BASE } from "../core/types.js";
import { CLOSEST, circle, font, paint, textWidth, write } from "./pen.js";

/** The least room in which words are drawn. */
const ROOM_LEAST = 24;

const isTouch = () => matchMedia("(hover: none)").matches;

/** @type {import("./layout.js").Draw} */
export function drawClients(pen, { frame, layout, colours, look, stage, placed, moving = layout }) {
  const { words } = look;
  // Once one client has asked, the others need not invite: they wait for the pointer, where there is one.
  // A lane always has its head.
  const isBegun = frame.clients.some(({ open, last }) => open || last);
  const areAllShown = () =>
    !isBegun || layout.narrow || layout.plot || (stage && (isTouch() || stage.area.matches(":hover, :focus-within")));
  frame.clients.forEach(({ name, open, last }, index) => {
    const isIdle = !open && !last;
    const hasMessage = () => placed.some(({ from, to }) => Math.max(from, to) === CLIENT_BASE + index);
    const isAside = isIdle || (frame.figure?.bystanders.includes(index) && !hasMessage());
    if (!moving.clients[index] || (isAside && look.selectedClient !== index && !areAllShown())) return;
    const { x, y, r, w, h } = moving.clients[index];
    // A seat has room for larger letters, unless the words are long.
    const request = frame.figure?.requests[index] || (open ?? last)?.text || "";
    const lines = [(open ?? last)?.brief ?? "", open ? "" : `→ ${last?.outcome}`];
    const isLarge = r > 17 && lines.every((text) => textWidth(pen, text, font(16, 700)) * CLOSEST <= w);
    const size = Math.min(isLarge ? 16 : 14, layout.small);
    if (look.selectedClient === index) {
      circle(pen, x, y, r + 4);
      paint(pen, null, colours.ink, 3);
    }
    // That it is blocked, or what is wrong with its answer.
    const said = frame.figure?.arrows.find(({ at, state }) => at === CLIENT_BASE + index && state === "bad");
    const remark = said?.text;
    circle(pen, x, y, r);
    paint(pen, colours.panel, remark ? colours.bad : isIdle ? colours.line : colours.ink, open || remark ? 2.4 : 1.5);
    write(pen, name, x, y, { size, weight: 700, colour: isIdle ? colours.soft : colours.ink, align: "center" });

    if (isIdle && isBegun) return;
    const isBelow = h > 3 * r;
    const room = isBelow ? w : layout.clients[index].left + w - layout.clients[index].x - r - 5;
    if (room < ROOM_LEAST) return;
    const operation = open ?? last;
    const fitting = (/** @type {string[]} */ texts, weight = 400) =>
      texts.find((text) => textWidth(pen, text, font(size, weight)) * CLOSEST <= room) ?? texts[texts.length - 1];
    let asked = operation ? fitting([request, operation.brief], 700) : isBelow || h >= 28 ? words.client : "";
    let told = open ? (remark ?? words.waits) : last ? `→ ${last.outcome ?? words.noAnswer}` : fitting(words.ask);
    // Short of room, its colour alone marks the answer.
    if (remark && !open) told = fitting([`${told}, ${remark}`, `${told.slice(2)}, ${remark}`, told]);
    // An answer of several values that is too long takes both lines.
    const second = told.indexOf("|") + 1;
    if (second > 0 && textWidth(pen, told, font(size)) > room)
      [asked, told] = [told.slice(0, second), told.slice(second)];
    const isBad = remark || (!open && last?.outcome === null);
    const colour = isBad ? colours.bad : open || !last ? colours.soft : colours.ink;
    const style = { size, room, align: /** @type {CanvasTextAlign} */ (isBelow ? "center" : "left") };
    const [from, line] = isBelow ? [x, y + r + 12] : [x + r + 5, y - (asked && h >= 28 ? 7.5 : 0)];
    write(pen, asked, from, line, { ...style, ...(isIdle ? { colour } : { weight: 700, colour: colours.ink }) });
    if (!asked || isBelow || h >= 28) write(pen, told, from, line + (asked ? size + 3 : 0), { ...style, colour });
  });
}
