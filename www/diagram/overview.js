// Hosts the overview below the diagram: the whole run with its branches. A press seeks.

import { hitTest } from "../drawing/backends/hit-test.js";
import { Surface } from "../drawing/backends/surface.js";
import { clamp } from "../drawing/geometry.js";
import { inTreeOrder, layoutBranches } from "../drawing/layouts/diagram/branches.js";
import { h } from "../lib/dom.js";
import { html, render, repeat } from "../ui/html.js";

/** @import { Branch, Marks } from "../drawing/layouts/diagram/branches.js" */

export class Overview {
  #names = h("div", { class: "timeline-branches", role: "group" });
  /** @type {Branch[]} */
  #branches = [];
  /** @type {(x: number) => number} */
  #stepAt = () => 0;
  #shownBranch = -1;

  /** @param {import("./diagram.js").Diagram} diagram */
  constructor(diagram) {
    this.diagram = diagram;
    const canvas = h("canvas", { "aria-hidden": "true" });
    this.surface = new Surface(canvas, () => diagram.update());
    this.root = h("div", { class: "timeline-whole" }, h("div", { class: "timeline-tree" }, canvas), this.#names);
    /**
     * The branch on which the current drag began. The drag stays on that branch.
     * @type {Branch | undefined}
     */
    let dragged;
    const drag = (/** @type {PointerEvent} */ event) =>
      dragged && this.#seek(dragged, this.#stepAt(this.surface.pointOf(event).x));
    canvas.addEventListener("pointerdown", (event) => {
      if (event.button !== 0) return;
      canvas.setPointerCapture(event.pointerId);
      const id = hitTest(this.surface.scene, this.surface.pointOf(event), 0)?.target.id ?? this.#shownBranch;
      dragged = this.#branches.find((branch) => branch.id === id);
      drag(event);
    });
    canvas.addEventListener("pointermove", (event) => canvas.hasPointerCapture(event.pointerId) && drag(event));
  }

  /** @param {import("../drawing/scene.js").SceneBuilder} scene @param {Marks} marks */
  show(scene, marks) {
    if (scene.width === 0) return;
    const { page, source, viewport } = this.diagram;
    const { cursor } = source.run.frame;
    const branches = (this.#branches = inTreeOrder(source.records().branches()));
    const visible = { from: viewport.stepAt(0), to: viewport.stepAt(viewport.width) };
    this.#stepAt = layoutBranches(scene, { branches, cursor, marks, visible });
    this.surface.show(scene.finish());

    const button = (/** @type {Branch} */ branch) => {
      const [isCurrent, number] = [branch.id === cursor.branch, { branch: branch.id + 1 }];
      return html`
        <button type="button" aria-current=${isCurrent} @click=${() => this.#seek(branch, cursor.index)}
          aria-label=${page.t(isCurrent ? "timeline.branchPresent" : "timeline.branchGo", number)}>
          ${page.t("timeline.branch", number)}
        </button>`;
    };
    this.#names.setAttribute("aria-label", page.t("timeline.branches"));
    render(
      repeat(branches.length > 1 ? branches : [], ({ id }) => id, button),
      this.#names,
    );
    if (cursor.branch === this.#shownBranch) return;
    this.#shownBranch = cursor.branch;
    const fraction = (branches.findIndex(({ id }) => id === cursor.branch) + 0.5) / branches.length;
    this.root.scrollTop = fraction * this.root.scrollHeight - this.root.clientHeight / 2;
  }

  /** @param {Branch} branch @param {number} step */
  #seek({ id, length }, step) {
    this.diagram.seekSoon(id, clamp(step, 0, length));
  }
}
