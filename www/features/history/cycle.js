// A dependency cycle. The core has drawn it; this translates its texts.

import { h } from "../../lib/dom.js";
import { guard } from "../../ui/html.js";

/** @param {import("../../run/app.js").App} app @param {import("./checker.js").Cycle} cycle */
export const drawCycle = (app, cycle) =>
  guard([cycle, app.language, app.translator], () => {
    const root = h("div");
    // The core escapes all text of the history.
    root.innerHTML = cycle.markup;
    for (const text of root.querySelectorAll("[data-say]")) text.textContent = app.say(text.textContent ?? "");
    return root.firstElementChild;
  });
