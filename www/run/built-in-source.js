// Opens a built-in source in the editor, for the gallery and the ⋯ menu.

import { termTable } from "../core/search-terms.js";

/**
 * @param {import("./app.js").App} app
 * @param {string} [name] by default the source that a user's protocol starts from
 * @param {import("./panels.js").PanelRequest} [request]
 */
export async function editBuiltInSource(app, name, request) {
  const { own } = await termTable();
  if (await app.run.openText(`protocol ${own.protocol} ${name ?? own.subject}\n`)) app.panels.show("protocol", request);
}
