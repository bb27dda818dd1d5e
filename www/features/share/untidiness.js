// Counts the visual flaws of a figure that has all its parts, so that the tidiest layout can be chosen for a still
// picture.

import { groupBounds } from "../../drawing/backends/hit-test.js";
import { crossingsOf } from "../../drawing/crossings.js";
import { extentOf } from "../../drawing/framing.js";
import { crossesRect, gapBetween, inflate, overlaps } from "../../drawing/geometry.js";

/**
 * @import { Rect } from "../../drawing/geometry.js"
 * @import { Scene } from "../../drawing/scene.js"
 */

/** The cost of each kind of flaw, in the unit of `lossOf`. */
const COST = { crossing: 3, knot: 2, strayName: 8, coveringStamp: 4, crampedCard: 2 };
const ARROW_ROLES = ["route", "trace", "arrow"];
const FAINT_OPACITY = 0.5;
const CARD_GAP_MIN = 10;
const NAME_DISTANCE_MAX = 30;

/** The number of labels that lie on two arrows or beside their own, and of messages without a label. @param {Scene} scene */
export function knotsOf({ groups }) {
  const arrows = groups.filter(({ role = "" }) => ARROW_ROLES.includes(role));
  const isOnTwo = (/** @type {Rect} */ label) => {
    const crossing = arrows.filter(({ shapes }) =>
      shapes.some(
        (shape) => shape.type === "path" && (shape.opacity ?? 1) > FAINT_OPACITY && crossesRect(shape.points, label),
      ),
    );
    // The pieces of one arrow share the first two words of their keys.
    return new Set(crossing.map(({ key }) => key.split(" ", 2).join())).size > 1;
  };
  return groups.filter(({ role, label }) =>
    label ? isOnTwo(inflate(label, -2)) : role === "message" || role === "leader",
  ).length;
}

/** The number of names that stand far from their groups. @param {Scene} scene */
function strayNamesOf({ groups }) {
  return groups.filter(({ key, role, label }) => {
    const named = groups.filter(
      (group) => role === "group-name" && group.key === key.replace(" name", "") && group.role === "group",
    );
    return label && named.length > 0 && gapBetween(label, extentOf(named)) > NAME_DISTANCE_MAX;
  }).length;
}

/**
 * Counts the stamps (boxes with a node's state) in a lane chart that hide part of a bar.
 * @param {Scene} scene
 */
function coveringStampsOf({ groups }) {
  const [stamps, bars] = ["stamp", "span"].map((kind) => groups.filter(({ role }) => role === kind).map(groupBounds));
  return stamps.filter((stamp) => bars.some((bar) => bar.h > stamp.h / 2 && overlaps(stamp, bar, -bar.h / 4))).length;
}

/** The number of cards that stand close below another. @param {Scene} scene */
function crampedCardsOf({ groups }) {
  const cards = groups.filter(({ role }) => role === "card").map(groupBounds);
  return cards.filter((card) =>
    cards.some((above) => above.y + above.h <= card.y && overlaps(card, above, CARD_GAP_MIN)),
  ).length;
}

/** @param {{scene: Scene}} figure */
export const untidinessOf = ({ scene }) =>
  COST.crossing * crossingsOf(scene).length +
  COST.knot * knotsOf(scene) +
  COST.strayName * strayNamesOf(scene) +
  COST.coveringStamp * coveringStampsOf(scene) +
  COST.crampedCard * crampedCardsOf(scene);
