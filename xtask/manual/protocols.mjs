// The generated part of each protocol's page: its questions, guarantees, rules, settings and runs.
import { posix } from "node:path";
import { fileName, readAnswers } from "../answers/read.mjs";
import { anomalyTable } from "./anomalies.mjs";
import { withGenerated } from "./generated.mjs";
import { preventedRun, protocols } from "./protocol-runs.mjs";

/** @typedef {import("./protocol-runs.mjs").Protocol} Protocol */
/** @typedef {import("../answers/read.mjs").Answer} Answer */

/** The invariants that every Python model has. They are listed on the overview page instead of on each model's page. */
const OF_ALL_SOURCE_CODE = ["assertions", "no-failure"];

const ISOLATION = "docs/protocols/sql-isolation.md";

/** Plain text as Markdown. @param {string} text */
export const escaped = (text) => text.replace(/[\\|*<[\]]/g, "\\$&");

/** @param {string[]} head @param {string[][]} rows */
export const table = (head, rows) =>
  [head, head.map(() => "---"), ...rows].map((row) => `| ${row.join(" | ")} |`).join("\n");

/**
 * Formats a rule or an invariant as Markdown, with its id, text and source.
 * @param {{id: string, text: string, source: string}} statement
 */
const stated = ({ id, text, source }) => `\`${id}\`: ${escaped(text)}${source && ` (${escaped(source)})`}`;

/** A link from a protocol's page. @param {Protocol} protocol @param {string} text @param {string} target from the root */
const link = ({ page }, text, target) => `[${escaped(text)}](${posix.relative(posix.dirname(page), target)})`;

/** @param {Protocol} protocol @param {import("./protocol-runs.mjs").Scenario} scenario */
const runLink = (protocol, { id, title }) => link(protocol, title, `index.html?scenario=${id}`);

/** The answers that show a run of this protocol. @param {Protocol} protocol @param {Answer[]} answers */
function questions(protocol, answers) {
  const runs = new Set(protocol.scenarios.map(({ id }) => id));
  const items = answers
    .filter(({ en }) => en.figures.some(({ id }) => runs.has(id)))
    .map(({ id, en }) => `- ${link(protocol, en.question, `content/answers/${fileName(id, "en", "md")}`)}`);
  return items.length > 0 ? ["## Questions", items.join("\n")] : [];
}

/** @param {Protocol} protocol */
function guarantees({ descriptor: { guarantee, invariants }, source }) {
  // For Python models and modules, the descriptor words its guarantee for the Rules panel, which shows arbitrary code.
  // Those disclaimers are removed here.
  const sentence = guarantee
    .replace(/, (says its source code|claims the module)\.$/, ".")
    .replace(/^It guarantees nothing to clients.*/, "");
  const own = invariants.filter(({ id }) => !OF_ALL_SOURCE_CODE.includes(id));
  const list = own.map((invariant) => `- ${stated(invariant)}`).join("\n");
  const blocks = ["## Guarantees", escaped(sentence), list && "The playground checks after every step:", list];
  // The descriptor does not list the liveness properties, so they are read from the source code.
  const liveness = [...source.matchAll(/^def eventually_.*\n +"""(.*)"""/gm)].map(([, text]) => `- ${escaped(text)}`);
  if (liveness.length > 0) blocks.push("Once the faults end, this must become true:", liveness.join("\n"));
  return blocks.filter(Boolean);
}

/** @param {Protocol} protocol */
function rules(protocol) {
  const rows = protocol.descriptor.rules.map((rule) => {
    const { scenario } = preventedRun(protocol, rule);
    const run = scenario ? runLink(protocol, scenario) : `[the figure below](#without-${rule.id})`;
    return [stated(rule), `${escaped(rule.without)} Run: ${run}`];
  });
  if (rows.length === 0) return [];
  return [
    "## Rules",
    table(["rule", "without it"], rows),
    `To find such a run by a search: \`consensus-playground explore ${protocol.id} --counterexample RULE\`.`,
  ];
}

/** @param {Protocol} protocol */
function settings({ descriptor }) {
  const rows = descriptor.settings.map(({ id, text, range, default: initial }) => {
    if (!("choice" in range)) return [`\`${id}\``, String(initial), escaped(text)];
    const names = range.choice.map((name) => `\`${name}\``);
    return [`\`${id}\``, names[initial], `${escaped(text)} Values: ${names.join(", ")}.`];
  });
  return rows.length > 0 ? ["## Settings", table(["setting", "default", "meaning"], rows)] : [];
}

/** The scenarios that the page names nowhere else. @param {Protocol} protocol @param {string} text the rest of the page */
function moreRuns(protocol, text) {
  const named = new Set(text.match(/(?<=scenario="?)[\w/-]+/g));
  const items = protocol.scenarios.filter(({ id }) => !named.has(id)).map((one) => `- ${runLink(protocol, one)}`);
  return items.length > 0 ? ["## More runs", items.join("\n")] : [];
}

/**
 * @param {Protocol} protocol @param {Answer[]} answers
 * @param {string} [text] the page, with the sections of its earlier models
 */
function pageOf(protocol, answers, text) {
  const marker = protocol.isPart ? protocol.id : "protocols";
  const handwritten = withGenerated(protocol.page, marker, "", text);
  const blocks = [...questions(protocol, answers), ...guarantees(protocol), ...rules(protocol), ...settings(protocol)];
  blocks.push(...moreRuns(protocol, handwritten + blocks.join()));
  // A further model of a subject is described in a section under a handwritten heading, so its headings move down one
  // level.
  const nested = protocol.isPart ? blocks.map((block) => block.replace(/^## /, "### ")) : blocks;
  return withGenerated(protocol.page, marker, nested.join("\n\n"), text);
}

/** @returns {Promise<Map<string, string>>} the text of each page, by its path from the root */
export async function pages() {
  const texts = new Map();
  const answers = readAnswers();
  for (const protocol of protocols()) texts.set(protocol.page, pageOf(protocol, answers, texts.get(protocol.page)));
  const [head, ...rows] = anomalyTable();
  return texts.set(ISOLATION, withGenerated(ISOLATION, "anomalies", table(head, rows)));
}
