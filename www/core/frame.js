// A frame: a plain-data copy of a run's state at the current step. All drawing code reads only this copy.

import { setNodeNames, withNames } from "./node-names.js";

/**
 * @param {import("./types.js").Playground} playground
 * @returns {import("./types.js").Frame}
 */
export function frameOf(playground) {
  const figure = playground.picture();
  setNodeNames(playground, figure.names);
  return {
    cursor: playground.cursor(),
    nodes: withNames(playground, playground.nodes()),
    figure: withNames(playground, figure),
    clients: playground.clients(),
    messages: playground.messages(),
    cuts: playground.cuts(),
    last: playground.last(),
    note: playground.note() ?? null,
    checks: playground.checks(),
    rules: playground.rules(),
    notableRulesOff: playground.notableRulesOff(),
    next: playground.next() ?? null,
  };
}
