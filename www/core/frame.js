// The present moment of a playground as plain data: everything that draws uses only this copy.

/**
 * @param {import("./types.js").Playground} playground
 * @returns {import("./types.js").Frame}
 */
export function frameOf(playground) {
  const [cursor, note] = [playground.cursor(), playground.note()];
  return {
    cursor,
    nodes: playground.nodes(),
    figure: playground.picture(),
    clients: playground.clients(),
    messages: playground.messages(),
    cuts: playground.cuts(),
    last: playground.last(),
    note: note ? { ...note, isPast: note.index < cursor.index } : null,
    checks: playground.checks(),
    rules: playground.rules(),
    notableRulesOff: playground.notableRulesOff(),
    next: playground.next() ?? null,
  };
}

/**
 * A note speaks of its own step. Afterwards it may be false, so it is shown as past. The first one often tells
 * what is to come, and is shown as the introduction.
 * @param {import("./types.js").Note | null} note
 * @param {{words: (words: import("./types.js").Words | null) => string, t: import("../locale/keys.js").Translate}} page
 */
export function noteWords(note, page) {
  const words = page.words(note);
  return words && note?.isPast ? page.t(note.index ? "sentence.past" : "sentence.opening", { words }) : words;
}
