// The options for judging a file: those of the command `history`, under the same names.

import { h } from "../../lib/dom.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("./record.js").Record} Record */

const OBJECTS = [
  ...["register", "kv", "set", "queue", "list", "lock", "bank", "store", "consensus"],
  ...["mutex", "unordered-queue"],
];
/** Tests go by the names that Jepsen has for them, in every language. */
const TESTS = [
  ...["cas-register", "multi-register", "list-append", "rw-register", "fifo-queue", "counter", "set-full"],
  ...["broadcast", "unique-ids", "long-fork", "sequential", "comments"],
];
const LEVELS = [
  ...["read-uncommitted", "read-committed", "cursor-stability", "monotonic-atomic-view", "read-atomic"],
  ...["parallel-snapshot-isolation", "snapshot-isolation", "update-serializable", "repeatable-read", "serializable"],
].flatMap((level) => [level, `strong-session-${level}`, `strong-${level}`]);

/** The options that apply to a history. @param {import("./checker.js").Facts} facts */
export function optionsFor({ object, models }) {
  if (object === "long-fork") return ["group-size"];
  if (object === "bank")
    return models[0] === "rule" ? ["total-amount", "negative-balances"] : ["guarantee", "initial", "nil"];
  return object === "register" || object === "kv" ? ["initial", "nil"] : [];
}

/** The subject of a history, in words. @param {App} app @param {import("./checker.js").Facts} facts */
export function subjectOf(app, { object, models }) {
  const isTest = models[0] === "rule" || TESTS.includes(object);
  return isTest ? app.t("consistency.test", { name: object }) : app.t(`object.${object}`);
}

/**
 * The values of an option with their words; null if its value is typed.
 * @param {App} app @param {string} name @returns {string[][] | null}
 */
function choicesOf(app, name) {
  const worded = (/** @type {string[]} */ values) =>
    values.map((value) => [value, app.t(`consistency.${name}.${value || "usual"}`)]);
  const named = (/** @type {string[]} */ values) => values.map((value) => [value, value]);
  switch (name) {
    case "object":
      return [...worded([""]), ...OBJECTS.map((object) => [object, app.t(`object.${object}`)]), ...named(TESTS)];
    case "guarantee":
      return [...worded([""]), ...named(LEVELS)];
    case "nil":
      return worded(["", "value", "unknown"]);
    case "negative-balances":
      return worded(["", "allowed"]);
    default:
      return null;
  }
}

/**
 * A field for the object of the file, and one for each option that applies.
 * @param {App} app @param {Record} record @param {import("../../ui/patch.js").Doer} doer
 */
export function optionFields(app, record, doer) {
  const { file } = record;
  if (!file) return [];
  return ["object", ...file.offered].map((name) => {
    doer.add(name, (event) => record.set(name, /** @type {HTMLInputElement} */ (event.target).value.trim()));
    const [present, choices] = [file.options[name] ?? "", choicesOf(app, name)];
    const common = { class: "edge", "data-do": name, "data-on": "change" };
    const owner = name === "object" ? "" : file.options.object;
    const field = choices
      ? h(
          "select",
          common,
          choices.map(([value, words]) => h("option", { value, selected: value === present }, words)),
        )
      : h("input", {
          ...common,
          type: "text",
          size: 10,
          value: present,
          placeholder: app.t(`consistency.${name}.usual`),
        });
    // The key makes the fields anew for another file, object or language.
    return h(
      "label",
      { "data-key": `${name} ${file.number} ${owner} ${app.language}` },
      `${app.t(`consistency.${name}`)} `,
      field,
    );
  });
}
