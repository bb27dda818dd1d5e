// Reads the timestamps, such as vector clocks, that a space-time figure shows at its events.

import { callCoreAsync } from "../core/engine.js";

/** @import { Stamp } from "../drawing/layouts/diagram/types.js" */

/** The number of steps around the current one whose timestamps are shown. */
const STEPS = 512;

/** @param {import("../../crates/web/types/types.js").LaneEvent[]} events @param {number} first the step of the first event @returns {Stamp[]} */
const stampsOf = (events, first) =>
  events.flatMap(({ marks }, index) =>
    marks.flatMap(({ kind, node, numbers, cell }) => {
      const text = kind === "vector" ? `[${numbers.join(", ")}]` : kind === "stamp" ? cell.text : "";
      return text && first + index > 0 ? { step: first + index, node, text } : [];
    }),
  );

/**
 * @param {import("../run/run-page.js").RunPage} page
 * @param {() => void} changed called when the core has answered
 * @returns {() => Stamp[]}
 */
export function followStamps(page, changed) {
  const { run } = page;
  const fresh = () => ({ branch: run.frame?.cursor.branch, key: "", first: 0, count: 0, stamps: stampsOf([], 0) });
  let known = fresh();
  page.on(["open", "language"], () => (known = fresh()));

  function read() {
    const { first, known: kept, events } = run.page.withNames(run.playground.lanes(STEPS, known.first, known.count));
    const former = known.stamps.filter(({ step }) => step >= first && step < first + kept);
    Object.assign(known, {
      first,
      count: kept + events.length,
      stamps: [...former, ...stampsOf(events, first + kept)],
    });
  }

  return () => {
    const { cursor, figure } = run.frame;
    if (figure?.arrangement !== "lanes") return [];
    if (known.branch !== cursor.branch) known = fresh();
    const key = `${cursor.index} ${cursor.length}`;
    if (key !== known.key) {
      known.key = key;
      callCoreAsync(read).then(changed, (error) => page.reportNotFetched(error));
    }
    return known.stamps;
  };
}
