// The button in the bar for a run with a table of designs.

import { fill, h, icon } from "../../lib/dom.js";
import { isNarrow } from "../../lib/narrow.js";

/** @param {import("../../run/app.js").App} app */
export function createDesignsButton(app) {
  const isOpen = () => app.panels.current === "designs";
  const onclick = () => app.panels.toggle("designs");
  const button = h("button", { type: "button", id: "designs", class: "edge with-icon", hidden: true, onclick });
  document.getElementById("bar")?.append(button);

  function show() {
    const name = app.t("tabs.designs");
    fill(button, icon("table"), h("span", { class: "wide-only" }, name));
    button.ariaLabel = button.title = name;
    button.ariaExpanded = String(isOpen());
    button.hidden = !app.run.frame?.figure.hasTable;
  }

  /** A scenario that declares a table opens with it, unless the table would cover a cell's run. */
  function follow() {
    const { hasTable, isTable, isCell } = app.run.frame?.figure ?? {};
    const isWanted = isCell ? !isNarrow() : isTable;
    if (!hasTable && isOpen()) app.panels.show("");
    else if (isWanted && !app.panels.current) app.panels.show("designs");
  }

  app.on(["open", "language", "panel"], show);
  app.on("open", ({ isSame }) => isSame || follow());
  show();
  follow();
}
