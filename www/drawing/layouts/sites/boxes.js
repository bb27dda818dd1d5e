// The named boxes of the sites, and the round trips between them.

import { CLIENT_BASE } from "../../../core/types.js";
import { centreOf, inflate } from "../../geometry.js";
import { positionsOnRoute } from "../../parts/route-labels.js";
import { LAYER } from "../../scene.js";
import { CARD, DASH, NOTE } from "../../sizes.js";
import { SITE, SITE_FORMS } from "../../sizes/sites.js";
import { gapOf } from "./grid.js";
import { lineBetween } from "./routes.js";

/**
 * @import { SiteLink, SiteState } from "../../../../crates/web/types/sites.js"
 * @import { Point, Rect } from "../../geometry.js"
 * @import { Colour, Style } from "../../scene.js"
 * @import { SiteBox } from "./grid.js"
 * @import { SitesContext } from "./sites.js"
 */

/**
 * With more links between sites than this, message labels take precedence over round-trip times, and hovering over a
 * site shows only its own round-trip times.
 */
const LINKS_MAX = 3;
/**
 * The maximum number of links that are all labelled. With more, a label among the crossing lines could belong to any of
 * them.
 */
const LABELLED_MAX = 6;

/** @type {Style} */
const BOX = { radius: SITE.radius, fill: "line", fillOpacity: 0.35, stroke: "soft", lineWidth: 1.2 };
/**
 * The style of a site's box in each state. `colour` and `icon` apply to the text that names the state.
 * @type {Record<SiteState, Style & {colour: Colour, icon?: string}>}
 */
const STATES = {
  up: { colour: "ok" },
  noLeader: { colour: "client", icon: "warning" },
  down: { colour: "bad", icon: "cross" },
  cutOff: { colour: "bad", icon: "warning", stroke: "bad", lineWidth: 2.5, dash: DASH.partition },
  failed: {
    colour: "bad",
    icon: "cross",
    fill: "bad",
    fillOpacity: 0.08,
    stroke: "bad",
    lineWidth: 2,
    dash: DASH.dashed,
  },
};

/** @type {(context: SitesContext, box: Rect) => Rect} */
const titleOf = ({ em, form }, box) =>
  inflate({ ...box, h: SITE_FORMS[form].titleEm * em }, -SITE.paddingEm * em - 2, 0);

/** @type {(context: SitesContext, box: SiteBox, site: number) => void} */
export function addBox(context, box, site) {
  const { scene, measurer, view, hover, em, small, t } = context;
  const title = titleOf(context, box);
  const [start, right] = [{ x: title.x, y: centreOf(title).y }, title.x + title.w];
  scene.placer.reserve(title);
  if (site === view.sites.length) {
    return scene.group({ key: "outside", layer: LAYER.background }, () => {
      scene.rect(box, { ...BOX, fill: undefined, dash: DASH.dotted });
      scene.text(t("site.outside"), start, { size: small, colour: "soft", maxWidth: title.w });
    });
  }
  const { name, state } = view.sites[site];
  const { colour, icon, ...style } = STATES[state];
  const [key, words] = [`site ${site}`, t(`site.state.${state}`)];
  const target = { type: "site", key, site };
  const emphasis = hover?.key === key && { lineWidth: 2.8 };
  scene.group({ key: `${key} box`, role: "site", layer: LAYER.background }, () =>
    scene.rect(box, { ...BOX, ...style, ...emphasis }),
  );
  scene.group({ key, role: "site-name", target }, () => {
    const [font, stateFont] = [
      { size: context.isAbridged ? em : 1.25 * em, weight: 700 },
      { size: small, weight: 700 },
    ];
    const room = title.w - Math.min(measurer.width(name, font), 0.6 * title.w) - 2 * small;
    const text = measurer.width(words, stateFont) <= room ? words : "";
    const used = scene.text(text, { ...start, x: right }, { ...stateFont, colour, align: "right" });
    if (icon) scene.icon(icon, { ...start, x: right - used - 0.7 * small }, small, { stroke: colour, lineWidth: 1.8 });
    scene.text(name, start, {
      ...font,
      colour: state === "failed" ? "bad" : "ink",
      maxWidth: title.w - used - 1.6 * small,
    });
  });
  const { nodes, clients } = context.frame;
  const members = box.members.map((member) => (nodes[member] ?? clients[member - CLIENT_BASE]).name).join(" ");
  addControl(context, target, title, t("site.described", { name, state: words, members }).trim());
}

