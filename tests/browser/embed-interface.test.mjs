// What a host page sees of an embedded run, and the fields of an exported run.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import * as core from "../../pkg/node.js";
import { abridged, assertGolden, fieldsOf } from "../interfaces/golden.mjs";
import { ask, ELEMENT, framed, frameOpened, opened, SCENARIO, stateOf, useHost, visit } from "./host.mjs";
import { idle } from "./idle.mjs";
import { slowSlices } from "./lag.mjs";
import { browser, open, server, showPanel, unfold } from "./lib.mjs";

useHost();

const input = (name) => readFileSync(`tests/stored/files/${name}`, "utf8");
const linkOf = (text) => core.Playground.fromText(text).link(true);

/** The last value of each attribute with a fixed range is wrong: it shows that a refusal is noticed. */
const VALUES = {
  scenario: [SCENARIO, "protocol abd", linkOf(input("violated.txt")), "no scenario"],
  at: ["3", "300ms", "soon"],
  autoplay: ["", "true", "1", "yes", "false", "0", "no", "autoplay", "perhaps"],
  loop: ["", "perhaps"],
  program: ["", "perhaps"],
  code: ["", "perhaps"],
  speed: ["0.25", "8", "fast"],
  controls: ["all", "watch", "play", "none", "some"],
  theme: ["auto", "light", "dark", "blue"],
  lang: ["en", "zh", "zh-Hans", "tlh"],
  height: ["200", "2000", "300px", "tall"],
  loading: ["lazy", "eager", "click", "never"],
  view: ["figure", "circle", "lanes", "sideways"],
  poster: ["data:image/svg+xml,<svg xmlns='http://www.w3.org/2000/svg'/>", "other:picture"],
};

