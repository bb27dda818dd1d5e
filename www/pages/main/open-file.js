// Hands a dropped or chosen file to the feature that opens its kind.

import { h } from "../../lib/dom.js";

/** @typedef {import("../../run/app.js").App} App */

const MODULE_HEADER = "\0asm";

export const modules = () => import("./modules.js");

/** @param {App} app @param {File | FileSystemDirectoryEntry} file */
export async function openFile(app, file) {
  try {
    if (file instanceof File && (await isModule(file))) await (await modules()).openModule(app, file);
    else await (await import("../../features/history/open.js")).openFile(app, file);
  } catch (error) {
    app.reportNotFetched(error);
  }
}

/** Shows the browser's file picker. @param {App} app */
export function chooseFile(app) {
  const input = h("input", { type: "file" });
  input.addEventListener("change", () => input.files?.[0] && void openFile(app, input.files[0]));
  input.click();
}

/** A damaged file is recognised by its name, so that its message is about modules. @param {File} file */
async function isModule(file) {
  const header = file.slice(0, MODULE_HEADER.length).text();
  return (await header.catch(() => "")) === MODULE_HEADER || /\.wasm$/i.test(file.name);
}
