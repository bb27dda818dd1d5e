// The side panel beside the stage. It shows one panel at a time, and its code is fetched with the overlays.

/**
 * Handles requests to show a panel by its id. An empty id closes the side panel.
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
        // If several panels were requested while the code was loading, only the last one opens.
        if (wanted === latest) tabs.show(wanted.id, wanted.request);
      },
      (error) => app.reportNotFetched(error),
    );
  });
}
