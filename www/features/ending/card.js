// The closing card of a narrated run.

import { pick } from "../../i18n/i18n.js";
import { answerAddress } from "../../ui/answer-address.js";
import { button, icon } from "../../ui/components.js";
import { html } from "../../ui/html.js";

/**
 * @param {import("../../run/app.js").App} app
 * @param {{card?: import("./ending.js").Card, play?: string, close: () => void}} content `play` is the run for free play
 */
export function endingCard(app, { card, play, close }) {
  const { about } = app.run;
  const address = card && answerAddress(card.answer, app.language);
  const say = (/** @type {import("../../core/types.js").Words | undefined} */ words) => pick(app.language, words);
  const open = (/** @type {string} */ id) => () => app.run.openScenario(id).catch((error) => app.reportError(error));
  const { remedy, advice } = card ?? {};
  const watch = [icon("play"), app.t("ending.watch")];
  return html`
    <div class="ending-text ${card ? "" : "unanswered"}" tabindex="0">
      <p class="ending-question">${card ? say(card.question) : app.t("ending.shows")}</p>
      <h2>${card ? say(card.lead) : app.words(about.title)}</h2>
      <p class=${card ? "ending-detail" : ""}>${card ? say(card.rest) : app.words(about.about)}</p>
      ${advice && html`<p class="ending-remedy"><b>${app.t("ending.remedy")}</b> ${say(advice.lead)} <span>${say(advice.rest)}</span></p>`}
      ${card?.role === "remedy" && html`<p class="ending-remedy"><b>${app.t("ending.isRemedy")}</b></p>`}
    </div>
    <div class="ending-actions">
      ${remedy && button(watch, open(remedy), { look: "primary with-icon" })}
      ${play && button(app.t("run.play"), open(play), { look: remedy ? "edge" : "primary" })}
      ${address && html`<a href=${address}>${app.t("ending.read")}</a>`}
    </div>
    ${button(icon("cross"), close, { look: "plain square ending-close", label: app.t("toast.close") })}`;
}
