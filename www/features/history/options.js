// The controls of a check: its progress, its limits, and its options for a file, which are those of the command
// `history` under the same names.

import { button, buttons, details, options, quiet, verbatim, withValue } from "../../ui/components.js";
import { html, keyed } from "../../ui/html.js";
import { BY_MODELS } from "./file-check.js";
import { MEMORY_MB, STEPS, limits } from "./limits.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("./file-check.js").FileCheck} FileCheck */
/** @typedef {import("./record.js").Record | FileCheck} Check */

const OBJECTS = [
  ...["register", "kv", "set", "queue", "list", "lock", "bank", "store", "consensus"],
  ...["mutex", "unordered-queue"],
];
/** Tests go by the names that Jepsen has for them, in every language. */
const TESTS = [
  ...["cas-register", "multi-register", "list-append", "rw-register", "fifo-queue", "counter", "set-full"],
  ...["broadcast", "unique-ids", "long-fork", "sequential", "comments", "total-queue", "g-set"],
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
      return [...translated(["", BY_MODELS]), ...verbatim(LEVELS)];
    case "nil":
      return translated(["", "value", "unknown"]);
    case "negative-balances":
      return translated(["", "allowed"]);
    default:
      return null;
  }
}

/** A field for the file's object, and one for each option that applies. @param {App} app @param {FileCheck} check */
export function optionFields(app, check) {
  return ["object", ...check.offered].map((name) => {
    const [value, choices] = [check.options[name] ?? "", choicesOf(app, name)];
    const onchange = withValue((entered) => check.set(name, entered.trim()));
    const field = choices
      ? html`<select class="edge" @change=${onchange}>${options(choices, value)}</select>`
      : html`<input class="edge" type="text" size="10" placeholder=${app.t(`consistency.${name}.usual`)} .value=${value} @change=${onchange}>`;
    // What was typed for one file or object does not stay for another.
    const key = `${name} ${name === "object" ? "" : check.options.object}`;
    return keyed(check, keyed(key, html`<label>${app.t(`consistency.${name}`)} ${field}</label>`));
  });
}

/** @param {App} app @param {Check} check */
export function limitFields(app, check) {
  const limit = (/** @type {number} */ memoryMb, /** @type {number} */ steps) => {
    limits.set(memoryMb, steps);
    check.again();
  };
  const memory = MEMORY_MB.map((value) => ({ value, words: `${value} MB` }));
  const steps = STEPS.map((value) => ({ value, words: app.t("consistency.millions", { count: value / 1e6 }) }));
  /** @param {string} label @param {unknown} choices @param {(value: number) => void} set */
  const field = (label, choices, set) =>
    html`<label>${label} <select class="edge" @change=${withValue((value) => set(Number(value)))}>${choices}</select></label>`;
  return details(app.t("consistency.limits"), [
    quiet([app.t("consistency.limitsHint"), check.checker.isHere && ` ${app.t("consistency.here")}`]),
    buttons(
      field(app.t("consistency.memory"), options(memory, limits.memoryMb), (value) => limit(value, limits.steps)),
      field(app.t("consistency.steps"), options(steps, limits.steps), (value) => limit(limits.memoryMb, value)),
    ),
  ]);
}

/** How far a check has come, with the button that stops or repeats it. @param {App} app @param {Check} check @param {(model: string) => string} nameOf */
export function progress(app, check, nameOf) {
  const { state, standing } = check;
  if (state === "stopped" || state === "failed") {
    return html`
      <div class="buttons">
        ${state === "stopped" && html`<span>${app.t("consistency.stopped")}</span>`}
        ${button(app.t("consistency.again"), () => check.again())}
      </div>`;
  }
  if (state !== "running") return null;
  const words = standing?.model
    ? app.t("consistency.checking", {
        name: nameOf(standing.model),
        done: standing.done,
        parts: Math.max(1, standing.parts),
        tried: standing.tried.toLocaleString(app.language),
      })
    : app.t("consistency.begins");
  return html`
    <div class="checking">
      <progress max=${standing?.of ?? 1} value=${standing?.judged ?? 0} aria-label=${app.t("consistency.progress")}></progress>
      ${button(app.t("consistency.stop"), () => check.stop())}
      <small class="quiet">${words}</small>
    </div>`;
}
