// The dialog that asks for the file of a module that a run names.

import { addStyles } from "../../lib/workers.js";
import { button, buttons, fileButton } from "../../ui/components.js";
import { createDialog } from "../../ui/dialog.js";
import { html, render } from "../../ui/html.js";
import { seeManual } from "../../ui/manual-views.js";

/** @type {HTMLDialogElement | null} */
let openDialog = null;

/**
 * Asks until a file is accepted.
 * @param {import("../../run/page.js").Page} page
 * @param {string} reference
 * @param {(file: File) => Promise<string>} accept says what is wrong with a file; empty if nothing is
 * @returns {Promise<boolean>} false if the user cancelled, or another run was opened
 */
export async function askForFile(page, reference, accept) {
  await addStyles("features/modules/modules.css");
  const [name, hash] = reference.split("@");
  openDialog?.close();
  const dialog = (openDialog = createDialog({ class: "module-dialog", "aria-labelledby": "module-title" }));
  let isAccepted = false;

  /** @param {File} file */
  async function take(file) {
    const problem = await accept(file);
    if (problem) return show(problem);
    isAccepted = true;
    dialog.close();
  }

  /** @param {string} problem */
  function show(problem) {
    const view = html`
      <h2 id="module-title">${page.t("module.title", { name })}</h2>
      <p>${page.t("module.what")} ${seeManual(page, "modules")}</p>
      ${hash && html`<p class="soft">SHA-256 <code>${hash}</code></p>`}
      <p class="soft">${page.t("module.private")}</p>
      <p role="alert">${problem}</p>
      ${buttons(
        fileButton(page.t("module.choose"), take, { look: "primary" }),
        button(page.t("module.cancel"), () => dialog.close()),
      )}`;
    render(view, dialog);
  }

  // The backdrop belongs to the dialog, so this covers the window. The page must not open the file as a new run.
  dialog.addEventListener("dragover", (event) => event.preventDefault());
  dialog.addEventListener("drop", (event) => {
    event.preventDefault();
    event.stopPropagation();
    const file = event.dataTransfer?.files[0];
    if (file) void take(file);
  });
  page.playback.pause();
  const stopListening = page.on("open", () => dialog.close());
  show("");
  dialog.showModal();
  await new Promise((resolve) => dialog.addEventListener("close", resolve));
  stopListening();
  return isAccepted;
}
