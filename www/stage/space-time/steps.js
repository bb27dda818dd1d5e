// The figure along the run's steps. Events keep their order; each gets the room that its state needs, and where time
// passes the distance between them grows with it.

import { plain } from "../../core/names.js";
import { addArrows, toEdge } from "./arrows.js";
import { addCone, addCut, chosenVector, sideOfCut } from "./regions.js";
import { bar, barThickness, barWords, boxSize, isBoxed, spanLength, stamp } from "./stamps.js";

/**
 * @typedef {import("./board.js").Board} Board
 * @typedef {import("./record.js").Record} Record
 * @typedef {import("./record.js").Mark} Mark
 * @typedef {import("../place.js").Rect} Rect
 */

/** The least distances, in em: between any two events, two on one lane, and the ends of a message. */
const LEAST = { step: 0.45, lane: 0.9, flight: 3.4 };
/** A short run is stretched by at most this much. */
const STRETCH_MAX = 4;
/** Among more messages than this whose end is not recorded, the older ones are stubs. */
const WAITING_MAX = 4;
/** Among more arrows than this, all are straight. */
const BENDS_MAX = 60;
const TIME_WEIGHTS = [1, 0.8, 0.6, 0.4, 0.2];
/** The most of the room that one pause takes, and the shortest time that fills the room. */
const [PAUSE_MAX, SPAN_LEAST_MS] = [0.3, 60];

/**
 * The `u` of every event, and the length of a message whose end is not recorded.
 * @param {Board} board
 * @param {Record} record
 */
function axis(board, { events, arrows, marks }) {
  const { em, plot } = board;
  const room = plot.end - plot.start - em;
  const [halves, lengths] = [events.map(() => 0), events.map(() => /** @type {Mark[]} */ ([]))];
  for (const mark of marks) {
    if (isBoxed(mark)) halves[mark.step] = Math.max(halves[mark.step], board.along(boxSize(board, mark)) / 2);
    else if (mark.kind === "span" || mark.kind === "fault") lengths[mark.until]?.push(mark);
  }
  const lastMs = events.findLast(({ at, taken }) => at !== null || taken !== null)?.ms ?? 0;
  const perMs = (0.9 * room) / Math.max(SPAN_LEAST_MS, lastMs - (events[0]?.ms ?? 0));
  const spaced = (/** @type {number} */ weight) => {
    /** @type {Map<number | null, number>} */
    const free = new Map();
    /** @type {number[]} */
    const us = [];
    events.forEach(({ at, taken, ms }, step) => {
      const passed = step === 0 ? 0 : Math.max(0, Math.min(ms, lastMs) - events[step - 1].ms);
      const arrow = arrows.get(taken ?? -1);
      const u = Math.max(
        step === 0 ? 0 : us[step - 1] + Math.max(LEAST.step * em, Math.min(PAUSE_MAX * room, passed * perMs * weight)),
        (free.get(at) ?? (step === 0 ? 0 : us[0] + halves[0] + LEAST.lane * em)) + halves[step],
        arrow ? us[arrow.sent] + LEAST.flight * em : 0,
        ...lengths[step].map((mark) => us[mark.step] + spanLength(board, mark)),
      );
      us.push(u);
      if (at !== null) free.set(at, u + halves[step] + LEAST.lane * em);
    });
    return us;
  };
  // Time gives way where the events need the room.
  const tries = TIME_WEIGHTS.map(spaced);
  const us = tries.find((some) => some[some.length - 1] <= 1.05 * room) ?? tries[tries.length - 1];
  const isOpen = [...arrows.values()].some(({ ended }) => ended === Infinity);
  const flight = 1.6 * LEAST.flight * em;
  const lead = Math.max(em, ...halves.slice(0, 3).map((half) => half + 0.6 * em));
  const tail = Math.max(em, ...halves.slice(-3).map((half) => half + 0.4 * em), isOpen ? flight : 0);
  const scale = Math.min(STRETCH_MAX, (plot.end - plot.start - lead - tail) / Math.max(1, (us.at(-1) ?? 0) - us[0]));
  return { us: us.map((u) => plot.start + lead + (u - us[0]) * scale), flight, tail };
}

