// Lets the user pick the outcomes of `choose(…)`, one menu after the other, before their action is applied.

import { fieldsOf } from "../../core/fields.js";
import { h } from "../../lib/dom.js";
import { note, openMenu } from "../../ui/popover.js";

/** @import { OpenChoice } from "../../../crates/web/types/types.js" */

/**
 * @param {import("./controls.js").StageControls} controls
 * @param {import("../../core/types.js").Action} action with the `outcomes` that have been picked, and their `chooser`
 * @returns {boolean} false if it meets no further choice
 */
export function offerChoice(controls, action) {
  const { run } = controls.app;
  const choice = run.playground.openChoice(fieldsOf(action));
  if (!choice) return false;
  const pick = (/** @type {number[]} */ outcomes) => {
    const picked = { ...action, chooser: choice.node, outcomes };
    if (!offerChoice(controls, picked)) run.act(picked);
  };
  openChoiceMenu(controls, choice, pick, () => run.act({ outcomes: [], ...action }));
  return true;
}

/**
 * Lets the user pick the outcome of a choice in a node's first `on_start`, which has already run with a random outcome.
 * @param {import("./controls.js").StageControls} controls
 * @param {OpenChoice} choice
 */
export function offerInitialChoice(controls, choice) {
  const { run, playback } = controls.app;
  playback.pause();
  const pick = (/** @type {number[]} */ outcomes) =>
    run.act({ type: "choose", isInitial: true, node: choice.node, chooser: choice.node, outcomes });
  openChoiceMenu(controls, choice, pick, () => {});
}

/**
 * @param {import("./controls.js").StageControls} controls
 * @param {OpenChoice} choice
 * @param {(outcomes: number[]) => unknown} pick
 * @param {() => unknown} leave to chance
 */
function openChoiceMenu(controls, { node, code, earlier, options, count }, pick, leave) {
  const { app, overlays } = controls;
  const title = app.t("design.chooses", { node: app.run.frame.nodes[node].name });
  const rows = [
    ...options.map((label, outcome) => ({ label: app.translated(label), run: () => pick([...earlier, outcome]) })),
    {
      label: app.t("design.chance"),
      icon: "help",
      hint: count > options.length ? app.t("design.among", { count }) : undefined,
      run: leave,
    },
  ];
  const anchor = controls.stage.host.querySelector("[data-action]:focus")?.getBoundingClientRect();
  const detail = note(h("code", null, code));
  overlays.open(() => openMenu(anchor ?? controls.anchorOfNode(node), { title, detail }, rows));
}
