// Links to the manual for templates. They are apart from manual.js, because the first load has no lit-html.

import { icon } from "./components.js";
import { guard, html } from "./html.js";
import { manualAddress, manualLink } from "./manual.js";

/** @typedef {(page: import("./manual.js").Page, topic: import("./manual.js").Topic) => import("./html.js").Content} View */

/**
 * A link to the manual for use in a template. Its element is kept between renders, so it keeps the focus.
 * @type {View}
 */
export const seeManual = (page, topic) => guard([page.language, topic], () => manualLink(page, topic));

/** An icon for a header or a row of buttons. @type {View} */
export function manualButton(page, topic) {
  const [href, label] = [manualAddress(topic), page.t("manual.name")];
  return (
    href &&
    html`<a class="plain square" href=${href} target="_blank" aria-label=${label} title=${label}>${icon("book")}</a>`
  );
}
