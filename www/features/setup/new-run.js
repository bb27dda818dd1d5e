// The dialog for a new run: protocol, nodes, clients, workload and network, each with its meaning in the core's words.

import { isCoreError, phraseOf } from "../../core/errors.js";
import { comparisonAddress } from "../../ui/comparison-address.js";
import { createDialog } from "../../ui/dialog.js";
import { render } from "../../ui/html.js";
import { closePopover } from "../../ui/popover.js";
import { viewHistory } from "../../ui/view-history.js";
import { newRunForm } from "./new-run-form.js";
import { SubjectList } from "./subject-list.js";

/** @import { App } from "../../run/app.js" */
/** @import { Draft } from "./draft.js" */
/** @import { Subject } from "./subject-list.js" */
/** @typedef {(error: import("../../core/types.js").CoreError) => void} OnError */

/** @type {NewRunDialog | null} */
let openDialog = null;

/** @param {App} app @param {OnError} onError @param {string} [subjectId] the first choice */
export async function openNewRun(app, onError, subjectId) {
  closePopover();
  const subjects = await SubjectList.load(app);
  const chosen = subjects.find(subjectId);
  const draft = await subjects.draftOf(chosen, false);
  openDialog?.close();
  openDialog = new NewRunDialog(app, { subjects, chosen, draft }, onError);
  await openDialog.show();
}

export class NewRunDialog {
  /** True if the draft starts from the open run's setup. */
  copiesSetup = false;
  /** What the draft's numbers mean, or why they are invalid. */
  meaning = "";
  problem = "";
  #element = createDialog({ class: "new-run", "aria-labelledby": "new-run-title" });
  /** Counts changes: only the meaning of the last one is shown. */
  #ticket = 0;
  /** The last choice, which waits for its protocol's code. @type {Promise<void> | undefined} */
  #choosing;

  /**
   * @param {App} app
   * @param {{subjects: SubjectList, chosen: Subject | null, draft: Draft}} start `chosen` is null for the user's own source
   * @param {OnError} onError
   */
  constructor(app, { subjects, chosen, draft }, onError) {
    this.app = app;
    this.subjects = subjects;
    this.chosen = chosen;
    this.draft = draft;
    this.onError = onError;
    this.comparison = comparisonAddress(app);
    this.#element.addEventListener("close", app.playback.hold());
    // A click on the backdrop has the dialog as its target.
    this.#element.addEventListener("click", (event) => event.target === this.#element && this.close());
  }

  async show() {
    await this.change();
    this.#element.showModal();
    const leave = viewHistory(this.app).enter("new-run", () => this.close());
    this.#element.addEventListener("close", leave);
    /** @type {HTMLElement | null} */ (this.#element.querySelector(".new-kinds :checked"))?.focus();
  }

  close() {
    this.#element.close();
  }

  /** Changes the draft, and asks the core what it means or why it is invalid. @param {Partial<Draft>} [changes] */
  async change(changes) {
    Object.assign(this.draft, changes);
    const ticket = ++this.#ticket;
    try {
      const words = await this.draft.meaning();
      if (ticket !== this.#ticket) return;
      [this.meaning, this.problem] = [words, ""];
    } catch (error) {
      if (ticket !== this.#ticket) return;
      if (!isCoreError(error)) {
        this.close();
        return this.app.fail(error);
      }
      [this.meaning, this.problem] = ["", (this.draft.translator ?? this.app).translated(phraseOf(error))];
    }
    render(newRunForm(this), this.#element);
  }

  /** @param {Subject | null} subject @param {boolean} [copiesSetup] */
  choose(subject, copiesSetup = false) {
    [this.chosen, this.copiesSetup] = [subject, copiesSetup];
    this.#choosing = this.subjects.draftOf(subject, copiesSetup).then(
      async (draft) => {
        if (subject !== this.chosen || copiesSetup !== this.copiesSetup) return;
        this.draft = draft;
        await this.change();
      },
      (error) => {
        this.close();
        this.app.reportError(error);
      },
    );
  }

  async start() {
    const { app } = this;
    // Wait for a newly chosen protocol to load; until then the draft has the previous protocol's numbers.
    await this.#choosing;
    if (this.problem || !this.#element.open) return;
    app.playback.pause();
    this.close();
    try {
      if ((await app.run.openText(await this.draft.text())) && !this.chosen) app.panels.show("protocol");
    } catch (error) {
      if (isCoreError(error)) this.onError(error);
      else app.fail(error);
    }
  }

  /** @param {File} file */
  openFile(file) {
    this.close();
    this.app.emit("file", file);
  }
}
