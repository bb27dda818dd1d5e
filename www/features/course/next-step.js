// The hint that names the next step of a challenge. The explorer searches from the moment that is shown, and again
// after each action while the hint is open.

import { h } from "../../lib/dom.js";
import { loaded } from "../../core/engine.js";
import { runJob } from "../../core/search/job.js";
import { eventWords } from "../../ui/search-steps.js";

/**
 * @param {import("../../run/app.js").App} app
 * @param {import("./guide.js").Guide} guide
 */
export function createNextStep(app, guide) {
  const button = h("button", { type: "button", class: "edge", "data-lesson": "next-step", onclick: ask });
  const answer = h("span", { role: "status", tabindex: "-1" });
  const root = h("p", { class: "lesson-step", hidden: true }, button, answer);
  let stopping = new AbortController();
  let isAsked = false;
  /** The run and the moment of the last search. */
  let searched = { playground: app.run.playground, moment: "" };
  /** @type {import("../../core/search/job.js").Result | null} */
  let result = null;

  function ask() {
    isAsked = true;
    show(true);
    answer.focus({ preventScroll: true });
  }

  /** @param {import("./chapters.js").Challenge} challenge @param {AbortSignal} signal */
  async function search(challenge, signal) {
    const text = await loaded(() => app.run.playground.searchText());
    const found = await runJob({ kind: "hint", text, challenge }, signal);
    if (!found) return;
    result = found;
    show(true);
  }

  function words() {
    if (!result) return app.t(app.playback.playing ? "hint.playing" : "hint.searching");
    if (result.problem) return app.say(result.problem);
    const lines = result.story?.lines;
    if (!lines) return app.t("hint.none");
    if (lines.length === 0) return app.t("hint.notCounted");
    return app.t("hint.next", { event: eventWords(app, lines[0]), count: lines.length });
  }

  /** @param {boolean} isOpen true while the author's hint is shown */
  function show(isOpen) {
    const challenge = guide.item?.task.challenge;
    root.hidden = !isOpen || !challenge || guide.isAway || guide.isShown || guide.reachedAt !== null;
    if (root.hidden) isAsked = false;
    const { playground } = app.run;
    const moment =
      isAsked && !app.playback.playing ? `${app.run.frame.cursor.branch} ${app.run.frame.cursor.index}` : "";
    if (moment !== searched.moment || playground !== searched.playground) {
      stopping.abort();
      [stopping, searched, result] = [new AbortController(), { playground, moment }, null];
      if (moment && challenge) search(challenge, stopping.signal).catch((error) => app.reportError(error));
    }
    button.hidden = isAsked;
    button.textContent = app.t("hint.ask");
    const said = isAsked ? words() : "";
    if (answer.textContent !== said) answer.textContent = said;
  }
  return { root, show };
}
