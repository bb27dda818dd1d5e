// Scenarios and the core's sentences cite a rule by its id. A reader sees the name that its switch has.

import { plain } from "../core/names.js";

/**
 * Replaces the ids of rules in a text by their names. An unquoted id of two words, such as pre-vote, may be an ordinary
 * term, so it is replaced only if it is in `cited`.
 * @param {string} text
 * @param {Pick<import("../core/types.js").Descriptor, "rules" | "names">} descriptor
 * @param {string[]} [cited] the ids of rules that the text is known to be about
 */
export const withRuleNames = (text, descriptor, cited = []) =>
  text.replace(/(“?)\b([a-z\d]+(?:-[a-z\d]+)+)\b(”?)/g, (whole, opening, id, closing) => {
    if (!descriptor.rules.some((rule) => rule.id === id)) return whole;
    if (opening || closing) return opening + plain(id, descriptor) + closing;
    return cited.includes(id) || id.split("-").length > 2 ? `“${plain(id, descriptor)}”` : whole;
  });
