// The row below the picture: step back, play, step on, speed, the moment and what happens next; and what people do:
// ask as a client, cut the network, look at the rules.

import { fill, h, icon } from "../../lib/dom.js";
import { nextWords } from "./next-action.js";

/** @import { Key } from "../../locale/keys.js" */

/** @typedef {import("../../run/app.js").App} App */

/** While it plays, what happens next is told this often at most. */
const TOLD_EVERY_MS = 200;
/** The words for each pace. @type {Record<string, Key>} */
const PACE_KEYS = { "by-hand": "bar.byHand", "at-random": "bar.atRandom" };

/**
 * @param {HTMLElement} host
 * @param {App} app
 * @param {import("./overlays.js").Overlays} overlays
 * @param {import("../../stage/input/controls.js").StageControls} controls
 * @param {HTMLElement} timeControls
 */
export function createTransport(host, app, overlays, controls, timeControls) {
  const step = (/** @type {string} */ name, /** @type {() => void} */ onclick) =>
    h("button", { type: "button", class: "edge square", onclick }, icon(name));
  const back = step("step-back", () => app.playback.step(-1));
  const forward = step("step-forward", () => app.playback.step(1));
  const playIcon = h("span", { class: "play-icon" });
  const playWords = h("span", { class: "wide-only" });
  const play = h(
    "button",
    { type: "button", class: "play", onclick: () => app.playback.toggle() },
    playIcon,
    playWords,
  );
  const pace = h("button", { type: "button", class: "pace plain with-icon wide-only", "aria-haspopup": "dialog" });
  pace.addEventListener("click", () => overlays.open(({ openSpeedMenu }) => openSpeedMenu(app, pace)));
  const moment = h("span", { class: "position" });
  const next = h("span");
  const now = h("span", { class: "now wide-only" }, moment, next);
  const opens = (/** @type {string} */ name, /** @type {string} */ id) => {
    const words = h("span");
    const button = h(
      "button",
      { type: "button", id, class: "edge with-icon", "aria-haspopup": "dialog" },
      h("span", { class: "wide-only button-icon" }, icon(name)),
      words,
    );
    return { button, words };
  };
  const ask = opens("person", "ask");
  const cut = opens("cut", "cut");
  const rules = opens("rule", "rules");
  const off = h("span", { class: "off-count" });
  rules.button.append(off);
  ask.button.addEventListener("click", () => askAsClient(app, controls));
  cut.button.addEventListener("click", () => {
    overlays.open(({ anchorOf, openPartitionForm, standBelow }) => {
      standBelow(openPartitionForm(app, anchorOf(cut.button), controls), cut.button);
    });
  });
  rules.button.addEventListener("click", () => app.panels.show("rules"));
  fill(host, back, play, forward, pace, now, timeControls, ask.button, cut.button, rules.button);

  const relabel = () => {
    for (const [element, key] of /** @type {const} */ ([
      [back, "bar.back"],
      [forward, "bar.forward"],
    ])) {
      element.setAttribute("aria-label", app.t(key));
      element.title = app.t(key);
    }
    ask.words.textContent = app.t("bar.ask");
    cut.words.textContent = app.t("bar.cut");
    rules.words.textContent = app.t("tabs.rules");
    ask.button.hidden = app.run.about.clients === 0 || app.run.sheet.operations.length === 0;
    cut.button.hidden = app.run.about.nodes < 2;
    told = "";
    showPlaying();
    show();
  };
  const showPlaying = () => {
    fill(playIcon, icon(app.playback.playing ? "pause" : "play", 15));
    // At the end of the recording, playing starts again.
    const isOver = app.run.byHand && app.run.frame?.cursor.index > 0 && !app.run.frame.next;
    const idle = isOver ? "bar.replay" : app.playback.isInvited ? "bar.playSent" : "bar.play";
    playWords.textContent = app.t(app.playback.playing ? "bar.pause" : idle);
    play.classList.toggle("playing", app.playback.playing);
    play.classList.toggle("invites", app.playback.isInvited);
    play.setAttribute("aria-label", playWords.textContent);
    play.title = app.t("bar.playHint");
    const key = PACE_KEYS[app.run.about?.pace];
    const speed = app.t("bar.times", { speed: SPEED_WORDS[app.playback.speed] ?? app.playback.speed });
    // The line break shows only where the bar is crowded.
    fill(pace, key ? `${app.t(key)} ·\n${speed}` : speed, icon("down", 14));
    pace.title = app.t("bar.speed");
  };
  let told = "";
  let toldAt = 0;
  const show = () => {
    const { index, length, branch } = app.run.frame.cursor;
    const words = app.run.byHand
      ? app.t(index < length ? "bar.actionOf" : "bar.action", { index, length })
      : app.t("bar.ms", { ms: Math.floor(app.playback.viewMs).toLocaleString("en") });
    if (moment.textContent !== words) moment.textContent = words;
    back.disabled = index === 0;
    const key = `${branch} ${index} ${length}`;
    if (key === told || (app.playback.playing && performance.now() - toldAt < TOLD_EVERY_MS)) return;
    told = key;
    toldAt = performance.now();
    if (!app.playback.playing) showPlaying();
    const ahead = wordsAhead(app);
    fill(next, ahead ? [app.t("bar.next"), h("b", null, ahead)] : []);
    next.title = ahead;
  };
  const countRules = () => {
    const count = app.run.frame.notableRulesOff ?? 0;
    const words = count > 0 ? app.t("tabs.off", { count }) : "";
    if (off.title === words) return;
    off.title = words;
    fill(off, count > 0 ? [h("span", { class: "wide-only" }, words), h("span", { class: "narrow-only" }, count)] : []);
  };
  app.on(["open", "pace", "language"], relabel);
  app.on("play", showPlaying);
  app.on("tick", show);
  app.on("change", countRules);
}

/**
 * A core that went down tells nothing any more; that it did is said elsewhere.
 * @param {App} app
 */
function wordsAhead(app) {
  try {
    return nextWords(app);
  } catch {
    return "";
  }
}

/** @type {Record<number, string>} */
export const SPEED_WORDS = { 0.25: "¼", 0.5: "½" };

/**
 * Opens the form of the client that can ask: the selected one, else the first that waits for nothing.
 * @param {App} app
 * @param {import("../../stage/input/controls.js").StageControls} controls
 */
export function askAsClient(app, controls) {
  const { clients } = app.run.frame;
  if (clients.length === 0) {
    app.toast(app.t("client.none"));
    return;
  }
  const selected = app.run.selection?.type === "client" ? app.run.selection.client : -1;
  const free = clients.findIndex(({ open }) => !open);
  controls.openClient(selected >= 0 ? selected : Math.max(0, free));
}
