// The explorer's panel: questions, known counterexamples, the search form, a search's progress and result, and the
// successors of the present state. The search itself runs in workers.

import { callCoreAsync } from "../../core/engine.js";
import { Search } from "../../core/search/search.js";
import { h } from "../../lib/dom.js";
import { prefersReducedMotion } from "../../lib/theme.js";
import { throttle } from "../../lib/throttle.js";
import { addStyles } from "../../lib/workers.js";
import { render } from "../../ui/html.js";
import { captionOf } from "./caption.js";
import { createCounterexamples } from "./counterexamples.js";
import { createForm } from "./form.js";
import { progressView, statusWords } from "./progress.js";
import { questionsView } from "./questions.js";
import { play } from "./result.js";
import { createSuccessors } from "./successors.js";

addStyles("features/explore/explore.css");

/** @typedef {import("../../core/search/search.js").Request} Request */
/** @typedef {{search: Search, basis: import("../../run/basis.js").Basis, question: string}} Asked */

/** Screen readers hear the progress at this interval. */
const ANNOUNCE_EVERY_MS = 5000;
const SHOW_EVERY_MS = 200;

/** @param {HTMLElement} host @param {import("../../run/app.js").App} app */
export function create(host, app) {
  /** The last search, with its basis and the form's question at its start. @type {Asked | null} */
  let asked = null;
  let announced = { state: "", atMs: 0 };
  const form = createForm(app, (request, basis) => start(request, basis, form.root));
  /** @param {HTMLElement} origin @param {boolean} [closesPanel] @returns {import("./form.js").Start} */
  const below = (origin, closesPanel) => (request, basis) => start(request, basis, origin, closesPanel);
  const known = createCounterexamples(app, {
    searchFor: (values, origin) => form.searchFor(values, below(origin)),
    searchWithout: (rule, origin) => form.searchFromStart(below(origin), { rule }),
    clear,
  });
  const questions = h("section", { class: "explore-questions" });
  const successors = createSuccessors(app);
  const progress = h("div", { class: "explore-progress" });
  const status = h("p", { class: "unseen", role: "status", "aria-live": "polite" });
  // Each part is rendered on its own: the progress is moved below the one that started the search.
  host.append(
    h("div", { class: "panel explore" }, questions, known.root, form.root, progress, status, successors.root),
  );
  const showSoon = throttle(show, () => (asked?.search.isOpen ? SHOW_EVERY_MS : 0));

  /**
   * Starts a search. What it finds is played at once, if the step that it started from is still shown.
   * @param {Request} request
   * @param {Asked["basis"]} basis
   * @param {HTMLElement} origin the part of the panel that starts it
   * @param {boolean} [closesPanel] to make room for the violation's card
   */
  function start(request, basis, origin, closesPanel = false) {
    asked?.search.stop();
    const own = new Search(request, (view) => captionOf(app, request, view));
    asked = { search: own, basis, question: form.question() };
    const { playground } = app.run;
    const { branch, index } = app.run.frame.cursor;
    own.onChange = () => {
      showSoon();
      if (own.state !== "found" || !own.counterexample) return;
      own.onChange = showSoon;
      const { cursor } = app.run.frame;
      const isUnmoved = app.run.playground === playground && cursor.branch === branch && cursor.index === index;
      if (!isUnmoved || app.playback.playing || asked?.search !== own || !basis.matches) return;
      if (closesPanel) app.panels.show("");
      void play(app, own, basis, false);
    };
    origin.after(progress);
    show();
    progress.scrollIntoView({ block: "nearest", behavior: prefersReducedMotion() ? "auto" : "smooth" });
  }

  /** Ends the search and removes its result, which would look like the answer to the next question. */
  function clear() {
    asked?.search.stop();
    asked = null;
    hide();
  }

  function hide() {
    render(null, progress);
    announced.state = status.textContent = "";
  }

  function showQuestions() {
    const view = questionsView(app, {
      withAllRules: known.withAllRules(),
      searchKnown: (id) => known.find(id, questions),
      searchFromStart: (goal) => form.searchFromStart(below(questions), { goal }),
    });
    render(view, questions);
  }

  function show() {
    if (!asked) return;
    const { search, basis, question } = asked;
    if (!basis.matches) {
      // It may have run for minutes, and the user may come back.
      search.pause();
      return hide();
    }
    // A found run is evidence by itself. Any other result would read as the answer to the changed form.
    if (!search.isOpen && !search.found && question !== form.question()) return hide();
    const hadFocus = progress.contains(document.activeElement);
    render(progressView(app, search, basis), progress);
    // If the focused button is gone, the focus moves to the start of the result.
    if (hadFocus && !progress.contains(document.activeElement)) {
      const next = progress.querySelector('[data-do="play"]') ?? progress.querySelector("h2");
      if (next instanceof HTMLElement) next.focus({ preventScroll: true });
    }
    // The verdict stands first, where a growing result may have pushed it out of sight.
    if (search.state !== announced.state && !search.isOpen)
      progress.querySelector("h2")?.scrollIntoView({ block: "nearest" });
    if (search.state === announced.state && performance.now() - announced.atMs < ANNOUNCE_EVERY_MS) return;
    announced = { state: search.state, atMs: performance.now() };
    status.textContent = statusWords(app, search);
  }

  /** @param {import("../../run/panels.js").PanelRequest} [request] */
  function update(request) {
    try {
      showParts(request);
    } catch (error) {
      if (!["subject", "part"].includes(Object(error).kind)) throw error;
      // A link carries its source, but the known counterexamples start from the built-in one. A cell needs its table.
      const { playground } = app.run;
      callCoreAsync(() => app.run.playground === playground && showParts(request)).catch((lost) =>
        app.reportNotFetched(lost),
      );
    }
  }

  /** @param {import("../../run/panels.js").PanelRequest} [request] */
  function showParts({ without = "", start: startsNow = false } = {}) {
    const wanted = without || (startsNow ? known.ofViolation() : "");
    known.update(wanted, startsNow);
    showQuestions();
    form.update();
    successors.update();
    show();
    if (startsNow && !wanted) form.searchFromStart(below(form.root, true));
  }

  for (const type of ["input", "change"]) form.root.addEventListener(type, show);
  app.on(["language", "open"], show);
  return { update };
}
