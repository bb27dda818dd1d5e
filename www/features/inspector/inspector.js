// The inspector: the selected node, message or client, or all nodes in brief; and the rules that decided the last action.

import { button } from "../../ui/components.js";
import { html, render } from "../../ui/html.js";
import { OperationForm } from "../../ui/operation-form.js";
import { showReason } from "./facts.js";
import { clientView, messageView } from "./message-and-client.js";
import { nodeView } from "./node.js";
import { lastAction, overview } from "./overview.js";

/** @param {HTMLElement} host @param {import("../../run/app.js").App} app */
export function create(host, app) {
  /** Each client keeps what was typed for it. @type {OperationForm[]} */
  let forms = [];
  app.on("open", () => (forms = []));

  function selected() {
    const { selection, frame } = app.run;
    if (selection?.type === "message") return messageView(app, selection.id);
    if (selection?.type === "client")
      return clientView(
        app,
        (forms[selection.client] ??= new OperationForm(app, selection.client, "inspector")),
        update,
      );
    return selection && frame.nodes[selection.node] ? nodeView(app, selection.node) : overview(app);
  }

  function update() {
    const { selection } = app.run;
    // On a touch screen nothing hovers, so a click on a disabled button shows its reason, too.
    const view = html`
      <div class="panel inspector" @focusin=${showReason} @pointerover=${showReason} @click=${showReason}>
        ${selection && button(app.t("inspector.back"), () => app.run.select(null), { look: "link back" })}
        ${selected()}
        ${selection?.type !== "node" && lastAction(app)}
      </div>`;
    render(view, host);
  }
  return { update };
}
