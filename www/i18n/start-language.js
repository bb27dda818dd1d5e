// The language in which a page starts. The first script needs it before the words have arrived.

import { recall } from "../lib/storage.js";

/**
 * The address decides first, then the last choice, then the first of the browser's languages that there is.
 * @returns {import("./i18n.js").Language}
 */
export function startLanguage() {
  const asked = new URLSearchParams(location.search).get("lang") ?? recall("language");
  return (
    [asked, ...navigator.languages]
      .map((tag) => tag?.slice(0, 2).toLowerCase())
      .find((short) => short === "en" || short === "zh") ?? "en"
  );
}
