// The words under which a found run is sent to others: a title that says what it shows, and a sentence for its end
// that says why. The explorer writes both into the run.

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
