// The table of sizes for all drawing. Lengths are CSS pixels, or multiples of the font size where a name ends in `Em`.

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
  /** Few nodes on a large stage must be legible from the back of a lecture hall. */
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
  cornerRadius: 9,
  sampleGap: 6,
};

export const MESSAGE_SIZE = {
  minHeight: 20,
  heightEm: 1.7,
  dot: 13,
  faintDot: 8.5,
  point: 4,
  ring: 4.5,
  gap: 5,
  cross: 13,
};

export const NOTE = { padding: 7, radius: 8, gap: 11, widthsEm: [14, 10.5, 29, 7.5, 5.6], centredWidthEm: 21 };

export const CIRCLE = { widthsEm: [14.5, 13, 11.6, 10.4, 9.4, 8.4, 7.2], timerCardEm: 11, overlapLabelEm: 2.2 };

export const RACE = { minStageWidth: 1000, widthShare: 0.31, gap: 24, maxBarHeight: 34, markRadius: 8 };

export const TIERS = {
  widthEm: { alone: 22, max: 19, usual: 14.5, min: 12, tight: 9.4, bare: 7.2, unused: 3.2, aside: 11.5 },
  gapEm: { min: 3.4, slanted: 7, max: 10, maxTight: 15, rows: 1.3, cards: 1.6, tightCards: 0.7 },
  nameWidthEm: 8,
  nameHeightEm: 1.5,
  namesBesideFrom: 1000,
  footerEm: { groups: 3.6, narrowGroups: 6.6, pair: 3.6, minGap: 8 },
  padding: 8,
};

export const DOTS = {
  minPitch: 17,
  maxDiameter: 38,
  maxGridDiameter: 18,
  nameWidth: 36,
  legendHeight: 26,
  legendGap: 16,
};

export const PARTITION = { grid: 14, reach: 150 };

// ---- Rows

