// The prefix and the loop of a liveness counterexample, as two areas behind the lanes, and its colours.

/** The px between two names on a lane that scrolls. */
const NAMES_APART = 260;

/**
 * @param {import("./board.js").Board} board
 * @param {import("./record.js").Record} record
 * @param {number[]} us the places of its events
 */
export function addLoop(board, { first, loop }, us) {
  if (!loop) return;
  const { plot, em, small, layers } = board;
  const [start, end] = loop.map((step) => step - first);
  // A long run is shown in pages, and the loop may begin on another.
  const border = start < 0 ? plot.start + 4 : (us[start] ?? plot.end);
  const [near, far] = plot.isDown ? [plot.least + 4, plot.most - 4] : [plot.least + em, plot.most - 6];
  if (border > plot.start + 2 * em) {
    const rect = board.area([plot.start + 4, border - 5], [near, far]);
    layers.ground.push({ rect, radius: 12, fill: "soft", alpha: 0.09, about: "prefix" });
    const say = (/** @type {string} */ text) => {
      const width = board.width(text, 700);
      const corner = { x: rect.x + 8 + width / 2, y: rect.y + small };
      return width + 16 < rect.w && board.say(text, [corner], { colour: "soft", weight: 700 });
    };
    board.about(
      "prefix title",
      () => (!plot.isDown && say(board.t("lanes.prefixOnce"))) || say(board.t("lanes.prefix")),
    );
  }
  if (start >= us.length) return;
  const rect = board.area([border, plot.end], [near, far]);
  const isStuck = start === end;
  board.about("loop", () => {
    layers.ground.push(
      { rect, radius: 14, fill: "bad", alpha: 0.06 },
      { rect, radius: 14, stroke: "bad", width: isStuck ? 2 : 3.5, dash: isStuck ? [6, 6] : [] },
    );
    const arrow = (/** @type {number} */ part, /** @type {number} */ v, /** @type {number} */ direction) => {
      const points = [-8, 8].map((by) => board.point(border + part * (plot.end - border) + direction * by, v));
      layers.ground.push({ points, stroke: "bad", width: 3.5, hasTip: true });
    };
    if (!isStuck) {
      for (const part of [0.12, 0.88]) arrow(part, near, -1);
      arrow(0.5, far, 1);
    }
    const text = board.t(isStuck ? "lanes.stuck" : "lanes.loop");
    const x = Math.min(rect.x + rect.w / 2, board.layout.width - board.width(text, 700) / 2 - small);
    // Where the lanes run downwards, messages cross the upper border.
    const places = [...(plot.isDown ? [rect.y + rect.h - small / 2] : []), rect.y, rect.y + rect.h - small].map(
      (y) => ({ x, y }),
    );
    board.say(text, places, { fill: "bad", stroke: "bad", colour: "bg", weight: 700 });
  });
}

/** The heads of a long loop scroll out of sight, so their names repeat. @param {import("./board.js").Board} board */
export function addLaneNames(board) {
  const { plot, names, small } = board;
  if (plot.end - plot.start < 2 * NAMES_APART) return;
  for (let u = plot.start + NAMES_APART; u < plot.end; u += NAMES_APART)
    names.forEach((name, node) => {
      const points = [0, 1, -1, 2, -2, 3, -3].flatMap((by) =>
        board.beside(u + by * small, board.lane(node), 6, board.sizeOf(name, 700), -1),
      );
      board.say(name, points, { colour: "soft", weight: 700, yields: true });
    });
}

/**
 * A counterexample in colours, unless its protocol has its own. A message has the colour of the node that began its
 * causal chain; if one node began them all, that of its words. A change has the colour of the message that caused it.
 * @param {import("./record.js").Record} record
 * @returns {import("./record.js").Record}
 */
export function coloured(record) {
  const { events, loop } = record;
  const arrows = loop ? [...record.arrows.values()] : [];
  if (!loop || arrows.some(({ period }) => period) || record.marks.some(({ cell }) => cell.colour)) return record;
  /** @type {Map<number | null, number>} */
  const origins = new Map();
  for (const { id, from, sent } of arrows) origins.set(id, origins.get(events[sent].taken) ?? from);
  const hasRivals = new Set(origins.values()).size > 1;
  /** @type {unknown[]} */
  const keys = [];
  const colourOf = (/** @type {number | null} */ message, /** @type {string} */ text) => {
    const key = (hasRivals ? origins.get(message) : record.arrows.get(message ?? -1)?.text) ?? text;
    return keys.indexOf(key) + 1 || keys.push(key);
  };
  // An initial value that never returns would only take a colour and room.
  const matters = (/** @type {import("./record.js").Mark} */ { kind, step, until, cell }) =>
    kind !== "span" ||
    until > loop[0] ||
    record.first + step > 0 ||
    record.marks.some((it) => it.step > 0 && it.cell.text === cell.text);
  return {
    ...record,
    arrows: new Map(arrows.map((arrow) => [arrow.id, { ...arrow, period: colourOf(arrow.id, arrow.text) }])),
    marks: record.marks.filter(matters).map((mark) => {
      const { kind, step, cell } = mark;
      const { taken } = events[step];
      const isColoured = kind === "span" || (kind === "stamp" && taken !== null);
      return isColoured ? { ...mark, cell: { ...cell, colour: colourOf(taken, cell.text) } } : mark;
    }),
  };
}
