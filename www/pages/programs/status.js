// The status text above the figure: the verdict on the whole run, and a description of the position that is shown.

import { icon } from "../../ui/components.js";
import { html, render } from "../../ui/html.js";
import { fullSentenceOf, sentenceOf, worstOf } from "./sentences.js";

/** @typedef {import("./run.js").OwnRun} OwnRun */

/** The number of messages that the animation may skip before the status text mentions it. */
const SKIPPED_MAX = 100;
const SIGNS = { passed: "check", failed: "cross", undecided: "warning", unchecked: "warning" };

/**
 * @param {HTMLElement} host
 * @param {OwnRun} run
 */
export function createStatus(host, run) {
  // A screen reader would repeat the verdict whenever the line below it changes.
  host.setAttribute("aria-atomic", "false");

  function verdict() {
    const events = run.recording.now.verdict;
    if (events.length === 0 && run.isLive) return null;
    const result = events.length > 0 ? worstOf(events) : "unchecked";
    const sentences =
      events.length > 0 ? events.map((event) => fullSentenceOf(run, event)) : [run.t("programs.nothingChecked")];
    const { omissions, unknown } = run.recording;
    sentences.push(...omissions.map((event) => fullSentenceOf(run, event)));
    if (unknown > 0) sentences.push(run.t("programs.unknownEvents", { count: unknown }));
    const head = result && html`<b>${icon(SIGNS[result], 18)}${run.t(`programs.${result}`)}</b> `;
    return html`<span class="verdict ${result}">${head}${paragraph(sentences)}</span>`;
  }

  function moment() {
    const { told, holds, pace, verdict: past } = run.state;
    const lines = [];
    // A step is written in scenario notation, so it is shown as code.
    if (told && past.length === 0)
      lines.push(told.do === "step" ? `\`${sentenceOf(run, told)}\`` : fullSentenceOf(run, told));
    if (run.isPresent && pace === 0) lines.push(run.t("programs.stands"));
    if (holds) lines.push(run.t("programs.holds"));
    if (holds && pace === null) lines.push(run.t("programs.timers"));
    if (run.skipped > SKIPPED_MAX && run.isLive) lines.push(run.t("programs.skipped", { count: run.skipped }));
    if (lines.length === 0) lines.push(run.t(run.isPresent ? "programs.watch" : "programs.look"));
    return html`<span class="at-moment">${paragraph(lines)}</span>`;
  }

  const show = () => render(run.recording.header && html`${verdict()}${moment()}`, host);
  run.on(["open", "heard", "moment", "play", "language"], show);
}

/**
 * Renders sentences as one paragraph, with text between backticks as code.
 * @param {string[]} sentences
 */
function paragraph(sentences) {
  const text = sentences.join(" ").replace(/([。：]) /g, "$1");
  return text.split(/`([^`]+)`/).map((part, index) => (index % 2 ? html`<code>${part}</code>` : part));
}
