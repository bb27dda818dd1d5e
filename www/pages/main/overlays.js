// Everything that opens when somebody asks for it, fetched together with its words.

import { addWords, fetchWords } from "../../i18n/i18n.js";
import english from "../../locale/en.opened.js";
import { submits } from "../../ui/popover.js";

addWords(english, () => import("../../locale/zh.opened.js"));
// The forms of panels and lessons, too, in a page that a sandboxed frame has opened.
document.addEventListener("click", submits);

/**
 * The forms, with their words; where only these cannot be had, English stands in.
 * @param {import("../../run/app.js").App} app
 */
export async function forms(app) {
  const module = await import("./forms.js");
  await fetchWords(app.language).catch(() => {});
  return module;
}

export { openChooser } from "../../features/scenarios/chooser.js";
export { openCourse, openLesson } from "./course-loader.js";
export { termTable } from "../../core/search-terms.js";
export { openHelp } from "./help.js";
export { openMore } from "./overflow-menu.js";
export { openPace } from "./speed-menu.js";
export { nodePanel } from "../../features/inspector/node.js";
export { clientPanel, messagePanel, newDraft } from "../../features/inspector/message-and-client.js";
export { anchorAt, anchorOf, closePopover, openPanel, popoverIsOpen, standBelow, standIn } from "../../ui/popover.js";
export { openClientForm, openPartitionForm } from "../../stage/forms.js";
export { openMessageMenu, openNodeMenu, openTimerMenu } from "../../stage/menus.js";
export { showWay } from "./edit-button.js";
export { tellerOf } from "../../run/annotations.js";
export { openWriting } from "../../features/scenarios/notes-form.js";
export { createTabs } from "./tabs.js";
export { create as createDiagram } from "../../diagram/diagram.js";
