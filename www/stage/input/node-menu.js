// The menu of a node: the common actions that are possible now, and an entry that opens the remaining ones.

import { fetchMore, isMoreThere } from "../../core/engine.js";
import { isCoreError, whyOf } from "../../core/errors.js";
import { h, icon } from "../../lib/dom.js";
import { takesNode } from "../../run/operations.js";
import { menuItem, note, openMenu } from "../../ui/popover.js";
import { actionRow } from "./menus.js";
import { actBothWays, memberRows } from "./site-menus.js";
import { typingRows } from "./text-fields.js";

/**
 * @import { Action } from "../../core/types.js"
 * @import { RunPage } from "../../run/run-page.js"
 * @import { Anchor, MenuItem, MenuRow } from "../../ui/popover.js"
 */

const TRUE_RATE = 1000;
const RATE_MAX = 10_000;

/** @type {(rows: MenuRow[]) => MenuRow[]} */
const possible = (rows) => rows.filter(({ reason }) => typeof reason !== "string");

/** @type {(heading: string, items: MenuItem[]) => MenuItem[]} */
const section = (heading, items) => (items.length > 0 ? [{ heading }, ...items] : []);

/**
 * @param {RunPage} app
 * @param {number} node
 * @param {Anchor} anchor
 */
export function openNodeMenu(app, node, anchor) {
  const { run } = app;
  const isByzantine = run.playground.can({ type: "corrupt", node })?.code === "nothing-to-do";
  if (isByzantine && !isMoreThere()) {
    fetchMore().then(() => openNodeMenu(app, node, anchor), app.fail);
    return;
  }
  const title = app.t("node.menu", { name: run.frame.nodes[node].name });
  const openRest = () => openMenu(anchor, { title }, otherItems(app, node, isByzantine));
  openMenu(anchor, { title }, [
    ...typingRows(app, node),
    ...(isByzantine ? section(app.t("node.lies"), forgeries(app, node)) : []),
    ...faultRows(app, node),
    // In a manual run, firing a timer is an ordinary step.
    ...(run.byHand ? timerRows(app, node) : []),
    ...memberRows(app, node, anchor),
    ...moreRows(app, openRest),
  ]);
}

/** @param {RunPage} app @param {() => unknown} openRest @returns {MenuRow[]} */
function moreRows(app, openRest) {
  // The inspector would replace the Steps panel, and so end the insertion of steps.
  const panels = app.run.editor ? null : app.panels;
  if (panels?.current === "inspector") return [];
  return [{ label: app.t("node.more"), icon: "more", run: panels ? () => panels.show("inspector") : openRest }];
}

/** @param {RunPage} app @param {number} node */
function faultRows(app, node) {
  /** @type {(type: string, label: string, iconName: string) => MenuRow} */
  const row = (type, label, iconName) => actionRow(app, label, iconName, { type, node });
  return possible([
    row("crash", app.t("node.crash"), "cross"),
    row("restart", app.t("node.restart"), "restart"),
    row("pause", app.t("node.pause"), "pause"),
    row("resume", app.t("node.resume"), "play"),
    row("lose-disk", app.t("node.loseDisk"), "warning"),
    row("sync-disk", app.t("node.syncDisk"), "disk"),
    networkRow(app, node),
    row("corrupt", app.t("node.corrupt"), "warning"),
  ]);
}

/** @param {RunPage} app @param {number} node @returns {MenuRow} */
function networkRow(app, node) {
  const { cuts } = app.run.frame;
  const isCutOff = (/** @type {number} */ one) =>
    cuts[one]?.length > 0 &&
    cuts.every((unreached, other) => other === one || (unreached.includes(one) && cuts[one].includes(other)));
  if (!isCutOff(node)) return actionRow(app, app.t("node.isolate"), "cut", { type: "partition", side: [node] });
  // Other nodes that are cut off stay so, unless there is nobody else to reconnect to.
  const peers = cuts[node].filter((other) => !isCutOff(other));
  const run = () => actBothWays(app, "heal", [node], peers.some((peer) => peer in cuts) ? peers : cuts[node]);
  return { label: app.t("node.reconnect"), icon: "link", run };
}

