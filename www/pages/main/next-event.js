// Skips heartbeats, retries and lost messages, up to the next significant event.

import { fetchPart } from "../../core/engine.js";

/** @param {import("../../run/app.js").App} app */
export async function goToNextEvent(app) {
  const { run, playback } = app;
  playback.pause();
  try {
    await Promise.all([app.caption.load(), fetchPart("situation")]);
  } catch (error) {
    return app.reportNotFetched(error);
  }
  // A lesson, a loop and a manual run have their own pace.
  if (app.lesson.revealedUntil !== Infinity || playback.loop || run.isAtManualEnd) return playback.step(1);
  app.guard(() => {
    const { playground, frame } = run;
    const target = playground.nextEvent();
    playback.isPausedByUser = true;
    if (target === null) return app.toast(app.t("bar.noEvent"), "info", undefined, () => run.frame !== frame);
    for (let index = frame.cursor.index + 1; index <= target && playground.forward(); index++)
      if (playground.note()?.index === index) break;
    playback.jump();
  });
}
