// The successors of the present state, to walk through by hand: each possible action with the state that it leads to,
// the step before, and the impossible actions with their reasons.

import { h } from "../../lib/dom.js";
import { MESSAGE, MESSAGE_STRIDE } from "../../core/types.js";
import { endpointName } from "../../run/names.js";
import { button, details, heading, quiet } from "../../ui/components.js";
import { guard, html, render, repeat } from "../../ui/html.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../core/types.js").Action} Action */
/** @typedef {import("../../../crates/web/types/types.js").After} After */
/** @typedef {{key: string, label: string, action: Action}} Candidate */

const MESSAGES_MAX = 40;
/** The number of digits of a state's fingerprint that are shown, enough to tell neighbouring states apart. */
const DIGITS = 4;

/** @param {App} app */
export function createSuccessors(app) {
  const root = h("section", { class: "explore-around" });
  return {
    root,
    update() {
      if (app.playback.playing)
        return render([heading(app.t("explore.around")), quiet(app.t("explore.aroundPlaying"))], root);
      // Trying every action is slow, so redraw only when the state, language or step has changed.
      const state = [app.run.playground.fingerprint(), app.language, app.run.frame.cursor.index];
      render(
        guard(state, () => graph(app)),
        root,
      );
    },
  };
}

/** @param {App} app */
function graph(app) {
  const { cursor, last } = app.run.frame;
  const all = candidates(app).map((candidate) => ({ ...candidate, reason: app.run.refusal(candidate.action) }));
  const possible = all
    .filter(({ reason }) => reason === null)
    .map((one) => ({ ...one, after: outcome(app, one.action) }));
  const refused = all
    .filter(({ reason }) => reason !== null)
    .map(
      ({ label, reason }) =>
        html`<li>${button(label, () => {}, { disabled: true })}<span class="quiet">${reason}</span></li>`,
    );
  const states = new Set(possible.map(({ after }) => after.state));
  const back = button(app.t("explore.before", { action: app.withNames(last.text) }), () => app.playback.step(-1));
  return html`
    ${heading(app.t("explore.around"), app.t("explore.aroundHint", { actions: possible.length, states: states.size }))}
    ${cursor.index > 0 && html`<p class="graph-before">${back}</p>`}
    ${quiet(app.t("explore.digits"))}
    <p class="graph-now"><span class="graph-node is-now"></span>${app.t("explore.now", { index: cursor.index })}</p>
    <ul class="graph" aria-label=${app.t("explore.possible")}>
      ${repeat(
        possible,
        ({ key }) => key,
        ({ action, after }) => edge(app, action, after),
      )}
    </ul>
    ${refused.length > 0 && details(app.t("explore.impossible", { count: refused.length }), html`<ul class="graph">${refused}</ul>`)}`;
}

/** @param {App} app @param {Action} action @param {After} after */
function edge(app, action, { text, same, sent, state, violated }) {
  const facts = [same && app.t("explore.sameState"), sent > 0 && app.t("explore.sends", { count: sent })].filter(
    Boolean,
  );
  return html`
    <li>
      ${button(text, () => app.run.act(action))}
      <span class="graph-node${same ? " is-now" : ""}" title=${app.t("explore.stateNumber")}>
        ${!same && state.slice(0, DIGITS)}
      </span>
      ${facts.length > 0 && html`<span class="quiet">${facts.join(" · ")}</span>`}
      ${violated.length > 0 && html`<span class="bad">${app.t("explore.breaks", { what: app.run.named(violated) })}</span>`}
    </li>`;
}

/**
 * @param {App} app
 * @param {Action} action
 * @returns {After}
 */
function outcome(app, { type, message, node, client, side, timer, command, operation }) {
  return app.run.playground.after(type, message ?? node ?? client ?? side?.[0] ?? 0, timer ?? command ?? 0, operation);
}

/**
 * The candidate actions, possible or not.
 * @param {App} app
 * @returns {Candidate[]}
 */
function candidates(app) {
  const { nodes, clients, messages, cuts } = app.run.frame;
  /** @type {Candidate[]} */
  const all = [];
  /** @param {Action} action @param {string} template its line, as the core's tables have it @param {string[]} values */
  const add = (action, template, ...values) => {
    const english = template.replace(/\{(\d)\}/g, (_, index) => values[index]);
    const label = app.translated({ english, template, values: values.map((value) => ({ english: value })) });
    all.push({ action, label, key: Object.values(action).join("-") });
  };
  const end = Math.min(messages.length, MESSAGES_MAX * MESSAGE_STRIDE);
  for (let at = 0; at < end; at += MESSAGE_STRIDE) {
    const message = messages[at + MESSAGE.id];
    const [from, to] = [MESSAGE.from, MESSAGE.to].map((index) => endpointName(app.run, messages[at + index]));
    add({ type: "deliver", message }, "deliver {0}->{1}", from, to);
  }
  nodes.forEach(({ name }, node) => {
    app.run.descriptor.timers.forEach((timer, index) =>
      add({ type: "fire", node, timer: index }, "timeout {0} {1}", name, timer.name),
    );
    app.run.descriptor.commands.forEach((action, command) => {
      if (app.run.frame.figure?.commands[command] !== "action") return;
      add({ type: "command", node, command, argument: node }, "{0}: {1}", name, action.name);
    });
  });
  /** @type {{offers: string[]}} */
  const { offers } = app.run.playground.searchOptions();
  clients.forEach(({ name }, client) => {
    for (const operation of new Set(offers)) add({ type: "invoke", client, operation }, "{0}: {1}", name, operation);
    for (const type of ["retry", "give-up"]) add({ type, client }, `${type} {0}`, name);
  });
  // Faults come last.
  nodes.forEach(({ name }, node) => {
    for (const type of ["crash", "restart"]) add({ type, node }, `${type} {0}`, name);
    add({ type: "partition", side: [node] }, "isolate {0}", name);
  });
  for (let at = 0; at < end; at += MESSAGE_STRIDE) {
    const ends = [MESSAGE.from, MESSAGE.to].map((index) => endpointName(app.run, messages[at + index]));
    add({ type: "drop", message: messages[at + MESSAGE.id] }, "drop {0}->{1}", ...ends);
  }
  if (cuts.some((unreachable) => unreachable.length > 0)) add({ type: "heal-all" }, "heal");
  return all;
}
