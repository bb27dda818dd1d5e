// The menu that switches to another branch at the current step.

import { anchorOf, openMenu, standBelow } from "../../ui/popover.js";

/**
 * @param {import("../../run/app.js").App} app
 * @param {HTMLElement} button
 */
export function openBranchMenu(app, button) {
  const { branch, index } = app.run.frame.cursor;
  const rows = app.run.playground.branches().map(({ id, parent, at }) => ({
    label: app.t("timeline.branch", { branch: id + 1 }),
    hint: typeof parent === "number" ? app.t("timeline.branchOrigin", { branch: parent + 1, index: at }) : undefined,
    checked: id === branch,
    run: () => app.playback.seek(id, index),
  }));
  standBelow(openMenu(anchorOf(button), { title: app.t("timeline.branches") }, rows), button);
}

/**
 * Shows a toast when an action first creates a branch. Once is enough: from then on the bar has a button for branches.
 * @param {import("../../run/app.js").App} app
 */
export function announceFirstBranch(app) {
  const off = app.on("act", (before) => {
    const { branches, branch } = app.run.frame.cursor;
    if (branches <= before.branches || app.run.editor) return;
    off();
    app.toast(app.t("toast.newBranch", { branch: branch + 1 }));
  });
}
