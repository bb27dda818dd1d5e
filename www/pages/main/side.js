// The panel that opens beside the stage: one panel at a time, fetched with all that opens.

/**
 * Lets panels be shown by name, and closed by none.
 * @param {HTMLElement} host
 * @param {import("../../run/app.js").App} app
 * @param {import("./overlays.js").Overlays} overlays
 */
export function prepareSide(host, app, overlays) {
  /** @type {import("./tabs.js").Tabs | null} */
  let tabs = null;
  /** @type {unknown} */
  let latest = null;
  app.on("panel-request", (wanted) => {
    latest = wanted;
    if (tabs) {
      tabs.show(wanted.id, wanted.request);
      return;
    }
    overlays.load().then(
      ({ Tabs }) => {
        tabs ??= new Tabs(host, app);
        // Only the last that was asked for opens.
        if (wanted === latest) tabs.show(wanted.id, wanted.request);
      },
      (error) => app.reportNotFetched(error),
    );
  });
}
