// The panel that opens beside the stage: one panel at a time, fetched with all that opens.

import { tellNotFetched } from "../../core/errors.js";
import { opened } from "../../ui/overlay-loader.js";

/**
 * Lets panels be shown by name, and closed by none.
 * @param {HTMLElement} host
 * @param {import("../../run/app.js").App} app
 */
export function prepareSide(host, app) {
  /** @type {ReturnType<typeof import("./tabs.js").createTabs> | null} */
  let tabs = null;
  let wanted = "";
  app.showTab = (id) => {
    wanted = id;
    if (tabs) {
      tabs.show(id);
      return;
    }
    opened(app).then(
      ({ createTabs }) => {
        tabs ??= createTabs(host, app);
        // Only the last that was asked for opens.
        if (wanted === id) tabs.show(id);
      },
      (error) => tellNotFetched(app, error),
    );
  };
}
