// A broken promise brings its card, which is fetched when the first one breaks.

import { opened } from "../../ui/overlay-loader.js";

/**
 * @param {HTMLElement} host
 * @param {import("../../run/app.js").App} app
 */
export function watchPromises(host, app) {
  const off = app.on("change", () => {
    const { violated } = app.frame.last;
    if (violated.length === 0 || app.playing) return;
    off();
    opened(app)
      .then(({ forms }) => forms(app))
      .then(
        ({ createCard }) => createCard(host, app),
        () => {
          // The broken promise is told even so.
          app.toast(app.t("toast.violated", { what: app.named(violated) }), "bad");
          watchPromises(host, app);
        },
      );
  });
}
