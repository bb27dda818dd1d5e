// What the page offers after the landing run's election: the run's moves and goals and, once the user has crashed a
// node and seen who leads afterwards, the lesson on elections.

import { openLesson } from "./course-loader.js";
import { DEFAULT_SCENARIO } from "./url.js";

const LESSON = "election";
/** The shape in which a leader is drawn. It identifies the leader, because the role's name depends on the language. */
const LEADER = "double";

/** @param {import("../../run/app.js").App} app */
const hasLeader = ({ run }) => run.frame.nodes.some(({ status, view }) => status === "up" && view.shape === LEADER);

/** @param {import("../../run/app.js").App} app */
export function offerPlayAfterElection(app) {
  const off = app.on("change", () => {
    if (app.run.scenarioId !== DEFAULT_SCENARIO || !(app.undo.last || hasLeader(app))) return;
    document.getElementById("stage")?.classList.add("offers-play");
    off();
  });
  app.changed();
}

/** @param {import("../../run/app.js").App} app */
export function offerLessonAfterCrash(app) {
  const offer = () => {
    const run = () => void openLesson(app, LESSON).catch((error) => app.reportError(error));
    app.toast(app.t("landing.next"), "offer", { words: app.t("landing.lesson"), run });
  };
  let hasCrashed = false;
  app.on("closing", () => (hasCrashed = false));
  const noticeCrash = () => {
    if (hasCrashed || app.run.scenarioId !== DEFAULT_SCENARIO || !app.undo.last) return;
    if (app.run.frame.nodes.every(({ status }) => status !== "down")) return;
    hasCrashed = true;
    // The panel would take the room of the timers, which explain who leads next.
    app.panels.show("");
  };
  const noticeLeader = () => {
    if (!hasCrashed || !app.undo.last || !hasLeader(app)) return;
    off();
    offer();
  };
  app.on("act", noticeCrash);
  const off = app.on("change", noticeLeader);
  // This code loads at the first interaction, and keys can crash a node before it has come.
  noticeCrash();
  noticeLeader();
  app.on("language", () => {
    const shown = document.querySelector(".toast.offer");
    shown?.remove();
    if (shown) offer();
  });
}
