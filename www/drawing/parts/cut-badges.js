// Cut links that have no line of their own: a cross on one end, with a label that names the other ends.

import { CLIENT_BASE } from "../../core/types.js";
import { rectAround } from "../geometry.js";
import { discOf } from "../layouts/clients.js";
import { homeBox } from "../layouts/context.js";
import { LAYER } from "../scene.js";
import { CARD, DASH, NOTE } from "../sizes.js";

/**
 * @import { Link } from "../../../crates/web/types/picture.js"
 * @import { Context } from "../layouts/context.js"
 */

const RADIUS = 8;
const NAMED_MAX = 6;
const LABEL_DISTANCE_MAX = 160;

/**
 * Draws badges for the cut links. The node or client with the most cut links gets the first badge, so that few badges
 * cover all links.
 * @type {(context: Context, cuts: Link[]) => void}
 */
export function addCutBadges(context, cuts) {
  while (cuts.length > 0) {
    const counts = new Map();
    for (const end of cuts.flatMap(({ from, to }) => [from, to])) counts.set(end, (counts.get(end) ?? 0) + 1);
    const ends = [...counts.keys()].filter((end) => homeBox(context, end));
    if (ends.length === 0) return;
    const [owner] = ends.toSorted((a, b) => counts.get(b) - counts.get(a) || b - a);
    const receivers = cuts.filter(({ from }) => from === owner).map(({ to }) => to);
    const senders = cuts.filter(({ to }) => to === owner).map(({ from }) => from);
    addBadge(context, owner, receivers, senders);
    cuts = cuts.filter(({ from, to }) => from !== owner && to !== owner);
  }
}

/**
 * Returns the text that lists the cut links of a node or client, such as "A ↔ n2 n3, A → n1".
 * @type {(context: Context, owner: number, receivers: number[], senders: number[]) => string}
 */
function notation({ frame }, owner, receivers, senders) {
  const nameOf = (/** @type {number} */ end) => (frame.nodes[end] ?? frame.clients[end - CLIENT_BASE]).name;
  const directions = Object.entries({
    "↔": receivers.filter((end) => senders.includes(end)),
    "→": receivers.filter((end) => !senders.includes(end)),
    "←": senders.filter((end) => !receivers.includes(end)),
  });
  return directions
    .filter(([, ends]) => ends.length > 0)
    .map(([arrow, ends]) => {
      const more = ends.length > NAMED_MAX ? ` +${ends.length - NAMED_MAX}` : "";
      return `${nameOf(owner)} ${arrow} ${ends.slice(0, NAMED_MAX).map(nameOf).join(" ")}${more}`;
    })
    .join(", ");
}

/** @type {(context: Context, owner: number, receivers: number[], senders: number[]) => void} */
function addBadge(context, owner, receivers, senders) {
  const { scene, hover, small: size, isInteractive, t } = context;
  const client = context.clients[owner - CLIENT_BASE];
  const box = client ? rectAround(discOf(client), 2 * client.radius) : homeBox(context, owner);
  const facesLeft = !client && box.x > context.width / 2;
  const centre = { x: facesLeft ? box.x : box.x + box.w - RADIUS / 2, y: box.y };
  const key = `cuts of ${owner}`;
  const actions = [
    { type: "heal", from: [owner], to: receivers },
    { type: "heal", from: senders, to: [owner] },
  ].filter(({ from, to }) => from.length > 0 && to.length > 0);
  const [target, text] = [{ type: "actions", key, actions }, notation(context, owner, receivers, senders)];
  scene.group({ key, role: "cut", layer: LAYER.labels, target }, () => {
    scene.circle(centre, RADIUS + Number(hover?.key === key), { fill: "bad" });
    scene.icon("cross", centre, RADIUS + 3, { stroke: "bg", lineWidth: 2 });
  });
  const anchor = rectAround(centre, 2 * RADIUS);
  scene.placer.reserve(anchor);
  scene.label({
    key: `${key} label`,
    target,
    texts: [text],
    style: {
      size,
      colour: "bad",
      icon: "cross",
      fill: "bg",
      stroke: "bad",
      radius: NOTE.radius,
      paddingX: 4,
      paddingY: 2,
      wrap: [14 * size, 6 * size, 3.5 * size],
    },
    anchor,
    leader: { stroke: "bad", dash: DASH.dashed },
    maxDistance: LABEL_DISTANCE_MAX,
  });
  const title = `${t("stage.partition")} ${text} · ${t("stage.heal")}`;
  const bounds = rectAround(centre, CARD.minButton);
  if (isInteractive) scene.controls.push({ key, bounds, target, attributes: { title, "aria-label": title } });
}
