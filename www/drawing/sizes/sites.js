// The sizes of the boxes of sites.

export const SITE = {
  radius: 14,
  paddingEm: 0.65,
  maxWidthEm: 27,
  /** The strip between the columns, in which messages travel. */
  gutter: { minEm: 8, narrowEm: 5, maxEm: 17, chipsEm: 1.5 },
  maxRowGapEm: 7,
  /** The most height that a box in a single row gains, for callouts and the place to drop a node. */
  maxSpareEm: 7,
  calloutEm: 4,
  slacksEm: [1.2, 0.5, 0],
  chipWidthEm: 3.1,
  headerWidthEm: { row: 9.2, thin: 4.6 },
  gripWidthEm: 0.8,
  /** The width of a vote count in a card's header, including the header's padding. */
  countWidthEm: 3.4,
  partLineEm: 1.8,
};

/** The sizes within a site for each form that the cards can take. */
export const SITE_FORMS = {
  stacked: { minWidthEm: 17, titleEm: 2.5, cardEm: 0, clientEm: 2.4, gapEm: 0.45, rowGapEm: 2.8 },
  row: { minWidthEm: 20.5, titleEm: 2.5, cardEm: 3.25, clientEm: 2.4, gapEm: 0.45, rowGapEm: 2.8 },
  thin: { minWidthEm: 10, titleEm: 2, cardEm: 2.05, clientEm: 1.8, gapEm: 0.3, rowGapEm: 2 },
  chip: { minWidthEm: 5.5, titleEm: 1.9, cardEm: 1.8, clientEm: 1.8, gapEm: 0.3, rowGapEm: 0.6 },
};

export const SITE_FOOTER = {
  quorumHeight: 52,
  compactQuorumHeight: 26,
  buttonHeight: 34,
  gap: 10,
  padding: 14,
  /** A stage with less height than this has a compact footer. */
  minStageHeight: 480,
  discsMax: 9,
};
