// The hint that names the next step of a challenge. The explorer searches from the present step, and again
// after each action while the hint is open.

import { callCoreAsync } from "../../core/engine.js";
import { runJob } from "../../core/search/job.js";
import { html } from "../../ui/html.js";
import { eventWords } from "../../ui/search-steps.js";

/**
 * @param {import("../../run/app.js").App} app
 * @param {import("./guide.js").Guide} guide
 * @param {() => void} show renders the strip
 */
export function createNextStep(app, guide, show) {
  let stopping = new AbortController();
  let isRequested = false;
  /** The run and the step of the last search. */
  let searched = { playground: app.run.playground, step: "" };
  /** @type {import("../../core/search/job.js").Result | null} */
  let result = null;

  /** @param {Event} event */
  function request({ currentTarget }) {
    isRequested = true;
    show();
    /** @type {HTMLElement} */ (/** @type {Element} */ (currentTarget).nextElementSibling).focus({
      preventScroll: true,
    });
  }

  /** @param {import("./chapters.js").Challenge} challenge @param {AbortSignal} signal */
  async function search(challenge, signal) {
    const text = await callCoreAsync(() => app.run.playground.searchText());
    const found = await runJob("hint", { text, challenge }, signal);
    if (!found) return;
    result = found;
    show();
  }

  function words() {
    if (!result) return app.t(app.playback.playing ? "hint.playing" : "hint.searching");
    if (result.problem) return app.translated(result.problem);
    const lines = result.counterexample?.lines;
    if (!lines) return app.t("hint.none");
    if (lines.length === 0) return app.t("hint.notCounted");
    return app.t("hint.next", { event: eventWords(app, lines[0]), count: lines.length });
  }

  /** @param {boolean} isOpen true while the author's hint is shown */
  return (isOpen) => {
    const challenge = guide.item?.task.challenge;
    const isHidden = !isOpen || !challenge || guide.isAway || guide.isShown || guide.reachedAt !== null;
    if (isHidden) isRequested = false;
    const { playground } = app.run;
    const step =
      isRequested && !app.playback.playing ? `${app.run.frame.cursor.branch} ${app.run.frame.cursor.index}` : "";
    if (step !== searched.step || playground !== searched.playground) {
      stopping.abort();
      [stopping, searched, result] = [new AbortController(), { playground, step }, null];
      if (step && challenge) search(challenge, stopping.signal).catch((error) => app.reportError(error));
    }
    return html`
      <p class="lesson-step" ?hidden=${isHidden}>
        <button type="button" class="edge" data-lesson="next-step" ?hidden=${isRequested} @click=${request}>
          ${app.t("hint.ask")}
        </button>
        <span role="status" tabindex="-1">${isRequested && words()}</span>
      </p>`;
  };
}