/**
 * A straight arrow through a box on a third lane would seem to touch that node, so it goes round the box.
 * @param {Board} board
 * @param {Record} record
 * @param {import("./record.js").Arrow} arrow
 * @param {number[]} ends their `u`
 * @param {number[]} us
 */
function bendOf(board, { marks, arrows }, { from, to }, [start, end], us) {
  const [a, b] = [board.lane(from), board.lane(to)];
  for (const mark of arrows.size > BENDS_MAX ? [] : marks.filter(isBoxed)) {
    const [part, size] = [(board.lane(mark.node) - a) / (b - a), boxSize(board, mark)];
    if (!(part > 0 && part < 1)) continue;
    const slope = Math.abs((end - start) / (b - a));
    const reach = board.along(size) / 2 + (slope * board.across(size)) / 2 + 8;
    const off = start + (end - start) * part - us[mark.step];
    if (Math.abs(off) > reach) continue;
    const by = ((off < 0 ? -reach : reach) - off) / (2 * part * (1 - part));
    return board.point(Math.max(start, Math.min(end, (start + end) / 2 + by)), (a + b) / 2);
  }
  return undefined;
}

/**
 * The side of its lane on which an event has fewer arrows.
 * @param {Board} board
 * @param {Record} record
 * @param {number} step
 */
function freeSide(board, { events, arrows }, step) {
  const { at, sent, taken } = events[step];
  const others = [...sent.map(({ to }) => to), arrows.get(taken ?? -1)?.from ?? []].flat();
  const lean = at === null ? 0 : others.reduce((sum, other) => sum + Math.sign(board.lane(other) - board.lane(at)), 0);
  return -Math.sign(lean) || undefined;
}

/**
 * Round times, each where it lies between the events around it.
 * @param {Board} board
 * @param {Record["events"]} events
 * @param {number[]} us
 */
