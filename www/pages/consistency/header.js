// The header of the bands pages: links to the playground and the course, sharing, language and theme.

import { nameOf, referenceIn } from "../../core/user-modules.js";
import { embedCodes, learnServer } from "../../features/share/markup.js";
import { pageSettings } from "../../lib/query.js";
import { SITE } from "../../lib/root.js";
import { button, icon } from "../../ui/components.js";
import { html, nodesOf, render } from "../../ui/html.js";
import { anchorOf, openPanel, popTitle, standBelow } from "../../ui/popover.js";
import { themeButton } from "../../ui/theme-button.js";
import { manualButton } from "../../ui/manual-views.js";
import { ownAddress } from "./address.js";

/** @typedef {import("../../features/bands/page.js").BandsPage} BandsPage */

/** The parts in which the two pages differ. @typedef {() => {title: unknown, links?: unknown, topic: import("../../ui/manual.js").Topic}} OwnParts */

/** @param {HTMLElement} host @param {BandsPage} page @param {OwnParts} ownParts */
export function createHeader(host, page, ownParts) {
  function show() {
    document.title = `${page.texts.name} · Consensus Playground`;
    const isChinese = page.language === "zh";
    const { title, links, topic } = ownParts();
    const share = page.t("header.share");
    const view = html`
      <a class="home" href=${`./${pageSettings()}`} aria-label="Consensus Playground">
        ${icon("step-back", 15)}<span class="wide-only">Consensus Playground</span>
      </a>
      ${title}
      <nav class="header-end">
        ${links}
        ${button([icon("share", 15), html`<span class="wide-only">${share}</span>`], (click) => openShare(page, click), { look: "plain with-icon", label: share, disabled: page.isEmpty })}
        ${manualButton(page, topic)}
        <button type="button" class="plain" lang=${isChinese ? "en" : "zh-Hans"} title=${page.t("header.language")}
          @click=${() => page.setLanguage(isChinese ? "en" : "zh")}>${isChinese ? "English" : "中文"}</button>
        <span class="roomy">${themeButton(page, page.t("header.theme", { theme: page.t(`theme.${page.theme}`) }))}</span>
      </nav>`;
    render(view, host);
  }
  show();
  page.on(["open", "edit", "language", "translated", "theme"], show);
}

/** @param {BandsPage} page @param {MouseEvent} click */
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
  await learnServer();
  const { script, panels } = page.figure;
  const module = panels.map(({ subject }) => referenceIn(`protocol ${subject}`)).find(Boolean);
  const source = { [page.kind]: script, module: module && `${nameOf(module)}.wasm` };
  const embeds = (SITE ? embedCodes(source, page.texts.name) : []).map(({ kind, markup, isLocal }) =>
    field(`share-${kind}`, page.t(isLocal ? "bands.localElement" : `bands.${kind}`), markup),
  );
  const fields = html`${field("share-link", page.texts.link, ownAddress(page))}${embeds}`;
  const title = page.t("header.share");
  standBelow(openPanel(anchorOf(opener), { title }, [popTitle(title), nodesOf(fields)]), opener);
}
