// The head of a history's page: what the file holds, the verdict in words, and how far the check has come.

import { whyOf } from "../../core/errors.js";
import { reasonWords } from "../../i18n/reasons.js";
import { html } from "../../ui/html.js";
import { FILE_BYTES_MAX } from "./file-check.js";
import { progress, subjectOf } from "./options.js";
import { Verdicts, because, nameOf, violatedWords } from "./verdicts.js";

/** @import { App } from "../../run/app.js" */
/** @import { FileCheck } from "./file-check.js" */
/** @typedef {{question?: string, all?: Verdicts}} Judged the only question about a file, or the verdicts on all models */

/** For some files the core answers one of these questions in place of all models. */
const QUESTIONS = ["rule", "level", "idle"];
const MOODS = { holds: "ok", violated: "bad", inconclusive: "" };

/** @param {FileCheck} check @returns {Judged} */
export function judgedOf({ facts, verdicts, ranking }) {
  const question = facts?.models.find((id) => QUESTIONS.includes(id));
  if (question) return { question };
  return ranking ? { all: new Verdicts(ranking, (id) => verdicts.get(id)) } : {};
}

/** @param {App} app @param {FileCheck} check @param {Judged} judged */
export function fileHead(app, check, judged) {
  const mood = ["wrong", "failed"].includes(check.state) ? "bad" : MOODS[check.conclusion?.verdict ?? "inconclusive"];
  const words = check.state === "done" ? verdictWords(app, check, judged) : stateWords(app, check, judged);
  return html`
    <div class="history-head">
      <p class="quiet">${check.name}${about(app, check)}</p>
      <h2 class=${mood} tabindex="-1" aria-live="polite">${words}</h2>
      ${omissions(app, check)}
      ${progress(app, check, (id) => (QUESTIONS.includes(id) ? "" : nameOf(app, id)))}
    </div>`;
}

/** Why there is no final verdict. @param {App} app @param {FileCheck} check @param {Judged} judged */
function stateWords(app, { state, text, why, preview, isMapped }, { all }) {
  if (text === null) return app.t("consistency.tooLarge", { mb: FILE_BYTES_MAX / 2 ** 20 });
  // Once something is mapped, the core cannot tell whether more of that would help.
  if (state === "wrong" && isMapped) return app.t("history.mapping.notYet");
  if (state === "wrong" && preview?.needsDateOrder) return app.t("history.mapping.datesNeeded");
  if (state === "wrong") return app.t(preview?.isNeeded ? "history.mapping.needed" : "history.unreadable");
  if (state === "failed") return app.t("consistency.failed", { why: whyOf(app, why) });
  // A violation is final, but what holds is not known before the end.
  if (all?.broken) {
    const claim = violatedWords(app, all.broken);
    return app.t(state === "running" ? "history.goesOn" : "history.stoppedAfter", { claim });
  }
  return app.t(state === "running" ? "history.checking" : "history.stopped");
}

/** @param {App} app @param {FileCheck} check @param {Judged} judged */
function verdictWords(app, { facts, verdicts, ranking, conclusion }, { question, all }) {
  if (question === "idle") return app.t("consistency.idle");
  const verdict = verdicts.get(question ?? "");
  if (question === "rule" && verdict && facts && conclusion) {
    const test = { name: facts.object };
    if (conclusion.verdict === "holds") return app.t("history.passes", test);
    if (conclusion.verdict === "violated") return because(app, app.t("history.fails", test), verdict);
    return app.t("history.undecided", { why: reasonWords(app, verdict.why) });
  }
  const said = all ?? (ranking && new Verdicts(ranking, () => verdict));
  return said?.sentence(app, true) ?? app.t("consistency.nothingYet");
}

/** @param {App} app @param {FileCheck} check */
function about(app, { facts, drawn }) {
  if (!facts) return null;
  const number = (/** @type {number} */ count) => count.toLocaleString(app.language);
  const isOfTransactions = facts.object === "bank" && facts.models[0] !== "rule";
  const kind = isOfTransactions ? "transactions" : "operations";
  const { succeeded = facts.operations, failed = 0, unknown = 0 } = drawn?.picture.overview ?? {};
  const whole = {
    count: number(succeeded + failed + unknown),
    clients: number(facts.clients),
    object: subjectOf(app, facts),
  };
  const outcomes = /** @type {const} */ ([
    [isOfTransactions ? "committed" : "succeeded", succeeded],
    ["failed", failed],
    ["unknown", unknown],
  ]).flatMap(([outcome, count]) => (count > 0 ? [app.t(`history.count.${outcome}`, { count: number(count) })] : []));
  const ending = failed + unknown > 0 && [app.t("page.colon"), outcomes.join(app.t("page.and"))];
  return html` · <b>${app.t(`history.${kind}`, whole)}${ending}</b>`;
}

/** What the verdict does not cover. @param {App} app @param {FileCheck} check */
function omissions(app, { omitted, conclusion }) {
  const all = conclusion ? [...omitted, ...(conclusion.omitted ?? []).map(({ text }) => text)] : [];
  return (
    all.length > 0 &&
    html`<p class="omitted">${all.map((text) => app.translated(text)).join(app.language === "zh" ? "" : " ")}</p>`
  );
}
