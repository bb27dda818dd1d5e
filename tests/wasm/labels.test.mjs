// Labels from one animation frame to the next.
import assert from "node:assert/strict";
import { test } from "node:test";
import { frameOf } from "../../www/core/frame.js";
import { momentOf, sceneOf } from "../../www/features/share/picture.js";
import { SvgPen } from "../../www/features/share/svg-pen.js";
import { translate } from "../../www/i18n/i18n.js";
import { measure, openPlayground } from "../../xtask/picture.mjs";
import { LAPTOP, PHONE, ids } from "./drawn.mjs";
import { sample, scaled } from "./tier.mjs";

/** A second and a half. */
const FRAMES = 90;

/** How far a label has moved at most in the last of some frames, and whether one stands beside its message. */
function settle(moment, [width, height]) {
  const style = { width, height, language: "en", t: (key, values) => translate("en", key, values) };
  const pen = new SvgPen(measure);
  let [last, moves] = [sceneOf(pen, moment, style), []];
  while (moves.length < FRAMES && moves.at(-1) !== 0) {
    const [{ placed }, next] = [last.scene, sceneOf(pen, { ...moment, before: last.moved }, style)];
    moves.push(Math.max(0, ...next.scene.placed.map(({ x, y }, at) => Math.hypot(x - placed[at].x, y - placed[at].y))));
    last = next;
  }
  return {
    move: Math.max(0, ...moves.slice(FRAMES - 20)),
    isDisplaced: [...last.moved.values()].some((by) => by !== 0),
  };
}

test("labels come to rest when their messages do", () => {
  const restless = [];
  let displaced = 0;
  for (const id of sample(ids)) {
    const playground = openPlayground(id);
    for (const share of playground.about().nodes > 9 ? [] : [0.3, 0.6]) {
      const index = Math.round(playground.cursor().length * share);
      playground.seek(0, index);
      const moment = momentOf(playground, frameOf(playground), {
        about: playground.about(),
        sheet: playground.sheet(),
      });
      for (const size of [LAPTOP, PHONE]) {
        const { move, isDisplaced } = settle(moment, size);
        if (move > 0.5) restless.push(`${id} @${index} ${size[0]}: ${move.toFixed(1)} px`);
        displaced += isDisplaced;
      }
    }
    playground.free();
  }
  assert.equal(restless.length, 0, restless.join("\n"));
  assert.ok(displaced > scaled(100), `${displaced} pictures`);
});
