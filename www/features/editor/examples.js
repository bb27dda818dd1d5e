// The sources to start from: designs to check, and the built-in protocols that are written in the language.

import { termTable } from "../../core/search-terms.js";
import { button, heading } from "../../ui/components.js";
import { html } from "../../ui/html.js";
import { anchorOf, openMenu } from "../../ui/popover.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../core/search-terms.js").Example} Example */

/** @param {App} app @param {Example} example */
const open = (app, { protocol, id }) =>
  app.run.openText(`protocol ${protocol} ${id}\n`).catch((error) => app.reportError(error));

/** @returns {Promise<Example[]>} */
export async function allExamples() {
  const { families, designs, own } = await termTable();
  const all = families.flatMap(({ subjects }) => subjects);
  return [...all.filter(({ protocol }) => protocol === own.protocol), ...designs];
}

/** What the panel shows in place of a built-in protocol's source. @param {App} app @param {Example[]} examples */
export function exampleList(app, examples) {
  return html`
    <div class="protocol-starts">
      ${heading(app.t("protocol.own"))}
      <p>${app.t("protocol.builtIn", { title: app.run.descriptor.title })}</p>
      ${examples.map((one) => button(app.words(one.name), () => open(app, one), { title: app.words(one.about) }))}
    </div>`;
}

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
