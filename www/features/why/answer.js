// The answer around the picture: the headline with its code or its missing rule, and a card with the violation.

import { button, details, icon } from "../../ui/components.js";
import { html } from "../../ui/html.js";

/** @typedef {import("./why.js").WhyView} WhyView */
/** @typedef {import("../../ui/html.js").Content} Content */

/** A longer headline gets smaller letters. */
const LARGE_CHARS_MAX = 165;

/** A text with its keywords in bold, and a clause after them marked. @type {(text: string, keywords: string[], clause: string) => Content} */
function emphasised(text, [keyword, ...rest], clause) {
  const part = keyword ?? clause;
  const start = part ? text.indexOf(part) : -1;
  if (start < 0) return text;
  const [before, after] = [text.slice(0, start), text.slice(start + part.length)];
  return keyword
    ? [before, html`<b>${part}</b>`, emphasised(after, rest, clause)]
    : [before, html`<mark>${part}</mark>`, after];
}

/** The line to blame below its conditions, and the values that its handler read. @param {WhyView["app"]} app @param {import("../../../crates/web/types/why.js").WhyCode} code */
function codeView(app, { line, lines, values }) {
  // Replace node ids by role names, as in the lanes. A quoted string is the user's own text, and stays as it is.
  const named = (/** @type {string} */ value) => (/['"]/.test(value) ? value : app.withNames(value));
  const row = (/** @type {[number, string]} */ [number, text], /** @type {number} */ depth) =>
    html`<div class=${number === line && "main"}><span>${number}</span><code>${"  ".repeat(depth)}${text}</code></div>`;
  return html`
    <div class="why-source">
      <div class="why-lines" translate="no">${lines.map(row)}</div>
      ${
        values.length > 0 &&
        html`<p class="why-values">${app.t("why.read")} ${values.map(([name, value]) => html`<code translate="no">${name} = <b>${named(value)}</b></code> `)}</p>`
      }
    </div>`;
}

/** @param {WhyView} view */
export function headlineView(view) {
  const { app, diagram, run } = view;
  const { headline: text = app.t("why.ask"), keywords = [], remedy } = diagram ?? {};
  const unproven = diagram && !remedy && run && app.run.named(run.missingRules.map(({ rule }) => rule));
  const close = app.t("why.close");
  return html`
    <header class="why-head">
      <h2 class=${text.length > LARGE_CHARS_MAX && "long"}>${emphasised(text, keywords, view.markedClause)}</h2>
      <p>${remedy && app.t("why.rule", { text: remedy.text })}${unproven && app.t("why.unproven", { names: unproven })}</p>
      ${diagram?.code && codeView(app, diagram.code)}
      ${remedy && button([icon("restart", 14), app.t("why.replay")], () => view.replayWith(remedy), { look: "primary with-icon", name: "replay" })}
      ${button(icon("cross"), () => view.close(), { look: "plain square", name: "close", label: close, title: close })}
    </header>`;
}

/** @param {WhyView} view */
export function outcomeView(view) {
  const { app, diagram } = view;
  if (!diagram) return html`<div class="why-outcome"></div>`;
  const { steps, reason, remedy, notes, escapeStep, method } = diagram;
  return html`
    <div class="why-outcome">
      <p class="why-reason"><b>${app.t("why.after", { step: steps })}</b>${reason}</p>
      ${remedy && html`<p class="why-remedy">${remedy.outcome}</p>`}
      ${notes.map((note) => html`<p class="why-note">${note}</p>`)}
      ${view.hasEscape && button(app.t("why.escape"), () => view.playEscape(escapeStep), { name: "escape" })}
      ${details(app.t("why.method"), method)}
    </div>`;
}
