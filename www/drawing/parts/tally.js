// A tally on a card: a disc for each node that has answered, and an empty slot for each missing answer.

import { centreOf, rectAround } from "../geometry.js";
import { CELL, DASH } from "../sizes.js";
import { initials } from "../node-name.js";

/** Dark colours that match the fills of the periods. */
const PERIOD_INKS = /** @type {const} */ (["client", "append", "ok", "vote", "client", "append", "vote"]);
const SLOT = { min: 6, compact: 10, unnamed: 16 };

/** @param {number} period @returns {import("../scene.js").Colour | undefined} undefined for period 0 */
export const periodInk = (period) => PERIOD_INKS[(period - 1) % PERIOD_INKS.length];

/**
 * @param {import("../layouts/context.js").Context} context
 * @param {import("../../../crates/web/types/picture.js").Tally} tally
 * @param {import("../geometry.js").Rect} box
 */
export function addTally({ scene, measurer, frame, small: size, t }, tally, box) {
  const { count, slots, voters, isReached } = tally;
  if (slots === 0) return;
  const { y } = centreOf(box);
  const bold = { size, weight: 700 };
  const colour = isReached ? "ok" : "control";
  const fill = periodInk(tally.colour) ?? colour;
  let x =
    box.x + scene.text(tally.name, { x: box.x, y }, { size, colour: "soft", maxWidth: 0.6 * box.w }) + 2 * CELL.gap;
  const available = box.x + box.w - x;
  const [missing, isWide] = [Math.max(0, slots - count), box.w > 13 * size];
  const named = Math.max(count + missing > 4 ? 0 : box.h, measurer.width("n9", bold) + 5) + (isWide ? 3 : 1);
  const [long, short] = [t("stage.of", { count, of: slots }), `${count}/${slots}`];
  const widthOf = (/** @type {string} */ text) => (text ? measurer.width(text, bold) + 2 * CELL.gap : 0);
  // To fit, the empty slots shrink first, then the count is dropped, and only then the voters' names.
  const variants = [0.85 * named, SLOT.compact].flatMap((slot) => [long, short].map((text) => ({ text, slot })));
  const fitting = [...variants, { text: "", slot: SLOT.compact }].find(
    ({ text, slot }) => voters.length === count && count * named + missing * slot + widthOf(text) <= available,
  );
  const text = fitting?.text ?? short;
  const pitch = fitting ? named : Math.min(SLOT.unnamed, (available - widthOf(text)) / (count + missing));
  const emptyPitch = Math.min(pitch, (available - widthOf(text) - count * pitch) / missing);
  const radius = isWide ? Math.min(pitch / 2 - 1.7, Math.max(box.h / 2 - 2, 0.75 * size)) : pitch / 2 - 1;
  if (fitting && isWide && isReached) {
    const quorum = rectAround({ x: x + (count * pitch) / 2, y }, (count - 1) * pitch + 2 * radius + 6, 2 * radius + 6);
    scene.rect(quorum, { radius: pitch, stroke: fill, lineWidth: 1.4 });
  }
  const addSlots = () => {
    for (let index = 0; index < count; index++, x += pitch) {
      const centre = { x: x + pitch / 2, y };
      scene.circle(centre, radius, { fill });
      if (fitting) scene.text(initials(frame, voters[index]), centre, { ...bold, colour: "bg", align: "center" });
    }
    for (let index = 0; index < missing; index++, x += emptyPitch) {
      scene.circle({ x: x + emptyPitch / 2, y }, Math.min(radius, emptyPitch / 2 - 1), {
        stroke: "soft",
        lineWidth: 1.3,
        dash: DASH.dotted,
      });
    }
  };
  if (pitch >= SLOT.min) addSlots();
  scene.text(text, { x: x + 2 * CELL.gap, y }, { ...bold, colour });
}
