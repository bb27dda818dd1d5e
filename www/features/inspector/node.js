// The inspector's view of a node: its durable and volatile state, its timers and clock, and the actions on it.

import { endpointId } from "../../run/names.js";
import { button, details, heading, options, quiet, withValue } from "../../ui/components.js";
import { html, keyed } from "../../ui/html.js";
import { plain } from "../../core/names.js";
import { takesNode } from "../../run/operations.js";
import { actionButton, buttonGroup, factTable } from "./facts.js";
import { logTable } from "./logs.js";
import { lastAction } from "./overview.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../core/types.js").LogView} LogView */

const FAULTS = ["crash", "restart", "pause", "resume", "lose-disk", "hold-disk", "sync-disk"];
/** Clock rates that are worth trying, in per mille of true time. */
const RATES = [500, 800, 900, 1000, 1100, 1200, 2000];
const CLOCK_JUMP_MS = 50;

/** @param {App} app @param {number} node */
export function nodeView(app, node) {
  const { frame, descriptor, playground } = app.run;
  const { name, status, diskHeld } = frame.nodes[node];
  const inspection = app.withNames(playground.inspect(node, true));
  if (!inspection) return null;
  const { now, before } = inspection;
  const logs = (/** @type {boolean} */ isDurable) =>
    now.logs
      .filter((/** @type {LogView} */ log) => log.durable === isDurable)
      .map((/** @type {LogView} */ log) => [
        now.logs.length > 1 && log.cells.length > 0 && quiet(log.title),
        logTable(
          app,
          log,
          before?.logs.find((/** @type {LogView} */ { title }) => title === log.title),
        ),
      ]);
  const fields = (/** @type {"durable" | "volatile" | "data"} */ part) =>
    factTable(app, now[part], before?.[part] ?? null, app.t(`inspector.${part}`));
  const period = before && before.period !== now.period ? `${before.period} → ${now.period}` : now.period;
  const faults = [
    FAULTS.map((type) => actionButton(app, { type, node }, app.t(`action.${type}`), app.t(`action.${type}.hint`))),
    actionButton(app, { type: "partition", side: [node] }, app.t("node.isolate"), app.t("partition.how")),
  ];
  // The tab shows the name. Actions come first, since on a phone the rest needs scrolling.
  return html`
    <div class="who">
      <h2 class="unseen">${name}</h2>
      <span class="role shape-${now.shape}">${(frame.figure?.isDeclared && status !== "down" && frame.figure.tiles[node]?.status[0]) || now.role}</span>
      ${frame.figure.names[node] && html`<code>${endpointId(app.run, node)}</code>`}
      ${status === "paused" && html`<span class="role status">${app.t("node.paused")}</span>`}
      ${diskHeld && html`<span class="role status">${app.t("inspector.diskHeld")}</span>`}
      ${descriptor.period && html`<span class="quiet">${descriptor.period} ${period}</span>`}
    </div>
    ${buttonGroup(app.t("inspector.actions"), faults)}
    ${descriptor.commands.length > 0 && commands(app, node)}
    ${heading(app.t("inspector.durable"), app.t("inspector.durableHint"))}
    ${fields("durable")}${logs(true)}
    ${heading(app.t("inspector.volatile"), app.t("inspector.volatileHint"))}
    ${status === "down" && now.volatile.length === 0 ? quiet(app.t("inspector.forgotten")) : fields("volatile")}
    ${logs(false)}
    ${now.data.length + (before?.data.length ?? 0) > 0 && [heading(app.t("inspector.data")), fields("data")]}
    ${sourceValues(app, node, now)}
    ${lastAction(app)}
    ${heading(app.t("inspector.timers"))}
    ${timers(app, node)}${clock(app, node)}`;
}

/**
 * Shows a node's raw field values where the displayed wording differs from them, because source code and `expect` use
 * the raw values.
 * @param {App} app @param {number} node @param {import("../../../crates/web/types/types.js").NodeView} worded
 */
function sourceValues(app, node, worded) {
  const exact = app.run.playground.inspect(node)?.now ?? worded;
  const [fields, shown] = [exact, worded].map(({ durable, volatile }) => [...durable, ...volatile]);
  const title = app.t("inspector.source");
  const differs = fields.some(({ value }, place) => value !== shown[place].value);
  return differs && details(title, factTable(app, fields, null, title), { look: "source-values" });
}

