// The menu command that tells the site's service worker (xtask/src/dist/sw.js) to cache all remaining files for offline
// use.

import { siteVersion } from "../../lib/build.js";

/**
 * The menu row of the command that saves an offline copy; an empty list if the page has no service worker.
 * @param {import("../../run/app.js").App} app
 */
export function offlineRows(app) {
  const worker = siteVersion() && serviceWorker();
  if (!worker) return [];
  const run = () => {
    const { port1, port2 } = new MessageChannel();
    port1.addEventListener("message", ({ data: isWhole }) =>
      isWhole ? app.toast(app.t("more.offlineDone"), "offer") : app.toast(app.t("more.offlineFailed"), "bad"),
    );
    port1.start();
    worker.postMessage("all", [port2]);
    app.toast(app.t("more.offlineBusy"));
  };
  return [{ label: app.t("more.offline"), icon: "disk", hint: app.t("more.offlineHint"), run }];
}

function serviceWorker() {
  try {
    return navigator.serviceWorker?.controller;
  } catch {
    // In a sandboxed frame, accessing the service worker throws.
    return null;
  }
}
