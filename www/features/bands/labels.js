// Places labels so that none overlaps another or a mark. Each has several wordings and places; the first that is free
// is taken, and a label without any is left out. The most important are asked for first.

/** @typedef {import("./layout.js").Box} Box */
/** @typedef {{look?: string, icon?: string, isBold?: boolean, padding?: number, size?: number}} Style */
/** @typedef {Box & Style & {text: string}} Label */
/** The left edges that a label of some width may have. @typedef {(width: number) => number[]} Places */

/** Between a label and what it names; at least between it and anything; and between it and what it does not name. */
const NEAR = 5,
  APART = 4,
  UNRELATED = 13;

/** @type {(boxes: Box[], x: number, width: number, by: number) => boolean} */
const isApart = (boxes, x, width, by) => boxes.every((box) => x + width + by <= box.x || box.x + box.width + by <= x);

/** @type {CanvasRenderingContext2D | undefined} */
let ruler;

/** @param {string} text @param {number} font @param {string} family @param {boolean} [isBold] */
function textWidth(text, font, family, isBold) {
  ruler ??= /** @type {CanvasRenderingContext2D} */ (document.createElement("canvas").getContext("2d"));
  ruler.font = `${isBold ? 700 : 400} ${font}px ${family}`;
  return ruler.measureText(text).width;
}

/** @type {(box: Box) => Places} */
export const after = (box) => () => [box.x + box.width + NEAR];
/** @type {(box: Box) => Places} */
export const before = (box) => (width) => [box.x - NEAR - width];
/** @type {(box: Box) => Places} */
export const beside = (box) => (width) => [...after(box)(width), ...before(box)(width)];
/** Everywhere in a box, from its left on. @type {(box: Box) => Places} */
export const along = (box) => (width) => {
  const room = box.width - width;
  if (room < 2 * NEAR) return room >= 2 ? [box.x + room / 2] : [];
  return Array.from({ length: Math.floor((room - 2 * NEAR) / APART) + 1 }, (_, step) => box.x + NEAR + step * APART);
};
/** The same from its right on. @type {(box: Box) => Places} */
export const backAlong = (box) => (width) => along(box)(width).reverse();

export class Labels {
  /** @type {Label[]} */
  placed = [];
  /** @type {Box[]} */
  #taken = [];
  #font;
  #family;

  /** @param {number} font its size @param {string} family */
  constructor(font, family) {
    this.#font = font;
    this.#family = family;
  }

  /** Keeps labels away from a mark. @param {Box} box */
  keepClear(box) {
    this.#taken.push(box);
  }

  /** Writes the first wording that fits in the middle of a mark. @param {Box} box @param {string[]} texts @param {Style} [style] */
  inside(box, texts, style = {}) {
    for (const text of texts) {
      const width = this.#width(text, style);
      if (width + 3 <= box.width)
        return this.#add({ ...box, ...style, text, x: box.x + (box.width - width) / 2, width });
    }
    return null;
  }

  /** Writes the first wording that has a free place in a row. @param {Box} row @param {string[]} texts @param {Places} places @param {Style} [style] */
  inRow(row, texts, places, style = {}) {
    const others = this.#inRow(row);
    for (const text of texts) {
      const width = this.#width(text, style);
      const isFree = (/** @type {number} */ x) =>
        x >= row.x && x + width <= row.x + row.width && isApart(others, x, width, APART);
      const x = places(width).find(isFree);
      if (x !== undefined) return this.#add({ ...row, ...style, text, x, width });
    }
    return null;
  }

  /**
   * Writes a wording next to a mark, and so far from everything else that it cannot be taken for another's.
   * @param {Box} row @param {Box} mark @param {string[]} texts @param {Places} places @param {Style} [style]
   */
  naming(row, mark, texts, places, style) {
    const isMark = (/** @type {Box} */ other) =>
      other.x < mark.x + mark.width - 1 && mark.x + 1 < other.x + other.width;
    return this.apart(row, texts, places, style, isMark);
  }

  /**
   * Writes a wording well away from everything in its row.
   * @param {Box} row @param {string[]} texts @param {Places} places @param {Style} [style]
   * @param {(other: Box) => boolean} [mayBeNear]
   */
  apart(row, texts, places, style, mayBeNear) {
    const others = this.#inRow(row).filter((other) => !mayBeNear?.(other));
    const clear = (/** @type {number} */ width) => places(width).filter((x) => isApart(others, x, width, UNRELATED));
    return this.inRow(row, texts, clear, style);
  }

  /** @param {Box} row */
  #inRow(row) {
    return this.#taken.filter(({ y, height }) => y < row.y + row.height && row.y < y + height);
  }

  /** @param {string} text @param {Style} style */
  #width(text, { icon, isBold, padding = 0, size = this.#font }) {
    return textWidth(text, size, this.#family, isBold) + (icon ? size + (text ? 2 : 0) : 0) + 2 * padding;
  }

  /** @param {Label} label */
  #add(label) {
    this.placed.push(label);
    this.#taken.push(label);
    return label;
  }
}
