// The keyboard: single keys that act while focus is not in a field. The help lists them.

import { inboxes, takeItem } from "../../stage/inbox.js";
import { askAsClient } from "./transport.js";

/** @typedef {import("../../run/app.js").App} App */

/** The delay of a held-up message. */
const DELAY_MS = 50;

/**
 * @param {App} app
 * @param {import("../../stage/controls.js").StageControls} controls
 * @param {import("./overlays.js").Overlays} overlays
 * @param {HTMLElement} helpButton
 */
export function createKeys(app, controls, overlays, helpButton) {
  document.addEventListener("keydown", (event) => {
    if (event.defaultPrevented || event.altKey || !app.run.playground || overlays.isOpen || ownsKeys(event)) return;
    // The run waits behind a history.
    if (document.querySelector("#main[inert]")) return;
    if (event.ctrlKey || event.metaKey) {
      if (event.key !== "z") return;
      event.preventDefault();
      void app.undo.pop().then((isDone) => isDone || app.toast(app.t("toast.nothingDone")));
      return;
    }
    if (event.key === "Escape" && controls.gestures.cutting) return controls.gestures.setCutting(null);
    if (event.key === "f") return overlays.open(({ togglePresentation }) => togglePresentation(app));
    const run = handler(app, controls, () => overlays.open(({ openHelp }) => openHelp(app, helpButton)), event);
    if (!run) return;
    event.preventDefault();
    run();
  });
}

/**
 * True if the focused element needs the key for itself.
 * @param {KeyboardEvent} event
 */
function ownsKeys(event) {
  const { target } = event;
  if (!(target instanceof HTMLElement)) return false;
  if (target.isContentEditable || target.matches("textarea, select, input")) return true;
  if (target.closest("[data-own-keys]")) return true;
  // A scrolling panel keeps its arrows, a button its space and enter.
  if (target.matches("button, a, summary, [role=tab], [role=switch]")) {
    return (
      event.key === " " || event.key === "Enter" || (target.matches("[role=tab]") && event.key.startsWith("Arrow"))
    );
  }
  return target.closest("[role=tabpanel]") !== null && /^(Arrow|Home|End|Page)/.test(event.key);
}

/**
 * @param {App} app
 * @param {import("../../stage/controls.js").StageControls} controls
 * @param {() => void} help
 * @param {KeyboardEvent} event
 * @returns {(() => void) | undefined}
 */
function handler(app, controls, help, event) {
  const node = app.run.selection?.type === "node" ? app.run.selection.node : -1;
  const { nodes, cursor } = app.run.frame;
  const state = nodes[node];
  if (/^[1-9]$/.test(event.key)) return () => selectNode(app, Number(event.key) - 1);
  switch (event.key) {
    case " ":
      return () => app.playback.toggle();
    case "ArrowRight":
      return () => app.playback.step(1);
    case "ArrowLeft":
      return () => app.playback.step(-1);
    case "Home":
      return () => app.playback.seek(cursor.branch, 0);
    case "End":
      return () => app.playback.seek(cursor.branch, cursor.length);
    case "ArrowDown":
      return () => selectNode(app, (node + 1) % nodes.length);
    case "ArrowUp":
      return () => selectNode(app, (Math.max(0, node) + nodes.length - 1) % nodes.length);
    case "Enter":
      return node >= 0 ? () => controls.openNode(node) : undefined;
    case "c":
      return needNode(app, state, () => app.run.act({ type: state.status === "down" ? "restart" : "crash", node }));
    case "p":
      return needNode(app, state, () => app.run.act({ type: state.status === "paused" ? "resume" : "pause", node }));
    case "d":
      return needNode(app, state, () => takeNext(app, node, "deliver"));
    case "x":
      return needNode(app, state, () => takeNext(app, node, "drop"));
    case "u":
      return needNode(app, state, () => takeNext(app, node, "duplicate"));
    case "l":
      return needNode(app, state, () => takeNext(app, node, "delay"));
    case "t":
      return needNode(app, state, () => takeNext(app, node, "timer"));
    case "r":
      return () => askAsClient(app, controls);
    case "v":
      return () => app.run.setView({ figure: "circle", circle: "lanes", lanes: "figure" }[app.run.view]);
    case "b":
      return () => nextBranch(app);
    case "i":
      return () => app.panels.show("code", { focus: true });
    case "s":
      return () => app.panels.show("share");
    case "?":
    case "/":
      return help;
    default:
      return undefined;
  }
}

/**
 * @param {App} app
 * @param {unknown} state
 * @param {() => void} run
 */
function needNode(app, state, run) {
  return state ? run : () => app.toast(app.t("toast.selectNode"));
}

/**
 * @param {App} app
 * @param {number} node
 */
function selectNode(app, node) {
  if (node < 0 || node >= app.run.frame.nodes.length) return;
  app.run.select({ type: "node", node });
  app.panels.show("inspector");
  const button = document.querySelector(`[data-endpoint="${node}"]`);
  if (button instanceof HTMLElement && document.activeElement?.matches("[data-endpoint]"))
    button.focus({ preventScroll: true });
}

/**
 * @param {App} app
 * @param {number} node
 * @param {"deliver"|"drop"|"duplicate"|"delay"|"timer"} what
 */
function takeNext(app, node, what) {
  const items = inboxes(app).get(node) ?? [];
  const item = items.find(({ type }) => type === (what === "timer" ? "timer" : "message"));
  if (!item) app.toast(app.t(what === "timer" ? "toast.noTimer" : "toast.noMessage"));
  else if (item.type !== "message" || what === "deliver") takeItem(app, item);
  else if (what === "delay") app.run.act({ type: "delay", message: item.id, byMs: DELAY_MS });
  else app.run.act({ type: what === "duplicate" ? "duplicate" : "drop", message: item.id });
}

/** @param {App} app */
function nextBranch(app) {
  const { branch, branches, index } = app.run.frame.cursor;
  if (branches < 2) {
    app.toast(app.t("toast.oneBranch"));
    return;
  }
  const ids = app.run.playground.branches().map((/** @type {{id: number}} */ { id }) => id);
  app.playback.seek(ids[(ids.indexOf(branch) + 1) % ids.length], index);
}
