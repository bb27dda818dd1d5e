// The command `render`, as docs/render.md describes it.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { createCanvas, loadImage } from "@napi-rs/canvas";
import { Playground } from "../../pkg/node.js";
import { replayPage } from "../../www/features/share/replay-page.js";
import { Fonts } from "../../npm/render/fonts.js";
import { BINARY } from "../browser/files.mjs";

const NPM = [process.execPath, resolve("npm/cli.js")];
const RUN = "protocol raft\ntitle Café <b>&] *x*\nnodes 3\nrun 400\n";
const BLOCK = `~~~consensus\n${RUN}~~~`;
const SITE = "--site https://example.org/play";

/** A folder with these files, and the command in it. Words are separated by spaces. */
function folderWith(context, files = {}, [program, ...first] = NPM) {
  const cwd = fs.mkdtempSync(join(tmpdir(), "render-"));
  context.after(() => fs.rmSync(cwd, { recursive: true }));
  const path = (name) => join(cwd, name);
  for (const [name, content] of Object.entries(files)) fs.writeFileSync(path(name), content);
  const read = (name, encoding = "utf8") => fs.readFileSync(path(name), encoding);
  const contents = () => fs.readdirSync(cwd).map((name) => [name, read(name)]);
  const ends = (status, words, options) => {
    const result = spawnSync(program, [...first, "render", ...words.split(" ")], { cwd, encoding: "utf8", ...options });
    assert.equal(result.status, status, `${words}: ${result.stderr}`);
    return result;
  };
  const render = (words, options) => ends(0, words, options).stdout.trim().split("\n");
  const refuses = (words, message, options) => {
    const before = contents();
    assert.match(ends(2, words, options).stderr, message);
    assert.deepEqual(contents(), before, words);
  };
  return {
    path,
    ends,
    read,
    render,
    refuses,
    svg: (words, options) => read(render(`${words} -o out.svg`, options)[0]),
  };
}

test("the manual's commands work", (context) => {
  const { render } = folderWith(context, { "notes.md": BLOCK });
  const commands = [...fs.readFileSync("docs/render.md", "utf8").matchAll(/^npx consensus-playground render (.*)/gm)];
  assert.equal(commands.length, 5);
  for (const [, words] of commands) assert.equal(render(words).at(-1), /-o (\S+)/.exec(words)[1]);
});

test("a still keeps a user's note whole, and leaves a request for a click out of a built-in note", (context) => {
  const { svg } = folderWith(context, { "own.txt": `${RUN}note Click counts are lost. Two replicas differ.\n` });
  assert.match(svg("own.txt"), /Click counts are lost\./);
  const builtIn = svg("written/rga-typing");
  assert.match(builtIn, /Both read “cars”\./);
  assert.doesNotMatch(builtIn, /Click/);
});

test("every form of one run gives the same picture", (context) => {
  const link = execFileSync(BINARY, ["link", "-"], { input: RUN, encoding: "utf8" }).trim();
  const page = { title: "", protocol: "", language: "en", colours: { light: {}, dark: {} }, t: String };
  const files = {
    "replay.html": replayPage({ steps: [] }, { ...page, link: `https://example.org/${link}` }),
    "wide.txt": Buffer.from(`\ufeff${RUN.replaceAll("\n", "\r\n")}`, "utf16le"),
    "packed.txt.gz": gzipSync(RUN),
    "link.txt": `https://example.org/${link}\n`,
    "run.json": JSON.stringify(Playground.fromText(RUN).json(null), null, 1),
  };
  const { svg } = folderWith(context, files);
  const expected = svg("- --at 5", { input: RUN });
  assert.match(expected, />Café &lt;b&gt;&amp;\] \*x\*</);
  for (const input of [...Object.keys(files), link]) assert.equal(svg(`${input} --at 5`), expected, input);
});

test("protocols, lessons, modules and comparisons are drawn", (context) => {
  const { svg, refuses } = folderWith(context, {
    "design.py": fs.readFileSync("tests/stored/files/design.py"),
    "node.wasm": fs.readFileSync("tests/stored/links/election-v1.wasm"),
    "link.txt": fs.readFileSync("tests/stored/links/election-v1.txt"),
  });
  const inputs = ["paxos", "design.py", "node.wasm", "link.txt --module node.wasm", "quorums", "#s1.end"];
  inputs.push("?protocol=abd&nodes=4", "?lesson=copies&step=1", "?lesson=copies&step=3", "compare.html?ready=gossip");
  assert.equal(new Set(inputs.map((input) => svg(input))).size, inputs.length);
  refuses("link.txt -o a.svg", /election.*--module FILE/);
});

