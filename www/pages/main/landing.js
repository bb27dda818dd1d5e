// What follows the landing run: whoever has crashed a node in it is offered the lesson that explains the rest.

import { openLesson } from "./course-loader.js";
import { DEFAULT_SCENARIO } from "./url.js";

const LESSON = "election";

/** @param {import("../../run/app.js").App} app */
export function offerLessonAfterCrash(app) {
  const off = app.on("act", () => {
    if (app.run.scenarioId !== DEFAULT_SCENARIO || app.undo.last?.action.type !== "crash") return;
    off();
    const run = () => void openLesson(app, LESSON).catch((error) => app.reportError(error));
    app.toast(app.t("landing.next"), "info", { words: app.t("landing.lesson"), run });
  });
}
