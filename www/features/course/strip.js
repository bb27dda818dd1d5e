// The strip of a lesson or challenge above the stage: its text, the buttons that move through it, the question and the
// verdict on the prediction, the goal and whether it was reached.

import { pick } from "../../i18n/i18n.js";
import { h } from "../../lib/dom.js";
import { icon } from "../../ui/components.js";
import { html, render } from "../../ui/html.js";
import { popoverIsOpen } from "../../ui/popover.js";
import { createNextStep } from "./next-step.js";
import { createQuestion } from "./question.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("./guide.js").Guide} Guide */
/** @typedef {import("./chapters.js").Item} Item */

/**
 * @param {HTMLElement} host the run's caption
 * @param {App} app
 * @param {Guide} guide
 * @param {(button: HTMLElement) => void} showList
 * @param {(item: Item) => {title: import("./chapters.js").Words, open(): Promise<void>} | null} following
 *   the item after a lesson or challenge
 */
export function createStrip(host, app, guide, showList, following) {
  const root = h("section", { class: "lesson", hidden: true });
  host.prepend(root);
  /** The item whose hint is open. @type {Item | null} */
  let hinted = null;
  const find = (/** @type {string} */ name) => /** @type {HTMLElement} */ (root.querySelector(`[data-lesson=${name}]`));
  const nextStep = createNextStep(app, guide, show);
  const question = createQuestion(app, guide, () => find("next").focus({ preventScroll: true }));

  /**
   * @param {string} name
   * @param {string} look
   * @param {unknown} content
   * @param {() => unknown} run
   * @param {{isShown?: unknown, disabled?: boolean, title?: string, label?: string, expanded?: boolean}} [state]
   */
  const control = (name, look, content, run, { isShown = true, disabled, title, label, expanded } = {}) => html`
    <button type="button" class=${look} data-lesson=${name} ?hidden=${!isShown} aria-disabled=${disabled?.toString()}
      aria-expanded=${expanded?.toString()} aria-label=${label} title=${title ?? label}
      @click=${() => Promise.resolve(run()).catch(app.fail)}>${content}</button>`;

  /** @param {Item} item */
  function controls(item) {
    const isChallenge = item.task.challenge !== undefined;
    const isGuided = !guide.isAway && !guide.isTaken;
    const later = guide.isDone ? following(item) : null;
    const { hasPrevious, hasNext } = guide;
    const { playing } = app.playback;
    const inLesson = !isChallenge && isGuided;
    const inChallenge = { isShown: isChallenge && !guide.isAway };
    const unsolved = { isShown: inChallenge.isShown && !later };
    const forward = "edge with-icon lesson-next";
    const onward = later ? app.t("course.onward", { title: pick(app.language, later.title) }) : "";
    const back = html`<span class="wide-only">${app.t("course.back")}</span>`;
    const toggleHint = () => {
      hinted = hinted ? null : item;
      show();
    };
    return [
      control("back", "edge with-icon", [icon("step-back"), back], () => guide.previous(), {
        label: app.t("course.back"),
        isShown: inLesson,
        disabled: !hasPrevious,
        title: app.t("course.backHint"),
      }),
      control(
        "pause",
        "edge square",
        icon(playing ? "pause" : "play"),
        () => (app.playback.playing ? app.playback.pause() : guide.next()),
        {
          isShown: inLesson && !later,
          disabled: !hasNext && !playing,
          label: app.t(playing ? "course.pause" : "course.goOn"),
        },
      ),
      control("next", forward, [app.t("course.next"), icon("step-forward")], () => guide.next(), {
        isShown: inLesson && !later,
        disabled: !hasNext,
        title: app.t("course.nextHint"),
      }),
      control("hint", "edge", app.t("course.hint"), toggleHint, { ...unsolved, expanded: hinted !== null }),
      control("again", "edge", app.t("course.again"), () => guide.open(item), inChallenge),
      control("solution", "edge", app.t("course.solution"), () => guide.showSolution(), unsolved),
      control("home", forward, [icon("restart"), app.t("course.home")], () => guide.back(), {
        isShown: isChallenge ? guide.isAway : !isGuided,
      }),
      control(
        "onward",
        forward,
        html`<span class="wide-only">${onward}</span><span class="lesson-short">${app.t("course.next")}</span>${icon("step-forward")}`,
        () => later?.open(),
        { isShown: later, label: onward },
      ),
    ];
  }

  function show() {
    const { item, isAway, questionStep } = guide;
    root.hidden = item === null;
    root.setAttribute("aria-label", app.t("course.title"));
    host.classList.toggle("is-told", item !== null && !isAway);
    root.classList.toggle("is-hands-on", guide.isTaken || item?.task.challenge !== undefined);
    root.classList.toggle("is-at-start", guide.isAtStart);
    if (hinted !== item || guide.isDone) hinted = null;
    const nextStepView = nextStep(hinted !== null);
    if (!item) return;
    const { challenge } = item.task;
    const position = challenge
      ? app.t("course.challenge")
      : app.t("course.step", { step: guide.step + 1, steps: guide.steps.length });
    const text = textOf(app, guide, item);
    const [verdict, mood = ""] = verdictOf(app, guide);
    const view = html`
      <div class="lesson-bar">
        <a class="lesson-title" href="?lesson=${item.id}" title=${app.t("course.link")}>${app.words(item.title)}</a>
        <span class="num">${position}</span>
        <div class="lesson-actions">${controls(item)}</div>
        <div class="lesson-end">
          ${control("list", "plain square", icon("steps"), () => showList(find("list")), { label: app.t("course.list") })}
          ${control("close", "plain square", icon("cross"), () => guide.close(), { label: app.t("course.close") })}
        </div>
      </div>
      <div role="status" aria-live="polite">
        <p class="sentence-words lesson-say" ?hidden=${!text}>${withOrders(text)}</p>
        <p class="lesson-verdict ${mood}">${mood && icon(mood === "ok" ? "check" : "cross", 15)}${verdict}</p>
        <p class="unseen">${questionStep !== null && app.words(guide.steps[questionStep].question?.ask)}</p>
      </div>
      <p class="lesson-hint" ?hidden=${!hinted}>${app.words(challenge?.hint)}</p>
      ${nextStepView}${question()}`;
    render(view, root);
  }

  guide.on("change", show);
  app.on("language", show);
  // Listen on the body, which gets the key before the document does. There the page would use Page Down to jump to the
  // run's next note.
  document.body.addEventListener("keydown", (event) => onKey(event, guide));
}

