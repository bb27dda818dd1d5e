// Pictures, films and JSON of every shipped scenario, made in Node by the page's own code: whatever a protocol
// shows, there is a picture of it, and nothing in it is broken.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { frameOf } from "../../www/core/frame.js";
import { pick, translate } from "../../www/i18n/i18n.js";
import { captionOf } from "../../www/features/share/picture.js";
import { KeyframeRecorder } from "../../www/features/share/keyframes.js";
import { stretch } from "../../www/features/share/motion.js";
import { REPLAY_STEPS_MAX, recordReplay } from "../../www/features/share/replay.js";
import { markupAt } from "../../www/features/share/replay-player.js";
import { escapeText, svgDocument } from "../../www/drawing/backends/svg.js";
import { estimatedText } from "../../www/drawing/font-metrics.js";
import { mix } from "../../www/drawing/interpolation.js";
import { SceneBuilder } from "../../www/drawing/scene.js";
import { COLOUR_NAMES } from "../../www/lib/theme.js";
import { coloursOf, goToMoment, openPlayground, openText, picture } from "../../xtask/picture.mjs";
import { IS_ALL, LARGE, sample } from "./tier.mjs";

const root = new URL("../../", import.meta.url);
const ids = readdirSync(new URL("scenarios/", root))
  .flatMap((folder) =>
    readdirSync(new URL(`scenarios/${folder}/`, root))
      .filter((name) => name.endsWith(".txt"))
      .map((name) => `${folder}/${name.slice(0, -".txt".length)}`),
  )
  .sort();
assert.ok(ids.length > 0, "there are scenarios");

