// The menu of sample designs to start from.

import { termTable } from "../../core/search-terms.js";
import { anchorOf, openMenu } from "../../ui/popover.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../core/search-terms.js").Example} Example */

/** @param {App} app @param {Example} example */
const open = (app, { protocol, id }) =>
  app.run.openText(`protocol ${protocol} ${id}\n`).catch((error) => app.reportError(error));

/** @param {App} app @param {Element} opener */
export async function openDesignMenu(app, opener) {
  const { designs } = await termTable();
  const rows = designs.map((one) => ({
    label: app.words(one.name),
    hint: app.words(one.about),
    run: () => open(app, one),
  }));
  openMenu(anchorOf(opener), { title: app.t("protocol.startFrom") }, rows);
}
