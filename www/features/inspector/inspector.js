// The inspector: the selected node, message or client, or all nodes in brief; and the rules that
// decided the last action.

import { whyOf } from "../../core/errors.js";
import { h } from "../../lib/dom.js";
import { opened, openedIfThere } from "../../ui/overlay-loader.js";
import { allNodes, clientRows, justApplied } from "./overview.js";
import { allLogs } from "./logs.js";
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
  /** The selection whose panel was asked for before it had come. @type {import("../../core/types.js").Selection} */
  let asked = null;
  let failed = "";

  const render = () => {
    if (!app.frame) return;
    doer.begin();
    const rest = app.selection?.type === "node" ? [] : justApplied(app);
    patch(root, [...back(), ...selected(), ...rest]);
  };
  const update = paced(app, render);
  const offs = [app.on("open", () => drafts.clear()), app.on("selection", render)];

  /** @returns {Node[]} */
  function back() {
    if (!app.selection) return [];
    doer.add("all", () => app.select(null));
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
    const { selection } = app;
    if (selection && (selection.type !== "node" || app.frame.nodes[selection.node])) return one(selection);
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
    const there = openedIfThere();
    if (!there) {
      // Asked for once for each selection, and drawn again when it has come or cannot be had.
      if (selection !== asked) {
        asked = selection;
        failed = "";
        opened(app)
          .catch((error) => (failed = whyOf(app, error)))
          .then(render);
      }
      return failed ? [h("p", { class: "problem" }, app.t("page.notFetched", { why: failed }))] : [];
    }
    if (selection.type === "node") return there.nodePanel(app, doer, selection.node);
    if (selection.type === "message") return there.messagePanel(app, doer, selection.id);
    let draft = drafts.get(selection.client);
    if (!draft) drafts.set(selection.client, (draft = there.newDraft(app)));
    return there.clientPanel(app, doer, selection.client, draft);
  }

  return {
    update,
    destroy() {
      for (const off of offs) off();
      root.remove();
    },
  };
}
