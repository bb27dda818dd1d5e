// The form in which the user chooses the nodes that a partition cuts off.

import { button, buttons, onSubmit } from "../../ui/components.js";
import { html, render } from "../../ui/html.js";
import { closePopover, closing, note, openPanel, popTitle } from "../../ui/popover.js";
import { startLasso } from "./lasso.js";

/**
 * @param {import("../../run/run-page.js").RunPage} app
 * @param {import("../../ui/popover.js").Anchor} anchor
 * @param {import("./controls.js").StageControls} controls
 */
export function openPartitionForm(app, anchor, controls) {
  const title = app.t("partition.title");
  const { nodes } = app.run.frame;
  const healAll = { type: "heal-all" };

  /** @param {HTMLFormElement} form */
  function submit(form) {
    const side = new FormData(form).getAll("side").map(Number);
    if (side.length === 0 || side.length === nodes.length) return render(view(app.t("partition.chooseSome")), panel);
    closePopover();
    app.run.act({ type: "partition", side });
  }

  /** @param {string} problem @returns {import("../../ui/html.js").Template} */
  const view = (problem) => html`
    ${popTitle(title)}
    <form class="form" @input=${() => render(view(""), panel)} @submit=${onSubmit(submit)}>
      ${note(app.t("partition.how"))}
      <fieldset class="checks">
        <legend>${app.t("partition.side")}</legend>
        ${nodes.map(({ name }, node) => html`<label class="check"><input type="checkbox" name="side" value=${node}>${name}</label>`)}
      </fieldset>
      <p class="problem" role="alert">${problem}</p>
      ${buttons(
        html`<button type="submit" class="primary">${app.t("partition.cut")}</button>`,
        button(
          app.t("partition.draw"),
          closing(() => startLasso(controls)),
        ),
        button(
          app.t("partition.healAll"),
          closing(() => app.run.act(healAll)),
          { reason: app.run.refusal(healAll) },
        ),
      )}
    </form>`;
  /** @type {HTMLElement} */
  const panel = openPanel(anchor, { title, className: "pop-form" }, (host) => render(view(""), host));
  return panel;
}
