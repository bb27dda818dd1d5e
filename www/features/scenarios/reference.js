// A short reference of the scenario language, to unfold below the editor. The code is the same in
// all languages; what it means comes from the locale files.

import { details, quiet } from "../../ui/components.js";
import { html } from "../../ui/html.js";

/** The key of the explanation, then the lines it explains. @type {[string, string[]][]} */
const HEADER = [
  ["protocol", ["protocol NAME"]],
  ["title", ["title …", "title.zh …", "about …"]],
  ["size", ["nodes 5", "clients 2"]],
  ["seed", ["seed 42"]],
  ["pace", ["pace manual|by-time|at-random"]],
  ["openAt", ["open-at 12"]],
  ["budget", ["budget operations 2 timers 3 crashes 1"]],
  ["network", ["network delay 10..30 loss 5% duplicate 1% ordered"]],
  ["link", ["link n1->n2 delay 50..60"]],
  ["site", ["site ireland n1 n2 A", "rtt ireland canada 72"]],
  ["waiting", ["waiting retry 300 give-up 3000"]],
  ["startClock", ["start-clock n3 rate 1200 ahead 50"]],
  ["set", ["set reads lease"]],
  ["without", ["without RULE…"]],
  ["disk", ["disk n1 term 6 vote n2 log 1 1 4"]],
];

/** @type {[string, string[]][]} */
const STEPS = [
  ["note", ["note …", "note.zh …"]],
  ["run", ["run 150", "at 412", "step 3"]],
  ["settle", ["settle", "wait 100"]],
  ["message", ["deliver|drop|duplicate n1->n2 KIND [#2]", "delay n1->n2 KIND by 50"]],
  ["timeout", ["timeout n1 election"]],
  ["fault", ["crash|restart|pause|resume n1", "lose-disk|hold-disk|sync-disk n1"]],
  ["cut", ["cut n1->n2", "cut n1<->n2", "partition n1 n2", "heal"]],
  ["site", ["fail|recover|partition ireland"]],
  ["clock", ["clock n3 rate 1200", "clock n3 ahead 50"]],
  ["rule", ["rule pre-vote off"]],
  ["invoke", ["invoke A put x 5 to n1", "retry A", "give-up A"]],
  ["command", ["command n1 transfer-leadership n3"]],
  ["lie", ["corrupt n1", "forge n1 n2 Order('attack')"]],
];

/** @type {[string, string[]][]} */
const EXPECTATIONS = [
  ["leader", ["expect leader n1|none"]],
  [
    "fact",
    ["expect n3 role WORD", "expect n3 term 4", "expect n3 log 1 1 4", "expect n1 committed 3", "expect n1 value x 5"],
  ],
  ["status", ["expect n1 crashed"]],
  ["reply", ["expect reply A ok"]],
  ["invariant", ["expect violated leader-completeness", "expect holds election-safety", "expect all hold"]],
  ["inFlight", ["expect message n1->n2 KIND", "expect no message …"]],
  ["applied", ["expect applied RULE", "expect missed RULE"]],
  ["history", ["expect history linearizable", "expect history not sequential"]],
];

/** @param {import("../../run/app.js").App} app */
export function reference(app) {
  const codes = (/** @type {string[]} */ lines) => lines.map((line) => html`<code>${line}</code>`);
  /** @param {"header" | "step" | "expect"} section @param {[string, string[]][]} entries */
  const syntax = (section, entries) => html`
    <h4>${app.t(`reference.${section}`)}</h4>
    <dl>
      ${entries.map(([name, lines]) => html`<dt>${codes(lines)}</dt><dd>${app.t(`reference.${section}.${name}`)}</dd>`)}
    </dl>`;
  /** @param {"kinds" | "timers" | "rules" | "invariants" | "settings"} section @param {string[]} names */
  const vocabulary = (section, names) =>
    names.length > 0 && html`<h4>${app.t(`reference.${section}`)}</h4><p class="words">${codes(names)}</p>`;
  const { descriptor } = app.run;
  const content = [
    quiet(app.t("reference.intro")),
    syntax("header", HEADER),
    syntax("step", STEPS),
    syntax("expect", EXPECTATIONS),
    vocabulary("kinds", ["Request", "Reply", ...descriptor.messages.map(({ name }) => name)]),
    vocabulary(
      "timers",
      descriptor.timers.map(({ name }) => name),
    ),
    /** @type {const} */ (["rules", "invariants", "settings"]).map((section) =>
      vocabulary(
        section,
        descriptor[section].map(({ id }) => id),
      ),
    ),
  ];
  return details(app.t("reference.title"), content, { look: "reference" });
}
