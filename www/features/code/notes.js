// The annotations beside a line that ran, and under its conditions.

import { h } from "../../lib/dom.js";

/** @import { CodeChange, CodeCondition, CodeEffect, CodeLine } from "../../../crates/web/types/types.js" */
/** @import { Page } from "../../run/page.js" */

/**
 * The maximum length of a value that is shown in full. In longer ones, the leading and trailing members that the old
 * and the new value share are left out.
 */
const WHOLE_CHARS_MAX = 28;

/** The old and the new value of a field, short enough to see what differs. @param {CodeChange} change */
export function difference(change) {
  const values = [change.old || "–", change.new || "–"];
  if (values.every(({ length }) => length <= WHOLE_CHARS_MAX)) return values;
  const [old, now] = values.map(membersOf);
  if (!old || !now) return values;
  const shorter = Math.min(old.length, now.length);
  let [head, tail] = [0, 0];
  while (head < shorter && old[head] === now[head]) head++;
  while (head + tail < shorter && old.at(-1 - tail) === now.at(-1 - tail)) tail++;
  return [old, now].map((members, side) => {
    const kept = [head > 0 && "…", ...members.slice(head, members.length - tail), tail > 0 && "…"];
    return values[side][0] + kept.filter(Boolean).join(", ").replace("…, …", "…") + values[side].at(-1);
  });
}

/** The members of a list, set or dict as it is printed; null for other values. @param {string} value */
function membersOf(value) {
  if (!/^[[{].*[\]}]$/.test(value)) return null;
  const members = [""];
  let depth = 0;
  for (const [piece] of value.slice(1, -1).matchAll(/(["'])(?:\\.|[^\\])*?\1|, |./gu)) {
    depth += Number("([{".includes(piece)) - Number(")]}".includes(piece));
    if (piece === ", " && depth === 0) members.push("");
    else members[members.length - 1] += piece;
  }
  return members;
}

/** @param {Page} page @param {CodeEffect} effect */
export const effectWords = (page, { kind, text, detail }) =>
  page.t(`code.effect.${kind}`, { text, detail: detail ?? "" });

/**
 * Adds the reason to a condition's result, if there is one. The reason is the relation that does hold, such as 1 ≥ 1
 * for a false `a < b`.
 * @type {(page: Page, result: string, reason: string | null | false) => string}
 */
const because = (page, result, reason) => (reason ? page.t("code.because", { result, reason }) : result);

/** @param {Page} page @param {CodeCondition} condition */
export function conditionWords(page, { holds, detail, rule }) {
  const reason = rule ? page.t(rule.on ? "code.ruleIsOn" : "code.ruleIsOff") : detail;
  return because(page, holds ? "True" : "False", reason);
}

/** @param {CodeLine["variables"]} variables */
const listed = (variables) => variables.map(({ name, value }) => `${name} = ${value}`).join(", ");

/**
 * @param {Page} page
 * @param {import("./visits.js").Visit} visit
 * @param {boolean} isAbridged whether the trace lacks lines, so that turns cannot be counted
 */
export function notesOf(page, { record, isPlainBranch, ordinal, count }, isAbridged) {
  const { kind, taken, value, variables, changes, calls, error } = record;
  /** @type {HTMLElement[]} */
  const notes = [];
  const add = (/** @type {string} */ words, tone = "value") =>
    words && notes.push(h("span", { data: { tone } }, words));
  if (record.skipped > 0) add(page.t("code.skipped", { count: record.skipped }), "soft");
  if (kind === "branch" && taken !== null) {
    const detail = isPlainBranch && record.conditions[0].detail;
    add(because(page, page.t(taken ? "code.taken" : "code.notTaken"), detail), taken ? "ok" : "soft");
  }
  if (kind === "assert" && taken) add(page.t("code.holds"), "ok");
  if (kind === "loop" && taken === false) add(page.t(count > 0 ? "code.loopEnds" : "code.noTurn"), "soft");
  else if ((kind === "loop" || kind === "def") && count > 1 && !isAbridged)
    add(page.t(kind === "loop" ? "code.turn" : "code.call", { ordinal, count }), "soft");
  // The line itself names the one variable that it assigns.
  if (variables.some((variable) => variable.value !== value)) add(listed(variables));
  else if (changes.length === 0) add(value ?? "");
  if (record.witnesses.length > 0) add(page.t("code.with", { variables: listed(record.witnesses) }));
  for (const change of changes)
    add(`${changes.length > 1 ? `${change.name} ` : ""}${difference(change).join(" → ")}`, "ink");
  for (const effect of record.effects) add(effectWords(page, effect));
  if (error) add(error, "bad");
  if (calls.length > 0 && notes.length === 0) add(page.t("code.see", { lines: calls.join(page.t("page.and")) }));
  return notes;
}
