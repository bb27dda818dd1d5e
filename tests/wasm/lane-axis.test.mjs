// Where events and regions stand along the lanes.
import assert from "node:assert/strict";
import { test } from "node:test";
import { sentenceOf } from "../../www/features/share/picture.js";
import { pick, translate } from "../../www/i18n/i18n.js";
import { pictureOf } from "../../www/stage/space-time/picture.js";
import { openPlayground, openText } from "../../xtask/picture.mjs";
import { LAPTOP, at, draw } from "./drawn.mjs";

test("the causal future begins just before an arrow's tip, but never before an event that is concurrent", () => {
  const opening = "protocol written causal-broadcast\npace by-hand\ncommand n1 write n1\ndeliver n1->n2 Line\n";
  for (const between of ["", "command n3 write n3\n"]) {
    const playground = openText(
      `${opening}command n2 write n2\ndeliver n2->n3 Line\n${between}deliver n1->n3 Line\ndeliver n2->n1 Line`,
    );
    playground.seek(0, playground.cursor().length);
    const { board, ways } = pictureOf(draw(playground, LAPTOP).scene.layout);
    const future = board.layers.ground.find(({ fill, points }) => fill === "t3" && points);
    const edge = Math.min(...future.points.filter(({ y }) => y > board.lane(2)).map(({ x }) => x));
    const tipFrom = (node) => ways.find(({ arrow }) => arrow.from === node && arrow.to === 2).to.x;
    if (between) assert.ok(edge > ways.find(({ arrow }) => arrow.from === 2).from.x);
    else assert.ok(edge < tipFrom(1) && edge >= tipFrom(1) - board.em, `${edge} for ${tipFrom(1)}`);
  }
});

test("the first steps of a long run fill its lanes, and no callout covers them", () => {
  const { scene, texts } = at("raft/who-leads", 9, LAPTOP, { view: "lanes" });
  const { ways, reached } = pictureOf(scene.layout);
  assert.ok(reached - ways[0].from.x > 0.4 * LAPTOP[0], `${ways[0].from.x} to ${reached}`);
  assert.deepEqual(scene.annotations, []);
  assert.equal(texts.filter((text) => text.startsWith("leader")).length, 2);
});

test("in chosen lanes a callout continues the caption", () => {
  const { frame } = at("raft/figure-8", 86).scene;
  const style = { language: "en", words: (words) => pick("en", words), t: (...all) => translate("en", ...all) };
  const caption = (view) => sentenceOf({ frame, about: {}, view }, style);
  assert.match(caption("lanes"), /overwrites it.* \[n5\] Why n5 could win: its last entry/);
  for (const view of ["figure", "circle"]) assert.doesNotMatch(caption(view), /could win/);
});

test("lanes that have grown with the run are those of a jump to the same step", () => {
  const playground = openPlayground("raft/who-leads");
  for (const index of [16, 17, 33, 9]) {
    playground.seek(0, index);
    const { texts } = draw(playground, LAPTOP, { view: "lanes" });
    assert.deepEqual(texts, at("raft/who-leads", index, LAPTOP, { view: "lanes" }).texts);
  }
});
