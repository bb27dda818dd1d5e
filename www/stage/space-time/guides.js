// What stands across all lanes: times, partitions, and the lines of violations.

/**
 * @typedef {import("./board.js").Board} Board
 * @typedef {import("./record.js").Record} Record
 */

/**
 * Round times, each where it lies between the events around it.
 * @param {Board} board
 * @param {Record["events"]} events
 * @param {number[]} us
 */
export function addTimes(board, events, us) {
  const { plot, small } = board;
  const [from, to] = [events[0].ms, events[events.length - 1].ms];
  const rough = (to - from) / 7;
  const power = 10 ** Math.floor(Math.log10(Math.max(1, rough)));
  const every = power * ([1, 2, 5].find((times) => times * power >= rough) ?? 10);
  for (let ms = Math.ceil(from / every) * every; ms <= to && to > from; ms += every) {
    const after = events.findIndex((event) => event.ms >= ms);
    const before = Math.max(0, after - 1);
    const part = (ms - events[before].ms) / Math.max(1, events[after].ms - events[before].ms);
    const u = us[before] + (us[after] - us[before]) * part;
    const text = board.t("lanes.ms", { ms });
    const at = plot.isDown ? { x: 5 + board.width(text) / 2, y: u } : { x: u, y: plot.most - 0.6 * small };
    if (!board.say(text, [at], { colour: "soft", fill: "bg", yields: true })) continue;
    const vs = plot.isDown ? [6 + board.width(text), plot.most] : [plot.least + 2 * small, plot.most - 1.4 * small];
    board.layers.ground.push({ points: vs.map((v) => board.point(u, v)), stroke: "line", width: 1 });
  }
}

/** The extent of lines across all lanes. @param {Board} board */
const across = ({ plot, small }) =>
  plot.isDown ? [plot.least, plot.most] : [plot.least + 1.4 * small, plot.most - 1.4 * small];

/** A red title at the figure's edge. @param {Board} board @param {string} text @param {number} u */
function addTitle(board, text, u) {
  const [{ plot }, size] = [board, board.sizeOf(text, 700)];
  const half = board.across(size) / 2 + 4;
  const vs = plot.isDown ? [plot.most - half, plot.least + half] : [plot.least + half, plot.least + 2.8 * half];
  const points = [0, -board.along(size) / 2].flatMap((shift) => vs.map((v) => board.point(u + shift, v)));
  board.say(text, points, { colour: "bad", weight: 700, fill: "bg" });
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