/** @param {App} app @param {number} node */
function timers(app, node) {
  const { nodes, cursor } = app.run.frame;
  const rows = app.run.descriptor.timers.map(({ name, text }, timer) => {
    const state = nodes[node].timers.find((running) => running.timer === timer);
    const span = state?.spanMs ?? 0;
    const left = state?.dueMs == null ? null : Math.max(0, Math.round(state.dueMs - cursor.nowMs));
    const words =
      left === null
        ? app.t(state ? "inspector.timerStands" : "inspector.timerOff")
        : app.t("inspector.timerLeft", { left, span });
    const width = `width: ${Math.min(100, (100 * (left ?? 0)) / Math.max(1, span))}%`;
    return html`
      <li>
        <span class="timer-name" title=${text}>${name}</span>
        <span class="timer-left">${words}</span>
        ${left !== null && html`<span class="timer-bar" aria-hidden="true"><span .style=${width}></span></span>`}
        ${actionButton(app, { type: "fire", node, timer }, app.t("action.fire"), app.t("action.fire.hint"))}
      </li>`;
  });
  return buttonGroup(app.t("inspector.timers"), html`<ul class="timers">${rows}</ul>`);
}

/** An operator's commands to a node, each with the node that it is about. @param {App} app @param {number} node */
function commands(app, node) {
  const { frame, descriptor } = app.run;
  // The node itself comes last: few commands are about it.
  const targets = [...[...frame.nodes.keys()].filter((index) => index !== node), node];
  const [first] = targets;
  const reasons = descriptor.commands.map((_, command) => {
    const refusal = (/** @type {number} */ argument) => app.run.refusal({ type: "command", node, command, argument });
    return takesNode(app.run, command) && targets.some((target) => refusal(target) === null) ? null : refusal(first);
  });
  const rows = descriptor.commands.map(({ name, text }, command) => {
    const send = (/** @type {Event} */ { currentTarget }) => {
      const select = /** @type {Element} */ (currentTarget).parentElement?.querySelector("select");
      app.run.act({ type: "command", node, command, argument: Number(select?.value ?? first) });
    };
    const target = html`
      <select aria-label=${app.t("inspector.commandTarget", { name: plain(name, descriptor) })}>
        ${targets.map((index) => html`<option value=${index}>${frame.nodes[index].name}</option>`)}
      </select>`;
    return html`
      <span class="operator">
        ${button(plain(name, descriptor), send, { title: text, reason: reasons[command] })}${takesNode(app.run, command) && keyed(node, target)}
      </span>`;
  });
  // The commands are collapsed while none of them is possible.
  const title = app.t("inspector.commands");
  return details(title, buttonGroup(title, rows), { look: "commands", open: reasons.some((reason) => !reason) });
}

/** @param {App} app @param {number} node */
function clock(app, node) {
  const { clockMs, clockRate } = app.run.frame.nodes[node];
  const ahead = Math.round(clockMs - app.run.frame.cursor.nowMs);
  const offset =
    ahead !== 0 && ` (${app.t(ahead > 0 ? "inspector.clockAhead" : "inspector.clockBehind", { ms: Math.abs(ahead) })})`;
  const rates = [...new Set([...RATES, clockRate])]
    .sort((one, other) => one - other)
    .map((value) => ({ value, words: `× ${value / 1000}` }));
  const setRate = withValue((rate) => app.run.act({ type: "clock-rate", node, permille: Number(rate) }));
  return details(
    html`${app.t("inspector.clock")}<span class="quiet"> ${clockMs} ms${offset}${clockRate !== 1000 && ` · × ${clockRate / 1000}`}</span>`,
    buttonGroup(
      app.t("inspector.clock"),
      html`<label class="inline">${app.t("inspector.clockRate")} <select @change=${setRate}>${options(rates, clockRate)}</select></label>`,
      actionButton(
        app,
        { type: "clock-jump", node, aheadMs: CLOCK_JUMP_MS },
        app.t("action.clock-jump", { ms: CLOCK_JUMP_MS }),
      ),
    ),
    { look: "clock" },
  );
}
