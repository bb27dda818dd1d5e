// The bar below the picture: step back, play, step on, the next event, the speed, the present and the next step, and the rules.

import { fill, h, icon } from "../../lib/dom.js";

/** @import { Key } from "../../locale/keys.js" */

/** @typedef {import("../../run/app.js").App} App */

/** The minimum interval, during playback, between updates of the text that names the next step. */
const TOLD_EVERY_MS = 200;
/**
 * The catalogue key of each scheduling mode's label.
 * @type {Record<string, Key>}
 */
const PACE_KEYS = { "by-hand": "bar.byHand", "at-random": "bar.atRandom" };

/**
 * @param {HTMLElement} host
 * @param {App} app
 * @param {import("./overlays.js").Overlays} overlays
 * @param {HTMLElement} timeControls
 */
export function createTransport(host, app, overlays, timeControls) {
  const step = (/** @type {string} */ name, /** @type {() => void} */ onclick) =>
    h("button", { type: "button", class: "edge square", onclick }, icon(name));
  const back = step("step-back", () => app.playback.step(-1));
  const forward = step("step-forward", () => app.playback.step(1));
  const skip = step("skip", () => overlays.open(({ goToNextEvent }) => goToNextEvent(app)));
  const playIcon = h("span", { class: "play-icon" });
  const playWords = h("span", { class: "wide-only" });
  const play = h(
    "button",
    { type: "button", class: "play", onclick: () => app.playback.toggle() },
    playIcon,
    playWords,
  );
  const pace = h("button", { type: "button", class: "pace edge with-icon", "aria-haspopup": "dialog" });
  pace.addEventListener("click", () => overlays.open(({ openSpeedMenu }) => openSpeedMenu(app, pace)));
  const moment = h("span", { class: "position" });
  const clock = h("span", { class: "wide-only" });
  const next = h("span", { class: "wide-only" });
  const ended = h("span", { class: "wide-only" });
  const now = h("span", { class: "now" }, ended, moment, clock, next);
  const off = h("span", { class: "off-count" });
  const rules = h("button", { type: "button", id: "rules", class: "edge with-icon", "aria-haspopup": "dialog" });
  rules.addEventListener("click", () => app.panels.toggle("rules"));
  fill(host, back, play, forward, skip, pace, now, timeControls, rules);

  const relabel = () => {
    for (const [element, key] of /** @type {const} */ ([
      [back, "bar.back"],
      [forward, "bar.forward"],
      [skip, "bar.event"],
    ])) {
      element.setAttribute("aria-label", app.t(key));
      element.title = app.t(key);
    }
    fill(rules, icon("rule"), app.t("tabs.rules"), off);
    told = "";
    showPlaying();
    show();
  };
  const showPlaying = () => {
    fill(playIcon, icon(app.playback.playing ? "pause" : app.run.endedAfter ? "restart" : "play", 15));
    const idle = app.run.endedAfter ? "bar.replay" : app.playback.isInvited ? "bar.playSent" : "bar.play";
    playWords.textContent = app.t(app.playback.playing ? "bar.pause" : idle);
    play.classList.toggle("playing", app.playback.playing);
    play.classList.toggle("invites", app.playback.isInvited);
    play.setAttribute("aria-label", playWords.textContent);
    play.title = app.t("bar.playHint");
    const key = PACE_KEYS[app.run.about?.pace];
    const speed = `${SPEED_WORDS[app.playback.speed] ?? app.playback.speed}×`;
    fill(pace, key && h("span", { class: "wide-only" }, `${app.t(key)} · `), speed);
    pace.title = pace.ariaLabel = app.t("bar.speed") + app.t("page.colon") + pace.textContent;
  };
  let told = "";
  let toldAt = 0;
  const show = () => {
    const { index, branch } = app.run.frame.cursor;
    const length = app.run.endedAfter ?? app.run.frame.cursor.length;
    const ending = app.run.endedAfter ? app.t("bar.ended") : "";
    if (ended.textContent !== ending) ended.textContent = ending;
    const words = app.t(index < length ? "bar.actionOf" : "bar.action", { index, length });
    const time = app.run.byHand
      ? ""
      : ` · ${app.t("bar.ms", { ms: Math.floor(app.playback.viewMs).toLocaleString("en") })}`;
    if (clock.textContent !== time) clock.textContent = time;
    if (moment.textContent !== words) moment.textContent = words;
    back.disabled = index === 0;
    const key = `${branch} ${index} ${length} ${app.caption.isLoaded} ${app.run.hidesNext} ${ending}`;
    if (key === told || (app.playback.playing && performance.now() - toldAt < TOLD_EVERY_MS)) return;
    told = key;
    toldAt = performance.now();
    const ahead = wordsAhead(app);
    // Beside the moves of free play, a second sentence would compete with the headline.
    const isShown = ahead && (app.run.byHand || !app.run.playground.hasPlay());
    fill(next, isShown ? [app.t("bar.next"), h("b", null, ahead)] : []);
    next.title = ahead;
    forward.title = [forward.ariaLabel, ahead].filter(Boolean).join(app.t("page.colon"));
  };
  const countRules = () => {
    const count = app.run.frame.notableRulesOff ?? 0;
    const words = count > 0 ? app.t("tabs.off", { count }) : "";
    if (off.title === words) return;
    off.title = words;
    fill(off, count > 0 ? [h("span", { class: "wide-only" }, words), h("span", { class: "narrow-only" }, count)] : []);
  };
  app.on(["open", "pace", "language"], relabel);
  app.on(["play", "act", "undo"], showPlaying);
  app.on("tick", show);
  app.on("change", countRules);
}

/** The next step in a few words; empty if there is none. @param {App} app */
function wordsAhead(app) {
  const { run, caption, playback } = app;
  const [{ index }, { loop }] = [run.frame.cursor, playback];
  if (run.hidesNext || run.endedAfter) return "";
  if (loop?.end === index && loop.start < index) return app.t("design.again", { step: loop.start + 1 });
  try {
    return caption.isLoaded ? run.page.withNames(run.playground.nextClause()) : "";
  } catch {
    // The error dialog reports a panic of the core.
    return "";
  }
}

/** @type {Record<number, string>} */
export const SPEED_WORDS = { 0.25: "¼", 0.5: "½" };