function addTimes(board, events, us) {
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
function addAlarm(board, text, u) {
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
function addFaults(board, past, us) {
  past.forEach(({ isCut, isViolation }, step) => {
    if (isViolation) addAlarm(board, board.t("lanes.violation"), us[step]);
    if (!isCut || past[step - 1]?.isCut) return;
    const healed = past.findIndex((event, later) => later > step && !event.isCut);
    const until = Math.max(us[step] + 6, us[healed < 0 ? past.length - 1 : healed]);
    board.layers.ground.push({ rect: board.area([us[step], until], across(board)), fill: "bad", alpha: 0.08 });
    if (healed >= 0) addTitle(board, board.t("lanes.partition"), (us[step] + until) / 2);
  });
}

/**
 * @param {Board} board
 * @param {Record} record
 * @param {number} now the place of the present step among the events
 * @param {number} focus the node whose latest vector is chosen, or -1
 * @param {import("../../core/types.js").Sheet} sheet
 * @returns {import("./picture.js").Composed}
 */
export function alongSteps(board, record, now, focus, sheet) {
  const { plot, em } = board;
  const { us, flight, tail } = axis(board, record);
  const past = record.events.slice(0, now + 1);
  const marks = record.marks.filter(({ step }) => step <= now);
  const chosen = chosenVector(record, now, focus);
  const spans = record.marks.filter(({ kind }) => kind === "span" || kind === "fault");
  const bars = marks
    .filter((mark) => spans.includes(mark))
    .map((mark) => {
      const open = Math.max(us[now] + 0.6 * em, us[mark.step] + spanLength(board, mark));
      const end = Math.min(mark.until <= now ? us[mark.until] : open, us[mark.until] ?? plot.end);
      const goesFirst = (/** @type {Mark} */ other) =>
        other.kind === "span" && (mark.kind === "fault" || other.slot < mark.slot);
      const isAside = spans.some(
        (other) => other.node === mark.node && goesFirst(other) && other.step < mark.until && mark.step < other.until,
      );
      return { mark, isAside, rect: bar(board, mark, [us[mark.step], Math.max(end, us[mark.step] + 3)], isAside) };
    });
  const barAt = (/** @type {number | null} */ node, /** @type {number} */ step) =>
    bars.find(({ mark, isAside }) => !isAside && mark.node === node && mark.step <= step && step <= mark.until)?.rect;

  /** The boxes on the lanes, by step and node. @type {Map<string, Rect | undefined>} */
  const boxes = new Map();
  const rank = (/** @type {Mark} */ mark) => (mark === chosen || mark.kind === "cut" || mark.step === now ? 0 : 1);
  for (const mark of marks.filter(isBoxed).sort((a, b) => rank(a) - rank(b))) {
    const away = mark.kind === "stamp" && barAt(mark.node, mark.step) ? barThickness(board) / 2 : 0;
    const rect = stamp(board, mark, us[mark.step], {
      away,
      side: freeSide(board, record, mark.step),
      chosen: chosen?.numbers,
    });
    if (rect) boxes.set(`${mark.step} ${mark.node}`, rect);
  }
  for (const { mark, rect } of bars) barWords(board, mark, rect);
  for (const { mark, rect } of bars) {
    board.cover(rect);
    // What goes wrong on one lane has its cause on another.
    if (mark.cell.state === "bad") addAlarm(board, mark.cell.text, us[mark.step]);
  }
  const horizon = now === us.length - 1 ? plot.end : Math.min(plot.end, us[now] + Math.max(tail, 2.5 * em));
  addFaults(board, past, us);
  if (chosen) addCone(board, marks, chosen, us, horizon);
  addCut(board, marks, us, horizon);

  const waiting = [...record.arrows.values()].filter(({ sent, ended }) => sent <= now && ended === Infinity);
  const ways = [...record.arrows.values()]
    .filter(({ sent }) => sent <= now)
    .map((arrow) => {
      const { sent, ended } = arrow;
      const isStub = ended === Infinity && waiting.length > WAITING_MAX && sent < now;
      const open = isStub ? us[sent] + flight / 2 : us[us.length - 1] + flight * (0.55 + 0.15 * (arrow.id % 4));
      const end = us[ended] ?? Math.min(plot.end - 4, open);
      const [a, b] = [board.lane(arrow.from), board.lane(arrow.to)];
      // A stub leans more steeply towards a receiver that is further away.
      const across = isStub
        ? a + Math.sign(b - a) * plot.apart * Math.min(0.7, 0.25 + (0.2 * Math.abs(b - a)) / plot.apart)
        : b;
      const [from, to] = [board.point(sent === 0 ? plot.start : us[sent], a), board.point(end, across)];
      const held = (/** @type {number} */ step, /** @type {number} */ node) =>
        step > now ? undefined : (boxes.get(`${step} ${node}`) ?? barAt(node, step));
      const bend = isStub ? undefined : bendOf(board, record, arrow, [us[sent], end], us);
      // A message that its receiver holds back has not been delivered.
      const isOrphan = sideOfCut(marks, arrow) < 0 && !barAt(arrow.to, ended);
      const remark = isOrphan ? board.t("lanes.orphan") : sideOfCut(marks, arrow) > 0 ? board.t("lanes.crossing") : "";
      const colour = /** @type {const} */ ("ink");
      return {
        arrow,
        from: toEdge(bend ?? to, from, held(sent, arrow.from)),
        to: toEdge(bend ?? from, to, held(ended, arrow.to)),
        bend,
        isStub,
        isOrphan,
        colour,
        remark,
      };
    });
  addArrows(board, ways, now);

  const r = Math.max(1.5, Math.min(4.5, (plot.end - plot.start) / us.length / 2));
  past.forEach(({ at, cause: id }, step) => {
    const cause = plain(id, sheet);
    if (at === null || step === 0) return;
    const [box, onBar] = [boxes.get(`${step} ${at}`), barAt(at, step)];
    if (!box && !onBar) board.dot(board.point(us[step], board.lane(at)), r, { fill: "ink" });
    if (step === now && !box && !onBar)
      board.dot(board.point(us[step], board.lane(at)), r + 4, { stroke: "ink", width: 1.5 });
    if (us.length > 48 && step < now) return;
    const away = box ? board.across(box) / 2 : onBar ? barThickness(board) / 2 : r;
    board.say(
      cause,
      board.beside(us[step], board.lane(at), away, board.sizeOf(cause), freeSide(board, record, step)).slice(0, 2),
      {
        colour: "soft",
        fill: chosen ? undefined : "bg",
        yields: true,
      },
    );
  });
  if (past.length > 0) addTimes(board, record.events, us);
  const cutSince = past.findLastIndex(({ isCut }) => !isCut) + 1;
  return { ways, reached: us[now] ?? plot.start, cutFrom: us[cutSince] ?? plot.start };
}
