// One side of the comparison: its protocol and settings, what has just happened or what is violated, the stage, the
// guarantee and the metrics.

import { h } from "../../lib/dom.js";
import { throttle } from "../../lib/throttle.js";
import { nodeName } from "../../run/names.js";
import { Stage } from "../../stage/stage.js";
import { button, icon, options, withValue } from "../../ui/components.js";
import { html, noChange, render } from "../../ui/html.js";
import { createDisclosure } from "./disclosure.js";
import { protocols } from "./load.js";
import { figureTiles } from "./measures.js";
import { ruleFields, settingFields, settingsWords } from "./settings.js";

/** While the runs play, the last action is shown at this interval, and the nodes' descriptions for screen readers at that. */
const LAST_EVERY_MS = 350;
const NODES_EVERY_MS = 1500;

/**
 * @param {HTMLElement} host
 * @param {import("./comparison.js").Comparison} page
 * @param {number} side 0 for left, 1 for right
 */
export function createSide(host, page, side) {
  const run = page.columns[side];
  const disclosure = createDisclosure(`settings-${side}`, "side-summary", () => show(true));
  const stage = h("div", { class: "side-stage" });
  let last = "";
  let omitted = "";
  /** @type {string[]} */
  let nodes = [];

  /** @param {MouseEvent} event */
  function openAlone(event) {
    try {
      /** @type {HTMLAnchorElement} */ (event.currentTarget).href = `./#${run.playground.link(true).replace(/^#/, "")}`;
    } catch (error) {
      event.preventDefault();
      page.reportError(error);
    }
  }

  function head() {
    const isOpen = Boolean(run.playground);
    const name = page.t(side === 0 ? "compare.left" : "compare.right");
    host.setAttribute("aria-label", isOpen ? `${name}: ${run.sheet.title}` : name);
    stage.hidden = !isOpen;
    const chosen = isOpen ? run.about.protocol : page.right;
    const choices = protocols().map(({ id, title }) => ({
      value: id,
      words: isOpen && id === chosen ? run.sheet.title : page.say(title),
    }));
    if (!choices.some(({ value }) => value === chosen)) choices.unshift({ value: chosen, words: chosen || "–" });
    return html`
      <div class="side-head">
        <select class="edge side-protocol" aria-label="${name}: ${page.t("compare.protocol")}"
          @change=${withValue((id) => page.chooseProtocol(side, id))}>${options(choices, chosen)}</select>
        ${isOpen && run.sheet.settings.length + run.sheet.rules.length > 0 && disclosure.summary(settingsWords(page, run))}
        <a class="side-alone" href="./" ?hidden=${!isOpen} @click=${openAlone}>${page.t("compare.alone")}${icon("chevron", 12)}</a>
      </div>
      <div class="side-settings" id="settings-${side}" ?hidden=${!isOpen || !disclosure.isOpen}>
        ${isOpen && [settingFields(page, side), ruleFields(page, side)]}
      </div>`;
  }

  function problem() {
    const message = page.say(page.problem?.message ?? "");
    return html`
      ${icon("warning", 18)}
      <div>
        <p>${message.slice(0, 1).toUpperCase()}${message.slice(1)}</p>
        <p class="soft">${page.t("compare.problemHint")}</p>
        ${button(page.t("compare.withoutSteps"), () => page.withoutSteps())}
      </div>`;
  }

  /** A violation is the outcome, whatever the scenario's notes had expected. */
  function caption() {
    const violated = run.violated().join(" ");
    return html`
      <div class="side-caption">
        <p class="side-last" ?hidden=${Boolean(violated)}>${last}${omitted}</p>
        <p class="side-broken" role="alert" ?hidden=${!violated}>
          ${violated && [icon("warning", 15), page.t("compare.broken", { what: violated }), omitted]}
        </p>
      </div>`;
  }

  function results() {
    return html`
      <p class="side-guarantee">${run.sheet.guarantee}</p>
      ${run.hasClients && html`<dl class="figures">${figureTiles(run)}</dl>`}
      <ul class="unseen" aria-label=${page.t("compare.nodes", { name: run.sheet.title })}>
        ${nodes.map((words) => html`<li>${words}</li>`)}
      </ul>`;
  }

  /** @param {boolean} withFields only when the setup has changed: a field is ahead of the run while a change is applied */
  function show(withFields) {
    const view = html`
      ${withFields ? head() : noChange}${run.playground && caption()}${stage}
      <div class="side-problem" role="alert" ?hidden=${run.playground || !page.problem}>${withFields ? !run.playground && problem() : noChange}</div>
      ${run.playground && results()}`;
    render(view, host);
  }

  /** @param {number} intervalMs @param {() => void} read */
  const whilePlaying = (intervalMs, read) =>
    throttle(
      () => run.playground && read(),
      () => (page.playback.playing ? intervalMs : 0),
    );
  const readLast = whilePlaying(LAST_EVERY_MS, () => {
    const { note, last: action } = run.frame;
    // Where the other side has failed, the outcome here is that this one has not, if it has anything to violate.
    const hasFailure = page.runs().some((other) => other.violated().length > 0);
    const own = hasFailure && run.playground.invariantsConclusion();
    const holds = own && (own.verdict === "holds" ? page.t("compare.holds") : own.summary);
    const told = page.words(note);
    last =
      (note?.index === run.frame.cursor.index && told) ||
      holds ||
      (note && told && page.t("compare.note", { index: note.index, text: told })) ||
      run.frame.figure?.summary ||
      action.text ||
      page.t("compare.nothingYet");
  });
  const readNodes = whilePlaying(
    NODES_EVERY_MS,
    () => (nodes = run.frame.nodes.map((_, node) => nodeName(page, run, node))),
  );

  show(false);
  const figure = new Stage(stage, page, run, { watched: true, label: "compare.stage" });
  page.on(["open", "unchanged", "language"], () => show(true));
  page.on("omitted", () => {
    omitted = figure.omittedText;
    show(false);
  });
  page.on("change", () => {
    readLast();
    readNodes();
    show(false);
  });
}
