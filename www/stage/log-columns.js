// The columns of aligned logs. Where the entries do not fit, the earlier ones are folded into one column for each
// stretch in which no log changes its period or state, and beyond that into fewer. A fold never spans a mark. Pure.

/**
 * @typedef {import("./figure.js").Cell} Cell
 * @typedef {{at: number, to: number}} Stretch the indices from `at` to `to`
 * @typedef {Stretch & {x: number, w: number, isOpened: boolean}} Column
 * @typedef {{single: number, folded: number}} Widths of one entry and of a fold
 */

/** The columns that are shown before there are entries for them. */
const COLUMNS_LEAST = 2;
/** Of a log that is folded, so many entries stay single: fewer if a stretch ends among the first of them. */
const SINGLES = { most: 12, least: 5 };
/** A fold of so many entries has twice the least width, where there is room. */
const LONG_FOLD = 12;
/** A column in which an entry stands beside the one that it has replaced is so much wider, where there is room. */
const REPLACING = 1.9;

/** True for a cell that stands for entries of which nothing is known, as a snapshot does. @param {Cell} cell */
export const isSealed = ({ at, to, text }) => to > at && text !== "";
/** @param {Cell} cell */
export const isInConflict = ({ state }) => state === "bad" || state === "conflict";
/** @param {Stretch} one @param {Stretch} other */
export const overlaps = (one, other) => one.at <= other.to && one.to >= other.at;
/** @param {number} at @param {number} to */
const indices = (at, to) => Array.from({ length: Math.max(0, to - at + 1) }, (_, place) => at + place);

/**
 * @param {Cell[][]} logs
 * @param {number[]} marks the indices after which a column must end
 * @param {{x: number, w: number, good: Widths, least: Widths, most: number}} room and the widths of a column
 * @param {Stretch} [opened] a fold that the user has opened
 * @returns {Column[]}
 */
export function logColumns(logs, marks, { x, w, good, least, most }, opened) {
  const cells = logs.flat();
  const last = Math.max(COLUMNS_LEAST, ...marks, ...cells.map(({ to }) => to));
  // The end of a log is no change: a short log fills a part of its fold.
  const changes = logs.flatMap((log) =>
    log
      .filter(({ state }) => state !== "gone")
      .flatMap(({ to, colour, state }, at, kept) => {
        const next = kept[at + 1];
        return next && (next.colour !== colour || next.state !== state) ? to : [];
      }),
  );
  const lowest = Math.max(0, ...cells.filter(({ at, to }) => to > at).map(({ to }) => to));

  /** Entries after `fold` are single, and so are those from `open` in the opened fold; changes count after `merged`. */
  const plan = { fold: 0, merged: 0, open: Infinity, isSlim: false };
  const stretches = () => {
    const singles = [...indices(plan.fold, last), ...indices(plan.open - 1, opened?.to ?? 0)];
    const ends = [...new Set([...marks, ...changes.filter((end) => end > plan.merged), ...singles])];
    const sorted = ends.filter((end) => end > 0 && end <= last).sort((a, b) => a - b);
    return sorted.flatMap((to, place) => {
      const at = (sorted[place - 1] ?? 0) + 1;
      const isShort = (to - at + 1) * least.single <= least.folded && at > lowest;
      return isShort ? indices(at, to).map((one) => ({ at: one, to: one })) : { at, to };
    });
  };
  const widthOf = (/** @type {Stretch} */ { at, to }, /** @type {Widths} */ { single, folded }) =>
    to === at || plan.isSlim ? single : folded;
  const needed = (/** @type {Widths} */ widths) => stretches().reduce((sum, one) => sum + widthOf(one, widths), 0);

  if (lowest > 0 || last * least.single > w || (last > SINGLES.most && last * good.single > w)) {
    plan.fold = Math.max(lowest, last - SINGLES.most);
    while (needed(good) > w && plan.fold < last - SINGLES.least) plan.fold++;
    const ends = [...marks, ...changes].filter((end) => end >= plan.fold && end <= last - SINGLES.least);
    if (ends.length > 0) plan.fold = Math.min(...ends);
    if (opened && opened.at <= plan.fold) plan.open = Math.max(opened.at, opened.to - Math.floor(w / least.single));
    while (needed(least) > w && plan.fold < last - 1) plan.fold++;
    for (const end of [...new Set(changes)].sort((a, b) => a - b)) if (needed(least) > w) plan.merged = end;
    // The other folds give up their headings before the opened one gives up entries.
    plan.isSlim = needed(least) > w;
    while (needed(least) > w && opened && plan.open < opened.to) plan.open++;
  }

  // Spare room goes to long folds as well, and no column gets less than its least.
  const all = stretches();
  const replaced = logs.flatMap((log) =>
    log.filter((cell) => cell.state === "gone" && log.some((other) => other !== cell && overlaps(other, cell))),
  );
  const shares = all.map((one) => (one.at === one.to && replaced.some((cell) => overlaps(cell, one)) ? REPLACING : 1));
  const wishes = all.map(({ at, to }, place) =>
    to === at || plan.isSlim ? good.single * shares[place] : good.folded * Math.min(2, 1 + (to - at) / LONG_FOLD),
  );
  const [wished, floor] = [wishes.reduce((sum, one) => sum + one), needed(least)];
  const widths = all.map((one, place) => {
    const [low, wish] = [widthOf(one, least), wishes[place]];
    if (floor >= w) return (low * w) / floor;
    if (wished > w) return low + ((wish - low) * (w - floor)) / (wished - floor);
    return Math.min((wish * w) / wished, Math.max(most * shares[place], wish));
  });
  let left = x;
  return all.map((one, place) => {
    left += widths[place];
    const isOpened = one.at >= plan.open && one.to <= (opened?.to ?? 0);
    return { ...one, x: left - widths[place], w: widths[place], isOpened };
  });
}

/**
 * The room of some entries of a column: within a fold each has an equal share.
 * @param {Stretch & {x: number, w: number}} column
 * @param {Stretch} stretch
 */
export function shareOf({ at, to, x, w }, stretch) {
  const [first, last, each] = [Math.max(at, stretch.at), Math.min(to, stretch.to), w / (to - at + 1)];
  return { x: x + (first - at) * each, w: (last - first + 1) * each };
}
