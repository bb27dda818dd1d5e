// The diagram of a run that the core simulates.

import { Diagram } from "./diagram.js";
import { MessageLabels } from "./message-labels.js";
import { followStamps } from "./stamps.js";

/**
 * @param {HTMLElement} host
 * @param {import("../run/run-page.js").RunPage} page
 * @returns {Diagram}
 */
export function createRunDiagram(host, page) {
  const { run, playback, lesson, panels } = page;
  const labels = new MessageLabels(page, () => diagram.update());
  /** @type {Diagram} */
  const diagram = new Diagram(host, page, {
    run,
    records: () => run.playground,
    nowMs: () => playback.viewMs,
    revealedUntil: () => lesson.revealedUntil,
    snapshotCut: () => (run.hasSource ? [...run.playground.snapshotCut()] : []),
    stamps: followStamps(page, () => diagram.update()),
    overlay: () => panels?.overlay ?? null,
    label: (message) => labels.of(message),
    named: (ids) => run.named(ids),
    select: (selection) => run.select(selection),
    seek: (branch, index) => playback.seek(branch, index),
    step: (direction) => playback.step(direction),
  });
  return diagram;
}
