// Recorded runs as files: opening ours and those of other programs, and saving.

import { whyOf } from "../../core/errors.js";
import { h } from "../../lib/dom.js";
import { saveFile } from "../../lib/save.js";
import { DONE, inSlices } from "../../run/slices.js";
import { button, onSubmit } from "../../ui/components.js";
import { createDialog } from "../../ui/dialog.js";
import { html, render } from "../../ui/html.js";
import { manualLink } from "../../ui/manual.js";
import { manualOffer } from "../../ui/manual-offer.js";
import { stepsOf } from "./diagram-source.js";
import { Recording, withWholeLines, WrongLine } from "./recording.js";
import { traces } from "./traces.js";

/** @typedef {import("./run.js").OwnRun} OwnRun */

/** A recording that is larger than this fills the page's memory. */
const BYTES_MAX = 500 * 2 ** 20;
/** The size, in characters, of the chunks in which a file is parsed. One chunk takes a few milliseconds. */
const PIECE = 100_000;
const EXPRESSION = String.raw`(?<host>\S*) (?<clock>{.*})\n(?<event>.*)`;

/** Counts the files that were opened: the last of them is shown. */
let opened = 0;

/** @param {OwnRun} run */
export function chooseFile(run) {
  const input = h("input", { type: "file" });
  input.addEventListener("change", () => input.files?.[0] && void openFile(run, input.files[0]));
  input.click();
}

/**
 * Opens a recording. If the file is invalid, the run that is shown stays.
 * @param {OwnRun} run
 * @param {File} file
 * @param {string} [expression] for a ShiViz log
 */
export async function openFile(run, file, expression) {
  const { name } = file;
  if (run.isLive) return run.toast(run.t("programs.isLive"), "bad");
  const recording = new Recording();
  const ticket = ++opened;
  const isObsolete = () => ticket !== opened;
  let decoded = "";
  try {
    const [{ unpacked }, { readText }] = await Promise.all([
      import("../../lib/file-text.js"),
      import("../../run/read-text.js"),
    ]);
    const content = await unpacked(file, BYTES_MAX);
    if (content.size > BYTES_MAX) return run.toast(run.t("programs.tooLarge", { name, most: BYTES_MAX >> 20 }), "bad");
    const text = await readText(run, content, { mayBeCut: true });
    if (text === null) return;
    decoded = text;
    if (!/\S/.test(text)) return run.toast(run.t("programs.empty", { name }), "bad");
    const isOurs = /^\s*\{\s*"trace":\s*\d/.test(text);
    const lines = isOurs ? withWholeLines(text) : await traces({ name: "convert", text, option: expression });
    let at = 0;
    const piece = () => {
      const end = lines.indexOf("\n", at + PIECE) + 1 || lines.length;
      recording.read(lines.slice(at, end));
      stepsOf(run, recording);
      at = end;
      return (DONE * at) / lines.length;
    };
    if (!(await inSlices(run, piece, isObsolete)) || isObsolete()) return;
  } catch (error) {
    // As UTF-8, so that the next attempt does not ask for the encoding again.
    if (typeof error === "string") return askForExpression(run, new File([decoded], name), error, expression);
    if (!(error instanceof WrongLine))
      return run.toast(`${run.t("programs.unread", { name })}: ${whyOf(run, error)}`, "bad");
    return run.toast(
      run.t("programs.wrong", { name, line: error.line, found: error.found }),
      "bad",
      manualOffer(run, "programs"),
    );
  }
  run.open(recording);
}

/**
 * Says why a file was not read, and offers to read it as a ShiViz log.
 * @param {OwnRun} run
 * @param {File} file
 * @param {string} why
 */
function askForExpression(run, file, why, expression = EXPRESSION) {
  const title = run.t("programs.unread", { name: file.name });
  const dialog = createDialog({ class: "unread", "aria-label": title });
  const read = (/** @type {HTMLFormElement} */ form) => {
    dialog.close();
    void openFile(run, file, form.querySelector("input")?.value);
  };
  const view = html`
    <form class="asking" @submit=${onSubmit(read)}>
      <h2>${title}</h2>
      <pre class="bad" lang="en">${why}</pre>
      <p class="quiet">${run.t("programs.otherFiles")}</p>
      ${manualLink(run, "programs")}
      <label>${run.t("programs.expression")}<input spellcheck="false" autocapitalize="off" value=${expression}></label>
      <div class="actions">
        <button type="submit" class="primary">${run.t("programs.read")}</button>
        ${button(run.t("programs.cancel"), () => dialog.close())}
      </div>
    </form>`;
  render(view, dialog);
  dialog.showModal();
}

/** @param {string} name @param {string} text */
export const saveText = (name, text) => saveFile(name, new Blob([text], { type: "text/plain" }));

/** Saves a sequence diagram from the moment shown; from the beginning if the end is shown. @param {OwnRun} run */
export async function saveMermaid(run) {
  const fromMs = run.index < run.recording.events.length ? run.state.nowMs : 0;
  try {
    saveText("run.mmd", await traces({ name: "mermaid", text: run.recording.text, option: fromMs }));
  } catch (error) {
    run.toast(run.t("programs.noDiagram", { why: Object(error).message ?? error }), "bad");
  }
}
