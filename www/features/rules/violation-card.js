// The card of a broken promise: what was promised, what happened, and the rule that would have kept it. It stays
// until somebody answers, and is back whenever the run stands at that moment again. After the same run was played
// with the rule on, it says so.

import { fill, h, icon } from "../../lib/dom.js";
import { fetchMore } from "../../core/engine.js";
import { brokenPromise, toldClients } from "./violation.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("./violation.js").Broken} Broken */
/**
 * This run with a rule on: its branch, and where the promise was broken before.
 * @typedef {{playground: unknown, branch: number, until: {index: number, nowMs: number}, broken: Broken,
 *   back: {branch: number, index: number}}} Replay
 */

/** Panels that a broken promise closes; others may have brought it about, and go on telling. */
const GIVE_WAY = ["inspector", "settings", "scenario"];

/**
 * @param {HTMLElement} host
 * @param {App} app
 */
export function createCard(host, app) {
  /** The moment that somebody has answered, and the one that is shown. */
  let answered = "",
    shown = "";
  /** @type {Replay | null} */
  let replay = null;
  host.setAttribute("role", "region");

  const present = () => {
    const { branch, index } = app.run.frame.cursor;
    return `${branch} ${index}`;
  };
  const isReplayed = () => {
    if (replay === null || app.run.playground !== replay.playground) return false;
    const { branch, index, length, nowMs } = app.run.frame.cursor;
    const { until } = replay;
    // By time another number of actions may lead to the same moment.
    return branch === replay.branch && (app.run.byHand ? index >= Math.min(until.index, length) : nowMs >= until.nowMs);
  };

  function update() {
    const here = present();
    if (answered !== here) answered = "";
    const isBroken = app.run.frame.last.violated.length > 0 && app.lesson.revealedUntil === Infinity;
    const what = app.playback.playing || answered === here ? "" : isBroken ? "broken" : isReplayed() ? "kept" : "";
    const key = what && `${what} ${here} ${app.language}`;
    if (key === shown) return;
    shown = key;
    host.hidden = what === "";
    if (what === "broken") showBroken();
    else if (what === "kept" && replay) showKept(replay);
    else tell("");
  }

  /** @param {string} words in the place of the sentence @param {"bad" | "ok"} [mood] */
  function tell(words, mood) {
    app.run.setHeadline(mood ? { words, mood } : null);
  }

  function answer() {
    answered = present();
    update();
  }

  function showBroken() {
    const broken = brokenPromise(app);
    // The form of the action that broke it makes room.
    if (GIVE_WAY.includes(app.panels.current)) app.panels.show("");
    tell(app.t("card.broken", { why: broken.why }), "bad");
    host.className = "card";
    host.setAttribute("aria-label", app.t("card.label"));
    const { rule, prevention, formulas } = broken;
    const told = toldClients(app);
    fill(
      host,
      h(
        "dl",
        null,
        h("dt", null, app.t("card.promised")),
        h("dd", { class: "quote" }, broken.promise),
        h("dt", null, app.t("card.happened")),
        h("dd", null, broken.why, told ? h("small", null, told) : null),
        h("dt", null, app.t(rule ? "card.ruleOff" : "card.noRule")),
        rule
          ? h(
              "dd",
              { class: "card-rule" },
              h("span", { class: "card-switch", "aria-hidden": "true" }),
              h("div", null, rule.text, h("small", null, whenWords(prevention))),
            )
          : h(
              "dd",
              null,
              formulas.length > 0
                ? formulas.map(({ filled, meaning }) =>
                    h("p", null, h("b", null, filled), app.t("page.colon"), meaning),
                  )
                : app.t(app.run.hasSource ? "card.allOnText" : "card.allOn"),
            ),
      ),
      h(
        "div",
        { class: "card-ways" },
        rule && prevention
          ? way("replay", "restart", "primary", () => playAgain(broken))
          : formulas.length > 0
            ? way("settings", "timer", "primary", () => app.panels.show("settings"))
            : null,
        way("shortest", "search", "edge", () => {
          app.panels.show("explore", { without: rule?.id ?? "", start: true });
        }),
        app.run.hasSource ? way("protocol", "command", "edge", () => app.panels.show("protocol")) : null,
      ),
      h(
        "div",
        { class: "card-end" },
        way("goOn", "", "plain", () => {
          answer();
          app.playback.play();
        }),
        way("share", "", "plain", () => app.panels.show("share")),
      ),
    );
  }

  /** @param {Broken["prevention"]} prevention */
  function whenWords(prevention) {
    if (!prevention) return "";
    return prevention.at === null
      ? app.t("card.atCrash", { index: prevention.from + 1 })
      : app.t("card.wouldApply", { index: prevention.at });
  }

  /** @param {Replay} again */
  function showKept({ broken, back }) {
    tell(app.t("card.kept"), "ok");
    host.className = "card kept";
    host.setAttribute("aria-label", app.t("card.keptLabel"));
    fill(
      host,
      // A lesson's sentence stands where it is said else.
      app.lesson.id ? h("p", null, h("b", null, app.t("card.kept"))) : null,
      h(
        "dl",
        null,
        h("dt", null, app.t("card.promised")),
        h("dd", { class: "quote" }, icon("check", 18), broken.promise),
        h("dt", null, app.t("card.before")),
        h("dd", null, broken.why),
        h("dt", null, app.t("card.ruleOn", { index: (broken.prevention?.from ?? 0) + 1 })),
        h(
          "dd",
          { class: "card-rule" },
          h("span", { class: "card-switch on", "aria-hidden": "true" }),
          h("div", null, broken.rule?.text ?? ""),
        ),
      ),
      h(
        "div",
        { class: "card-ways" },
        way("goOnKept", "play", "primary", () => {
          replay = null;
          answer();
          app.playback.play();
        }),
        way("back", "step-back", "edge", () => app.playback.seek(back.branch, back.index)),
      ),
      h(
        "div",
        { class: "card-end" },
        way("close", "", "plain", () => {
          replay = null;
          answer();
        }),
        way("share", "", "plain", () => app.panels.show("share")),
      ),
    );
  }

  /**
   * @param {string} name of its words, too
   * @param {string} sign
   * @param {string} className
   * @param {() => void} onclick
   */
  function way(name, sign, className, onclick) {
    return h(
      "button",
      { type: "button", class: `${className}${sign ? " with-icon" : ""}`, "data-card": name, onclick },
      sign ? icon(sign) : null,
      app.t(`card.${name}`),
    );
  }

  /** Plays the same run with the rule on, as a branch of its own. @param {Broken} broken */
  function playAgain(broken) {
    const { rule, prevention } = broken;
    const { branch, index, nowMs } = app.run.frame.cursor;
    if (!rule || !prevention) return;
    app.guard(() => {
      app.run.playground.replayWith(rule.id, prevention.from);
      app.undo.push(() => app.playback.seek(branch, index), app.run.isModified);
      app.run.markModified();
      app.playback.jump();
      // The rule was switched on by an action of its own.
      replay = {
        playground: app.run.playground,
        branch: app.run.frame.cursor.branch,
        until: { index: index + 1, nowMs },
        broken,
        back: { branch, index },
      };
      app.playback.play();
    });
  }

  app.on("change", update);
  app.on("play", update);
  app.on("language", update);
  app.on("refresh", ({ kind }) => {
    if (kind === "play" && isReplayed()) app.playback.pause();
  });
  app.on("open", () => {
    replay = null;
    answered = "";
  });
  fetchMore().then(update, update);
}
