// The row at the foot of the stage for designs: a button for each possible action, ghost variables and printed lines,
// and the prefix and loop of a liveness counterexample. Embedded runs have it too, so it uses no lit-html.

import { fetchPart } from "../../core/engine.js";
import { fill, h } from "../../lib/dom.js";
import { prefersReducedMotion } from "../../lib/theme.js";
import { offerChoice } from "./choices.js";
import { showActions } from "./design-actions.js";
import { addTextFields } from "./text-fields.js";

/** @import { DesignView, Lasso } from "../../../crates/web/types/types.js" */
/** @import { StageControls } from "./controls.js" */

/** The height in pixels of each step of a loop on a phone, and the most steps that a figure shows together. */
const SCROLL = { step: 44, steps: 64 };

/** The commands without an argument, at each running node. @param {import("../../core/types.js").Frame} frame */
function plainCommands({ nodes, figure }) {
  /** @type {DesignView["actions"]} */
  const found = [];
  for (const [node, { status }] of nodes.entries())
    if (status === "up" && !figure.tiles[node]?.isByzantine)
      figure?.commands.forEach((form, command) => form === "plain" && found.push([node, command]));
  return found;
}

/** Adds the row to a stage. It shows whenever the run needs it. @param {StageControls} controls */
export async function addDesignBar(controls) {
  await fetchPart("design");
  addTextFields(controls);
  const { app, stage } = controls;
  const { run, playback } = app;
  const bar = new DesignBar(controls);
  stage.host.append(bar.root);
  app.on("refresh", () => run.frame.cursor.branch === 0 && showLoopNote(app));
  run.setChooser((action) => Boolean(run.frame.figure?.isDesign) && offerChoice(controls, action));
  // A timed run stops when no event is pending, and resumes after an action.
  app.on("refresh", ({ kind, former }) => {
    const { next, last, figure } = run.frame;
    if (kind !== "act" || former?.next || !next || !figure?.isDesign) return;
    if (!run.byHand && last.violated.length === 0 && !prefersReducedMotion()) playback.play();
  });
  app.on(["change", "layout"], () => app.guard(() => bar.update()));
  app.changed();
}

