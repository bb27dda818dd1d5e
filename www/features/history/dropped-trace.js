// A dropped file that holds messages, and no history: the page of people's own programs shows it.

import { DROPPED, exchange, isTrace } from "../../lib/handover.js";
import { SITE } from "../../lib/root.js";
import { pageSettings } from "../../lib/query.js";

/**
 * @param {import("../../run/app.js").App} app
 * @param {File} file
 * @returns {Promise<boolean>} false for any other file
 */
export async function showTrace(app, file) {
  if (!(await isTrace(file))) return false;
  // The playground as one file has no such page.
  if (SITE?.origin !== location.origin) app.toast(app.t("consistency.isTrace", { name: file.name }), "bad");
  else await exchange(file).then(() => location.assign(`${SITE}programs.html${pageSettings()}${DROPPED}`));
  return true;
}
