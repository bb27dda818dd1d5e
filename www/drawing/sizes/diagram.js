// The sizes of the diagram, in the units of ../sizes.js.

/** The time axis of the diagram below the stage. Widths of steps are at zoom 1. */
export const VIEWPORT = {
  pixelsPerMs: 1.5,
  minStep: 7,
  minManualStep: 16,
  maxStep: 60,
  minZoom: 0.05,
  maxZoom: 12,
  padding: 14,
  /** Steps up to this many pixels outside the window are read too, because their messages may cross the window. */
  overscan: 420,
  /** A playhead this near to a side scrolls the window. */
  edge: 26,
  /**
   * The fraction of the width that a short run is zoomed to fill. The next value is the position of the playhead while
   * the window follows it, also as a fraction of the width.
   */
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
  /** For each kind of detail, the minimum width of a step at which it is drawn. */
  detail: { marks: 1.2, arrowheads: 2.5, labels: 6, wideLabels: 12 },
  message: {
    /** Limits on the total length of all message lines in pixels, which bound the cost of painting. */
    maxLength: 100_000,
    maxDottedLength: 15_000,
    /** The minimum visible length of a message in flight. Its end touches neither lane. */
    stub: 4,
    minProgress: 0.06,
    maxProgress: 0.9,
    /** The height of the arch of a message from a node to itself, in distances between lanes. */
    arch: 0.4,
    /** The maximum width of a message's label, as a multiple of its arrow's width. */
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
  /** The sign on an arrow is placed this far before the arrow's middle, to balance the arrowhead. */
  signSetback: 3,
  /** Space around the arrows for signs and labels. */
  marginX: 50,
  marginY: 56,
  crowdedAbove: 5,
  crowdedMarginY: 16,
  nameOffsets: [0, 15, -15, 30, -30, 45],
  labelOffsets: [1, 9, 17, 27],
};
