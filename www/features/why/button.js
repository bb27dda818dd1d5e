// The button beside the name of a failing run. It opens the analysis, which is fetched then, or leads back to it.

import { FLAGS, FLAG_VIOLATED, ROW } from "../../core/action-rows.js";
import { fetchMore } from "../../core/engine.js";
import { WhyWorker } from "../../core/search/why-worker.js";
import { fetchWords } from "../../i18n/i18n.js";
import { h } from "../../lib/dom.js";

/** The last steps of a run, in which the page itself looks for a violated invariant. */
const ENDING_STEPS = 100;
/** The note by which a link tells that a person has changed its run (`DEPARTURE` in src/scenario/mod.rs). */
const DEPARTURE = "From here on this run goes a way of its own.";

/**
 * Returns true if the run is worth checking for a violation, which needs large modules to be fetched. The runs of
 * sweeps and searches have a title, an expectation, or source code that declares more than invariants. A run that the
 * user has changed or played has only inherited its title.
 * @param {import("../../run/app.js").App} app
 */
function mayFail(app) {
  const { about, playground } = app.run;
  if (playground.notes().some(({ en }) => en === DEPARTURE)) return false;
  if ((app.words(about.title) && !Object(playground).hasPlay()) || playground.expectations(0).length > 0) return true;
  return playground.caveats().some(({ kind }) => kind === "unchecked");
}

/** @param {import("../../run/app.js").App} app */
export function createWhyButton(app) {
  /** @type {import("./why.js").WhyView | null} */
  let view = null;
  /** The branch that ended in a violation when the run was opened; -1 for none. */
  let failingBranch = -1;
  /** @type {WhyWorker | undefined} */
  let prober;
  const [long, short] = [h("span", { class: "wide-only" }), h("span", { class: "narrow-only" })];
  const onclick = () => (view && !view.isEnded ? view.show() : open(""));
  const button = h("button", { type: "button", class: "to-why", hidden: true, onclick }, long, short);
  document.querySelector("#name .chooser")?.after(button);

  function update() {
    const { frame, failure } = app.run;
    if (!frame) return;
    // After an undo, the same branch may get another ending.
    if (failure?.branch === frame.cursor.branch && frame.cursor.length < failure.index) app.run.setFailure(null);
    if (view?.isEnded) view = null;
    const fails =
      frame.checks.some(({ violated }) => violated) ||
      app.playback.loop?.property ||
      frame.cursor.branch === failingBranch;
    button.hidden = !view && !fails;
    const words = app.t(view ? "why.back" : "why.ask");
    if (long.textContent !== words) [long.textContent, short.textContent] = [words, app.t("why.askShort")];
  }

  /** @param {string} property */
  async function open(property) {
    const { playground } = app.run;
    try {
      const { WhyView, prepare } = await import("./why.js");
      await prepare(app);
      if (!playground || playground !== app.run.playground) return;
      app.guard(() => {
        if (!view?.explains(property)) view?.end();
        if (!view || view.isEnded) view = new WhyView(app, property);
        view.show();
      });
    } catch (error) {
      app.reportNotFetched(error);
    }
  }

  /**
   * Looks ahead for a violation, because the run of a sweep or a search opens long before it. Built-in scenarios are
   * skipped, so that their ending is not given away.
   */
  async function probe() {
    const { playground, frame, scenarioId } = app.run;
    if (!frame?.cursor.length || scenarioId || app.lesson.id) return;
    const { branch, length } = frame.cursor;
    const rows = playground.diagram(branch, Math.max(0, length - ENDING_STEPS), length);
    if (rows.some((value, at) => at % ROW === FLAGS && value & FLAG_VIOLATED)) failingBranch = branch;
    if (failingBranch >= 0) return;
    await fetchMore();
    if (playground !== app.run.playground || !mayFail(app)) return;
    const worker = (prober = new WhyWorker());
    const conclusion = await worker.ask("failure", {}, playground.text()).finally(() => worker.end());
    if (!conclusion) return;
    const { analysisText } = await import("./words.js");
    await fetchWords(app.language);
    if (playground !== app.run.playground) return;
    const [{ kind, text }] = conclusion.reasons;
    if (kind !== "expectation") failingBranch = branch;
    const words = (/** @type {boolean} */ hasEnded) =>
      analysisText(app, conclusion.summary).replace(/[.。]$/, app.t("page.colon")) +
      (hasEnded ? analysisText(app, text) : app.t("why.playToEnd"));
    app.run.setFailure({ branch, index: length, words });
  }

  // The user has not asked for this check, so its failure is not reported.
  const probeQuietly = () => void probe().then(update, () => {});
  app.on("open", ({ isSame, replaces }) => {
    prober?.end();
    failingBranch = -1;
    app.run.setFailure(null);
    if (!isSame && !replaces) probeQuietly();
  });
  app.on("why", ({ property }) => void open(property));
  // Update on `tick`, because the stage finds a run's liveness loop only during `change`.
  app.on("tick", update);
  probeQuietly();
  update();
}