test("the element keeps its attributes' values, events, parts and colours @short", async () => {
  const cases = Object.entries(VALUES).flatMap(([name, values]) =>
    values.map((value) => [
      `${name}=${value.startsWith("v1.") ? "LINK" : value}`,
      { scenario: SCENARIO, [name]: value },
    ]),
  );
  cases.push(["protocol, nodes and seed", { protocol: "raft", nodes: "3", seed: "7" }]);
  cases.push(["a text with an error", { scenario: "protocol raft\ncrash n9" }]);
  for (const script of ["", "s1.A-write-140.B-read-300.end", "s1.A-write"])
    cases.push([`consistency=${script}`, { consistency: script }]);
  const [comparison] = readFileSync("tests/stored/links/c1.txt", "utf8").split("\n");
  for (const [title, compare] of Object.entries({ NAME: "commit", LINK: comparison, WRONG: "c1.A" }))
    cases.push([`compare=${title}`, { compare }]);
  for (const name of ["sites.txt", "moves.txt"]) cases.push([name, { scenario: input(name) }]);
  // The missing file comes first, since a page keeps a module that it has loaded.
  for (const module of ["missing.wasm", "node.wasm"])
    cases.push([`module=${module}`, { scenario: input("module.txt"), module }]);
  for (const name of ["program", "code"])
    cases.push([`${name} with source code`, { scenario: "written/election", [name]: "" }]);
  const { page } = await visit("interface", "");
  await page.route("**/node.wasm", (route) => route.fulfill({ path: "tests/stored/links/election-v1.wasm" }));
  const seen = await page.evaluate(
    async ([tag, all]) => {
      await customElements.whenDefined(tag);
      const [facts, events] = [[], []];
      const next = (...types) =>
        new Promise((resolve) => {
          // On the document, since the events bubble.
          for (const type of types) document.addEventListener(type, resolve, { once: true });
        }).then(({ type, detail }) => (events.push([type, detail]), type));
      const noteParts = ({ shadowRoot }) => {
        for (const { part } of shadowRoot.querySelectorAll("[part]"))
          facts.push(...[...part].map((name) => `part ${name}`));
        const css = shadowRoot.adoptedStyleSheets.flatMap((descriptor) =>
          [...descriptor.cssRules].map((rule) => rule.cssText),
        );
        facts.push(...[...css.join().matchAll(/var\((--cp-[\w-]+)/g)].map(([, name]) => `colour ${name}`));
      };
      for (const [title, attributes] of all) {
        const element = document.createElement(tag);
        for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
        const outcome = next("consensus-ready", "consensus-error");
        document.body.append(element);
        noteParts(element);
        element.start();
        const event = await outcome;
        noteParts(element);
        const isRefused = element.shadowRoot.querySelector("[part~=complaints]")?.textContent.trim();
        facts.push(`${title} is ${isRefused ? "refused" : "accepted"}, then ${event}`);
        if (title === "at=3") {
          const changed = next("consensus-change");
          element.step(1);
          await changed;
        }
        element.pause();
        element.remove();
        await new Promise((resolve) => setTimeout(resolve));
      }
      return { facts, events };
    },
    [ELEMENT, cases],
  );
  assertGolden("embed-element", [...seen.facts, ...seen.events.flatMap(([type, detail]) => fieldsOf(type, detail))]);
  await page.close();
});

test("the state keeps its values, and its words are the caption in the reader's language @short", async () => {
  const text = input("narrated.txt");
  const run = core.Playground.fromText(text);
  const noted = run.notes().map(({ index }) => index);
  const facts = [];
  for (const lang of ["en", "zh"]) {
    const { page } = await visit(
      "interface-state",
      `<${ELEMENT} lang="${lang}" scenario="${linkOf(text)}"></${ELEMENT}>`,
    );
    await opened(page);
    for (const index of [0, 12, noted[1], 40, run.cursor().length]) {
      const atOnce = await page.locator(ELEMENT).evaluate((element, to) => (element.seek(to), element.state), index);
      await idle(page);
      const { words, action, ...others } = await stateOf(page);
      run.seek(0, index);
      if (lang === "en") assert.equal(action, run.last().text);
      for (const found of [atOnce.words, words]) {
        assert.match(found, lang === "zh" ? /\p{Script=Han}.*。/u : /^\P{Script=Han}+\.$/u);
      }
      const caption = await page.locator("[part~=sentence]").textContent();
      assert.ok(caption.includes(words), `step ${index} shows “${caption}”, not “${words}”`);
      // Only an author's words are fixed.
      const values = Object.entries(noted.includes(index) ? { words, ...others } : others);
      facts.push(...values.map(([name, value]) => `${lang} at ${index}: ${name} = ${abridged(JSON.stringify(value))}`));
    }
    await page.close();
  }
  assertGolden("embed-state", facts);
});

test("a seek beyond the recorded steps answers with the new position, also on a slow machine @short", async () => {
  const { page } = await visit("interface-seek", framed("?protocol=raft&nodes=3"));
  await frameOpened(page);
  await page.frames()[1].evaluate(slowSlices, 5);
  assert.equal((await ask(page, { command: "seek", index: 200 })).state.index, 200);
  await page.close();
});

test("the frame keeps its commands and messages @short", async () => {
  const head = `<script>globalThis.heard = []; addEventListener("message", ({ data }) => heard.push(data));</script>`;
  const { page } = await visit("interface-frame", framed(`?scenario=${SCENARIO}`), { head });
  const heard = (event) => page.waitForFunction((name) => globalThis.heard.some((data) => data.event === name), event);
  await heard("ready");
  await frameOpened(page);
  const facts = [];
  for (const message of [
    { command: "play" },
    { command: "pause" },
    { command: "step", direction: 1 },
    { command: "step", direction: -1 },
    { command: "seek", index: 2 },
    { command: "back" },
    { command: "state" },
    { command: "set", name: "theme", value: "dark" },
    { command: "set", name: "theme", value: null },
    { command: "none" },
  ]) {
    facts.push(`${JSON.stringify(message)} is ${(await ask(page, message)).ok ? "accepted" : "refused"}`);
  }
  await Promise.all(["state", "resize"].map(heard));
  await ask(page, { command: "set", name: "scenario", value: "protocol raft\ncrash n9" });
  await heard("error");
  for (const data of await page.evaluate(() => globalThis.heard)) {
    // An answer has no state while nothing is open, and whether one meets that moment is chance.
    if (data.state !== null) facts.push(...fieldsOf(data.event, data, ["type", "version"]));
  }
  assertGolden("embed-frame", facts);
  await page.close();
});

test("a run saved as JSON keeps its fields @short", async () => {
  const facts = [];
  for (const text of [
    input("actions.txt"),
    input("sites.txt"),
    readFileSync("scenarios/written/four-generals.txt", "utf8"),
  ]) {
    const run = core.Playground.fromText(text);
    run.seek(0, run.cursor().length);
    const { page } = await open(browser, server.address, `#${run.link(true)}`);
    const panel = await showPanel(page, "share");
    await unfold(panel);
    const download = page.waitForEvent("download");
    await panel.getByRole("button", { name: /\.json$/ }).click();
    const saved = JSON.parse(readFileSync(await (await download).path(), "utf8"));
    facts.push(...fieldsOf("$", saved, ["format", "version", "action"]));
    await page.close();
  }
  assertGolden("run-json", facts);
});
