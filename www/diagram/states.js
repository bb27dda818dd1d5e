// The state at events, such as a vector clock, where a figure puts one on its lanes.

import { callCoreAsync } from "../core/engine.js";

/** @typedef {{moment: number, node: number, text: string}} State */

/** The steps around the present one whose states are shown. */
const STEPS = 512;

/** @param {import("../../src/page/types.js").LaneEvent[]} events @param {number} first the moment of the first @returns {State[]} */
const statesOf = (events, first) =>
  events.flatMap(({ marks }, place) =>
    marks.flatMap(({ kind, node, numbers, cell }) => {
      const text = kind === "vector" ? `[${numbers.join(", ")}]` : kind === "stamp" ? cell.text : "";
      return text && first + place > 0 ? { moment: first + place, node, text } : [];
    }),
  );

/**
 * @param {import("../run/run-page.js").RunPage} page
 * @param {() => void} changed called when the core has answered
 * @returns {() => State[]}
 */
export function followStates(page, changed) {
  const { run } = page;
  const fresh = () => ({ branch: run.frame?.cursor.branch, step: "", first: 0, count: 0, states: statesOf([], 0) });
  let known = fresh();
  page.on(["open", "language"], () => (known = fresh()));

  function read() {
    const { first, known: kept, events } = run.playground.lanes(STEPS, known.first, known.count);
    const former = known.states.filter(({ moment }) => moment >= first && moment < first + kept);
    Object.assign(known, {
      first,
      count: kept + events.length,
      states: [...former, ...statesOf(events, first + kept)],
    });
  }

  return () => {
    const { cursor, figure } = run.frame;
    if (figure?.arrangement !== "lanes") return [];
    if (known.branch !== cursor.branch) known = fresh();
    const step = `${cursor.index} ${cursor.length}`;
    if (step !== known.step) {
      known.step = step;
      callCoreAsync(read).then(changed, (error) => page.reportNotFetched(error));
    }
    return known.states;
  };
}
