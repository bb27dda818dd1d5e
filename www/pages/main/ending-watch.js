// Notices when a narrated built-in run has played to its end, and fetches the code for the card with its conclusion.

/** @param {HTMLElement} violationCard @param {import("../../run/app.js").App} app */
export function watchEndings(violationCard, app) {
  /** The number of steps in the run as its author wrote it. A timed run gains more while it plays. */
  let length = 0;
  let hasGoals = false;
  /** @type {Promise<import("../../features/ending/ending.js").Ending> | undefined} */
  let loading;
  const load = () =>
    (loading ??= import("../../features/ending/ending.js").then(({ addEnding }) => addEnding(violationCard, app)));

  app.on("open", ({ isSame }) => {
    if (!isSame) length = app.run.frame.cursor.length;
    hasGoals = app.run.playground.hasPlay();
  });
  app.on("refresh", ({ kind, former }) => {
    const { run, playback } = app;
    const { cursor, figure, note, last } = run.frame;
    // Goals, tables and lessons have endings of their own.
    const isOwn = run.isModified || hasGoals || figure.isTable || playback.loop || app.lesson.id;
    if (kind !== "play" || !run.scenarioId || !note || isOwn) return;
    if (former === null || former.cursor.index >= length || cursor.index < length || app.panels.current) return;
    playback.pause();
    // The closing card may stand for that of a violation, which therefore waits, and is not replaced under the pointer.
    if (last.violated.length > 0) run.setEnded(length);
    // The run is complete without its card, so a failed download is not reported.
    void load()
      .catch(() => (loading = undefined))
      .then((ending) => {
        run.setEnded(null);
        ending?.begin(cursor, length);
      });
  });
}
