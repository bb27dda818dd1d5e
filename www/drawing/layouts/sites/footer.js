// The footer below the sites: the nodes that are still available for a quorum, and the buttons.

import { centreOf, inflate, range, sum } from "../../geometry.js";
import { initials } from "../../node-name.js";
import { DASH, NOTE, STAGE } from "../../sizes.js";
import { SITE_FOOTER } from "../../sizes/sites.js";
import { addControl } from "./boxes.js";

/**
 * @import { QuorumLine, SitesView } from "../../../../crates/web/types/sites.js"
 * @import { Rect } from "../../geometry.js"
 * @import { Space } from "../context.js"
 * @import { SitesContext } from "./sites.js"
 */

/**
 * Divides the stage. With several rows of sites, height is scarce, so the footer is compact.
 * @param {Space} space
 * @param {SitesView} view
 * @param {boolean} hasOneRow
 */
export function divide({ width, height, isNarrow, isInteractive }, view, hasOneRow) {
  const { gap, buttonHeight, quorumHeight, compactQuorumHeight, minStageHeight } = SITE_FOOTER;
  const area = inflate(
    { x: 0, y: 0, w: width, h: height },
    isNarrow ? -STAGE.narrowMargin : -STAGE.margin,
    -STAGE.narrowMargin,
  );
  const take = (/** @type {number} */ h) => {
    area.h -= h + gap;
    return { ...area, y: area.y + area.h + gap, h };
  };
  const isSpacious = hasOneRow && height >= minStageHeight && !isNarrow;
  const buttons = isInteractive ? take(buttonHeight) : null;
  if (!view.quorum) return { area, buttons, quorum: null };
  if (!buttons || isSpacious || isNarrow)
    return { area, buttons, quorum: take(isSpacious ? quorumHeight : compactQuorumHeight) };
  const w = 0.58 * area.w;
  return { area, quorum: { ...buttons, w }, buttons: { ...buttons, x: area.x + w, w: area.w - w } };
}

/** @type {(context: SitesContext, quorum: QuorumLine) => string[]} */
function quorumTexts({ count: of, t }, { nodes, isSplit, needed, sizes }) {
  const left = t(isSplit ? "site.connected" : "site.up", { count: nodes.length, of });
  const majority = nodes.length >= needed ? t("site.majority") : t("site.majorityIs", { needed });
  const needs = sizes.map((quorum) => t("site.needs", quorum)).join(t("site.comma"));
  return [left + t("page.colon") + (needs || majority), left];
}

/** @type {(context: SitesContext, quorum: QuorumLine, box: Rect) => void} */
export function addQuorumLine(context, quorum, box) {
  const { scene, measurer, frame, count, em, small } = context;
  const { nodes, needed } = quorum;
  /** @type {import("../../scene.js").Colour} */
  const colour = nodes.length >= needed ? "ok" : "bad";
  const isLarge = box.h >= SITE_FOOTER.quorumHeight;
  const [texts, style] = [quorumTexts(context, quorum), { size: isLarge ? 1.15 * em : em, weight: 700, colour }];
  const textWidth = Math.min(box.w, measurer.width(texts[0], style));
  const pitch = Math.min(box.h, 2.9 * em, (box.w - textWidth - em) / count);
  const hasDiscs = count <= SITE_FOOTER.discsMax && pitch >= 16;
  const indent = hasDiscs ? count * pitch + em : 0;
  const [x, { y }] = [centreOf(box).x - (indent + textWidth) / 2, centreOf(box)];
  scene.placer.reserve({ ...box, x, w: indent + textWidth });
  scene.group({ key: "voters", role: "voters" }, () => {
    scene.text(texts, { x: x + indent, y }, { ...style, maxWidth: textWidth });
    if (!hasDiscs) return;
    scene.rect({ x, y: y - pitch / 2, w: needed * pitch, h: pitch }, { radius: pitch, stroke: colour, lineWidth: 1.8 });
    for (const slot of range(count)) {
      const [centre, name] = [{ x: x + (slot + 0.5) * pitch, y }, slot < nodes.length && initials(frame, nodes[slot])];
      scene.circle(centre, 0.39 * pitch, name ? { fill: "ok" } : { stroke: "soft", dash: DASH.dotted, lineWidth: 1.3 });
      if (!name) scene.icon("cross", centre, 0.4 * pitch, { stroke: "soft" });
      else if (pitch >= 2.1 * small)
        scene.text(name, centre, { size: small, weight: 700, colour: "bg", align: "center" });
    }
  });
}

/** @type {(context: SitesContext, box: Rect) => void} */
export function addSiteButtons(context, box) {
  const { scene, measurer, view, hover, t } = context;
  const { gap, padding } = SITE_FOOTER;
  const font = { size: Math.min(context.em, 15) };
  const buttons = [{ key: "add site", command: "add", text: t("site.add") }];
  if (view.featured !== null) {
    const { name, state } = view.sites[view.featured];
    const command = state === "failed" ? "recover" : state === "cutOff" ? "reconnect" : "fail";
    buttons.unshift({ key: "site fault", command, text: t(`site.${command}`, { name }) });
  }
  const widths = buttons.map(({ text }) => measurer.width(text, font) + 2 * padding);
  widths[0] = Math.min(widths[0], box.w - gap - sum(widths.slice(1)));
  let x = centreOf(box).x - (sum(widths) + gap * (widths.length - 1)) / 2;
  buttons.forEach(({ key, command, text }, index) => {
    const [rect, target] = [
      { ...box, x, w: widths[index] },
      { type: "site", key, command, site: view.featured },
    ];
    scene.group({ key, role: "button", target, motion: "none" }, () => {
      scene.rect(rect, {
        radius: NOTE.radius,
        fill: hover?.key === key ? "mark" : "panel",
        stroke: "ink",
        lineWidth: 1.2,
      });
      scene.text(text, centreOf(rect), { ...font, align: "center", maxWidth: rect.w - padding });
    });
    scene.placer.reserve(rect);
    addControl(context, target, rect, text);
    x += rect.w + gap;
  });
}
