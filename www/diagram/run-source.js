// The diagram of a run that the core simulates.

import { Diagram } from "./diagram.js";
import { MessageLabels } from "./message-labels.js";
import { followStates } from "./states.js";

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
    states: followStates(page, () => diagram.update()),
    overlay: () => panels?.overlay ?? null,
    label: (line) => labels.of(line),
    named: (ids) => run.named(ids),
    select: (selection) => run.select(selection),
    seek: (branch, index) => playback.seek(branch, index),
    step: (direction) => playback.step(direction),
  });
  return diagram;
}
