// Lets the user pick the outcomes of `choose(…)`, one menu after the other, before their action is applied.

import { fieldsOf } from "../core/fields.js";
import { h } from "../lib/dom.js";
import { note, openMenu } from "../ui/popover.js";

/**
 * @param {import("./controls.js").StageControls} controls
 * @param {import("../core/types.js").Action} action with the `outcomes` that have been picked, and their `chooser`
 * @returns {boolean} false if it meets no further choice
 */
export function offerChoice(controls, action) {
  const { app, overlays } = controls;
  const { run } = app;
  const choice = run.playground.openChoice(fieldsOf(action));
  if (!choice) return false;
  const { node, code, earlier, options, count } = choice;
  const pick = (/** @type {number} */ outcome) => {
    const picked = { ...action, chooser: node, outcomes: [...earlier, outcome] };
    if (!offerChoice(controls, picked)) run.act(picked);
  };
  const title = app.t("design.chooses", { node: run.frame.nodes[node].name });
  const rows = [
    ...options.map((label, outcome) => ({ label, run: () => pick(outcome) })),
    {
      label: app.t("design.chance"),
      icon: "help",
      hint: count > options.length ? app.t("design.among", { count }) : undefined,
      run: () => run.act({ outcomes: [], ...action }),
    },
  ];
  const anchor = controls.stage.host.querySelector("[data-action]:focus")?.getBoundingClientRect();
  const detail = note(h("code", null, code));
  overlays.open(() => openMenu(anchor ?? controls.anchorOfNode(node), { title, detail }, rows));
  return true;
}
