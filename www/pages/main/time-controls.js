// The part of the bar that moves through the whole run: the scrubber, the choice of branch and the button that
// closes the diagram.

import { fill, h, icon } from "../../lib/dom.js";
import { isNarrow } from "../../lib/narrow.js";

/**
 * @param {HTMLElement} drawer the diagram's host
 * @param {import("../../run/app.js").App} app
 * @param {import("./overlays.js").Overlays} overlays
 * @param {HTMLInputElement} scrubber
 */
export function createTimeControls(drawer, app, overlays, scrubber) {
  const number = h("span");
  const branchButton = h(
    "button",
    { type: "button", class: "edge with-icon wide-only", "aria-haspopup": "dialog", hidden: true },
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
    createDiagramButton(drawer, app, overlays),
  );
}

/** @param {HTMLElement} drawer @param {import("../../run/app.js").App} app @param {import("./overlays.js").Overlays} overlays */
function createDiagramButton(drawer, app, overlays) {
  /** @type {(() => void) | undefined} */
  let toggleDrawer;
  let isOpenedByPanel = false;
  const button = h("button", {
    type: "button",
    id: "diagram-toggle",
    class: "edge with-icon wide-only",
    hidden: true,
    onclick: toggle,
  });

  function relabel() {
    fill(button, icon("down"), app.t("bar.diagram"));
    if (drawer.hidden && document.activeElement === button) document.getElementById("bar")?.focus();
    button.hidden = drawer.hidden;
    button.ariaExpanded = String(!drawer.hidden);
  }

  function toggle() {
    isOpenedByPanel = false;
    overlays.open(({ createDiagramDrawer }) => {
      toggleDrawer ??= createDiagramDrawer(drawer, app);
      toggleDrawer();
      relabel();
    });
  }

  app.on(["open", "language"], relabel);
  // The consistency panel draws its verdict in the diagram.
  app.on("panel", (id) => {
    const isNeeded = id === "consistency" && app.run.about.clients > 0;
    const mustToggle = isNeeded ? drawer.hidden : isOpenedByPanel;
    if (!mustToggle || isNarrow()) return;
    toggle();
    isOpenedByPanel = isNeeded;
  });
  return button;
}
