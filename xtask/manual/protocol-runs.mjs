// The protocols of the gallery, and for each of their rules a run that shows the failure which the rule prevents.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setFlagsFromString } from "node:v8";
import { root } from "../replace.mjs";
import { subjectPage } from "./links.mjs";
import { declarationOf } from "./subjects.mjs";

// Optimising the core would take several times as long as these short runs do.
setFlagsFromString("--no-wasm-dynamic-tiering --no-wasm-tier-up");
export const { Playground, addModule, shortenLink } = await import("../../pkg/node.js");

/**
 * @typedef {import("../../crates/web/types/types.js").Descriptor} Descriptor
 * @typedef {Descriptor["rules"][number]} Rule
 * @typedef {{id: string, title: string, text: string}} Scenario
 *
 * @typedef {object} Protocol
 * @property {string} id Its name on the command line.
 * @property {string} page Its page of the manual, as a path from the root.
 * @property {boolean} isPart Whether it is a further model of the subject that has this page.
 * @property {boolean} isExample Whether it is user-defined.
 * @property {Descriptor} descriptor
 * @property {string} source An example's source code, or else empty.
 * @property {Scenario[]} scenarios In the order of the gallery.
 *
 * @typedef {object} PreventedRun
 * @property {string} text Its scenario.
 * @property {string} harm The expectation of that scenario that says what goes wrong.
 * @property {Scenario} [scenario] Absent if the run is a figure on the protocol's page.
 */

/** @param {string} path from the root */
export const read = (path) => readFileSync(join(root, path), "utf8");

/** The rest of each line that begins with these words. @param {string} text @param {string} words */
const after = (text, words) => [...text.matchAll(new RegExp(`^${words} (.*)`, "gm"))].map(([, rest]) => rest);

/** The rules that a scenario switches off, at any node and any step. @param {string} text */
const rulesOff = (text) => [
  ...after(text, "without").flatMap((rest) => rest.split(" for ")[0].split(" ")),
  ...after(text, "rule").flatMap((rest) => rest.match(/^\S+(?= off)/) ?? []),
];

/** The protocols that the gallery lists. Fails if one has no page. @returns {Protocol[]} */
export function protocols() {
  addModule(readFileSync(join(root, "pkg/modules/raft-rs.wasm")));
  /** @type {{id: string, subject: string, part?: string, title: {en: string}, unlisted?: boolean}[]} */
  const entries = JSON.parse(read("pkg/scenarios.json"));
  const listed = entries.filter(({ unlisted }) => !unlisted);
  const subjectOf = new Map(listed.map(({ subject, part }) => [part ?? subject, subject]));
  return [...subjectOf].map(([id, whole]) => {
    const page = subjectPage(whole);
    if (!existsSync(join(root, page))) throw new Error(`the protocol ${id} has no page; expected ${page}`);
    const scenarios = listed
      .filter(({ subject, part }) => (part ?? subject) === id)
      .map((entry) => ({ id: entry.id, title: entry.title.en, text: read(`scenarios/${entry.id}.txt`) }));
    const playground = Playground.fromText(`protocol ${after(scenarios[0].text, "protocol")[0]}`);
    const descriptor = playground.descriptor();
    const source = playground.program() ?? "";
    playground.free();
    return { id, page, isPart: id !== whole, isExample: descriptor.id === "written", descriptor, source, scenarios };
  });
}

/** The heading of a figure that shows a run without this rule. @param {Rule} rule */
const figureHeading = (rule) => `### Without \`${rule.id}\``;

/**
 * Finds a run that shows the failure which a rule prevents: a figure on the protocol's page, or else the built-in
 * scenario that fails with the fewest other rules switched off.
 * @param {Protocol} protocol @param {Rule} rule @returns {PreventedRun}
 */
export function preventedRun({ id, page, isExample, descriptor, scenarios }, rule) {
  const [, section = ""] = read(page).split(figureHeading(rule));
  const [, figure] = section.match(/```consensus\n([^`]*)```/) ?? [];
  if (figure) return { text: figure, harm: after(figure, "expect")[0] };

  const { run: name, expect: chosenHarm } = declarationOf(id).harms?.[rule.id] ?? {};
  // Only built-in protocols declare which invariants a rule protects.
  const invariants = isExample || descriptor.id === "wasm" ? descriptor.invariants.map((it) => it.id) : rule.protects;
  const harms = name ? [chosenHarm] : invariants.map((invariant) => `violated ${invariant}`);
  const candidates = scenarios
    .filter((scenario) => rulesOff(scenario.text).includes(rule.id) && (!name || scenario.id.endsWith(`/${name}`)))
    .sort((a, b) => rulesOff(a.text).length - rulesOff(b.text).length);
  for (const scenario of candidates) {
    const harm = after(scenario.text, "expect").find((expected) => harms.includes(expected));
    if (harm) return { text: scenario.text, harm, scenario };
  }
  throw new Error(
    `${page}: no run fails without ${rule.id}; expected a built-in scenario, or a figure below “${figureHeading(rule)}”`,
  );
}
