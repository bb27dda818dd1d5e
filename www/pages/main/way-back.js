// The header of a playground that a figure has opened: the way back to that figure, and the way on to free play.

import { fill, h, icon } from "../../lib/dom.js";
import { leftFigure } from "../../lib/left-figure.js";
import { EMBED, openerName } from "../../lib/opener.js";
import { answerAddress } from "../../ui/answer-address.js";
import { isFreePlay, openFreePlay } from "./free-play.js";

/** @param {import("../../run/app.js").App} app */
export function addWayBack(app) {
  const name = openerName();
  const header = document.getElementById("header");
  if (!name || !header) return;
  const [, answer] = name.split("/");
  if (answer) app.setAskedAnswer(answer);
  const figure = leftFigure(name);
  const back =
    name === EMBED
      ? h("button", { type: "button", class: "plain with-icon way-back", onclick: leaveTab })
      : h("a", { class: "way-back", href: figure });
  const play = h("button", { type: "button", class: "plain", onclick: () => void openFreePlay(app) });
  const show = () => {
    const words = app.t(`header.back.${answer ? "answer" : name}`);
    if (answer) back.setAttribute("href", answerAddress(answer, app.language));
    fill(
      back,
      icon("step-back", 15),
      h("span", { class: "wide-only" }, words),
      h("span", { class: "narrow-only" }, app.t("header.back")),
    );
    back.ariaLabel = words;
    play.textContent = app.t("run.play");
    play.hidden = isFreePlay(app);
  };
  show();
  app.on(["open", "language"], show);
  header.querySelector(".header-end")?.prepend(play);
  // In a tab that the user has opened for the link, the figure's own tab is the way back.
  if (!answer && !figure && name !== EMBED) return;
  header.querySelector("h1")?.classList.add("unseen");
  header.prepend(back);
}

/** Shows the tab of the embed's page again. A browser without tabs, as in a chat app, has that page in its history. */
function leaveTab() {
  close();
  if (!closed) history.back();
}
