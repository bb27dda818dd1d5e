// The name of the open run, in the header: the protocol and the run's name, which opens the run's menu.

import { fill, h, icon } from "../../lib/dom.js";

/**
 * @param {HTMLElement} host
 * @param {import("../../run/app.js").App} app
 * @param {import("./overlays.js").Overlays} overlays
 * @param {import("../../stage/input/controls.js").StageControls} controls
 * @param {(error: import("../../core/types.js").CoreError) => void} onError
 */
export function createRunName(host, app, overlays, controls, onError) {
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
  chooser.addEventListener("click", () =>
    overlays.open(({ openRunMenu }) => openRunMenu(app, chooser, controls, onError)),
  );
  const undo = h("button", { type: "button", class: "plain with-icon undo", hidden: true });
  undo.addEventListener("click", () => void app.undo.pop());
  host.append(chooser, undo);
  const showUndo = () => {
    undo.hidden = app.undo.count === 0;
  };
  const relabel = () => {
    fill(undo, icon("restart", 14), app.t("userAction.undo"));
    undo.title = app.t("userAction.undoHint");
    showUndo();
    if (!app.run.descriptor) return;
    const name =
      app.words(app.lesson.title ?? app.run.about.title) || app.t("header.unnamed", { nodes: app.run.about.nodes });
    protocol.textContent = app.words(app.lesson.chapter) || app.run.descriptor.title;
    title.textContent = name;
    asks.textContent = `${app.t("header.run")}: `;
    chooser.title = name;
    document.title = `${name} · ${protocol.textContent} · Consensus Playground`;
  };
  app.on(["open", "language", "title"], relabel);
  app.on("undo", showUndo);
}
