// Opens a schedule's interleaving at another isolation level.

import { fetchMore } from "../../core/engine.js";
import { changeSetup } from "../../run/change-setup.js";

/** @param {import("../../run/run-page.js").RunPage} page @param {number} level */
export function openLevel(page, level) {
  fetchMore().then(
    () => changeSetup(page, "level", String(level)),
    (error) => page.reportNotFetched(error),
  );
}
