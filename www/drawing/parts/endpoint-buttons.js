// The areas of the buttons over nodes and clients.

import { CLIENT_BASE } from "../../core/types.js";
import { centreOf, range, rectAround } from "../geometry.js";
import { homeBox } from "../layouts/context.js";
import { CARD, CLIENT } from "../sizes.js";

/** @import { Context } from "../layouts/context.js" */

/**
 * Adds a button area for each node and client. These come first in the tab order.
 * @param {Context} context
 */
export function addButtons(context) {
  const { scene, clients, count } = context;
  /** @type {(box: import("../geometry.js").Rect, min: {w: number, h: number}, endpoint: number) => Omit<import("../scene.js").Control, "target">} */
  const control = (box, min, endpoint) => ({
    key: `endpoint ${endpoint}`,
    bounds: rectAround(centreOf(box), Math.max(min.w, box.w), Math.max(min.h, box.h)),
    attributes: { "data-endpoint": String(endpoint), "aria-haspopup": "true" },
  });
  const minCard = { w: CARD.minButton, h: CARD.minButton };
  scene.controls.unshift(
    ...range(count).map((node) => ({
      ...control(homeBox(context, node), minCard, node),
      target: { type: "node", node },
    })),
    ...clients.map((box, client) => ({
      ...control(box, CLIENT.minButton, CLIENT_BASE + client),
      target: { type: "client", client },
    })),
  );
}
