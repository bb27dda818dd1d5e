// The menus, forms and panels of the main page, which open on request. This file is loaded at the first user input, or
// earlier if the open run needs it.

import { announceFirstBranch } from "./branch-menu.js";
import { createDesignsButton } from "./designs-button.js";
import { offerLessonAfterCrash, offerPlayAfterElection } from "./landing.js";
import { createWhyButton } from "../../features/why/button.js";
import { addStyles } from "../../lib/workers.js";
import { SavedTimelines } from "../../run/saved-timeline.js";
import { submits, toggleFrom } from "../../ui/popover.js";
import { toggleOnSpaceAfterClick } from "../../ui/space-key.js";
import { viewHistory } from "../../ui/view-history.js";
import { modules, openFile } from "./open-file.js";
import { repeatActions } from "./repeat-actions.js";
import { createSourceButtons } from "./source-buttons.js";
import { addWayBack } from "./way-back.js";

/** @typedef {import("../../ui/overlay-loader.js").OverlayLoader<typeof import("./overlays.js")>} Overlays */

// This lets the forms of panels and lessons be submitted even in a page that was opened from a sandboxed frame.
document.addEventListener("click", submits);

/**
 * Sets up the overlays' listeners and style sheet. It is called before any overlay opens.
 * @param {import("../../run/app.js").App} app
 */
export async function prepare(app) {
  offerPlayAfterElection(app);
  offerLessonAfterCrash(app);
  announceFirstBranch(app);
  app.savedRuns.useTimelines(SavedTimelines);
  // Keys and stopwatches can change the run before this code has come.
  if (app.run.isModified && app.undo.count > 0) {
    app.run.markModified();
    app.changed();
  }
  // The bar needs the code for step captions to name the next step.
  void app.caption.load();
  // Toasts about a run are removed with it. Warnings and notices with a button stay, because they may concern the
  // user's work in the run that is being closed.
  app.on("closing", () => {
    for (const toast of document.querySelectorAll(".toast:is(.offer, .info)"))
      if (toast.matches(".offer") || !toast.querySelector(".edge")) toast.remove();
  });
  await addStyles("pages/main/overlays.css");
  // The run is inert while the history checker covers it.
  const hasRun = () => !app.isEmpty && !document.querySelector("#main[inert]");
  toggleOnSpaceAfterClick(document, (control) => hasRun() && toggleFrom(control, app.playback));
  app.on("file", (file) => void openFile(app, file));
  addWayBack(app);
  createWhyButton(app);
  createSourceButtons(app);
  createDesignsButton(app);
}

export { openSql } from "./open-file.js";

/** @param {import("../../run/app.js").App} app @param {import("../../core/types.js").CoreError} missing */
export async function requestModule(app, missing) {
  await (await modules()).requestModule(app, missing);
}

/**
 * Restores what an entry of the browser's history holds besides its run.
 * @param {import("../../run/app.js").App} app
 * @param {Parameters<typeof repeatActions>[1]} [unsaved]
 */
export async function resumeEntry(app, unsaved) {
  viewHistory(app);
  if (unsaved && app.run.frame) await repeatActions(app, unsaved);
}

export * from "../../stage/input/menus-and-forms.js";
export { openBranchMenu } from "./branch-menu.js";
export { createDiagramDrawer } from "./diagram-drawer.js";
export { openCourse, openLesson } from "./course-loader.js";
export { forms, gallery } from "./dialogs.js";
export { openRunMenu } from "./run-menu.js";
export { goToSlide } from "../../run/slide-keys.js";
export { askAsClient, nextBranch, takeNext } from "./key-commands.js";
export { openHelp } from "./help.js";
export { goToNextEvent } from "./next-event.js";
export { openOverflowMenu } from "./overflow-menu.js";
export { openSpeedMenu } from "./speed-menu.js";
export { Tabs } from "./tabs.js";
export { togglePresentation } from "./presentation.js";