/** @type {(context: SitesContext, target: import("../../scene.js").Target, bounds: Rect, label: string) => void} */
export function addControl({ scene, isInteractive }, target, bounds, label) {
  const attributes = { "aria-label": label, "aria-haspopup": String(!target.command), "data-site": "" };
  if (isInteractive) scene.controls.push({ key: target.key, bounds, target, attributes });
}

/**
 * Shows a hint to drag a node into the free space of each site that has fewer nodes than another.
 * @param {SitesContext} context
 */
export function addDropHints(context) {
  const { scene, boxes, tiles, view, em, form, small: size, t } = context;
  if (!context.isInteractive || form === "chip") return;
  const cards = boxes.map(({ members }) => members.flatMap((member) => tiles[member] ?? []));
  view.sites.forEach((_, site) => {
    const [box, above] = [boxes[site], cards[site].at(-1) ?? inflate(titleOf(context, boxes[site]), -2)];
    const y = above.y + above.h + gapOf(context);
    const inner = inflate(box, -SITE.paddingEm * em);
    const rect = { ...inner, y, h: Math.min(tiles[0].h, inner.y + inner.h - y) };
    if (
      cards.every(({ length }) => length <= cards[site].length) ||
      rect.h < 1.5 * em ||
      !scene.placer.isFree(rect, { gap: 0 })
    )
      return;
    scene.label(
      {
        key: `drop ${site}`,
        layer: LAYER.background,
        priority: "optional",
        texts: [t("site.dragHere")],
        style: { size, colour: "soft", wrap: [rect.w] },
        positions: [centreOf(rect)],
      },
      () => scene.rect(rect, { radius: CARD.radius, stroke: "soft", dash: DASH.dotted }),
    );
  });
}

/** @param {SitesContext} context */
export function addLinks(context) {
  const { view, boxes, hover } = context;
  const focus = view.links.length > LINKS_MAX && hover?.other === undefined ? hover?.site : undefined;
  for (const link of view.links) {
    const points = lineBetween(context, boxes[link.sites[0]], boxes[link.sites[1]]);
    if (!points || (focus !== undefined && !link.sites.includes(focus))) continue;
    addLine(context, link, points);
    const joinsNeighbours = points.length === 2 && (points[0].x === points[1].x || points[0].y === points[1].y);
    if (joinsNeighbours || focus !== undefined || view.links.length <= LABELLED_MAX)
      addRoundTrip(context, link, points, joinsNeighbours);
  }
}

/** @type {(context: SitesContext, link: SiteLink, points: Point[]) => void} */
function addLine({ scene, view }, { sites, isCut }, points) {
  const isBroken = isCut || sites.some((site) => view.sites[site].state === "failed");
  const isCrowded = view.links.length > LINKS_MAX;
  scene.group({ key: `line ${sites.join(" ")}`, role: "site-link", layer: LAYER.background }, () =>
    scene.path(points, {
      stroke: isCut ? "bad" : "soft",
      lineWidth: 1.4,
      opacity: isCrowded ? 0.4 : 1,
      dash: isBroken ? DASH.dashed : undefined,
    }),
  );
}

/** @type {(context: SitesContext, link: SiteLink, points: Point[], joinsNeighbours: boolean) => void} */
function addRoundTrip(context, { sites: [site, other], roundTripMs, isCut }, points, joinsNeighbours) {
  const { scene, view, boxes, hover, small: size, t } = context;
  const [key, ends] = [`link ${site} ${other}`, [view.sites[site], view.sites[other]]];
  const isCrowded = view.links.length > LINKS_MAX;
  // Diagonal links cross in the middle, so their labels are placed off centre.
  const fraction = isCrowded && !joinsNeighbours ? 0.75 : 0.5;
  const [title, target] = [`${roundTripMs} ms`, { type: "site", key, site, other }];
  const long = { title, text: t(isCut ? "site.linkCut" : "site.roundTrip") };
  /** @type {Partial<import("../../label-box.js").LabelStyle>} */
  const look = isCut
    ? { stroke: "bad", colour: "bad", icon: "cross" }
    : { stroke: hover?.key === key ? "ink" : "line" };
  const rect = scene.label({
    key,
    role: "round-trip",
    target,
    priority: isCrowded ? "optional" : "normal",
    texts: isCrowded ? [title] : [long, { title, text: "" }],
    style: {
      size,
      fill: "bg",
      radius: NOTE.radius,
      paddingX: context.isNarrow ? 3 : NOTE.padding,
      paddingY: 2,
      ...look,
    },
    keepOut: boxes,
    gap: 1,
    positions: (box) => positionsOnRoute({ points }, fraction, box),
  });
  const label = t("site.roundTripBetween", { one: ends[0].name, other: ends[1].name }) + t("page.colon") + title;
  if (rect) addControl(context, target, rect, label);
}
