// A sentence on what to watch, and links to the built-in comparisons.

import { html, render } from "../../ui/html.js";
import { settingsOf } from "./pair.js";
import { offered } from "./partners.js";
import { pageQuery } from "./url.js";

/**
 * @param {HTMLElement} host
 * @param {import("./comparison.js").Comparison} page
 * @param {(ready: import("./ready.js").Ready) => Promise<void>} open
 */
export function createIntro(host, page, open) {
  /** @param {import("./ready.js").Ready} ready */
  function link(ready) {
    const query = pageQuery();
    query.set("ready", ready.id);
    const address = `${location.pathname}?${query}`;
    const onclick = (/** @type {MouseEvent} */ event) => {
      if (event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      history.replaceState(null, "", address);
      open(ready).catch((error) => page.reportError(error));
    };
    return html`
      <a id="ready-${ready.id}" href=${address} aria-current=${page.ready?.id === ready.id} @click=${onclick}>
        ${page.t(`compare.ready.${ready.id}`)}
      </a>`;
  }

  function show() {
    const [left] = page.columns;
    const about = againstItself(page) || (left.playground && page.words(left.about.about));
    const told = page.ready ? page.t(`compare.ready.${page.ready.id}.watch`) : about;
    const view = html`
      <p class="watch">${(!page.isChanged && told) || page.t("compare.watch")}</p>
      <nav class="ready-list" aria-label=${page.t("compare.readyList")}>${offered().map(link)}</nav>`;
    render(view, host);
  }
  page.on(["open", "unchanged", "act", "language"], show);
}

/** What there is to see where both sides have one protocol; else empty. @param {import("./comparison.js").Comparison} page */
function againstItself(page) {
  const [left, right] = page.runs();
  if (!right || left.about.protocol !== right.about.protocol) return "";
  const [one, other] = [left, right].map(({ playground }) => JSON.stringify(settingsOf(playground)));
  if (one !== other) return page.t("compare.itself");
  return page.t(left.sheet.settings.length + left.sheet.rules.length > 0 ? "compare.same" : "compare.sameOnly");
}
