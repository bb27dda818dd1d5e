// Every shipped scenario at several moments, as large as it is seen on laptops, desktops, phones and in documents:
// nothing on the stage covers anything else, and every letter can be read.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { test } from "node:test";
import { translate } from "../../www/i18n/i18n.js";
import { frameOf } from "../../www/core/frame.js";
import { momentOf, sceneOf } from "../../www/features/share/picture.js";
import { SvgPen } from "../../www/features/share/svg-pen.js";
import { crosses, endpointBox, laneBetween } from "../../www/stage/lanes.js";
import { pillOf, rectOf, touches } from "../../www/stage/place.js";
import { drawScene } from "../../www/stage/scene.js";
import { CLIENT_BASE } from "../../www/core/types.js";
import { coloursOf, measure, openPlayground } from "../../xtask/picture.mjs";
import { IS_QUICK, sample, scaled } from "./sample.mjs";

const SIZES = [
  [1280, 508],
  [1440, 688],
  [390, 558],
  [680, 330],
];
/** Parts of a run at which it is looked at: in all sizes first, then in one size after the other. */
const MOMENTS = [0.5, 0.12, 0.83];
/** The length of a run that has no steps. */
const LIVE_ACTIONS = 60;

const folder = new URL("../../scenarios/", import.meta.url);
const ids = readdirSync(folder).flatMap((protocol) =>
  readdirSync(new URL(`${protocol}/`, folder))
    .filter((name) => name.endsWith(".txt"))
    .map((name) => `${protocol}/${name.slice(0, -".txt".length)}`),
);

/** The room that a written text takes. */
function textBox({ attributes: { x, y, "font-size": size, "text-anchor": anchor, textLength: w } }) {
  const left = anchor === "middle" ? x - w / 2 : anchor === "end" ? x - w : x;
  return { x: left, y: y - size * 0.72, w, h: size * 0.72 };
}

/** The faults of a picture, in words. */
function faults(pen, scene) {
  const { layout, placed } = scene;
  const found = [];
  const named = (what, rect) => ({ what, rect });
  const ends = [...layout.nodes.keys(), ...layout.clients.map((_, client) => CLIENT_BASE + client)];
  const boxes = [
    ...ends.map((end) => named(`endpoint ${end}`, rectOf(layout, end))),
    ...placed.filter(({ text }) => text !== "").map((message) => named(`label ${message.text}`, pillOf(message))),
  ];
  // Dots have no words to be covered; there may be hundreds of them.
  const looked = layout.tier === "dot" ? boxes.slice(layout.nodes.length) : boxes;
  looked.forEach(({ what, rect }, at) => {
    if (rect.x < 0 || rect.y < 0 || rect.x + rect.w > layout.width || rect.y + rect.h > layout.height)
      found.push(`${what} leaves the stage`);
    for (const other of looked.slice(at + 1))
      if (touches(rect, other.rect, 0)) found.push(`${what} lies on ${other.what}`);
  });
  if (layout.tier !== "dot") {
    for (const { from, to } of placed) {
      const lane = laneBetween(layout, from, to);
      for (const end of ends)
        if (end !== from && end !== to && crosses(lane, endpointBox(layout, end), 0))
          found.push(`the way ${from} → ${to} goes under ${end}`);
    }
  }
  const texts = pen.drawn.filter(({ tag }) => tag === "text");
  for (const { text, attributes } of texts)
    if (attributes["font-size"] < 11) found.push(`“${text}” has ${attributes["font-size"]} px`);
  const written = texts.map((one) => named(`“${one.text}”`, textBox(one)));
  written.forEach(({ what, rect }, at) => {
    for (const other of written.slice(at + 1))
      if (touches(rect, other.rect, -0.5)) found.push(`${what} is written over ${other.what}`);
  });
  return found;
}

test("nothing on the stage covers anything else, in any scenario", () => {
  const colours = coloursOf("light");
  const t = (key, values) => translate("en", key, values);
  const found = [];
  let labelled = 0,
    bare = 0;
  for (const [place, id] of sample([...ids.entries()])) {
    const playground = openPlayground(id);
    while (playground.cursor().length < LIVE_ACTIONS && playground.forward());
    const { length } = playground.cursor();
    const [about, sheet] = [playground.about(), playground.sheet()];
    for (const [turn, part] of MOMENTS.entries()) {
      playground.seek(0, Math.round(length * part));
      const frame = frameOf(playground);
      const nowMs = frame.cursor.nowMs + ((playground.nextMs() ?? frame.cursor.nowMs) - frame.cursor.nowMs) * part;
      const moment = momentOf(playground, frame, { about, sheet, nowMs });
      const sizes = turn === 0 ? SIZES : [SIZES[(place + turn) % SIZES.length]];
      for (const [width, height] of sizes) {
        const pen = new SvgPen(measure);
        const { scene } = sceneOf(pen, moment, { width, height, colours, t });
        drawScene(pen, scene);
        for (const fault of faults(pen, scene)) found.push(`${id} @${frame.cursor.index} ${width}×${height}: ${fault}`);
        if (frame.nodes.length > 9 || scene.layout.tier === "dot") continue;
        const shared = scene.placed.reduce((sum, { text, count }) => sum + (text === "" ? 0 : count), 0);
        labelled += shared;
        bare += scene.placed.length - shared;
      }
    }
    playground.free();
  }
  assert.deepEqual(found.slice(0, 40), [], `${found.length} faults`);
  assert.ok(labelled > scaled(1000), `${labelled} messages with a label`);
  // The bound is on all scenarios together, not on a sample.
  if (!IS_QUICK) assert.ok(bare <= labelled * 0.04, `${bare} messages without a label beside ${labelled} with one`);
});
