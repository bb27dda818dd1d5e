// The texts that one's own protocol may begin with: each works, and has a rule to switch off.

import { fill, h } from "../../lib/dom.js";
import { termTable } from "../../core/search-terms.js";

/** @typedef {import("../../run/app.js").App} App */

/**
 * Offers them where the run that is shown has no text.
 * @param {App} app
 */
export function createStarts(app) {
  const root = h("div", { class: "protocol-starts" });
  let shown = "";
  return {
    root,
    /** @param {boolean} isShown */
    async show(isShown) {
      root.hidden = !isShown;
      const key = `${app.language} ${app.run.sheet.title}`;
      if (!isShown || shown === key) return;
      const { texts } = await termTable();
      shown = key;
      fill(
        root,
        h("h2", { class: "panel-heading" }, app.t("protocol.own")),
        h("p", null, app.t("protocol.builtIn", { title: app.run.sheet.title })),
        Object.entries(texts).flatMap(([protocol, named]) =>
          Object.entries(named).map(([name, words]) => {
            const begin = () =>
              app.run.openText(`protocol ${protocol} ${name}\n`).catch((error) => app.reportError(error));
            return h("button", { type: "button", class: "edge", onclick: begin }, app.words(words));
          }),
        ),
      );
    },
  };
}