/** The elements of an SVG by name; fails where it is not well-formed or has what it must not have. */
function elements(svg) {
  const open = [],
    found = new Map();
  for (const [tag, close, name, rest, self] of svg.matchAll(/<(\/?)([a-zA-Z]+)((?:\s[\w:-]+="[^"<]*")*)\s*(\/?)>/g)) {
    assert.ok(tag.length > 0);
    if (close) assert.equal(open.pop(), name);
    else {
      found.set(name, (found.get(name) ?? 0) + 1);
      if (!self) open.push(name);
    }
    assert.doesNotMatch(rest, /NaN|undefined|null|Infinity/);
  }
  assert.deepEqual(open, []);
  // All that is left beside the elements is text in which no bracket stands.
  assert.doesNotMatch(svg.replace(/<(\/?)([a-zA-Z]+)((?:\s[\w:-]+="[^"<]*")*)\s*(\/?)>/g, ""), /[<>]/);
  return found;
}

test("every scenario has a picture, in both themes and languages", async () => {
  for (const [place, id] of sample(ids).entries()) {
    const playground = openPlayground(id);
    const nowMs = goToMoment(playground);
    const options = {
      nowMs,
      theme: place % 2 ? "dark" : "light",
      lang: place % 3 ? "en" : "zh",
      width: 800,
      height: 420,
      zoom: 1.5,
    };
    const svg = await picture(playground, options);
    const found = elements(svg);
    const { nodes } = playground.about();
    assert.deepEqual(
      [...found.keys()].filter((name) => !["svg", "title", "desc", "rect", "g", "path", "text"].includes(name)),
      [],
      id,
    );
    assert.ok((found.get("text") ?? 0) >= 3, id);
    assert.ok(found.get("rect") > nodes, `${id}: an outline for each node`);
    assert.match(svg, /viewBox="0 0 800 420" width="1200" height="630"/);
    assert.ok(svg.includes(coloursOf(options.theme).ink), id);
    assert.equal(await picture(playground, options), svg, `${id}: the same again`);
    playground.free();
  }
});

/** The actions of version 1 of the format. */
const ACTIONS = `wait deliver drop duplicate delay fire crash restart pause resume lose-disk hold-disk sync-disk cut
  partition heal heal-all clock-rate clock-jump rule invoke retry give-up command corrupt lie
  action choose loop fail recover`.split(/\s+/);

test("JSON calls every action what its sentence calls it", LARGE, () => {
  // A sentence may call an action by the thing that it happens to, or shorter.
  const sentences = { wait: "time", "heal-all": "heal", fire: "timeout", "clock-jump": "clock", "clock-rate": "clock" };
  const seen = new Set();
  for (const id of ids) {
    const playground = openPlayground(id);
    const run = playground.json(playground.link(true));
    const { length } = playground.cursor();
    while (run.actions.length < length) run.actions.push(...playground.jsonActions(run.actions.length));
    assert.equal(run.actions.length, length);
    for (const { action, text, from, to, node, client } of run.actions) {
      assert.ok(
        text.startsWith(`${sentences[action] ?? action} `) || text === (sentences[action] ?? action),
        `${id}: ${action}: ${text}`,
      );
      for (const name of [from && `${from}->${to}`, node, client])
        assert.ok(!name || text.includes(name), `${id}: ${name}: ${text}`);
      seen.add(action);
    }
    assert.deepEqual(JSON.parse(JSON.stringify(run)), run, "nothing of it gets lost");
    playground.free();
  }
  assert.ok(seen.size >= 18 && [...seen].every((action) => ACTIONS.includes(action)), [...seen].join(" "));
});

test("a film has a step for each moment, in order, and stays within its bounds", async () => {
  const t = (key, values) => translate("en", key, values);
  const words = (said) => pick("en", said);
  const filmed = [
    "raft/figure-8",
    "raft/leader-election",
    "raft/partitioned-leader",
    "gossip/hundred-nodes",
    "paxos_commit/commit",
  ];
  for (const id of IS_ALL ? filmed : filmed.slice(0, 1)) {
    const playground = openPlayground(id);
    const { length } = playground.cursor();
    playground.seek(0, length);
    const replay = await recordReplay(playground, { measurer: estimatedText, t, words, language: "en" });
    const { keyframes, steps, from, to } = replay;
    assert.equal(from, stretch(length, length, REPLAY_STEPS_MAX).from, id);
    assert.deepEqual(
      steps.map(({ index }) => index),
      Array.from({ length: to - from + 1 }, (_, at) => from + at),
      id,
    );
    steps.forEach(({ keyframe }, step) => {
      assert.equal(keyframes[keyframe][1], step, id);
      assert.ok(elements(markupAt(replay, Math.max(0, keyframe - 1), 0.5, mix).join("")).size > 1, id);
    });
    for (const at of [from, Math.floor((from + to) / 2), to]) {
      playground.seek(0, at);
      const moment = {
        playground,
        frame: frameOf(playground),
        about: playground.about(),
        descriptor: playground.descriptor(),
      };
      const said = captionOf(moment, { words, t }).text;
      assert.ok(steps[at - from].caption.startsWith(said), `${id} at ${at}`);
    }
    assert.ok(JSON.stringify(replay).length < 4_000_000, id);
    playground.free();
  }
});

function sceneOf(add) {
  const scene = new SceneBuilder({ width: 100, height: 100 }, estimatedText);
  add(scene);
  return scene.finish();
}

test("a replay moves groups by key, whatever else appears, and never changes a text", () => {
  const recorder = new KeyframeRecorder();
  for (const x of [10, 30]) {
    const add = (scene) => {
      if (x === 30) scene.group({ key: "new" }, () => scene.rect({ x: 90, y: 0, w: 5, h: 5 }, {}));
      scene.group({ key: "moving" }, () => {
        scene.rect({ x, y: 0, w: 5, h: 5 }, {});
        scene.path(
          [0, x].map((y) => ({ x: 1, y })),
          {},
        );
        scene.icon("cross", { x, y: x }, 16, {});
        scene.text(`<b x="${x}">`, { x, y: 0 }, { size: 12 });
      });
    };
    recorder.add(sceneOf(add), 0, 100);
  }
  const [markup] = markupAt(recorder.recording, 0, 0.5, mix);
  for (const part of ['<rect x="20"', 'd="M1,0,1,20"', "translate(12 12)", "&lt;b x=&quot;10&quot;&gt;"])
    assert.ok(markup.includes(part), `${part} in ${markup}`);
});

test("no text ends an element, and no character breaks the document", () => {
  assert.equal(escapeText('<a b="c">&\'\u0000\ud800 é 游'), "&lt;a b=&quot;c&quot;&gt;&amp;&#39;\ufffd\ufffd é 游");
  const scene = sceneOf((builder) => builder.text("</svg><script>", { x: 1, y: 1 }, { size: 12 }));
  const svg = svgDocument(scene, coloursOf("light"), {
    title: "</title>",
    description: "\u0007",
    language: "en",
  });
  assert.deepEqual(
    [...elements(svg)],
    [
      ["svg", 1],
      ["title", 1],
      ["desc", 1],
      ["g", 1],
      ["text", 1],
    ],
  );
});

test("a run of any length is filmed around its moment", () => {
  assert.deepEqual(stretch(400, 7, 400), { from: 0, to: 400 });
  assert.deepEqual(stretch(1000, 0, 400), { from: 0, to: 400 });
  assert.deepEqual(stretch(1000, 500, 400), { from: 200, to: 600 });
  assert.deepEqual(stretch(1000, 1000, 400), { from: 600, to: 1000 });
});

test("the README's animation is what the command draws today", (context) => {
  const folder = mkdtempSync(join(tmpdir(), "picture-"));
  context.after(() => rmSync(folder, { recursive: true }));
  const [file, now] = ["docs/generated/figure-8.svg", join(folder, "now.svg")];
  const command = "npm/cli.js render raft/figure-8 --animate --width 880 -o";
  execFileSync(process.execPath, [...command.split(" "), now], { cwd: root });
  assert.ok(readFileSync(now).equals(readFileSync(new URL(file, root))), `${file} is outdated; run cargo xtask update`);
});

test("a link preview in Chinese has the figure's words in Chinese too", async () => {
  const { goToMoment, inLanguage, openPlayground, picture } = await import("../../xtask/picture.mjs");
  const playground = openPlayground("raft/figure-8");
  goToMoment(playground);
  const svg = await picture(await inLanguage("zh", playground), { lang: "zh" });
  assert.match(svg, /提交索引/);
  assert.doesNotMatch(svg, /commit index|follower/);
});

test("the landing page's poster is what the build draws today", () => {
  const now = execFileSync(process.execPath, ["xtask/landing.mjs"], { cwd: root });
  assert.ok(now.equals(readFileSync(new URL("index.html", root))), "index.html is outdated; run cargo xtask update");
});

test("a callout that names an index points at that entry, and one that names none only at the row", async () => {
  const text = readFileSync(new URL("scenarios/raft/figure-8.txt", root), "utf8");
  const drawn = async (target) => {
    const playground = openText(text.replaceAll("@n5[2]", target));
    goToMoment(playground, 86);
    const svg = await picture(playground, { width: 1280, height: 585 });
    assert.match(svg, /Why n5 could win/);
    assert.doesNotMatch(svg, /@n5/);
    return svg;
  };
  const [node, first, second] = [await drawn("@n5"), await drawn("@n5[1]"), await drawn("@n5[2]")];
  assert.equal(await drawn("@n5[99]"), node);
  assert.equal(new Set([node, first, second]).size, 3);
  const count = (svg) => [...elements(svg).values()].reduce((sum, one) => sum + one);
  assert.equal(count(second), count(node) + 1, "a tip");
});

test("a saved picture has every colour of the stage", () => {
  for (const theme of ["light", "dark"]) assert.deepEqual(Object.keys(coloursOf(theme)), [...COLOUR_NAMES]);
});
