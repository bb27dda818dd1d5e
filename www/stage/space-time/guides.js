// What stands across all lanes: times, partitions, and the lines of violations.

/**
 * @typedef {import("./board.js").Board} Board
 * @typedef {import("./record.js").Record} Record
 */

/**
 * A time at the figure's edge, if there is room.
 * @param {Board} board
 * @param {number} ms
 * @param {number} u
 */
function addTime(board, ms, u) {
  const [{ plot, small }, text] = [board, board.t("lanes.ms", { ms })];
  const half = 5 + board.width(text) / 2;
  const points = plot.isDown
    ? [half, plot.most - half].map((x) => ({ x, y: u }))
    : [{ x: u, y: plot.most - 0.6 * small }];
  return board.say(text, points, { colour: "soft", fill: "bg", yields: true });
}

/** The round number of milliseconds that parts a time into at most eight. @param {number} spanMs */
function roundStep(spanMs) {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, spanMs / 8)));
  return power * ([1, 2, 5].find((times) => times * power >= spanMs / 8) ?? 10);
}

/**
 * An even axis: a line across the lanes at each round time.
 * @param {Board} board
 * @param {number} fromMs the time at `start`
 * @param {number} start
 * @param {number} perMs
 */
export function addEvenTimes(board, fromMs, start, perMs) {
  const { plot, small } = board;
  const spanMs = (plot.end - start) / perMs;
  const every = roundStep(spanMs);
  const foot = plot.most - 1.4 * small;
  const line = (/** @type {import("./board.js").Point[]} */ ...points) =>
    board.layers.ground.push({ points, stroke: "line", width: 1 });
  for (let ms = Math.ceil(fromMs / every) * every; ms <= fromMs + spanMs; ms += every) {
    const u = start + (ms - fromMs) * perMs;
    board.about(`time ${ms}`, () => {
      addTime(board, ms, u);
      line(...(plot.isDown ? [plot.least, plot.most] : [plot.least + 2 * small, foot]).map((v) => board.point(u, v)));
    });
  }
  if (!plot.isDown)
    board.layers.ground.push({ points: [start, plot.end].map((x) => ({ x, y: foot })), stroke: "soft", about: "axis" });
}

/**
 * An uneven axis has no scale: it says so, and gives the times of some events.
 * @param {Board} board
 * @param {Record["events"]} past
 * @param {number[]} us
 */
export function addEventTimes(board, past, us) {
  const { plot, small } = board;
  if (past[0].ms === past[past.length - 1].ms) return;
  const text = board.t("lanes.uneven");
  const corner = { x: 6 + board.width(text) / 2 + 3, y: plot.isDown ? plot.end : plot.most - 0.6 * small };
  board.say(text, [corner], { colour: "soft", fill: "bg", yields: true });
  const every = roundStep(past[past.length - 1].ms - past[0].ms);
  past.forEach(({ ms }, step) => {
    if (step > 0 && Math.floor(ms / every) === Math.floor(past[step - 1].ms / every)) return;
    board.about(`time ${ms}`, () => {
      const rect = addTime(board, ms, us[step]);
      if (!rect) return;
      const vs = plot.isDown ? [rect.x - 5, rect.x + rect.w + 6] : [rect.y - 8, rect.y - 1];
      board.layers.ground.push({ points: vs.map((v) => board.point(us[step], v)), stroke: "soft", width: 1 });
    });
  });
}

/** The extent of lines across all lanes. @param {Board} board */
const across = ({ plot, small }) =>
  plot.isDown ? [plot.least, plot.most] : [plot.least + 1.4 * small, plot.most - 1.4 * small];

/** A red title at the figure's edge. @param {Board} board @param {string} text @param {number} u */
function addTitle(board, text, u) {
  const { plot } = board;
  const letters = plot.isDown ? board.small : board.em;
  const size = { w: board.width(text, 700, letters), h: 1.2 * letters };
  const half = board.across(size) / 2 + 4;
  const vs = plot.isDown ? [plot.most - half, plot.least + half] : [plot.least + half, plot.least + 2.8 * half];
  const points = [0, -board.along(size) / 2].flatMap((shift) => vs.map((v) => board.point(u + shift, v)));
  board.say(text, points, { colour: "bad", weight: 700, fill: "bg", size: letters });
}

/** A red line across all lanes. @param {Board} board @param {string} text @param {number} u */
export function addAlarm(board, text, u) {
  board.layers.lines.push({
    points: across(board).map((v) => board.point(u, v)),
    stroke: "bad",
    width: 2,
    dash: [6, 4],
  });
  addTitle(board, text, u);
}

/**
 * A band over the time in which a link was cut, and a line at each violation.
 * @param {Board} board
 * @param {Record["events"]} past
 * @param {number[]} us
 */
export function addFaults(board, past, us) {
  past.forEach(({ isCut, isViolation }, step) => {
    if (isViolation) addAlarm(board, board.t("lanes.violation"), us[step]);
    if (!isCut || past[step - 1]?.isCut) return;
    const healed = past.findIndex((event, later) => later > step && !event.isCut);
    const until = Math.max(us[step] + 6, us[healed < 0 ? past.length - 1 : healed]);
    board.layers.ground.push({ rect: board.area([us[step], until], across(board)), fill: "bad", alpha: 0.08 });
    if (healed >= 0) addTitle(board, board.t("lanes.partition"), (us[step] + until) / 2);
  });
}
