// The header: the ways to the playground and the course, sharing, language and theme.

import { elementMarkup, frameMarkup, learnSandbox } from "../../features/share/markup.js";
import { pageSettings } from "../../lib/query.js";
import { SITE } from "../../lib/root.js";
import { button, icon } from "../../ui/components.js";
import { html, nodesOf, render } from "../../ui/html.js";
import { anchorOf, openPanel, popTitle, standBelow } from "../../ui/popover.js";
import { themeButton } from "../../ui/theme-button.js";
import { manualButton } from "../../ui/manual-views.js";
import { ownAddress } from "./address.js";

/** @typedef {import("../../features/bands/page.js").FigurePage} FigurePage */

/** The lesson that follows the figure in the course. */
const NEXT_LESSON = "copies";

/** @param {HTMLElement} host @param {FigurePage} page */
export function createHeader(host, page) {
  function show() {
    document.title = `${page.t("bands.name")} · Consensus Playground`;
    const isChinese = page.language === "zh";
    const lesson = new URLSearchParams(pageSettings());
    lesson.set("lesson", NEXT_LESSON);
    const title = page.t(page.figure?.values.length === 2 ? "bands.title.write" : "bands.title.script");
    const share = page.t("header.share");
    const view = html`
      <a class="home" href=${`./${pageSettings()}`} aria-label="Consensus Playground">
        ${icon("step-back", 15)}<span class="wide-only">Consensus Playground</span>
      </a>
      <h1>${page.t("bands.subject")}<span class="wide-only"> · ${title}</span></h1>
      <nav class="header-end">
        <a class="edge with-icon" href=${`./?${lesson}`} title=${page.t("bands.course")}>
          ${page.t("header.course")}${icon("chevron", 12)}
        </a>
        ${button([icon("share", 15), html`<span class="wide-only">${share}</span>`], (click) => openShare(page, click), { look: "plain with-icon", label: share, disabled: page.isEmpty })}
        ${manualButton(page, isChinese ? "consistency.zh" : "consistency")}
        <button type="button" class="plain" lang=${isChinese ? "en" : "zh-Hans"} title=${page.t("header.language")}
          @click=${() => page.setLanguage(isChinese ? "en" : "zh")}>${isChinese ? "English" : "中文"}</button>
        <span class="roomy">${themeButton(page, page.t("header.theme", { theme: page.t(`theme.${page.theme}`) }))}</span>
      </nav>`;
    render(view, host);
  }
  show();
  page.on(["open", "edit", "language", "theme"], show);
}

/** @param {FigurePage} page @param {MouseEvent} click */
async function openShare(page, click) {
  const opener = /** @type {HTMLElement} */ (click.currentTarget);
  /** @type {(id: string, name: string, text: string) => unknown} */
  const field = (id, name, text) => {
    const copy = async () => {
      /** @type {HTMLInputElement} */ (document.getElementById(id)).select();
      try {
        await navigator.clipboard.writeText(text);
        page.toast(page.t("share.copied"));
      } catch {
        page.toast(page.t("bands.notCopied"));
      }
    };
    return html`
      <div class="copy-field">
        <label for=${id}>${name}</label>
        <input id=${id} type="text" readonly .value=${text}>
        ${button(page.t("bands.copy"), copy, { label: `${page.t("bands.copy")}${page.t("page.colon")}${name}` })}
      </div>`;
  };
  await learnSandbox();
  const source = { consistency: page.figure.script };
  const fields = html`
    ${field("share-link", page.t("bands.link"), ownAddress(page))}
    ${SITE && field("share-element", page.t("bands.element"), elementMarkup(source))}
    ${SITE && field("share-frame", page.t("bands.frame"), frameMarkup(source, page.t("bands.name")))}`;
  const title = page.t("header.share");
  standBelow(openPanel(anchorOf(opener), { title }, [popTitle(title), nodesOf(fields)]), opener);
}
