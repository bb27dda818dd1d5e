// The parts of the main page that load together with the step captions: the caption's highlighted clause and the
// line below it, the screen reader's log, and the scrubber's marks.

import { fill, h } from "../../lib/dom.js";
import { addStyles } from "../../lib/workers.js";
import { captionNodes } from "../../ui/caption.js";
import { addRunMarks } from "../../ui/run-marks.js";

const LOG_LINES_MAX = 30;

/**
 * @param {HTMLElement} log an element with role="log"
 * @param {import("../../ui/scrubber.js").Scrubber} scrubber
 * @param {import("../../run/app.js").App} app
 * @returns {Promise<(content: import("../../run/caption.js").CaptionContent) => ReturnType<typeof captionNodes>>}
 */
export async function loadDetails(log, scrubber, app) {
  await addStyles("ui/caption.css");
  addRunMarks(app, scrubber);
  app.on(["open", "language"], () => fill(log));
  app.on("change", () => {
    // Speech cannot keep up with a fast run.
    if (app.playback.playing && app.playback.speed > 1) return;
    const text = app.run.frame.cursor.index > 0 && app.caption.narrator?.read().text;
    if (text && text !== log.lastChild?.textContent) log.append(h("p", null, text));
    if (log.childElementCount > LOG_LINES_MAX) log.firstChild?.remove();
  });
  return (content) => captionNodes(content, app.panels);
}
