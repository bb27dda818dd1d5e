// The sizes of the rows layout, in the units of ../sizes.js.

export const ROWS = {
  /** Thresholds on the area for the nodes: three widths and a height. */
  wideFrom: 1000,
  mediumBelow: 800,
  fullInstancesFrom: 600,
  footerFrom: 340,
  heightEm: { min: 1.9, withFooter: 2.6, twoLines: 3.25, good: 3.5, max: 5.4, pair: 7, arcs: 9.5, result: 3 },
  headerEm: { threeLines: 6.6, narrow: 7.4, panel: 8.3, withResult: 8.4, medium: 9, wide: 10, flat: 21 },
  gap: { min: 7, max: 36, spread: 50, share: 0.4, controllerShare: 0.75 },
  gutter: {
    narrow: 92,
    min: 130,
    share: 0.24,
    usualEm: 13,
    twoLabelsEm: 15.4,
    tightEm: 9.4,
    stillShare: 0.28,
    stillEntries: 3,
  },
  marginEm: 14.2,
  footerEm: { usual: 3.4, narrow: 8.3 },
  /** The space for short notes on the right of rows that show a result. */
  resultSide: 160,
  bottomPadding: 4,
  headingsEm: 3.4,
  /**
   * The labels of marks such as the commit index are this far above the rows, and may extend this far over the row
   * headers.
   */
  markLineEm: 2.6,
  markOverhangEm: 5,
  facing: { maxWidthEm: 66, gapEm: 8, gapShare: 0.23 },
  controller: { minStageHeight: 440, widthEm: 10, maxWidthEm: 14, marginEm: 10.6, gap: 14 },
  clients: { inCorner: { radius: 13, h: 32 }, stacked: { radius: 19, h: 80 }, gap: 4, belowCard: 64 },
  bandPadding: 8,
  brace: 7,
  calloutGap: 9,
  pointerGap: 5,
  pointerLength: 18,
};

export const ROWS_COLUMN = {
  padding: 6,
  minEm: 1.8,
  narrowMinEm: 1.35,
  goodEm: 2.4,
  maxEm: 12,
  /** Columns widen for the values of the latest entries, up to this width. */
  valueEm: 3,
  measuredEntries: 12,
  foldEm: 3.6,
  goodFoldScale: 1.15,
  /** A column that collapses at least this many entries is twice as wide. */
  longFold: 12,
  /** A column is wider if it also holds a replaced entry. */
  replacedScale: 1.9,
};

export const ROWS_ENTRY = {
  paddingY: { share: 0.09, min: 3, max: 12 },
  paddingsX: [
    { fromEm: 6, padding: 8 },
    { fromEm: 4, padding: 3 },
    { fromEm: 2.1, padding: 2 },
    { fromEm: 0.5, padding: 1 },
  ],
  largeEm: 3.4,
  periodsBelowEm: 3.3,
  fontsEm: [2, 1.25, 1],
  valueHeightEm: 1.45,
  valuePitchEm: 1.2,
  /** A replaced entry is drawn beside its replacement in a wide cell, and above it in a tall cell. */
  besideFromEm: 7,
  stackedFromEm: 3,
  arrowWidth: 24,
  arcsFromEm: 3.4,
  /**
   * The minimum height for drawing arcs between entries in rows that show a result. No detail view repeats the entries'
   * notes there, so the notes need a second line.
   */
  arcsWithNotesFromEm: 4.4,
  arcsShare: 0.3,
};

export const ROWS_RESULT = {
  besideFromEm: 32,
  widthEm: 14,
  share: 0.26,
  paddingEm: 0.8,
  /** The height that must remain for a log above its result. */
  minLogEm: 5,
  minEditorLogEm: 2,
  noteFromEm: 3,
  fontsEm: [3.2, 2.2, 1.5, 1.2, 1],
};

export const ROWS_TALLY = { gap: 24, widthEm: 20, heightEm: 3.3, titleEm: 1.3 };

export const ROWS_ROUTE = {
  inset: 4,
  maxPitch: 9,
  trunksShare: 0.2,
  offset: 3,
  labelGap: 8,
  /** The horizontal padding of a label that is too wide for the gutter. */
  tightPadding: 3,
  facingOffset: 12,
  facingInsetEm: 6.5,
};

export const ROWS_PANEL = {
  width: 276,
  margin: 168,
  minHeight: 380,
  fontSize: 17,
  padding: 10,
  maxDiscs: 14,
  maxRadius: 21,
  tallyHeight: 68,
  summaryHeight: 84,
};

export const ROWS_DETAIL = {
  entries: 4,
  minStageHeight: 360,
  share: 0.37,
  gap: 34,
  padding: 5,
  heightEm: 12.1,
  titleEm: 1.6,
  arcsEm: 2.8,
  entryEm: 5,
  calloutHeight: 69,
};
