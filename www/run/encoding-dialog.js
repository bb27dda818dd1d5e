// The dialog that asks for the encoding of a file that is not UTF-8.
//
// It uses neither lit-html nor a style sheet: sharing their loaders with it would split the first load of three pages.

import { h, stopShortcuts } from "../lib/dom.js";

/** @typedef {import("../lib/file-text.js").Decoded} Decoded */

/** The encodings that the dialog offers, identified by their `TextDecoder` labels. */
const ENCODINGS = /** @type {const} */ ([
  "gb18030",
  "big5",
  "shift_jis",
  "euc-jp",
  "euc-kr",
  "windows-1250",
  "windows-1251",
  "windows-1252",
]);
/** The characters that the preview shows on each side of the first invalid byte. */
const PREVIEW_CHARS = 40;
const STYLES = {
  dialog: {
    display: "grid",
    gap: "12px",
    width: "560px",
    padding: "22px 26px",
    border: "0",
    borderRadius: "16px",
    background: "var(--panel)",
    color: "var(--ink)",
    boxShadow: "0 0 0 100vmax #0006",
    overflowWrap: "anywhere",
  },
  title: { font: "700 22px/1.3 var(--serif)" },
  column: { display: "grid", gap: "4px" },
  menu: { minWidth: "0", minHeight: "34px" },
  alert: { color: "var(--bad)" },
  buttons: { display: "flex", gap: "6px" },
};

/**
 * No encoding is preselected: most bytes are valid in several, so only the user can tell which letters are right.
 * @param {Pick<import("./page.js").Page, "t">} page
 * @param {string} name the file's
 * @param {{line: number, column: number}} position of the first byte that is not UTF-8
 * @param {(encoding: string) => Decoded} decodeIn
 * @returns {Promise<string | null>} the text; null if the user cancelled, or dropped another file
 */
export async function askForEncoding(page, name, { line, column }, decodeIn) {
  /** @type {string | null} */
  let text = null;
  const preview = h("samp", { role: "status" });
  const problem = h("p", { role: "alert", style: STYLES.alert });
  const accept = () => text !== null && dialog.close("open");
  const cancel = () => dialog.close();
  const open = h("button", { class: "primary", "aria-disabled": "true", onclick: accept }, page.t("file.open"));
  const menu = h(
    "select",
    { class: "edge", style: STYLES.menu, onchange: show },
    h("option", { value: "" }, page.t("file.choose")),
    ENCODINGS.map((value) => h("option", { value }, page.t(`file.encoding.${value}`))),
  );
  const dialog = h(
    "dialog",
    { style: STYLES.dialog, "aria-labelledby": "encoding-title", onkeydown: stopShortcuts, ondrop: cancel },
    h("h2", { id: "encoding-title", style: STYLES.title }, page.t("file.notUtf8", { name })),
    h("p", {}, page.t("file.whichEncoding", { line, column })),
    h("label", { style: STYLES.column }, page.t("file.encoding"), menu),
    h("div", {}, preview, problem),
    h("div", { style: STYLES.buttons }, open, h("button", { class: "edge", onclick: cancel }, page.t("file.cancel"))),
  );

  function show() {
    const decoded = menu.value ? decodeIn(menu.value) : null;
    text = decoded && !decoded.damage ? decoded.text : null;
    const start = Math.max(0, column - PREVIEW_CHARS);
    const shown = text?.split(/\r\n?|\n/, line)[line - 1]?.slice(start, column + PREVIEW_CHARS);
    preview.textContent = shown ? (start > 0 ? "…" : "") + shown : "";
    problem.textContent = decoded?.damage ? page.t("file.wrongEncoding", decoded.damage) : "";
    open.ariaDisabled = String(text === null);
  }

  document.body.appendChild(dialog).showModal();
  await new Promise((resolve) => dialog.addEventListener("close", resolve));
  dialog.remove();
  return dialog.returnValue ? text : null;
}
