// The prefix and the loop of a liveness counterexample, as two areas behind the lanes.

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
    board.about("prefix title", () => say(board.t("lanes.prefixOnce")) || say(board.t("lanes.prefix")));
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
    const places = [rect.y, rect.y + rect.h - small].map((y) => ({ x, y }));
    board.say(text, places, { fill: "bad", stroke: "bad", colour: "bg", weight: 700 });
  });
}
