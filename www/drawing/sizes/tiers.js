// The sizes of tiers, in the units of ../sizes.js.

export const TIERS = {
  widthEm: { alone: 22, max: 19, usual: 14.5, min: 12, tight: 9.4, bare: 7.2, unused: 3.2, aside: 11.5 },
  gapEm: { min: 3.4, slanted: 7, max: 10, maxTight: 15, rows: 1.3, cards: 1.6, tightCards: 0.7 },
  nameWidthEm: 8,
  nameHeightEm: 1.5,
  namesBesideFrom: 1000,
  footerEm: { groups: 3.6, narrowGroups: 6.6, pair: 3.6, minGap: 8 },
  /** With at least this many cards in a tier, the placeholders of unused roles no longer take the place of a card. */
  parkedFrom: 7,
  /** From this many cards in a band, their routes to each other are straight. */
  longFrom: 5,
  /** The distance between the ends of the bands and a route around them. */
  edgeRoute: 5,
  padding: 8,
};
