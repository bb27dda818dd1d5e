// The still of each built-in run at its title's step: the blemishes that a machine can find.
import assert from "node:assert/strict";
import { test } from "node:test";
import { crossingsOf, withClearTexts } from "../../www/drawing/crossings.js";
import { estimatedText } from "../../www/drawing/font-metrics.js";
import { extentOf } from "../../www/drawing/framing.js";
import { SceneBuilder } from "../../www/drawing/scene.js";
import { goToTitleStep, stillPicture } from "../../www/features/share/picture.js";
import { withoutInvitations } from "../../www/features/share/still-content.js";
import { openPlayground } from "../../xtask/picture.mjs";
import { ids, inChinese, sceneFaults, styleOf, textsOf, withRole } from "./drawn.mjs";
import { sample } from "./tier.mjs";

const INVITATION = /\b(click|hover|drag)\b|Press “|点击|拖动|悬停|按“/i;
const KNOWN = ["raft/who-leads", "quorum/last-reply-wins", "written/rga-typing", "paxos/accepted-without-a-promise"];

async function stillOf(id, language = "en") {
  const playground = openPlayground(id);
  const nowMs = goToTitleStep(playground);
  const run = language === "zh" ? await inChinese(playground) : playground;
  const drawing = stillPicture(run, styleOf(run, { isBuiltIn: true }), { nowMs });
  playground.free();
  return drawing;
}

function blemishes({ scene, description }) {
  const figure = scene.groups.filter(({ key }) => key !== "page");
  const { x, w } = extentOf(figure);
  return [
    ...sceneFaults(scene),
    ...(x < 2 || x + w > scene.width - 2 ? [`the figure reaches from ${x} to ${x + w}`] : []),
    ...crossingsOf(scene).map(({ lineGroup, text }) => `${lineGroup.key} runs through “${text.text}”`),
    ...[description, ...textsOf(scene)].filter((text) => INVITATION.test(text)).map((text) => `“${text}” invites`),
  ];
}

test("no still has a shape at its edge, a line through a text, or a request for a click", async () => {
  const found = [];
  for (const id of new Set([...KNOWN, ...sample(ids)]))
    for (const language of ["en", "zh"])
      found.push(...blemishes(await stillOf(id, language)).map((blemish) => `${id}, ${language}: ${blemish}`));
  assert.deepEqual(found, []);
});

test("lanes keep no width for later steps", async () => {
  for (const id of ["written/concurrent-lines", "abd/small-quorums", "total_order/duplicate-request"]) {
    const { scene } = await stillOf(id);
    const { x, w } = extentOf(["arrow", "route", "stamp"].flatMap((role) => withRole(scene, role)));
    assert.ok(x + w > 0.8 * scene.width, `${id} ends at ${x + w}`);
  }
});

test("old messages make way for those of the present step", async () => {
  const { scene } = await stillOf("raft-rs/stale-read");
  const messages = withRole(scene, "message");
  assert.ok(messages.length <= 4 && messages.every(({ label }) => label));
  assert.ok(textsOf(messages).includes("absent"));
});

test("an arrow's client is drawn", async () => {
  assert.equal(withRole((await stillOf("multi_paxos/holes-are-not-filled")).scene, "client").length, 2);
});

test("only the sentences that address the page's user are left out", () => {
  assert.equal(withoutInvitations("Both read “cars”. Click either text and type."), "Both read “cars”.");
  assert.equal(withoutInvitations("两边都是“cars”。点击任一段文本即可输入。"), "两边都是“cars”。");
  for (const text of ["They choose “tea”. A click costs 1.5 cents.", "每次点击都是一个请求。"])
    assert.equal(withoutInvitations(text), text);
});

test("a line gets a gap around a text, and keeps its ends and its arrowhead", () => {
  const builder = new SceneBuilder({ width: 200, height: 40 }, estimatedText);
  const ends = [0, 200].map((x) => ({ x, y: 20 }));
  builder.group({ key: "line" }, () => builder.path(ends, { stroke: "ink", arrow: true }));
  builder.group({ key: "text" }, () => builder.text("text", { x: 100, y: 20 }, { size: 14, align: "center" }));
  assert.equal(crossingsOf(builder.finish()).length, 1);
  const cleared = withClearTexts(builder.finish());
  const [before, after] = cleared.groups[0].shapes;
  assert.deepEqual([before.points[0], after.points.at(-1)], ends);
  assert.deepEqual([before.arrow, after.arrow], [false, true]);
  assert.deepEqual(crossingsOf(cleared), []);
});