test("each option changes the picture, and wins over the address", (context) => {
  const { svg, ends } = folderWith(context);
  assert.match(ends(0, "raft/figure-8 --at 300ms -o a.svg").stderr, /not paced by time/);
  const options = ["", " --at 2", " --at 300ms", " --view lanes", " --lang zh", " --theme dark", " --width 500"];
  const pictures = options.map((option) => svg(`raft/leader-election${option}`));
  assert.equal(new Set(pictures).size, options.length);
  assert.match(pictures[4], />跟随者/);
  assert.equal(svg("?scenario=raft/leader-election&at=2&lang=zh --lang en"), pictures[1]);
});

test("only an SVG follows its reader's theme, and is the light picture without CSS", (context) => {
  const element = '<consensus-playground scenario="raft/figure-8" theme="auto"></consensus-playground>\n';
  const { svg, render, read, refuses } = folderWith(context, { "notes.md": element });
  const colours = (text) => text.match(/(?<= (fill|stroke)=")#\w+/g);
  for (const input of ["raft/figure-8", "abd --animate", "quorums"]) {
    const [light, dark, auto] = ["", " --theme dark", " --theme auto"].map((option) => svg(input + option));
    const [added, rules] = /<style>@media \(prefers-color-scheme:dark\)\{(.*)\}<\/style>\n<g .*\n/.exec(auto);
    assert.equal(auto.replace(added, "").replace(/<\/g>\n(?=<\/svg>\n$)/, ""), light, input);
    const rule = /\.cp-auto-theme \[(\w+)="(#\w+)"\]\{\1:(#\w+)\}/g;
    assert.equal(rules.replace(rule, ""), "", "every rule is confined to the picture");
    const darkOf = new Map([...rules.matchAll(rule)].map(([, , from, to]) => [from, to]));
    assert.deepEqual(
      colours(light).map((colour) => darkOf.get(colour)),
      colours(dark),
      input,
    );
  }
  assert.equal(svg("?scenario=raft/figure-8&theme=auto"), svg("raft/figure-8 --theme auto"));
  assert.match(read(render("abd --slides --theme auto -o talk.svg").at(-1)), /prefers-color-scheme/);
  refuses("abd --theme auto -o a.png", /--theme: expected light or dark for a PNG.*found “auto”/);
  refuses("notes.md --theme auto --format pdf -o a.md", /--theme: expected light or dark for a PDF/);
  const [poster] = render("notes.md --format png -o copy.md").filter((name) => name.endsWith(".png"));
  assert.equal(read(poster, "hex"), read(render("raft/figure-8 -o light.png")[0], "hex"));
});

test("a PNG is painted, and a PDF has a page of text for each slide", async (context) => {
  const { render, read, path } = folderWith(context);
  render("raft/figure-8 -o a.png");
  render("raft/figure-8 --width 400 --height 300 -o a.png");
  const image = await loadImage(path("a.png"));
  assert.deepEqual([image.width, image.height], [800, 600]);
  const canvas = createCanvas(800, 600).getContext("2d");
  canvas.drawImage(image, 0, 0);
  assert.ok(new Set(new Uint32Array(canvas.getImageData(0, 0, 800, 600).data.buffer)).size > 100);
  const slides = render("raft/figure-8 --slides -o talk.svg");
  assert.deepEqual(slides.slice(0, 2), ["talk-01.svg", "talk-02.svg"]);
  render("raft/figure-8 -o talk.pdf");
  const pdf = read(render("raft/figure-8 --slides -o talk.pdf")[0]);
  assert.equal(pdf.match(/\/Type \/Page\b/g).length, slides.length);
  assert.match(pdf, /\/ToUnicode/);
  assert.doesNotMatch(pdf, /\/Subtype \/Image/);
});

test("a missing font is named", (context) => {
  const { refuses } = folderWith(context);
  // One of the rarest Chinese characters, and an unassigned code point.
  refuses("- -o a.png", /install Noto Sans CJK SC/, { input: "protocol raft\ntitle \u{323af}\n" });
  refuses("- -o a.pdf", /no font has “\u{50000}”/u, { input: "protocol raft\ntitle a\u{50000}\n" });
  refuses("raft -o a.pdf --font missing.ttf", /--font missing.ttf: expected/);
  // The library on a machine without fonts.
  const bare = { createCanvas: () => ({ getContext: () => ({ measureText: () => ({ width: 0 }) }) }) };
  assert.throws(() => new Fonts(bare, []), /no font is installed; install DejaVu Sans/);
});

test("a picture in Markdown links to the run that it shows @short", (context) => {
  const tag = '<consensus-playground scenario="raft/figure-8" at="7" view="lanes">';
  const { render, read, svg } = folderWith(context, { "a.md": `😀\n\n${BLOCK}\n\n${tag}</consensus-playground>\n` });
  assert.deepEqual(render(`a.md -o b(1).md ${SITE}`), ["b(1)-1.svg", "b(1)-2.svg", "b(1).md"]);
  const [, image, element] = read("b(1).md").split("\n\n");
  assert.match(
    image,
    />\[!\[Café &#60;b&#62;&#38;&#93; [^\]]+\]\(b%281%29-1\.svg\)\]\(https:\/\/example.org\/play\/\S+\)</,
  );
  assert.ok(element.startsWith(`<span>${tag.slice(0, -1)} lang="en">[![`), element);
  assert.equal(svg(/(https.*)\)/.exec(element)[1]), read("b(1)-2.svg"));
  assert.equal(/<desc.*/.exec(svg(/(https.*)\)/.exec(image)[1]))[0], /<desc.*/.exec(read("b(1)-1.svg"))[0]);
});

test("a copy keeps all other bytes in each encoding", (context) => {
  for (const [mark, encoding, label] of [
    ["\ufeff", "utf8", "gbk"],
    ["\ufeff", "utf16le", "gbk"],
    ["", "utf8", "gbk"],
    ["", "utf16le", "utf-16le"],
    ["", "latin1", "windows-1252"],
  ]) {
    const around = (run) => `${mark}${run}\n\nété  \n\n${run}`.replaceAll("\n", "\r\n");
    const { render, read } = folderWith(context, { "a.md": Buffer.from(around(BLOCK), encoding) });
    render(`a.md -o b.md ${SITE} --encoding ${label}`);
    render(`a.md -o b.md ${SITE} --encoding ${label}`);
    const copy = read("b.md", encoding).replace(/\r\n\r\n\[render-.*\r\n$/, "");
    assert.equal(copy.replaceAll(/<span>.*\[!\[Caf(é|&#233;).*<\/span>/g, "X"), around("X"));
  }
});

test("a file that is not UTF-8 needs its encoding, and a copy keeps its bytes", (context) => {
  const bytes = (text) => Buffer.from(text, "latin1");
  const japanese = "\x83\x5c\x8e\x63\x8d\x82";
  const { ends, read, refuses, svg } = folderWith(context, {
    "japanese.md": bytes(`${japanese}\n\n~~~consensus\nprotocol raft\ntitle ${japanese}\n~~~\n${japanese}\n`),
    "unicode.md": "café\n",
    "western.txt": bytes("protocol raft\ntitle it\x92s caf\xe9\n"),
    "a.xlsx": "PK\x03\x04",
  });
  refuses("japanese.md -o copy.md", /japanese.md:1:1: the file is not UTF-8; .* --encoding gbk/);
  ends(0, "japanese.md -o copy.md --encoding sjis");
  ends(0, "japanese.md -o copy.md --encoding sjis");
  const [first, , image, last] = read("copy.md", "latin1")
    .split("\n")
    .filter((line, index) => line || index === 1);
  assert.deepEqual([first, image.slice(0, 6), last], [japanese, "<span>", japanese]);
  assert.match(read("copy-1.svg"), /ソ残高/);
  refuses("unicode.md -o copy.md", /copy.md: this file is not UTF-8, and needs its --encoding/);
  refuses("unicode.md -o japanese.md --encoding sjis", /has text that this command did not write/);
  assert.match(ends(0, "unicode.md -o copy.md --encoding sjis").stderr, /was read as UTF-8, not as SHIFT_JIS/);
  assert.match(svg("western.txt --encoding latin1"), /it’s café/);
  refuses("western.txt -o a.svg --encoding gbk", /western.txt:2:14: the file is not valid GB18030/);
  refuses("western.txt -o a.svg --encoding cp936", /--encoding: expected an encoding such as gbk/);
  refuses("a.xlsx -o a.svg", /found a spreadsheet/);
});

test("a rounded round trip gives a warning", (context) => {
  const { ends } = folderWith(context, { "a.txt": "protocol raft\nsite a n1\nsite b n2 n3\nrtt a b 1.5\n" });
  assert.match(ends(0, "a.txt -o a.svg").stderr, /rounded from 1.5 to 2 ms/);
});

test("a replaced picture keeps its mode", (context) => {
  const { path, render } = folderWith(context, { "a.svg": "" });
  fs.chmodSync(path("a.svg"), 0o666);
  render("raft -o a.svg");
  assert.equal(fs.statSync(path("a.svg")).mode & 0o777, 0o666);
});

test("bad input and options that do not apply write nothing", (context) => {
  const { refuses } = folderWith(context, {
    "a.md": `${BLOCK}\n\n~~~consensus\nprotocol raft\nnonsense\n~~~\n`,
    "history.jsonl": fs.readFileSync("tests/stored/files/stale.jsonl"),
    "empty.txt": "",
  });
  for (const [words, message] of [
    ["raft", /expected -o FILE/],
    ["raft -o a.gif", /\.svg, \.png/],
    ["raft -o a.svg --zoom 2", /--zoom/],
    ["raft -o a.svg --at soon", /--at: expected.*300ms/],
    ["raft -o a.png --animate", /only to SVG/],
    ["raft -o a.pdf --slides --at 3", /--at cannot/],
    ["raft -o b.md", /no Markdown/],
    ["raft -o missing/a.svg", /no folder missing/],
    ["quorums -o a.svg --view lanes", /--view/],
    ["raft/figur-8 -o a.svg", /raft\/figure-8/],
    ["raft/figure-8 -o a.svg --at 9999", /no step 9999/],
    ["history.jsonl -o a.svg", /found a history/],
    ["empty.txt -o a.svg", /empty.txt.*protocol/],
    ["a.md -o b.md", /a\.md:10: .*nonsense/],
  ])
    refuses(words, message);
});

test("neither an input nor a foreign file is replaced", (context) => {
  const files = { "a.md": `${BLOCK}\n${BLOCK}`, "talk-01.svg": RUN, "b-2.svg": "<svg/>", "paper.pdf": "%PDF-1.5" };
  const { refuses, path } = folderWith(context, files);
  fs.symlinkSync("a.md", path("soft.md"));
  fs.linkSync(path("a.md"), path("hard.md"));
  for (const words of ["a.md -o soft.md", "a.md -o hard.md", "talk-01.svg --slides -o talk.svg"])
    refuses(words, /is an input/);
  refuses("- -o a.md", /is an input/, { stdio: [fs.openSync(path("a.md")), "pipe", "pipe"] });
  for (const words of ["a.md -o b.md", "raft -o paper.pdf"]) refuses(words, /no picture that this command drew/);
});

test("a Markdown file is replaced only if it is an unedited copy", (context) => {
  const { render, refuses, read, path } = folderWith(context, { "a.md": BLOCK, "README.md": "Mine\n" });
  refuses("a.md -o README.md", /did not write/);
  render("a.md -o b.md");
  refuses("b.md -o a.md", /did not write/);
  const copy = read("b.md");
  for (const edited of [`Mine\n${copy}`, `${copy}Mine\n`]) {
    fs.writeFileSync(path("b.md"), edited);
    refuses("a.md -o b.md", /did not write/);
  }
  fs.writeFileSync(path("b.md"), copy.replaceAll("\n", "\r\n"));
  render("a.md -o b.md");
  assert.equal(read("b.md"), copy);
});

test("a poster is inside a self-closing element, as a Markdown image in MDX", (context) => {
  const { render, read } = folderWith(context, {
    "a.md": '\ufeff<p>选 <consensus-playground scenario="raft/figure-8"/> end',
  });
  render("a.md -o b.md");
  assert.match(read("b.md"), /^\ufeff<p>选 <.*"en"><a .*width="100%" \/><\/a><\/consensus-playground> end/);
  render("a.md -o b.mdx");
  assert.match(read("b.mdx"), /"en">\[!\[.*\)<\/consensus-playground> end/);
});

test("each failing function of a figure is named", (context) => {
  const source = `memory(n = 0)
def on_start():
    broadcast(Ping(0))
def on_Ping(sender, count):
    my.n += 1
def share():
    return 1 // 0
def ping_label(count):
    return 1 // count
show(arrange = "lanes", band = "share")
show(message = "Ping", label = "ping_label")
`;
  const { ends } = folderWith(context, { "bad.py": source, "good.py": source.replaceAll("//", "+") });
  assert.match(ends(0, "bad.py -o a.svg").stderr, /“share” fails in line 7.*\n.*“ping_label” fails in line 9.*\n$/);
  assert.equal(ends(0, "good.py -o b.svg").stderr, "");
});

test("an unmet expectation fails a document, and is a warning for one run", (context) => {
  const unmet = `${RUN}expect leader n1\n`;
  const block = `~~~consensus\n${unmet}~~~\n`;
  const { ends, path, refuses } = folderWith(context, {
    "a.md": block + block,
    "bad.md": `${block}~~~consensus\nprotocol raft\nnonsense\n~~~\n`,
    "kept.md": '<consensus-playground scenario="raft/none"><img src="a.png"></consensus-playground>',
    "a.txt": unmet,
  });
  const failure = "expect leader n1: it is n2 (after action 29, at 400 ms)\n";
  assert.equal(ends(1, "a.md -o b.md").stderr, `error: a.md:6: ${failure}error: a.md:13: ${failure}`);
  assert.equal(fs.readdirSync(path("")).length, 4);
  refuses("bad.md -o b.md", /bad\.md:6: expect[^]*bad\.md:10: .*nonsense/);
  assert.match(ends(0, "kept.md -o b.md").stderr, /warning: kept\.md:1: .*not checked/);
  assert.equal(ends(0, "a.txt -o a.svg").stderr, `warning: a.txt:5: ${failure}`);
});

test("a protocol's name draws its first scenario", (context) => {
  const { svg } = folderWith(context);
  assert.equal(svg("paxos"), svg("paxos/one-value-is-chosen"));
});

test("a step beyond the end of a timed run gives a warning", (context) => {
  const { ends } = folderWith(context, { "run.txt": RUN });
  assert.match(ends(0, "run.txt --at 99 -o a.svg").stderr, /ends at step 29; it was continued to step 99/);
  for (const at of ["29", "400ms"]) assert.equal(ends(0, `run.txt --at ${at} -o a.svg`).stderr, "");
});

test("the native command draws the same, and says what it lacks", (context) => {
  const [native, npm] = [folderWith(context, {}, [resolve(BINARY)]), folderWith(context)];
  const words = "- --at 9 --view circle --lang zh --theme dark --width 640 --height 400 --animate";
  assert.equal(native.svg(words, { input: RUN }), npm.svg(words, { input: RUN }));
  native.refuses("raft -o a.svg", /needs Node.js 20/, { env: { PATH: native.path("") } });
  native.refuses("raft -o a.png", /npm install @napi-rs\/canvas/, { env: { ...process.env, TMPDIR: native.path("") } });
  fs.symlinkSync(resolve("node_modules"), native.path("node_modules"));
  assert.match(native.read(native.render("raft --slides -o a.pdf")[0]), /^%PDF/);
  const optionsOf = ({ render }) => new Set(render("--help").join("\n").match(/--\w+/g)).add("--color");
  assert.deepEqual(optionsOf(native), optionsOf(npm));
});

test("no script for browsers names the library or the command's part @short", () => {
  const scripts = fs.readdirSync("pkg", { recursive: true }).filter((name) => /^(?!manual).*\.js$/.test(name));
  const naming = scripts.filter((name) => /napi-rs|part_render/.test(fs.readFileSync(join("pkg", name), "utf8")));
  assert.deepEqual(naming, [join("render", "render.js")]);
});

test("a scenario's table of designs is drawn with its verdicts, and a wrong expected verdict is reported", (context) => {
  const table =
    "protocol paxos\nnodes 3\nbudget operations 1 crashes 1\ndesign Disk:\ndesign Memory: without durable-promise\n";
  const wrong = `${table}  expect holds\n`;
  const { svg, ends, refuses } = folderWith(context, {
    "table.txt": table,
    "wrong.txt": wrong,
    "notes.md": `~~~consensus\n${wrong}~~~`,
    "mistake.txt": table.replace("durable-promise", "luck"),
  });
  assert.match(svg("table.txt"), /Disk: As written, holds\. Memory: As written, violates promises-are-kept\./);
  assert.match(svg("table.txt --lang zh"), /≤ 1 次崩溃/);
  assert.doesNotMatch(svg("table.txt --view figure"), /As written/);
  assert.match(ends(0, "wrong.txt -o out.svg").stderr, /is violated, but is expected to hold/);
  assert.match(ends(1, "notes.md -o out.md").stderr, /is violated, but is expected to hold/);
  refuses("mistake.txt -o out.svg", /there is no rule “luck”/);
  refuses("raft/figure-8 --view table -o out.svg", /there is no table/);
  refuses("table.txt --animate -o out.svg", /a table has no animation/);
});
