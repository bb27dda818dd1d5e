// The table of sizes for all drawing. Lengths are CSS pixels, or multiples of the font size where a name ends in `Em`.

export const TEXT = {
  minSize: 12,
  lineHeightEm: 1.25,
  /** A text is condensed to this fraction of its width before it is truncated. */
  minScale: 0.87,
  /** The disc with a step's number, and the gap after the disc. */
  stepRadiusEm: 0.64,
  stepWidthEm: 1.6,
};

export const LABEL = {
  gap: 2,
  edgeMargin: 1,
  maxLines: 9,
  searchGrid: 16,
  /** Penalties in the search for a position, as the equivalent distance from the anchor. */
  pathPenalty: 110,
  variantPenalty: 22,
};

export const SHAPE = { hatchGap: 11, hatchInset: 4, iconViewBox: 16, maxArrowhead: 15 };

export const DASH = { dashed: [5, 4], dotted: [1.5, 4], ahead: [0.5, 5.5], partition: [9, 7] };

// ---- Cards and the stage

// ---- Rows

// ---- Line and panels

// ---- Lanes

export const LANES = {
  labelGap: 3,
  pillPaddingEm: 0.2,
  radius: 5,
  minSpan: 3,
  halo: 8,
  cross: 14,
  zigzag: 7,
  /** Candidate positions of labels, best first: beside a mark, within a span, and along a path. */
  labelShifts: [0, 0.45, -0.45],
  spanFractions: [0.5, 0.25, 0.75, 0, 1],
  pathFractions: [0.5, 0.38, 0.62, 0.27, 0.73, 0.18, 0.82],
};

// ---- Diagram

/** A dependency cycle as a ring. */
export const CYCLE = {
  gap: 4,
  cardGap: 5,
  tipGap: 10,
  lineWidth: 2.6,
  /** A sign stands this far before the middle of its arrow, to balance the arrowhead. */
  signSetback: 3,
  /** Space around the arrows for signs and labels. */
  marginX: 50,
  marginY: 56,
  crowdedAbove: 5,
  crowdedMarginY: 16,
  nameOffsets: [0, 15, -15, 30, -30, 45],
  labelOffsets: [1, 9, 17, 27],
};

// ---- Bands, schedules and Why
