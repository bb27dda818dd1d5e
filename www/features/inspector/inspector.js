// The inspector: the selected node, message or client, or all nodes in brief; and the rules that
// decided the last action.

import { h } from "../../lib/dom.js";
import { allNodes, clientRows, justApplied } from "./overview.js";
import { allLogs } from "./logs.js";
import { clientPanel, messagePanel, newDraft } from "./message-and-client.js";
import { nodePanel } from "./node.js";
import { heading, paced, showReasons } from "../../ui/parts.js";
import { Doer, patch } from "../../ui/patch.js";

/** @typedef {import("../../run/app.js").App} App */

/**
 * @param {HTMLElement} host
 * @param {App} app
 * @returns {{ update(): void, destroy(): void }}
 */
export function create(host, app) {
  const root = h("div", { class: "panel inspector" });
  host.append(root);
  const doer = new Doer(root);
  showReasons(root);
  /** The input in each client's form; nobody else may overwrite it. @type {Map<number, import("./message-and-client.js").Draft>} */
  const drafts = new Map();

  const render = () => {
    if (!app.run.frame) return;
    doer.begin();
    const rest = app.run.selection?.type === "node" ? [] : justApplied(app);
    patch(root, [...back(), ...selected(), ...rest]);
  };
  const update = paced(app, render);
  const offs = [app.on("open", () => drafts.clear()), app.on("selection", render)];

  /** @returns {Node[]} */
  function back() {
    if (!app.run.selection) return [];
    doer.add("all", () => app.run.select(null));
    return [
      h(
        "button",
        { type: "button", class: "link back", "data-key": "all-nodes", "data-do": "all" },
        app.t("inspector.back"),
      ),
    ];
  }

  /** @returns {Node[]} */
  function selected() {
    const { selection } = app.run;
    if (selection && (selection.type !== "node" || app.run.frame.nodes[selection.node])) return one(selection);
    const clients = clientRows(app, doer);
    return [
      heading(app.t("inspector.all"), app.t("inspector.allHint")),
      allNodes(app, doer),
      ...allLogs(app),
      ...(clients ? [heading(app.t("inspector.clients")), clients] : []),
    ];
  }

  /**
   * @param {NonNullable<import("../../core/types.js").Selection>} selection
   * @returns {Node[]}
   */
  function one(selection) {
    if (selection.type === "node") return nodePanel(app, doer, selection.node);
    if (selection.type === "message") return messagePanel(app, doer, selection.id);
    let draft = drafts.get(selection.client);
    if (!draft) drafts.set(selection.client, (draft = newDraft(app)));
    return clientPanel(app, doer, selection.client, draft);
  }

  return {
    update,
    destroy() {
      for (const off of offs) off();
      root.remove();
    },
  };
}
