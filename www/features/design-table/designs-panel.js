// The panel with the table of designs. A worker searches the cells.

import { RequestWorker } from "../../core/search/request-worker.js";
import { isNarrow } from "../../lib/narrow.js";
import { DesignCard } from "./card.js";

/**
 * The length of one slice of the worker's search. It is short, because a click on a cell has to wait for the current
 * slice.
 */
const SLICE_MS = 50;

/** @param {HTMLElement} host @param {import("../../run/app.js").App} app */
export function create(host, app) {
  /** @param {string} text */
  async function open(text) {
    const { frame, isModified } = app.run;
    // On a narrow page the panel covers the run.
    if (isNarrow()) app.panels.show("");
    await app.run.openText(text, { isModified: false, replaces: frame.figure.isCell && !isModified });
  }

  host.classList.add("design-table");
  /** @returns {RequestWorker<import("./source.js").Answers>} */
  const newSearcher = () => new RequestWorker("table");
  const card = new DesignCard(host, app, { newSearcher, sliceMs: SLICE_MS, open, isChanged: () => app.run.isModified });
  let isStale = true;

  function update() {
    if (!app.run.frame.figure.hasTable) return;
    if (isStale) app.guard(() => card.start(app.run.playground.text()));
    else card.update();
    isStale = false;
  }

  app.on("open", () => {
    isStale = true;
    if (!app.run.frame.figure.hasTable) card.source.end();
    else if (app.panels.current === "designs") update();
  });
  // `undo` follows each of the user's actions, which may have switched a rule.
  app.on("undo", () => (isStale = true));
  // After a lost connection, opening the panel tries again.
  app.on("panel", () => (isStale ||= Boolean(card.source.error)));
  app.on("language", () => card.update());
  return { update };
}