/** @param {RunPage} app @param {number} node */
function timerRows(app, node) {
  const rows = app.run.frame.nodes[node].timers.map(({ name, timer, dueMs }) => ({
    ...actionRow(app, app.t("node.fire", { timer: name }), "timer", { type: "fire", node, timer }),
    hint:
      dueMs === null || app.run.byHand
        ? undefined
        : app.t("timer.due", { ms: Math.max(0, Math.round(dueMs - app.playback.viewMs)) }),
  }));
  return possible(rows);
}

/** The possible actions that the short menu leaves out. @param {RunPage} app @param {number} node @param {boolean} isByzantine */
function otherItems(app, node, isByzantine) {
  const { clockRate } = app.run.frame.nodes[node];
  /** @type {(label: string, permille: number) => MenuRow[]} */
  const rate = (label, permille) =>
    permille === clockRate ? [] : possible([actionRow(app, label, "clock", { type: "clock-rate", node, permille })]);
  return [
    ...possible([actionRow(app, app.t("node.holdDisk"), "disk", { type: "hold-disk", node })]),
    ...section(app.t("node.timers"), app.run.byHand ? [] : timerRows(app, node)),
    ...section(app.t("node.clock", { rate: clockRate / TRUE_RATE }), [
      ...rate(app.t("node.faster"), Math.min(RATE_MAX, clockRate * 2)),
      ...rate(app.t("node.slower"), Math.max(1, Math.round(clockRate / 2))),
      ...rate(app.t("node.trueClock"), TRUE_RATE),
    ]),
    ...section(app.t("node.commands"), isByzantine ? [] : commands(app, node)),
  ];
}

/** The protocol's commands. @param {RunPage} app @param {number} node @returns {MenuItem[]} */
function commands(app, node) {
  const { descriptor } = app.run;
  return descriptor.commands.flatMap(({ name, text }, command) => {
    const label = descriptor.names?.[name] ?? name;
    const action = { type: "command", node, command };
    if (takesNode(app.run, command)) return targetRows(app, label, text, action);
    return possible([actionRow(app, label, "command", { ...action, argument: node })]);
  });
}

/** The messages that a Byzantine node can forge. @param {RunPage} app @param {number} node @returns {MenuItem[]} */
function forgeries(app, node) {
  try {
    const claims = (app.run.playground.lies(node) ?? "").split("\n").filter(Boolean);
    const rows = claims.flatMap((claim) => targetRows(app, claim, "", { type: "lie", node, claim }));
    return rows.length > 0 ? rows : [{ content: note(app.t("node.noLies")) }];
  } catch (error) {
    if (!isCoreError(error)) throw error;
    return [{ content: note(whyOf(app, error)) }];
  }
}

/**
 * A row with a button for each node at which an action can be aimed; none if there is no such node.
 * @param {RunPage} app
 * @param {string} label
 * @param {string} about
 * @param {Action} base the action without that node
 * @returns {MenuItem[]}
 */
function targetRows(app, label, about, base) {
  const targets = app.run.frame.nodes.flatMap(({ name }, argument) => {
    const action = { ...base, argument };
    if (app.run.refusal(action) !== null) return [];
    const item = menuItem({ run: () => app.run.act(action) });
    return h("button", { ...item, class: "target", "aria-label": `${label} ${name}` }, name);
  });
  if (targets.length === 0) return [];
  const content = h(
    "div",
    { class: "command", role: "presentation" },
    h("div", { class: "command-words" }, icon("command"), h("span", null, label, h("small", null, about))),
    h("div", { class: "targets", role: "presentation" }, targets),
  );
  return [{ content }];
}
