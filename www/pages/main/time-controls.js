// The part of the bar that moves through the whole run: the scrubber, the choice of branch and the diagram's button.

import { h, icon } from "../../lib/dom.js";
import { createRunScrubber } from "../../ui/run-scrubber.js";
import { createDiagramDrawer } from "./diagram-drawer.js";

/**
 * @param {HTMLElement} drawer the diagram's host
 * @param {import("../../run/app.js").App} app
 * @param {import("./overlays.js").Overlays} overlays
 */
export function createTimeControls(drawer, app, overlays) {
  const scrubber = createRunScrubber(app);
  const number = h("span");
  const branchButton = h(
    "button",
    { type: "button", class: "edge with-icon", "aria-haspopup": "dialog", hidden: true },
    icon("branch"),
    number,
  );
  branchButton.addEventListener("click", () =>
    overlays.open(({ openBranchMenu }) => openBranchMenu(app, branchButton)),
  );
  app.on(["open", "language"], () => {
    scrubber.ariaLabel = app.t("bar.scrubber");
    scrubber.title = app.t("bar.scrubberHint");
  });
  app.on("change", () => {
    const { branch, branches, index } = app.run.frame.cursor;
    scrubber.ariaValueText = app.t("bar.actionOf", { index, length: scrubber.max });
    branchButton.hidden = branches < 2;
    const label = app.t("bar.branchOf", { branch: branch + 1, branches });
    if (branchButton.title === label) return;
    branchButton.title = branchButton.ariaLabel = label;
    number.textContent = String(branch + 1);
  });
  return h(
    "div",
    { class: "bar-group time-controls" },
    scrubber,
    branchButton,
    createDiagramDrawer(drawer, app, overlays),
  );
}