export const ROWS = {
  /** Thresholds on the area for the nodes: three widths and a height. */
  wideFrom: 1000,
  mediumBelow: 800,
  fullInstancesFrom: 600,
  footerFrom: 340,
  heightEm: { min: 1.9, withFooter: 2.6, twoLines: 3.25, good: 3.5, max: 5.4, pair: 7, arcs: 9.5, result: 3 },
  headerEm: { threeLines: 6.6, narrow: 7.4, panel: 8.3, withResult: 8.4, medium: 9, wide: 10 },
  gap: { min: 7, max: 36, spread: 50, share: 0.4, controllerShare: 0.75 },
  gutter: { narrow: 92, min: 130, share: 0.24, usualEm: 13, fewRowsEm: 15.4, tightEm: 9.4 },
  marginEm: 14.2,
  footerEm: { usual: 3.4, narrow: 8.3 },
  /** On the right of rows with results, for short notes. */
  resultSide: 160,
  bottomPadding: 4,
  headingsEm: 3.4,
  /** The names of marks stand this far above the rows, and may reach this far over the headers. */
  markLineEm: 2.6,
  markOverhangEm: 5,
  facing: { maxWidthEm: 66, gapEm: 8, gapShare: 0.23 },
  controller: { minStageHeight: 440, widthEm: 10, maxWidthEm: 14, marginEm: 8.8, gap: 14 },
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
  /** A fold of this many entries is twice as wide. */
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
  /** A replaced entry stands beside its successor in a wide cell, and above in a high cell. */
  besideFromEm: 7,
  stackedFromEm: 3,
  arrowWidth: 24,
  arcsFromEm: 3.4,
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

export const ROWS_ROUTE = {
  inset: 4,
  maxPitch: 9,
  trunksShare: 0.2,
  offset: 3,
  labelGap: 8,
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

// ---- Line and panels

export const LINE = {
  minWidthEm: 11.5,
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
  bypassEm: 1.7,
  /** The distance between parallel routes. */
  trackGap: 8,
  /** The offset of a route to the predecessor from the arrow between the two nodes. */
  returnEm: { x: 4.2, y: 2.3 },
  archEm: { forwards: 3.4, backwards: 1.4 },
  /** In a column, each client is indented, so that the routes of the clients above pass by. */
  sideClient: { w: 112, indent: 21, max: 3, minTopEm: 5 },
};

export const PANEL = { gap: 24, narrowGap: 10, widthShare: 0.44, narrowCardsHeight: 265 };

export const HASH_RING = {
  minSize: 220,
  halfBandEm: 0.95,
  /** The dashes of a former owner lie in this margin around the band. */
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
  row: { min: 19, narrow: 34, max: 100 },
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

export const LANE_HEAD = {
  margin: 8,
  gap: 5,
  /** The widths of a head. */
  wideEm: 9.2,
  slimEm: 6.6,
  phoneEm: 7.5,
  nameEm: 2.6,
  minStatusEm: 5.8,
  minNameEm: 2.4,
  slimStatusEm: 4.9,
  slimBelow: 900,
  /** The space of a client's lane, as a fraction of a node's. */
  clientShare: 0.62,
  phoneClient: 36,
  minClientPitch: 22,
  clientRadius: 15,
  /** The space for titles above the lanes and for times below, and on the outer sides of the outer lanes. */
  titlesEm: { usual: 3.3, low: 2.2, clients: 1.4 },
  lowBelow: 400,
  timesEm: 1.2,
  aboveEm: 2.1,
  belowEm: 3.3,
  belowTallyEm: 1.6,
  maxSpread: 0.3,
};

export const STEP_AXIS = {
  /** Preferred distances: between any two steps, between two events on one lane, and between the ends of a message. */
  stepEm: 0.45,
  wideStepEm: 1.5,
  sameLaneEm: 0.9,
  flightEm: 3.4,
  mainFlightEm: 8,
  minorFlightEm: 1.2,
  openFlightEm: 5.4,
  minFlightEm: 0.4,
  futureEm: 8.8,
  futureFromEm: 40,
  /** The boxes of this many steps at either end get space beyond the axis. */
  edgeSteps: 3,
  maxStretch: 4,
  minSpanMs: 60,
  coarseFrom: 100,
  coarseRatio: 1.1,
  /** Fractions of the axis: for all time together, for one pause, and for a long wait before the first event. */
  timeWeights: [0.9, 0.72, 0.54, 0.36, 0.18],
  minTimeWeight: 0.18,
  maxPause: 0.3,
  shownWait: 0.05,
  /** Factors for the preferred distances of a run that is too long for them. */
  squeezes: [0.8, 0.6, 0.45, 0.3, 0.2],
};

export const STAMP = {
  gap: 5,
  inset: 4,
  heightEm: 1.8,
  longEm: 7,
  maxWidthEm: 13,
  /** The distances between lanes from which values have larger fonts. */
  mediumFromEm: 5,
  largeFromEm: 7,
  largeEm: 1.2,
  refusalEm: 1.5,
  tokenEm: 2.8,
  smallTokenEm: 2.1,
  coinEm: 1.35,
  vectorHeightEm: 2.6,
  entryPaddingEm: 0.85,
  entryRow: 0.34,
  signRow: 0.76,
  noteShifts: [0.3, -0.3, 0.52, -0.52, 0.7, -0.7],
  maxRepeatedNotes: 12,
};

export const LANE_BAR = {
  thin: 10,
  thicknessEm: 1.75,
  wideEm: 3.7,
  /** The distances between lanes from which bars hold their labels. */
  thickFromEm: 2.7,
  wideFromEm: 11,
  oneWideFromEm: 6.5,
  maxLengthEm: 13,
  verticalLengthEm: 2.4,
  maxPillLanes: 1.4,
};

export const LANE_EVENT = { radius: 4.5, minRadius: 1.5, ring: 4, maxNamed: 48 };

export const LANE_ARROW = {
  thickFromFontSize: 14,
  dotClearance: 6,
  noteClearanceEm: 3,
  archEm: 5,
  stubEm: 1.25,
  stubGapEm: 0.85,
  stubDash: [2, 3],
  cross: { usual: 24, vertical: 16, small: 10 },
  uncountedShortfall: 30,
  /** A lost message ends short of its receiver by this fraction of the distance between lanes. */
  lostShortfall: 0.4,
  /** Fractions of a path. */
  maxTrim: 0.45,
  endClearance: 0.14,
  fan: [0.55, 0.7, 0.85, 1],
  cutSamples: 40,
  /** Numbers of messages, above which the level of detail drops. */
  crowd: 36,
  maxBent: 60,
  maxArrowheads: 160,
  maxAvoided: 24,
  maxUnshared: 6,
  maxWaiting: 4,
  maxForged: 2,
  labelsInCrowd: 8,
  flightLabels: 40,
  maxEqualLabels: 4,
  phoneFlightLabels: 2,
};

export const PHASE = {
  headingEm: 1.9,
  verticalHeadingEm: 1.5,
  ellipsisEm: 1.7,
  legendEm: 3.35,
  minArrowEm: 2.4,
  minVerticalArrowEm: 1.7,
  maxArrowEm: 27,
  manyColumns: 7,
  maxOutcomeEm: 9,
  verticalOutcomeEm: 3.6,
  slotEm: 1.75,
  largeSlotsFromEm: 5,
  countEm: 2.8,
  hatchEm: 2.8,
  followerAt: 0.6,
};

export const CLOCK = {
  horizontal: { rulersFromEm: 9, bracketsFromEm: 6, rulerEm: 1.8, bracketEm: 0.5 },
  vertical: { rulersFromEm: 10, bracketsFromEm: 9, rulerEm: 2.6, bracketEm: 0.35 },
  rulerOffsetEm: 3.4,
  wrapEm: 5.5,
};

export const GUIDE = {
  inset: 5,
  marginEm: 1.5,
  ticks: 8,
  tickLength: 6,
  titleDistanceEm: 6,
  regionMarginEm: 3,
  minPartitionEm: 6,
  linkBendEm: 3,
  loopRadius: 14,
  loopArrows: [0.12, 0.5, 0.88],
  nameInterval: 260,
};

export const SUM = {
  panelFromEm: 56,
  widthEm: 14.5,
  paddingEm: 0.8,
  radius: 10,
  headerEm: 2.6,
  rowEm: 3.9,
  footerEm: 3.2,
  lineEm: 1.4,
  amountEm: 1.2,
  coinRadiusEm: 0.6,
  maxCoins: 14,
};

// ---- Diagram

/** The time axis of the diagram below the stage. Widths of steps are at zoom 1. */
export const VIEWPORT = {
  pixelsPerMs: 1.5,
  minStep: 7,
  minManualStep: 16,
  maxStep: 60,
  minZoom: 0.05,
  maxZoom: 12,
  padding: 14,
  /** Steps this far outside the window are read too, because their messages may cross the window. */
  overscan: 420,
  /** A playhead this near to a side scrolls the window. */
  edge: 26,
  /** Fractions of the width: the length of a short run, and the position of a playhead that is followed. */
  fitFraction: 0.92,
  followAt: 0.74,
  /** The fraction of the remaining distance that is scrolled per frame. */
  glide: 0.18,
};

export const DIAGRAM = {
  ruler: 20,
  clusterRow: 15,
  gap: 4,
  /** Distances between lanes. */
  node: { min: 13, max: 110, crowded: 7, crowdedAbove: 12 },
  client: { min: 17, max: 23 },
  nameFont: { size: 13, weight: 600 },
  /** Shapes are cut off this far outside the scene, which hides their ends. */
  bleed: 10,
  outage: 20,
  icon: 13,
  cross: 14,
  tick: 5,
  badge: 14,
  cutOffset: 6,
  stampOffset: 5,
  hoverDistance: 7,
  hoverRadius: 9,
  /** The width of a step from which each detail is shown. */
  detail: { marks: 1.2, arrowheads: 2.5, labels: 6, wideLabels: 12 },
  message: {
    /** Budgets for the total length of all lines. */
    maxLength: 100_000,
    maxDottedLength: 15_000,
    /** A message in flight has a visible length, and touches neither lane with its end. */
    stub: 4,
    minProgress: 0.06,
    maxProgress: 0.9,
    /** The height of a message to its own sender, in lanes. */
    arch: 0.4,
    /** The greatest width of a pill, in widths of its arrow. */
    overhang: 1.43,
    wideOverhang: 1.85,
    fractions: [0.5, 0.36, 0.64, 0.24, 0.76],
    padding: 4.5,
    ring: 3,
    dot: 6.4,
  },
};

export const RULER = {
  handle: { w: 12, h: 6, tip: 6, radius: 0 },
  note: { w: 10, h: 7, tip: 2.5, radius: 2 },
  noteY: 7,
  diamond: 6.5,
  violationOffsets: [10, -10, -25],
  labelY: 9,
  labelGap: 6,
  tick: 4,
  tickGap: 70,
  maxGap: 180,
};

export const BRANCHES = { padding: 12, cornerRadius: 10, windowX: 3, windowY: 8.5, markGap: 2 };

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

export const BANDS = {
  /** A wide figure has the name of a run beside its lanes, and the others above. */
  variants: [
    { minWidth: 860, isWide: true, minFont: 14, maxFont: 19, heading: 0, leftEm: 20, right: 14 },
    { minWidth: 560, isWide: false, minFont: 14, maxFont: 14, heading: 26, leftEm: 2.3, right: 8 },
    { minWidth: 0, isWide: false, minFont: 13, maxFont: 13, heading: 26, leftEm: 2.45, right: 8 },
  ],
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

export const WHY = {
  /** The right margin of the widest variant holds the label of the violation. */
  variants: [
    { minWidth: 1000, fontSize: 15, margin: 18, right: 150 },
    { minWidth: 600, fontSize: 14, margin: 18, right: 30 },
    { minWidth: 0, fontSize: 12, margin: 10, right: 20 },
  ],
  maxHeight: 1100,
  noteSize: 13,
  noteGap: 2,
  headWidthEm: 2.8,
  headGap: 10,
  /** The curve's part of the height is smaller above many lanes. */
  curve: { share: 0.31, crowdedShare: 0.24, crowdedAbove: 5, minHeight: 104, above: 20, below: 28, dot: 5 },
  jumpShifts: [0, -7, 7, -13, 13, -23, 23, -30, 34, -46],
  /** Lanes are `minPitch` apart, plus their weight times a stretch that fills the height. */
  lanes: { minPitch: 28, nodeWeight: 5, clientWeight: 2, minHeight: 106, minStretch: 1.8, maxStretch: 20, network: 18 },
  /** Steps that are this far apart get larger marks, and labels on their messages. */
  wideStep: 24,
  marks: { dot: 5, smallDot: 3.5, fault: 6, missingRule: 8, violation: 11, lossGap: 14 },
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
