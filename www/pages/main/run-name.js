// The name of the open run, above the stage: the protocol and the run's name, which opens the chooser.

import { fill, h, icon } from "../../lib/dom.js";
import { whenOpened } from "../../ui/overlay-loader.js";

/**
 * @param {HTMLElement} host
 * @param {import("../../run/app.js").App} app
 * @param {(error: import("../../core/types.js").CoreError) => void} onTrouble
 */
export function createName(host, app, onTrouble) {
  const protocol = h("span", { class: "crumb-protocol" });
  const title = h("span", { class: "crumb-title" });
  const asks = h("span", { class: "unseen" });
  const chooser = h(
    "button",
    { type: "button", class: "chooser", "aria-haspopup": "dialog" },
    asks,
    protocol,
    " · ",
    title,
    icon("down", 14),
  );
  chooser.addEventListener("click", () => whenOpened(app, ({ openChooser }) => openChooser(app, chooser, onTrouble)));
  const undo = h("button", { type: "button", class: "plain with-icon undo", hidden: true });
  undo.addEventListener("click", () => void app.deeds.undo());
  fill(host, chooser, undo);
  const showUndo = () => {
    undo.hidden = app.deeds.count === 0;
  };
  const relabel = () => {
    fill(undo, icon("restart", 14), app.t("deed.undo"));
    undo.title = app.t("deed.undoHint");
    showUndo();
    if (!app.sheet) return;
    const name = app.words(app.lessonTitle ?? app.about.title) || app.t("header.unnamed", { nodes: app.about.nodes });
    protocol.textContent = app.sheet.title;
    title.textContent = name;
    asks.textContent = `${app.t("header.choose")}: `;
    chooser.title = name;
    document.title = `${name} · ${app.sheet.title} · Consensus Playground`;
  };
  for (const event of ["open", "language", "title"]) app.on(event, relabel);
  app.on("deed", showUndo);
}
