// The arrangement of every run with sites: a named box for each site, with its nodes and clients.

import { fetchPart } from "../../../core/engine.js";
import { withNames } from "../../../core/node-names.js";
import { CLIENT_BASE } from "../../../core/types.js";
import { addWords } from "../../../i18n/i18n.js";
import words from "../../../locale/en.boxes.js";
import { groupBounds } from "../../backends/hit-test.js";
import { contains, rectAround } from "../../geometry.js";
import { addCallouts } from "../../parts/callouts.js";
import { addCutBadges } from "../../parts/cut-badges.js";
import { enclosure } from "../../parts/cuts.js";
import { isOfPresentStep } from "../../parts/focus.js";
import { addMessages } from "../../parts/messages.js";
import { createNetwork } from "../../parts/network.js";
import { addTraces, visibleTraces } from "../../parts/traces.js";
import { LAYER, SceneBuilder } from "../../scene.js";
import { CARD } from "../../sizes.js";
import { SITE } from "../../sizes/sites.js";
import { createContext, partOf } from "../context.js";
import { addBox, addDropHints, addLinks } from "./boxes.js";
import { addQuorumLine, addSiteButtons, divide } from "./footer.js";
import { chooseGrid } from "./grid.js";
import { addClient, addNode } from "./members.js";
import { siteRouter } from "./routes.js";

/**
 * @import { SitesView } from "../../../../crates/web/types/sites.js"
 * @import { Context, Dragging, Query, Space } from "../context.js"
 * @typedef {Context & import("./grid.js").Grid & {view: SitesView}} SitesContext
 */

addWords(words, () => import("../../../locale/zh.boxes.js"));

/**
 * Reads the sites from the core. Returns null if the WebAssembly part that provides them could not be fetched.
 * @param {Query} query
 */
function query({ playground }) {
  try {
    return withNames(playground, playground.sites());
  } catch (error) {
    if (Object(error).kind !== "part") throw error;
    return null;
  }
}

/** @param {Space} space */
function layout(space) {
  /** @type {SitesView | null} */
  const view = space.data;
  if (!view) return null;
  const groups = [...view.sites.map(({ members }) => members), ...(view.outside.length > 0 ? [view.outside] : [])];
  const partsFor = (/** @type {{columns: number}} */ { columns }) => divide(space, view, groups.length <= columns);
  const grid = chooseGrid(space, groups, (variant) => partsFor(variant).area);
  if (!grid) return null;
  const { area, quorum, buttons } = partsFor(grid);
  // `view` already includes the cut links of clients, so they must not be drawn twice.
  const figure = { ...space.figure, clientCuts: [] };
  /** @type {SitesContext} */
  const context = { ...createContext(space, grid), ...grid, bounds: area, figure, view };
  grid.boxes.forEach((box, site) => {
    addBox(context, box, site);
    for (const member of box.members) {
      if (member < CLIENT_BASE) addNode(context, member);
      else addClient(context, member - CLIENT_BASE, view.sites[site]?.state === "failed");
    }
  });
  if (view.quorum && quorum) addQuorumLine(context, view.quorum, quorum);
  if (buttons) addSiteButtons(context, buttons);
  addLinks(context);
  addTraffic(context);
  addDropHints(context);
  context.dragging = draggingOf(context);
  return context;
}

/** @param {SitesContext} context */
function addTraffic(context) {
  const { scene, view, boxes, figure } = context;
  const network = createNetwork(context, siteRouter(context));
  const traces = visibleTraces(context, network, figure.traces.filter(isOfPresentStep));
  const avoid = context.isPlaying ? [] : [...network.active, ...traces].map(({ route }) => route.points);
  /** @param {import("../../../../crates/web/types/picture.js").Callout} callout */
  const anchorOf = ({ node, index }) => {
    const tile = figure.tiles[node];
    const log = tile && partOf(tile, "log");
    const id = log?.entries.find(({ first, state }) => first === index && state !== "gone")?.id;
    const entry = log && scene.finish().groups.find(({ key }) => key === `tile ${tile.id}/${log.id} 0/${id}`);
    return entry && groupBounds(entry);
  };
  addCallouts(context, { anchorOf, avoid });
  addCutBadges(
    context,
    view.otherCuts.map(([from, to]) => ({ from, to })),
  );
  const barriers = boxes.filter((_, site) => view.sites[site]?.state === "cutOff").map(enclosure);
  addMessages(context, network, { barriers });
  addTraces(context, traces, barriers);
}

/** @param {SitesContext} context @returns {Dragging} */
function draggingOf(context) {
  const { boxes, view, frame, em } = context;
  /** @type {Dragging["siteAt"]} */
  const siteAt = (member, point) =>
    view.sites.findIndex(({ members }, site) => !members.includes(member) && contains(boxes[site], point));
  return {
    siteAt,
    preview(member, point) {
      const [scene, box] = [new SceneBuilder(context, context.measurer), boxes[siteAt(member, point)]];
      const { name } = frame.nodes[member] ?? frame.clients[member - CLIENT_BASE];
      scene.group({ key: "drag", layer: LAYER.overlay }, () => {
        if (box) scene.rect(box, { radius: SITE.radius, stroke: "client", lineWidth: 3 });
        scene.rect(rectAround(point, 5 * em, 2.6 * em), {
          radius: CARD.radius,
          fill: "mark",
          stroke: "ink",
          lineWidth: 1.4,
        });
        scene.text(name, point, { size: 1.2 * em, weight: 700, align: "center" });
      });
      return scene.finish().groups;
    },
  };
}

export default { layout, query, prepare: () => fetchPart("sites") };
