// A log of events for screen readers: read out politely, and silent while the run is fast.

import { fill, h } from "../../lib/dom.js";

const LOG_LINES_MAX = 30;
const LOG_EVERY_MS = 900;
/** From this speed on nobody can listen along. */
const TOO_FAST = 2;

/**
 * @param {HTMLElement} host an element with role="log"
 * @param {import("../../run/app.js").App} app
 */
export function createEventLog(host, app) {
  let saidIndex = 0;
  let saidAt = 0;
  const say = () => {
    const { cursor } = app.run.frame;
    if (app.playback.playing && app.playback.speed >= TOO_FAST) {
      saidIndex = cursor.index;
      return;
    }
    if (cursor.index <= saidIndex) {
      saidIndex = cursor.index;
      return;
    }
    if (app.playback.playing && performance.now() - saidAt < LOG_EVERY_MS) return;
    saidAt = performance.now();
    const from = Math.max(saidIndex, cursor.index - 4);
    const lines = app.playback.playing ? [app.run.frame.last.text] : app.run.playground.transcript(from, cursor.index);
    saidIndex = cursor.index;
    for (const line of lines) host.append(h("p", null, line));
    while (host.childElementCount > LOG_LINES_MAX) host.firstElementChild?.remove();
  };
  app.on("open", () => {
    fill(host);
    saidIndex = app.run.frame.cursor.index;
  });
  app.on("change", say);
}
