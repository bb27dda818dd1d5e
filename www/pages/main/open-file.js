// The file picker, and the lazy entry to the code that opens files.

import { h } from "../../lib/dom.js";

/** @typedef {import("../../run/app.js").App} App */

export const modules = () => import("./modules.js");

/** @param {App} app @param {File | FileSystemDirectoryEntry} file */
export async function openFile(app, file) {
  try {
    await (await import("./open-by-kind.js")).openByKind(app, file);
  } catch (error) {
    app.reportNotFetched(error);
  }
}

/** @param {App} app @param {string} text */
export const openSql = (app, text) => openFile(app, new File([text], "link.sql"));

/** Shows the browser's file picker. @param {App} app */
export function chooseFile(app) {
  const input = h("input", { type: "file" });
  input.addEventListener("change", () => input.files?.[0] && void openFile(app, input.files[0]));
  input.click();
}
