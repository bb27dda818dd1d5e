// The licences of all dependencies, as a section of the help.

import { whyOf } from "../../core/errors.js";
import { h } from "../../lib/dom.js";
import { textOf } from "../../lib/files.js";

/** The text is shown in place, since the single HTML file has no address for it. @param {import("../../run/page.js").Page} page */
export function licences(page) {
  const text = h("pre", { lang: "en" });
  const ontoggle = async () => {
    text.textContent = await textOf("pkg/THIRD-PARTY-LICENSES.txt").catch((error) => whyOf(page, error));
    text.parentElement?.scrollIntoView({ block: "nearest" });
  };
  return h("details", { class: "licences", ontoggle }, h("summary", null, page.t("help.licences")), text);
}
