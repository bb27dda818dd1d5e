// The sizes of lanes, in the units of ../sizes.js.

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
  /** The widths of the card at the start of a lane. */
  wideEm: 9.2,
  slimEm: 6.6,
  phoneEm: 7.5,
  nameEm: 2.6,
  namePaddingEm: 2.8,
  minStatusEm: 5.8,
  minNameEm: 2.4,
  /** The least distance between lanes whose heads stand in two rows. */
  minStaggeredEm: 2.4,
  slimStatusEm: 4.9,
  slimBelow: 900,
  /** The space of a client's lane, as a fraction of a node's. */
  clientShare: 0.62,
  /** The minimum number of idle lanes at which they are moved closer together. */
  minIdle: 3,
  phoneClient: 36,
  minClientPitch: 21,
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
  numberedStepEm: 5,
  sameLaneEm: 0.9,
  flightEm: 3.4,
  mainFlightEm: 8,
  minorFlightEm: 1.2,
  openFlightEm: 5.4,
  minFlightEm: 0.4,
  /** The space for the title of the causal future, and the length of lanes from which that space is kept. */
  futureEm: 8.8,
  futureFromEm: 40,
  /** The boxes of this many steps at either end get space beyond the axis. */
  edgeSteps: 3,
  maxStretch: 4,
  minSpanMs: 60,
  /** An axis is too crowded if `steps` consecutive steps lie within `lengthEm`. Runs beyond `maxRunSteps` are not checked. */
  bunch: { steps: 8, lengthEm: 10, maxRunSteps: 40 },
  /** In a run with more steps than this, the scale of the axis changes only by factors of `coarseRatio`. */
  coarseFrom: 100,
  coarseRatio: 1.1,
  /** Fractions of the axis: for all time together, for one pause, and for a long wait before the first event. */
  timeWeights: [0.9, 0.72, 0.54, 0.36],
  minTimeWeight: 0.18,
  maxPause: 0.3,
  shownWait: 0.05,
  /** Factors for the preferred distances of a run that is too long for them. */
  squeezes: [0.8, 0.6, 0.45, 0.3, 0.2, 0.1],
};

/** The axis of free play. */
export const LIVE_AXIS = {
  /** The fraction of the lanes that lies after the last step, for the messages in flight. */
  ahead: 0.2,
  stepEm: 1,
  /**
   * The last `recentSteps` steps keep their full spacing. The spacing of each earlier step shrinks by the factor
   * `decay`, down to `minWeight`.
   */
  recentSteps: 6,
  decay: 0.92,
  minWeight: 0.3,
  /** The bounds of the factor that makes the steps fill the lanes. */
  zoom: [0.25, 3],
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
  liveSideRoom: 1.5,
  rulerShifts: [0, -0.1, 0.1, -0.25, 0.25],
  /** Offsets along the lane, as fractions of a box, with which the box still covers its event. */
  laneShifts: [0, 0.2, -0.2, 0.45, -0.45],
  /**
   * With more stamps (state labels) than this, their boxes stay small and the cards at the start of the lanes become
   * slim.
   */
  many: 20,
  maxRepeatedNotes: 12,
};

export const LANE_BAR = {
  thin: 10,
  thicknessEm: 1.75,
  wideEm: 3.7,
  sharedEm: 1.4,
  /** The distance between lanes, in bar thicknesses, from which a second bar fits beside a lane. */
  asideFrom: 3,
  /** The distances between lanes from which bars hold their labels. */
  thickFromEm: 2.7,
  wideFromEm: 11,
  oneWideFromEm: 6.5,
  maxLengthEm: 13,
  verticalLengthEm: 2.4,
  /** The greatest width of a label across a vertical bar, in distances between lanes. */
  maxPillLanes: 2,
};

export const VALUE_BAND = {
  /** The gap between two consecutive bands on a lane. */
  seam: 2,
  /** Candidate positions of a label, from the band's beginning. */
  fractions: [0, 0.2, 0.4, 0.7, 1],
  /** The greatest width of a vertical band, as a fraction of the distance between lanes. */
  maxLanes: 0.62,
  verticalLengthEm: 3.6,
  wrapEm: 3.4,
  /** The greatest width of a label that overhangs a vertical band, as a multiple of the distance between lanes. */
  maxTagLanes: 1.3,
  /** The line width of a note beside a short band. */
  noteEm: 9,
  /** The space that a head needs beside its name. */
  namePaddingEm: 1.5,
  /** If a band begins within this many steps of the run's end, space for its label is kept after the last step. */
  lateSteps: 3,
};

export const LANE_EVENT = { radius: 4.5, minRadius: 1.5, ring: 4, maxNamed: 48 };

export const LANE_ARROW = {
  thickFromFontSize: 14,
  dotClearance: 6,
  thinHalo: 5,
  highlight: { lineWidth: 2.6, halo: 10 },
  receded: { totalOpacity: 11, minOpacity: 0.25, maxOpacity: 0.65 },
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
  liveStart: 0.45,
  fan: [0.55, 0.7, 0.85, 1],
  cutSamples: 40,
  /** Thresholds on the number of messages, above which the level of detail drops. */
  maxCalm: { wide: 12, narrow: 6 },
  crowd: 36,
  maxThick: 16,
  maxBent: 60,
  maxArrowheads: 160,
  maxAvoided: 24,
  maxUnshared: 6,
  maxWaiting: 4,
  manyLanes: 5,
  /** With more equal messages in flight than this, they are faint. */
  maxEqualTrails: 8,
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
  crowd: 12,
  smallCrowd: 8,
  /** The opacity of arrows drawn as hairlines: `total` divided by their number, clamped between `min` and `max`. */
  hairlines: { total: 9, min: 0.2, max: 0.5 },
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
  horizontal: { rulersFromEm: 9, bracketsFromEm: 2.6, rulerEm: 1.8, bracketEm: 0.5 },
  vertical: { rulersFromEm: 10, bracketsFromEm: 9, rulerEm: 2.6, bracketEm: 0.35 },
  rowEm: 2.4,
  notesFromEm: 4.5,
  rulerOffsetEm: 3.4,
  wrapEm: 5.5,
  faultWrapEm: 7,
};

export const GUIDE = {
  inset: 5,
  marginEm: 1.5,
  ticks: 8,
  tickLength: 6,
  numberRowEm: 1.5,
  minNumberGapEm: 2.5,
  titleDistanceEm: 6,
  regionMarginEm: 3,
  minPartitionEm: 6,
  linkBendEm: 3,
  loopRadius: 14,
  loopArrows: [0.12, 0.5, 0.88],
  nameInterval: 260,
  cropEm: 1.5,
  cropTooth: 6,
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
