// The present moment of a playground as plain data: everything that draws uses only this copy.

/**
 * @param {import("./types.js").Playground} playground
 * @returns {import("./types.js").Frame}
 */
export function frameOf(playground) {
  return {
    cursor: playground.cursor(),
    nodes: playground.nodes(),
    figure: playground.picture(),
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
