// The texts with which a run found by the explorer is shared: a title that says what the run shows, and a note on its
// last step that says why. The explorer writes both into the run.

import { goalWords, propertyWords } from "./parts.js";
import { plain } from "../../core/names.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../core/search/search.js").Caption} Caption */

/**
 * @param {App} app
 * @param {import("../../core/search/search.js").Request} request
 * @param {import("../../core/search/search.js").View} view
 * @returns {Caption}
 */
export function captionOf(app, { form, from: { descriptor } }, { property, why }) {
  const invariant = descriptor.invariants.find(({ id }) => id === property);
  const goal = goalWords(app, form);
  return {
    language: app.language,
    title: invariant
      ? app.t("explore.title.breaks", { property: plain(invariant.id, descriptor) })
      : app.t("explore.title.reaches", { goal: property ? propertyWords(app, property) : goal }),
    note: property && why ? app.translated(why) : app.t("explore.reached", { goal }),
  };
}
