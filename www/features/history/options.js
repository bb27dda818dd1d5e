// The checker's limits, and its options for a file: those of the command `history`, under the same names.

import { buttons, details, options, quiet, verbatim, withValue } from "../../ui/components.js";
import { html, keyed } from "../../ui/html.js";
import { MEMORY_MB, STEPS } from "./record.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("./record.js").Record} Record */

const OBJECTS = [
  ...["register", "kv", "set", "queue", "list", "lock", "bank", "store", "consensus"],
  ...["mutex", "unordered-queue"],
];
/** Tests go by the names that Jepsen has for them, in every language. */
const TESTS = [
  ...["cas-register", "multi-register", "list-append", "rw-register", "fifo-queue", "counter", "set-full"],
  ...["broadcast", "unique-ids", "long-fork", "sequential", "comments", "total-queue"],
];
const LEVELS = [
  ...["read-uncommitted", "read-committed", "cursor-stability", "monotonic-atomic-view", "read-atomic"],
  ...["parallel-snapshot-isolation", "snapshot-isolation", "update-serializable", "repeatable-read", "serializable"],
].flatMap((level) => [level, `strong-session-${level}`, `strong-${level}`]);

/** The subject of a history, in words. @param {App} app @param {import("./checker.js").Facts} facts */
export function subjectOf(app, { object, models }) {
  const isTest = models[0] === "rule" || TESTS.includes(object);
  return isTest ? app.t("consistency.test", { name: object }) : app.t(`object.${object}`);
}

/** The values of an option; null if its value is typed. @param {App} app @param {string} name */
function choicesOf(app, name) {
  const translated = (/** @type {string[]} */ values) =>
    values.map((value) => ({ value, words: app.t(`consistency.${name}.${value || "usual"}`) }));
  switch (name) {
    case "object":
      return [
        ...translated([""]),
        ...OBJECTS.map((value) => ({ value, words: app.t(`object.${value}`) })),
        ...verbatim(TESTS),
      ];
    case "guarantee":
      return [...translated([""]), ...verbatim(LEVELS)];
    case "nil":
      return translated(["", "value", "unknown"]);
    case "negative-balances":
      return translated(["", "allowed"]);
    default:
      return null;
  }
}

/** A field for the file's object, and one for each option that applies. @param {App} app @param {Record} record */
export function optionFields(app, record) {
  const { file } = record;
  return (file ? ["object", ...file.offered] : []).map((name) => {
    const [value, choices] = [file?.options[name] ?? "", choicesOf(app, name)];
    const onchange = withValue((entered) => record.set(name, entered.trim()));
    const field = choices
      ? html`<select class="edge" @change=${onchange}>${options(choices, value)}</select>`
      : html`<input class="edge" type="text" size="10" placeholder=${app.t(`consistency.${name}.usual`)} .value=${value} @change=${onchange}>`;
    // What was typed for one file or object does not stay for another.
    const key = `${name} ${file?.number} ${name === "object" ? "" : file?.options.object}`;
    return keyed(key, html`<label>${app.t(`consistency.${name}`)} ${field}</label>`);
  });
}

/** @param {App} app @param {Record} record */
export function limitFields(app, record) {
  const memory = MEMORY_MB.map((value) => ({ value, words: `${value} MB` }));
  const steps = STEPS.map((value) => ({ value, words: app.t("consistency.millions", { count: value / 1e6 }) }));
  /** @param {string} label @param {unknown} choices @param {(value: number) => void} set */
  const field = (label, choices, set) =>
    html`<label>${label} <select class="edge" @change=${withValue((value) => set(Number(value)))}>${choices}</select></label>`;
  return details(app.t("consistency.limits"), [
    quiet([app.t("consistency.limitsHint"), record.checker.isHere && ` ${app.t("consistency.here")}`]),
    buttons(
      field(app.t("consistency.memory"), options(memory, record.memoryMb), (value) =>
        record.limit(value, record.steps),
      ),
      field(app.t("consistency.steps"), options(steps, record.steps), (value) => record.limit(record.memoryMb, value)),
    ),
  ]);
}