/** The lesson's caption, or the challenge's task or conclusion. @param {App} app @param {Guide} guide @param {Item} item */
function textOf(app, guide, item) {
  if (guide.isAway) return app.t("course.away");
  if (item.task.challenge) return (guide.isDone && app.words(guide.conclusion)) || app.words(item.about);
  // A lesson's text no longer holds for a run that the user has changed.
  return guide.isTaken ? "" : app.words(guide.steps[guide.step].say);
}

/** A caption, in which a quoted order such as “a → b” is drawn as cells. @param {string} text */
const withOrders = (text) =>
  text
    .split(/“([^”]* → [^”]*)”/)
    .map((piece, place) =>
      place % 2 === 0
        ? piece
        : piece.split(" → ").map((event, at) => html`${at > 0 ? " → " : ""}<span class="lesson-event">${event}</span>`),
    );

/**
 * Returns the feedback on the challenge's goal or on the user's prediction.
 * @param {App} app @param {Guide} guide @returns {[words?: string, mood?: "ok" | "bad"]}
 */
function verdictOf(app, { item, prediction, isTaken, isAway, isShown, reachedAt, step, steps }) {
  const challenge = item?.task.challenge;
  if (isAway) return [];
  if (challenge && reachedAt !== null)
    return [app.t(isShown ? "course.shownReached" : "course.reached", { index: reachedAt }), "ok"];
  if (challenge) return [isShown ? app.t("course.shown") : app.words(app.run.about.about)];
  if (isTaken) return [app.t("course.taken")];
  if (prediction?.step !== step || prediction.right === null) return [];
  if (prediction.chosen === prediction.right) return [app.t("course.right"), "ok"];
  const right = app.words(steps[step].question?.choices[prediction.right]?.say);
  return prediction.chosen === null ? [app.t("course.answer", { right })] : [app.t("course.wrong", { right }), "bad"];
}

/**
 * Handles the keys that a presenter's remote control sends, and `n`.
 * @param {KeyboardEvent} event @param {Guide} guide
 */
function onKey(event, guide) {
  const { target } = event;
  if (!guide.item?.task.lesson || guide.isAway || popoverIsOpen() || event.ctrlKey || event.metaKey || event.altKey)
    return;
  if (target instanceof Element && target.closest("input:not([type=radio]), textarea, select, [role=tabpanel]")) return;
  if (event.key === "n" || event.key === "PageDown") guide.next();
  else if (event.key === "N" || event.key === "PageUp") guide.previous();
  else return;
  event.preventDefault();
}
