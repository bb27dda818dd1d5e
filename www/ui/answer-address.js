// The address of an answer's page.

import { SITE } from "../lib/root.js";

/**
 * The URL of an answer's page. Empty in a single-file build that was made without a site's address.
 * @param {string} name of an answer, or `index` for their list
 * @param {string} language
 */
export function answerAddress(name, language) {
  const theme = new URLSearchParams(location.search).get("theme");
  const query = theme ? `?${new URLSearchParams({ theme })}` : "";
  return SITE ? `${SITE}q/${name}${language === "zh" ? ".zh" : ""}.html${query}` : "";
}
