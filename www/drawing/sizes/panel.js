// The sizes of the line and panel layouts, in the units of ../sizes.js.

export const LINE = {
  minWidthEm: 11.5,
  flatFromEm: 14,
  /** Gaps between cards: side by side, one above the other, and between the line and the cards or clients above. */
  gapEm: {
    minX: 4,
    label: 6.5,
    maxX: 14,
    corridor: 5.5,
    tightY: 1.4,
    minY: 2.4,
    clientY: 3,
    maxY: 7,
    minTop: 4,
    maxTop: 9,
  },
  margin: 28,
  borderEm: { row: 1.4, column: 0.6 },
  ends: { heightEm: 3.4, minStageHeight: 340, titleEm: 1.3, gap: 6 },
  arrowEm: { shaft: 0.7, head: 1.5, length: 1.5 },
  fold: { minWidth: 960, clientGap: 100 },
  bypassEm: 1.7,
  /** The distance between parallel routes. */
  trackGap: 8,
  /** The offset of a route to the predecessor from the arrow between the two nodes. */
  returnEm: { x: 4.2, y: 2.3 },
  archEm: 1.4,
  /** In a column, each client is indented, so that the routes of the clients above pass by. */
  sideClient: { w: 112, indent: 21, max: 3, minTopEm: 5 },
};

export const PANEL = { gap: 24, narrowGap: 10, widthShare: 0.44, narrowCardsHeight: 265 };

export const HASH_RING = {
  minSize: 220,
  /** The angles between a key and its label, in turns, best first. */
  keyTurns: [0, 0.04, -0.04, 0.08, -0.08, 0.14, -0.14],
  halfBandEm: 0.95,
  /** The margin around the hash ring, which holds the dashes that mark a range's former owner. */
  margin: 10,
  dashWidth: 7,
  arrowInset: 9,
  keyGap: 7,
  keyStep: 4,
  /** From this radius on, the texts inside the ring are enlarged. */
  largeRadiusEm: 9,
  beside: { cardEm: 14.5, minGapEm: 3, maxGapEm: 4, minRowGapEm: 3.2, maxRowGapEm: 11, minHeightShare: 0.8 },
  below: { cardEm: 10.4, gapEm: 1.8, minColumnGapEm: 6 },
};

export const MATRIX = {
  column: { min: 36, word: 56, max: 140 },
  row: { min: 19, short: 21, narrow: 34, max: 100 },
  /** On a phone, the cards and their messages keep this height while the matrix can shrink. */
  narrowCardsHeight: 340,
  headingWidthEm: 5,
  headingHeightEm: 2,
  twoLinesEm: 2.3,
  largeEm: 4,
  padding: 2,
};

/** `share` is a disc's diameter as a fraction of its circle's, and the other fractions refer to the disc. */
export const DISC = { share: 0.185, nameShare: 0.34, statusShare: 0.82, statusSize: 14, icon: 14 };

export const NODE_RING = { minSize: 280, marginEm: 1.9, thickEm: 0.85, thinEm: 0.42, barEm: 0.9, outline: 1.3 };

export const TREE = {
  minSize: { w: 300, h: 240 },
  minCircle: 160,
  circleShare: 0.23,
  minLevelHeight: 44,
  headingEm: { wide: 7, narrow: 4.8 },
  wideFrom: 600,
  gap: 2,
};
