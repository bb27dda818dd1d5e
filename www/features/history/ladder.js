// The list of consistency models, grouped into violated, satisfied and undecided. Each is a button that shows its
// evidence.

import { icon } from "../../ui/components.js";
import { html, repeat } from "../../ui/html.js";
import { SIGNS } from "./map.js";
import { nameOf, partsOf } from "./verdicts.js";

/** The groups, with the states of their verdicts. */
const GROUPS = /** @type {const} */ ([
  ["violated", ["violated"]],
  ["holds", ["holds"]],
  ["undecided", ["gave-up", "not-applicable"]],
  ["open", ["open"]],
]);

/**
 * @param {import("../../run/app.js").App} app
 * @param {import("./verdicts.js").Verdicts} verdicts
 * @param {string} selected
 * @param {(id: string) => void} choose
 */
export function ladder(app, verdicts, selected, choose) {
  // Each isolation level has two stronger variants. These are listed only at the boundary between the levels that hold
  // and those that are violated.
  const { strongest, weakest, broken } = verdicts;
  const isShown = (/** @type {string} */ id) =>
    !partsOf(id).order || [...strongest, ...weakest, broken, verdicts.ids[0]].includes(id);
  const rung = (/** @type {string} */ id) => {
    const state = verdicts.of(id)?.state ?? "open";
    const name = nameOf(app, id);
    return html`
      <button type="button" class="rung ${state}${strongest.includes(id) ? " strongest" : ""}" data-model=${id}
        aria-pressed=${String(id === selected)} aria-label="${name}: ${app.t(`consistency.state.${state}`)}"
        @click=${() => choose(id)}>${icon(SIGNS[state], 15)}${name}</button>`;
  };
  // One list, so that a button keeps the focus when its verdict moves it to another group.
  const rows = GROUPS.flatMap(([group, states]) => {
    const ids = states.flatMap((state) => verdicts.withState(state)).filter(isShown);
    const title = { key: group, view: html`<h3 class=${group}>${app.t(`history.group.${group}`)}</h3>` };
    return ids.length > 0 ? [title, ...ids.map((key) => ({ key, view: rung(key) }))] : [];
  });
  return html`
    <div class="ladder" role="group" aria-label=${app.t("history.ladder")}>
      ${repeat(
        rows,
        ({ key }) => key,
        ({ view }) => view,
      )}
    </div>`;
}
