// The sizes of the bands figure, of transaction schedules and of "Why did it break?", in the units of ../sizes.js.

export const BANDS = {
  /**
   * The layout variants by width. A wide figure has each run's name beside its lanes; narrower ones have it above them.
   */
  variants: [
    { minWidth: 860, isWide: true, minFont: 14, maxFont: 19, heading: 0, leftEm: 20, right: 14 },
    { minWidth: 560, isWide: false, minFont: 14, maxFont: 14, heading: 26, leftEm: 2.3, right: 8 },
    { minWidth: 0, isWide: false, minFont: 13, maxFont: 13, heading: 26, leftEm: 2.45, right: 8 },
  ],
  nameEm: 4.6,
  minPitchEm: 1.92,
  minWidthEm: 80,
  stripHeight: 28,
  axisHeight: 46,
  panelGap: 6,
  panelPadding: 5,
  panelRadius: 10,
  clientInset: 2,
  replicaInset: 3,
  radius: 3,
  readRadius: 7,
  tickLength: 5,
  ticksMax: 10,
  tickSpacing: 64,
  gripInset: 5,
  tooth: { w: 7, h: 2.2 },
  pinRadius: 5,
  flagPadding: 7,
  /** The distance of a label from its own operation, and from any other mark on the lane. */
  ownGap: 5,
  otherGap: 11,
  /** A text fills at most this part of its bar. */
  textShare: 0.9,
  minPadding: 4,
  arrowGap: 8,
  minArrow: 20,
};

/** The sizes of the bands figure when it compares two protocols and shows measurements. */
export const MEASURED = {
  variants: [
    { minWidth: 1000, isWide: true, minFont: 14, maxFont: 15, heading: 0, leftEm: 16.6, right: 300 },
    { minWidth: 560, isWide: false, minFont: 14, maxFont: 14, heading: 28, leftEm: 2.9, right: 10 },
    { minWidth: 0, isWide: false, minFont: 13, maxFont: 13, heading: 26, leftEm: 2.9, right: 10 },
  ],
  fonts: { title: 14, value: 17, name: 13 },
  ticksMax: 8,
  siteEm: 3,
  minPitch: 24,
  maxThickness: 32,
  ownStripsMax: 4,
  groupHeight: 98,
  rowHeight: 21,
  gap: 16,
  padding: 14,
  minPadding: 1,
  cellRadius: 6,
  stateOpacity: 0.45,
};

export const WHY = {
  variants: [
    { minWidth: 1000, fontSize: 15, margin: 18, right: 30 },
    { minWidth: 600, fontSize: 14, margin: 18, right: 30 },
    { minWidth: 0, fontSize: 12, margin: 10, right: 20 },
  ],
  maxHeight: 1100,
  noteGap: 2,
  headWidthEm: 2.8,
  headGap: 10,
  /** The sizes of the chart of failure percentages. It is taller if it also shows distances to a violation. */
  curve: { height: 50, heightWithDistances: 64, above: 20, below: 10, dot: 4 },
  axisHeight: 24,
  epochThickness: 12,
  /** Lanes are `minPitch` apart, plus their weight times a stretch that fills the height. */
  lanes: { minPitch: 28, nodeWeight: 5, clientWeight: 2, minHeight: 106, minStretch: 1.8, maxStretch: 20, network: 18 },
  /** Steps that are this far apart get larger marks, and labels on their messages. */
  wideStep: 24,
  marks: { dot: 5, smallDot: 3.5, fault: 6, cause: 9, violation: 11, lossGap: 14 },
  lateMessage: { length: 260, steps: 4 },
  labelWidthEm: 14,
  calloutDistance: 50,
  greyOpacity: 0.38,
};

export const SCHEDULE = {
  /** The verdict stands beside the chart, or else has a share of the height below the chart. */
  variants: [
    { minWidth: 1200, minHeight: 372, em: 16, levelRows: 1, levelsHeight: 50, sideEm: 14, footShare: 0 },
    { minWidth: 1000, minHeight: 372, em: 14, levelRows: 1, levelsHeight: 50, sideEm: 14, footShare: 0 },
    { minWidth: 640, minHeight: 226, em: 13, levelRows: 1, levelsHeight: 38, sideEm: 0, footShare: 0.08 },
    { minWidth: 0, minHeight: 326, em: 13, levelRows: 2, levelsHeight: 80, sideEm: 0, footShare: 0.125 },
  ],
  /** Distances along the time axis: the end of a lane's head, a row's name and start, and the first column. */
  horizontal: { headEm: 8, rowNameEm: 2.4, rowStartEm: 4.8, startEm: 9, minPitchEm: 4.1 },
  vertical: { headEm: 3.2, rowNameEm: 2.45, rowStartEm: 3.2, startEm: 4.8, minPitchEm: 1.45 },
  /** With statements: the width of a row of the store and of the gutter for its locks, and the height of a statement. */
  statements: {
    wide: { rowEm: 5.5, minStoreEm: 14, gutter: 24, minPitchEm: 1.5 },
    narrow: { rowEm: 2.8, minStoreEm: 7, gutter: 10, minPitchEm: 2.3 },
    maxRows: 5,
    minColumns: 7,
    maxGrownColumns: 12,
  },
  /** The width of a statement's tag, the height of the names of the levels' families, and the table's button. */
  tagEm: 2,
  familyHeight: 16,
  tableButtonEm: 6.5,
  /** The part of the chart beside the store that one transaction gets. */
  laneShare: 0.27,
  maxLaneEm: 6.5,
  barEm: 3,
  verticalBarEm: 7.7,
  pillEm: 1.8,
  minColumns: 8,
  maxRows: 3,
  margin: 4,
  gap: 8,
  padding: 5,
  radius: 9,
  titleHeight: 24,
  dot: 4,
  gaugeEm: 9,
  cycle: { nodeEm: 1.25, maxRadius: 80, bow: 0.4 },
};
