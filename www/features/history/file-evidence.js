// The middle of a history's page: the evidence for the verdict on one model.

import { lookUp } from "../../i18n/i18n.js";
import { inEnglish } from "../../i18n/phrase.js";
import { reasonWords } from "../../i18n/reasons.js";
import { h } from "../../lib/dom.js";
import { icon, quiet } from "../../ui/components.js";
import { guard, html } from "../../ui/html.js";
import { drawCycle } from "./cycle.js";
import { excludes } from "./evidence.js";
import { SIGNS } from "./map.js";
import { capital, nameOf, partsOf } from "./verdicts.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("./file-check.js").FileCheck} FileCheck */

/** The maximum number of conflicting operations that are listed. */
const LISTED_MAX = 12;

/**
 * @param {App} app @param {FileCheck} check @param {string} model
 * @param {() => import("../../ui/html.js").Content} inTime makes the picture of all operations
 */
export function fileEvidence(app, check, model, inTime) {
  const verdict = check.verdicts.get(model);
  if (verdict?.cycle) {
    // The reason may name more than the cycle: an excerpt of a history also has garbage reads.
    const isOnlyReason = inEnglish(verdict.why).startsWith(`${inEnglish(verdict.anomaly?.name ?? "")}:`);
    return [drawCycle(app, verdict.cycle), !isOnlyReason && quiet(capital(reasonWords(app, verdict.why)))];
  }
  if (model === "idle") return inTime();
  const state = verdict?.state ?? "open";
  const id = model === "level" ? check.options.guarantee : model;
  const own = check.drawn?.model === model && check.drawn.picture.overview.culprits;
  const { culprits = [], more = 0 } = verdict ?? {};
  const left = more + Math.max(0, culprits.length - LISTED_MAX);
  const list = html`
    <ul class="culprits">
      ${culprits.slice(0, LISTED_MAX).map(
        ({ line, client, text }) => html`
          <li><b>${app.t("consistency.line", { line })}</b> <span>${app.t("history.client", { client })}</span> <code>${text}</code></li>`,
      )}
      ${left > 0 && html`<li>${app.t("consistency.more", { count: left })}</li>`}
    </ul>`;
  return html`
    <h3 class="verdict ${state}">
      ${icon(SIGNS[state], 20)}${model === "rule" ? app.t("consistency.rule") : capital(nameOf(app, id))}
      ${app.t("page.colon")}${app.t(`consistency.state.${state}`)}
    </h3>
    ${quiet(definitionOf(app, check, id))}
    ${verdict?.why && html`<p class="reason">${capital(reasonWords(app, verdict.why))}</p>`}
    ${verdict?.anomaly && excludes(app, verdict.anomaly)}
    ${culprits.length > 0 && html`<h4>${app.t(model === "rule" ? "consistency.evidence" : "consistency.culprits")}</h4>`}
    ${own ? guard([own], () => picture(app, own)) : inTime()}
    ${culprits.length > 0 && list}`;
}

/** @param {App} app @param {string} markup in which the core has escaped all text of the history */
function picture(app, markup) {
  const label = app.t("consistency.picture");
  return Object.assign(h("div", { class: "history-picture few", tabindex: "0", role: "group", "aria-label": label }), {
    innerHTML: markup,
  });
}

/** @param {App} app @param {FileCheck} check @param {string} id */
function definitionOf(app, check, id) {
  if (id === "rule") return app.t(`consistency.rule.${check.facts?.object}`);
  const { order, base } = partsOf(id);
  const model = check.checker.models?.models.find((one) => one.id === base);
  const words =
    lookUp(app.language, `definition.${base}`) ?? model?.definition ?? lookUp(app.language, `history.means.${base}`);
  return [words, order && app.t(`history.means.${order}`), model && `(${model.source})`].filter(Boolean).join(" ");
}
