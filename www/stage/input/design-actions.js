// The buttons of a design's possible actions, node by node.

import { plain } from "../../core/names.js";
import { activeBeside, fill, h } from "../../lib/dom.js";
import { offerInitialChoice } from "./choices.js";

/** @import { DesignView } from "../../../crates/web/types/types.js" */
/** @import { StageControls } from "./controls.js" */

/** Replaces the buttons. The focus stays on the same action if that is still possible. @param {StageControls} controls @param {HTMLElement} row @param {DesignView} design */
export function showActions(controls, row, design) {
  const { app, stage } = controls;
  const focused = /** @type {HTMLElement | null} */ (activeBeside(row));
  const hadFocus = row.contains(focused);
  const hadPointer = row.matches(":hover");
  const groups = app.run.frame.nodes.map((_, node) => nodeGroup(controls, design, node));
  row.ariaLabel = app.t("design.actions");
  const kind = groups.some(Boolean) ? "take" : "none";
  const words = kind === "none" && app.run.playground.hasPlay() ? "onlyMoves" : kind;
  fill(row, h("span", { class: `design-${kind}` }, app.t(`design.${words}`)), groups);
  if (row.offsetHeight > 0) row.style.minHeight = `${row.offsetHeight}px`;
  if (hadPointer) stage.setFocus({ hover: null });
  if (!hadFocus) return;
  const next = row.querySelector(`[data-action="${focused?.dataset.action}"]`) ?? row.querySelector("button");
  /** @type {HTMLElement} */ (next ?? row).focus({ preventScroll: true });
}

/** @param {StageControls} controls @param {DesignView} design @param {number} node */
function nodeGroup(controls, { actions, roles, initial }, node) {
  const { app, stage } = controls;
  const { run } = app;
  const { name } = run.frame.nodes[node];
  /** @param {number | string} key @param {string} words @param {string} title @param {() => unknown} onclick */
  const button = (key, words, title, onclick) => {
    const properties = {
      type: "button",
      title,
      "aria-label": `${name}${app.t("page.colon")}${words}`,
      data: { action: `${node} ${key}` },
      onclick,
      onpointerenter: () => stage.setFocus({ hover: { type: "node", node } }),
      onpointerleave: () => stage.setFocus({ hover: null }),
    };
    return h("button", properties, words);
  };
  const choices = initial
    .filter((choice) => choice.node === node)
    .map((choice) =>
      button("initial", app.t("design.initial"), choice.code, () => offerInitialChoice(controls, choice)),
    );
  const commands = actions
    .filter(([at]) => at === node)
    .map(([, command]) => {
      const declared = run.descriptor.commands[command];
      const act = () => run.act({ type: "command", node, command, argument: node });
      return button(command, plain(declared.name, run.descriptor), declared.text, act);
    });
  const own = [...choices, ...commands];
  const role = !run.frame.figure.names[node] && app.translated(roles[node]);
  return own.length > 0 && h("span", { class: "design-node" }, h("b", null, name), role, own);
}
