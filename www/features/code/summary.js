// What a step did as a whole: the rules that decided it, the fields that it changed, and what it sent.

import { h } from "../../lib/dom.js";
import { difference, effectWords } from "./notes.js";

/** @import { CodeEffect, CodeView } from "../../../crates/web/types/types.js" */
/** @import { Key } from "../../locale/keys.js" */

/** @type {[Key, CodeEffect["kind"][]][]} */
const EFFECTS = [
  ["code.sent", ["send", "broadcast", "reply", "redirect"]],
  ["code.timer", ["set-timer", "stop-timer"]],
];

/**
 * Returns the summary of a step, as the groups of an HTML description list.
 * @param {import("../../run/run-page.js").RunPage} page
 * @param {CodeView} view
 * @param {(name: string, label: string) => void} goToChange
 */
export function summaryOf(page, view, goToChange) {
  const group = (/** @type {Key} */ title, /** @type {(Node | string)[]} */ items, look = "") =>
    items.length > 0 &&
    h(
      "div",
      { class: look },
      h("dt", null, page.t(title)),
      items.map((item) => h("dd", null, item)),
    );
  /** @param {{name: string, label: string}} field @param {string} whole @param {(Node | string)[]} value */
  const field = ({ name, label }, whole, value) =>
    h(
      "button",
      {
        type: "button",
        class: "code-field",
        title: `${page.t("code.toChange", { field: label })}\n${whole}`,
        data: { key: `field ${name}` },
        onclick: () => goToChange(name, label),
      },
      h("span", null, label),
      " ",
      value,
    );
  const changed = view.changes.map((change) => {
    const [old, now] = difference(change);
    return field(change, `${change.old} → ${change.new}`, [
      change.old ? h("del", null, old) : old,
      " → ",
      h("ins", null, now),
    ]);
  });
  const unchanged = view.fields
    .filter(({ name }) => !view.changes.some((change) => change.name === name))
    .map((it) => field(it, it.value, [it.value]));
  const hasFailed = view.traces.some(({ node, lines }) => node !== null && lines.some(({ error }) => error));
  const rules = view.rules.map(({ id, on }) =>
    h(
      "span",
      null,
      h(
        "b",
        { data: { tone: on ? "ok" : "bad" } },
        page.t(on ? "code.ruleOn" : "code.ruleOff", { rule: page.run.named([id]) }),
      ),
      page.run.descriptor.rules.find((rule) => rule.id === id)?.text,
    ),
  );
  return [
    view.source === null && group("code.rules", rules.length > 0 ? rules : [page.t("code.noRule")], "code-rules"),
    group("code.changed", changed.length > 0 ? changed : [page.t(hasFailed ? "code.undone" : "code.nothing")]),
    ...EFFECTS.map(([title, kinds]) =>
      group(
        title,
        merged(view.effects.filter(({ kind }) => kinds.includes(kind))).map((effect) => effectWords(page, effect)),
      ),
    ),
    group("code.unchanged", unchanged, "code-unchanged"),
  ];
}

/**
 * Merges consecutive sends of the same message to several nodes, so that the message is named once.
 * @param {CodeEffect[]} effects
 */
function merged(effects) {
  /** @type {CodeEffect[]} */
  const result = [];
  for (const effect of effects) {
    const last = result.at(-1);
    if (effect.kind === "send" && last?.kind === "send" && last.text === effect.text)
      last.detail += `, ${effect.detail}`;
    else result.push({ ...effect });
  }
  return result;
}
