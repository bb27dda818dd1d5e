// The header of the comparison: a link to the playground, and buttons for the link, the language and the theme.

import { icon } from "../../ui/components.js";
import { html, render } from "../../ui/html.js";
import { themeButton } from "../../ui/theme-button.js";
import { manualButton } from "../../ui/manual-views.js";
import { addressOf, pageQuery } from "./url.js";

/** @param {HTMLElement} host @param {import("./comparison.js").Comparison} page */
export function createHeader(host, page) {
  const query = pageQuery();

  async function copyLink() {
    let address = "";
    try {
      address = addressOf(page);
      await navigator.clipboard.writeText(address);
      page.toast(page.t("share.copied"));
    } catch (error) {
      if (!address) return page.reportError(error);
      // Without a clipboard the link is put into the address bar, to be copied there.
      history.replaceState(null, "", address);
      page.toast(page.t("compare.inAddressBar"));
    }
  }

  function show() {
    const titles = page.runs().map(({ sheet }) => sheet.title);
    document.title = `${titles.join(" | ") || page.t("compare.title")} · Consensus Playground`;
    const isChinese = page.language === "zh";
    const view = html`
      <a class="home" href=${query.size > 0 ? `./?${query}` : "./"} aria-label="Consensus Playground">
        ${icon("step-back", 15)}<span class="wide-only">Consensus Playground</span>
      </a>
      ${icon("chevron", 12)}
      <h1>${page.t("compare.title")}</h1>
      <nav class="header-end">
        <button type="button" class="primary with-icon" ?disabled=${titles.length === 0} @click=${copyLink}>
          ${icon("copy", 15)}<span>${page.t("compare.copy")}</span>
        </button>
        ${manualButton(page, "page")}
        <button type="button" class="plain" lang=${isChinese ? "en" : "zh-Hans"} title=${page.t("header.language")}
          @click=${() => page.setLanguage(isChinese ? "en" : "zh")}>${isChinese ? "English" : "中文"}</button>
        ${themeButton(page, page.t("header.theme", { theme: page.t(`theme.${page.theme}`) }))}
      </nav>`;
    render(view, host);
  }
  show();
  page.on(["open", "language", "theme"], show);
}
