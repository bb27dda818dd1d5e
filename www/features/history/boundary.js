// The Consistency panel's answer: the strongest models that hold and the weakest that fail. Models are only partially
// ordered, so each side may have several.

import { reasonWords } from "../../i18n/reasons.js";
import { icon } from "../../ui/components.js";
import { html } from "../../ui/html.js";
import { SIGNS } from "./map.js";
import { capital, nameOf } from "./verdicts.js";

/**
 * @param {import("../../run/app.js").App} app
 * @param {import("./verdicts.js").Verdicts} verdicts at least one of which is decided
 * @param {boolean} isChecking true while some verdicts may be those of the step before
 */
export function boundaryView(app, verdicts, isChecking) {
  const { strongest, weakest, undecided } = verdicts;
  const why = verdicts.of(weakest[0])?.why;
  /** @param {"holds" | "violated" | "gave-up"} state @param {string[]} ids */
  const row = (state, ids) => html`
    <p class=${ids.length > 0 ? state : "empty"}>
      ${icon(ids.length > 0 ? SIGNS[state] : "minus", 18)}<small>${app.t(`consistency.boundary.${state}`)}</small>
      <b>${capital(ids.map((id) => nameOf(app, id)).join(app.t("page.and"))) || app.t("consistency.boundary.none")}</b>
    </p>`;
  return html`
    <div class="verdict-line boundary" role="status" aria-busy=${isChecking}>
      ${row("holds", strongest)}${row("violated", weakest)}
      ${why && html`<div>${reasonWords(app, why)}</div>`}
      ${undecided.length > 0 && row("gave-up", undecided)}
    </div>`;
}
