// Tells the user that the server has a new build, and offers to reload.

import { reload, updateListeners } from "../lib/build.js";

/** @param {import("../run/page.js").Page} page */
export const reloadPage = (page) => reload(() => page.emit("reloading"));

/** @param {import("../run/page.js").Page} page */
export function offerUpdates(page) {
  const run = () => void reloadPage(page).catch(page.fail);
  updateListeners.add(() => {
    // A new toast would take the button away from under the pointer.
    if (!document.querySelector(".toast.update"))
      page.toast(page.t("error.updated"), "update", { words: page.t("error.reload"), run });
  });
}