class DesignBar {
  #loop = h("div", { class: "design-loop" });
  #actions = h("div", { class: "design-actions", role: "group", tabindex: "-1" });
  #output = h("div", { class: "design-output", role: "group", tabindex: "0" });
  root = h("div", { class: "design-bar", hidden: true }, this.#loop, this.#actions, this.#output);
  /** The data that each element last showed, as text. @type {Map<HTMLElement, string>} */
  #filled = new Map();
  /** The run and branch of the previous update. Once a run has output, its row stays, so that the figure does not move. */
  #seen = { playground: /** @type {unknown} */ (null), hasOutput: false, branch: "" };
  /**
   * The inputs of the previous update, kept to detect that nothing has changed.
   * @type {unknown[]}
   */
  #shown = [];

  /** @param {StageControls} controls */
  constructor(controls) {
    this.controls = controls;
  }

  update() {
    const { app, stage } = this.controls;
    const { playground, frame } = app.run;
    const context = stage.layout?.context;
    const state = [frame, stage.watched, context?.isNarrow, context?.figure.arrangement, app.language];
    if (!playground || state.every((value, index) => value === this.#shown[index])) return;
    this.#shown = state;
    if (this.#seen.playground !== playground) {
      this.#seen = { playground, hasOutput: false, branch: "" };
      this.#actions.style.minHeight = "";
    }
    const branch = `${frame.cursor.branch} ${frame.cursor.length}`;
    if (branch !== this.#seen.branch) app.playback.setLoop(playground.lasso());
    this.#seen.branch = branch;
    const lasso = app.playback.loop;
    showLoopNote(app);
    this.root.hidden = !frame.figure?.isDesign && !this.#seen.hasOutput;
    if (!this.root.hidden) return this.#show(lasso);
    stage.setFocus({ blamed: undefined });
    this.#follow(null);
  }

  /** @param {Lasso | null} lasso */
  #show(lasso) {
    const { app, stage } = this.controls;
    const { playground, frame, descriptor } = app.run;
    const [loop, actions, output] = [this.#loop, this.#actions, this.#output];
    const design = playground.design();
    const isLooping = lasso !== null && frame.cursor.index >= lasso.start;
    stage.setFocus({ blamed: (isLooping ? lasso : design).blamed });
    this.#seen.hasOutput ||= design.ghost.length + design.printed.length + design.chosen.length > 0;
    loop.hidden = !lasso;
    const forms = frame.figure?.commands ?? [];
    // Without actions or clients, only a command starts a run.
    if (!forms.includes("action") && descriptor.operations.length === 0) design.actions = plainCommands(frame);
    actions.hidden = stage.watched || !(forms.includes("action") || design.actions.length + design.initial.length > 0);
    output.hidden = !this.#seen.hasOutput;
    if (lasso) this.#whenChanged(loop, lasso, () => showLoop(app, loop, lasso));
    loop.classList.toggle("is-looping", isLooping);
    actions.classList.toggle("invites", !frame.next && frame.messages.length === 0);
    actions.classList.toggle("is-recorded", frame.cursor.index < frame.cursor.length);
    const offered = [design.actions, design.initial, design.roles, descriptor.commands];
    this.#whenChanged(actions, offered, () => showActions(this.controls, actions, design));
    this.#whenChanged(output, design, () => showOutput(app, output, design));
    this.#follow(lasso);
  }

  /** Replacing a button under the pointer would lose a click. @param {HTMLElement} element @param {unknown} from @param {() => void} draw */
  #whenChanged(element, from, draw) {
    const key = JSON.stringify([from, this.controls.app.language]);
    if (this.#filled.get(element) !== key) draw();
    this.#filled.set(element, key);
  }

  /** Lanes that run downwards get the height that a loop's labels need, and scroll with the run. @param {Lasso | null} lasso */
  #follow(lasso) {
    const { app, stage } = this.controls;
    const { host, area, layout } = stage;
    const isVertical = layout?.context.isNarrow && layout.context.figure.arrangement === "lanes";
    const steps = lasso && isVertical ? Math.min(lasso.end, SCROLL.steps) : 0;
    host.classList.toggle("scrolls", steps > 0);
    area.style.minHeight = steps > 0 ? `${steps * SCROLL.step}px` : "";
    if (steps === 0) return;
    const middle = (host.clientHeight - this.root.offsetHeight) / 2;
    host.scrollTop = (app.run.frame.cursor.index / steps) * area.offsetHeight - middle;
  }
}

/** @param {StageControls["app"]} app @param {HTMLElement} row @param {DesignView} design */
function showOutput(app, row, { ghost, printed, chosen }) {
  const item = (/** @type {string} */ label, /** @type {string} */ text) =>
    h("span", null, `${label} `, h("code", null, text));
  row.ariaLabel = app.t("design.output");
  fill(
    row,
    ghost.map(({ name, value }) => item("", `ghost.${name} = ${value}`)),
    chosen.length > 0 && item(app.t("design.chosen"), chosen.join(", ")),
    printed.toReversed().map(([step, line]) => item(app.t("design.printed", { step }), line)),
  );
}

/** @param {StageControls["app"]} app @param {HTMLElement} row @param {Lasso} lasso */
function showLoop(app, row, { start, end, property, text }) {
  const part = (/** @type {string} */ name, /** @type {string} */ words) => h("span", { class: name }, words);
  // Only a function without a docstring is called by its name.
  const failure = property && [h("b", null, app.t("design.fails")), " ", text ? app.translated(text) : property];
  fill(
    row,
    h("p", null, failure),
    start > 1 && part("prefix", app.t("design.prefix", { last: start })),
    part("loop", start === end ? app.t("design.stuck") : app.t("design.loop", { first: start + 1, last: end })),
  );
}

/** The steps of a loop have no notes, so the loop's final note is shown at each step. @param {StageControls["app"]} app */
function showLoopNote(app) {
  const { run, playback } = app;
  const { loop: lasso } = playback;
  if (!lasso || lasso.start === lasso.end || run.frame.note) return;
  const last = run.playground.notes().find(({ index }) => index >= lasso.start);
  if (last) run.showNote(app.words(last));
}
