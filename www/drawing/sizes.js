// The table of sizes for all drawing. Lengths are CSS pixels, or multiples of the font size where a name ends in `Em`.
// Layouts that are loaded on demand have their sections in sizes/, which keeps them out of the first load.

export const TEXT = {
  minSize: 12,
  lineHeightEm: 1.25,
  /** From the top of a text shape to its baseline. */
  baselineEm: 0.84,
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
  pathPenalty: 70,
  variantPenalty: 22,
};

export const SHAPE = { hatchGap: 11, hatchInset: 4, iconViewBox: 16, maxArrowhead: 15 };

export const DASH = { dashed: [5, 4], dotted: [1.5, 4], ahead: [0.5, 5.5], partition: [9, 7] };

// ---- Cards and the stage

export const STAGE = {
  margin: 13,
  narrowMargin: 8,
  /** A narrower stage gets the phone variants. */
  narrowBelow: 640,
  narrowFontSize: 13.5,
  maxFontSize: 18.5,
  /** The font size on a stage of this size; other stages scale it. */
  reference: { width: 800, height: 440, fontSize: 15 },
  /**
   * The stage size from which a figure with few nodes is enlarged, so that it is legible from the back of a lecture
   * hall.
   */
  slide: { width: 1200, height: 480, nodes: 5, minFontSize: 14 },
  smallFontEm: 0.88,
  banner: { minStageHeight: 380, height: 60, compactHeight: 30, gap: 10 },
};

export const CARD = {
  radius: 10,
  paddingEm: 0.65,
  titleHeightEm: 2.4,
  statusHeightEm: 1.35,
  lineHeightEm: 2.02,
  lineGapEm: 0.3,
  /** From this width on, the status can stand beside the name. */
  flatWidthEm: 16,
  compactBelowEm: 11,
  twoRowHeaderEm: 3.2,
  threeRowHeaderEm: 4.6,
  chipPadding: 5,
  focusGap: 4,
  minButton: 24,
};

export const CELL = { radius: 5, gap: 3, padding: 7, compactPadding: 4, minWidthEm: 1.6, maxChevron: 12 };

export const CLIENT = {
  column: { pitch: 92, stackedPitch: 76, maxRadius: 17, minWidth: 96, maxWidth: 132, textHeight: 38 },
  row: { pitch: 36, height: 30, radius: 13, gapAbove: 18 },
  /** A seat is the box of a client that stands beside its node. */
  seat: { w: 128, h: 82, radius: 20, gapEm: 7.5, minStageWidth: 1000, minStageHeight: 420, nodes: 5, clients: 3 },
  margin: 6,
  minTextWidth: 24,
  minButton: { w: 44, h: 32 },
};

export const ROUTE = {
  endGap: 8,
  minBend: 12,
  maxBend: 34,
  labelWidthEm: 5.2,
  labelHeightEm: 1.7,
  labelGap: 7,
  /** The gap between a label and the corner at which its route joins other routes. */
  trunkGap: 16,
  cornerRadius: 9,
  sampleGap: 6,
};

export const MESSAGE_SIZE = {
  minHeight: 20,
  /** Labels exceed this font size only in proportion to a wider stage, because their routes must stay visible. */
  maxFont: { size: 16, stageWidth: 1280 },
  heightEm: 1.7,
  dot: 13,
  faintDot: 8.5,
  point: 4,
  ring: 4.5,
  gap: 5,
};

export const NOTE = { padding: 7, radius: 8, gap: 11, widthsEm: [14, 10.5, 29, 7.5, 5.6], centredWidthEm: 21 };

export const CIRCLE = {
  widthsEm: [14.5, 13, 11.6, 10.4, 9.4, 8.4, 7.2],
  timerCardEm: 11,
  overlapLabelEm: 2.2,
  clientGap: 44,
};

export const RACE = {
  minStageWidth: 1000,
  widthShare: 0.31,
  gap: 24,
  maxBarHeight: 34,
  markRadius: 8,
  maxLegendSize: 16,
};

export const PARTITION = { grid: 14, reach: 150 };
