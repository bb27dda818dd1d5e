// Fetches the card that explains a violation, when the first one occurs.

/**
 * @param {HTMLElement} host
 * @param {import("../../run/app.js").App} app
 * @param {import("./overlays.js").Overlays} overlays
 */
export function watchViolations(host, app, overlays) {
  const off = app.on("change", () => {
    // Violations at earlier steps count too, because the Why button is loaded with the card.
    const violated = app.run.frame.checks.flatMap(({ id, violated }) => (violated ? [id] : []));
    if (violated.length === 0 || app.playback.playing) return;
    off();
    overlays
      .load()
      .then(({ forms }) => forms(app))
      .then(
        ({ ViolationCard }) => new ViolationCard(host, app),
        () => {
          // The card could not be fetched, so a toast reports the violation.
          app.toast(app.t("toast.violated", { what: app.run.named(violated) }), "bad");
          watchViolations(host, app, overlays);
        },
      );
  });
}
