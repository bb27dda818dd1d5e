// The conversion of Markdown that `render` and the manual share. tests/docs/ builds its results with real generators.
import assert from "node:assert/strict";
import { test } from "node:test";
import { convertMarkdown } from "../../pkg/render/render.js";

const RUN = "protocol raft\nnodes 3\nrun 400\n";
const SETTINGS = { path: "a.md", pictureName: (number) => `${number}.svg` };
const fenced = (text) => `~~~consensus\n${text}~~~`;
const convert = async (text, settings) => (await convertMarkdown(text, { ...SETTINGS, ...settings })).text;

/** Converts a text in which `run` is the element's name. The result has IMAGE for Markdown's image, and IMG for HTML's. */
const sketch = async (text, settings) =>
  (await convert(text.replaceAll(/(?<=<\/?)run/g, "consensus-playground"), settings))
    .replaceAll("consensus-playground", "run")
    .replaceAll(/!\[[^\]]+\]\(\d\.svg\)/g, "IMAGE")
    .replaceAll(/<img src="\d\.svg" alt="[^"]+" width="100%" \/>/g, "IMG");

test("a poster is a Markdown image wherever Markdown is parsed @short", async () => {
  const own = 'scenario="raft/figure-8" at="1" lang="en"';
  const [start, whole] = [`<run ${own}>`, `<run ${own}></run>`];
  const [parsed, raw] = [`${start}IMAGE</run>`, `${start}IMG</run>`];
  for (const [text, expected, settings] of [
    [`a ${whole} b`, `a ${parsed} b`],
    [`${start}Words</run>`, `<span>${start}IMAGEWords</run></span>`],
    [`- <run ${own}/>`, `- <span>${parsed}</span>`],
    [`> ${start}\n> </run>`, `> <span>${parsed}</span>`],
    [`${start}\n</run>\n${whole}`, `<span>${parsed}</span>\n<span>${parsed}</span>`],
    [`<div>\n\n${whole}\n\n</div>`, `<div>\n\n<span>${parsed}</span>\n\n</div>`],
    [`<div>\n${whole}\n</div>`, `<div>\n${raw}\n</div>`],
    [`1. <p>${whole}</p>`, `1. <p>${raw}</p>`],
    [`<p>${whole}</p>`, `<p>${parsed}</p>`, { isMdx: true }],
    [`> - ${start}\n>   Words\n>   </run>`, `> - ${start}\n>   IMG\n>   Words\n>   </run>`],
    [`${start}\r\nWords\r\n</run>`, `${start}\r\nIMAGE\r\nWords\r\n</run>`, { isMdx: true }],
    ['<iframe src="embed/?scenario=raft/figure-8"></iframe>', "IMAGE"],
    [`${whole}\n\n${fenced(RUN)}`, "IMAGE\n\nIMAGE", { format: "pdf" }],
  ])
    assert.equal(await sketch(text, settings), expected);
});

test("a block becomes an element on one line, in its list or quotation", async () => {
  const element = '<run scenario="protocol raft&#10;nodes 3&#10;run 400" at="15" lang="en">';
  const inQuotation = `> 1. a\n${fenced(RUN).replaceAll(/^/gm, ">    ")}\n>    b`;
  assert.equal(await sketch(inQuotation), `> 1. a\n>    \n>    <span>${element}IMAGE</run></span>\n>\n>    b`);
  assert.equal(await sketch(`<div><pre class="consensus">${RUN}</pre></div>`), `<div>${element}IMG</run></div>`);
  assert.match(await sketch(fenced("raft/figure-8\n")), /<run scenario="raft\/figure-8" at="91"/);
  assert.match(
    await sketch(fenced(`${RUN}note "{a}" <b> &lt;\n`)),
    /note &#34;&#123;a&#125;&#34; &#60;b&#62; &#38;lt;"/,
  );
});

test("a block's marks select its program or its code", async () => {
  const program = (mark) => fenced(`protocol written\nprogram ${mark}\ndef on_start():\n    pass\n`);
  assert.match(await sketch(program("# shown")), /pass" program="" at=/);
  assert.match(await sketch(program("# stepped")), /pass" code="" at=/);
  assert.match(await sketch(program("")), /pass" at=/);
});

test("an element gets the step, view and language of its poster", async () => {
  const chinese = { attributes: { lang: "zh", view: "lanes" } };
  for (const [own, added, alt, settings] of [
    ["", ' at="91" lang="en"', "step 91 of"],
    ["", ' lang="en"', "step 0 of", { isOpening: true }],
    [" autoplay", ' lang="en"', "step 0 of"],
    [' :at="step"', ' lang="en"', "step 0 of"],
    [' at="7"', ' view="lanes" lang="zh"', "第 7 步", chinese],
    [' at="7" view="circle" lang="en"', "", "step 7 of", chinese],
  ]) {
    const start = `a <consensus-playground scenario="raft/figure-8"${own}`;
    const text = await convert(`${start}></consensus-playground>`, settings);
    assert.ok(text.startsWith(`${start}${added}>![`) && text.includes(alt), text);
  }
  assert.equal(
    await sketch('a <run compare="commit"></run>', chinese),
    'a <run compare="commit" lang="zh">IMAGE</run>',
  );
});

test("an existing poster stays, and its run is checked", async () => {
  const copy = await convert(`${fenced(`${RUN}expect leader n2\n`)}\n\n<p><consensus-playground protocol="abd"/></p>`);
  assert.deepEqual(await convertMarkdown(copy, SETTINGS), { text: copy, edits: [], pictures: [] });
  await assert.rejects(convert(copy.replace("leader n2", "leader n1")), { message: /^a\.md:1: expect leader n1: / });
});

test("every unmet expectation is reported with its line @short", async () => {
  const goal = "challenge c\n  title win\n  goal leader n1\n  solution\n    expect leader n3\n";
  const history =
    "protocol abd\ninvoke A put x 1\nrun 300\ninvoke A get x\nrun 300\nexpect history linearizable\nexpect history not sequential\n";
  const text = `${fenced(`${RUN}${goal}expect leader n2\n\n# A comment\nexpect leader n1\nrun 50\n`)}\n${fenced(history)}`;
  await assert.rejects(convert(text), ({ message }) => {
    const lines = message.split("\nerror: ");
    assert.equal(lines[0], "a.md:13: expect leader n1: it is n2 (after action 29, at 400 ms)");
    assert.match(lines[1], /^a\.md:23: expect history not sequential: /);
    return lines.length === 2;
  });
});

test("without names for pictures, the text holds them", async () => {
  const text = fenced(`${RUN}note 100% "#1" (a & b\n`);
  const drawn = async (width) => (await convertMarkdown(text, { ...SETTINGS, width })).pictures[0].content;
  const page = await convert(text, { pictureName: undefined, width: 700, narrowWidth: 350 });
  for (const [name, width] of Object.entries({ src: 700, srcset: 350 })) {
    const [, data] = new RegExp(` ${name}="data:image/svg\\+xml,([^"#&\\s]+)"`).exec(page);
    assert.equal(decodeURIComponent(data), (await drawn(width)).replaceAll("\n", ""));
  }
});
