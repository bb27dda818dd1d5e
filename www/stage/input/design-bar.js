// The row at the foot of the stage for designs: a button for each possible action, ghost variables and printed lines,
// and the prefix and loop of a liveness counterexample. Embedded runs have it too, so it uses no lit-html.

import { fetchPart } from "../../core/engine.js";
import { plain } from "../../core/names.js";
import { activeBeside, fill, h } from "../../lib/dom.js";
import { prefersReducedMotion } from "../../lib/theme.js";
import { offerChoice, offerInitialChoice } from "./choices.js";
import { addTextFields } from "./text-fields.js";

/** @import { DesignView, Lasso } from "../../../crates/web/types/types.js" */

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

/** Adds the row to a stage. It shows whenever the run needs it. @param {import("./controls.js").StageControls} controls */
export async function addDesignBar(controls) {
  await fetchPart("design");
  addTextFields(controls);
  const { app, stage } = controls;
  const { run, playback } = app;
  const loop = h("div", { class: "design-loop" });
  const actions = h("div", { class: "design-actions", role: "group", tabindex: "-1" });
  const output = h("div", { class: "design-output", role: "group", tabindex: "0" });
  const root = h("div", { class: "design-bar", hidden: true }, loop, actions, output);
  stage.host.append(root);
  /** The data that each element last showed, as text. @type {Map<HTMLElement, string>} */
  const filled = new Map();
  /** The run and branch of the previous update. Once a run has output, its row stays, so that the figure does not move. */
  let seen = { playground: /** @type {unknown} */ (null), hasOutput: false, branch: "" };
  /** @type {unknown[]} */
  let shown = [];

  /** Replacing a button under the pointer would lose a click. @param {HTMLElement} element @param {unknown} from @param {() => void} draw */
  function whenChanged(element, from, draw) {
    const key = JSON.stringify([from, app.language]);
    if (filled.get(element) !== key) draw();
    filled.set(element, key);
  }

  /** @param {number} node @param {number} command */
  function actionButton(node, command) {
    const { name, text } = run.descriptor.commands[command];
    const act = () => run.act({ type: "command", node, command, argument: node });
    return nodeButton(node, command, plain(name, run.descriptor), text, act);
  }

  /** @param {DesignView["initial"][number]} choice */
  const initialButton = (choice) =>
    nodeButton(choice.node, "initial", app.t("design.initial"), choice.code, () =>
      offerInitialChoice(controls, choice),
    );

  /** @param {number} node @param {number | string} key @param {string} words @param {string} title @param {() => unknown} onclick */
  function nodeButton(node, key, words, title, onclick) {
    const properties = {
      type: "button",
      title,
      "aria-label": `${run.frame.nodes[node].name}${app.t("page.colon")}${words}`,
      data: { action: `${node} ${key}` },
      onclick,
      onpointerenter: () => stage.setFocus({ hover: { type: "node", node } }),
      onpointerleave: () => stage.setFocus({ hover: null }),
    };
    return h("button", properties, words);
  }

  /** @param {DesignView} design */
  function showActions({ actions: possible, roles, initial }) {
    const focused = /** @type {HTMLElement | null} */ (activeBeside(root));
    const hadFocus = actions.contains(focused);
    const hadPointer = actions.matches(":hover");
    const groups = run.frame.nodes.map(({ name }, node) => {
      const own = possible.filter(([at]) => at === node).map(([, command]) => actionButton(node, command));
      own.unshift(...initial.filter((choice) => choice.node === node).map(initialButton));
      const role = !run.frame.figure.names[node] && app.translated(roles[node]);
      return own.length > 0 && h("span", { class: "design-node" }, h("b", null, name), role, own);
    });
    actions.ariaLabel = app.t("design.actions");
    fill(actions, h("span", null, app.t(groups.some(Boolean) ? "design.take" : "design.none")), groups);
    if (actions.offsetHeight > 0) actions.style.minHeight = `${actions.offsetHeight}px`;
    if (hadPointer) stage.setFocus({ hover: null });
    if (!hadFocus) return;
    const next = actions.querySelector(`[data-action="${focused?.dataset.action}"]`) ?? actions.querySelector("button");
    /** @type {HTMLElement} */ (next ?? actions).focus({ preventScroll: true });
  }

  /** @param {DesignView} design */
  function showOutput({ ghost, printed, chosen }) {
    const item = (/** @type {string} */ label, /** @type {string} */ text) =>
      h("span", null, `${label} `, h("code", null, text));
    output.ariaLabel = app.t("design.output");
    fill(
      output,
      ghost.map(({ name, value }) => item("", `ghost.${name} = ${value}`)),
      chosen.length > 0 && item(app.t("design.chosen"), chosen.join(", ")),
      printed.toReversed().map(([step, line]) => item(app.t("design.printed", { step }), line)),
    );
  }

  /** @param {Lasso} lasso */
  function showLoop({ start, end, property, text }) {
    const part = (/** @type {string} */ name, /** @type {string} */ words) => h("span", { class: name }, words);
    fill(
      loop,
      h(
        "p",
        null,
        property && [
          h("b", null, app.t("design.fails", { property })),
          " ",
          text && app.t("design.requires", { text: app.translated(text) }),
        ],
      ),
      start > 1 && part("prefix", app.t("design.prefix", { last: start })),
      part("loop", start === end ? app.t("design.stuck") : app.t("design.loop", { first: start + 1, last: end })),
    );
  }

  function update() {
    const { playground, frame } = run;
    const state = [
      frame,
      stage.watched,
      stage.layout?.context.isNarrow,
      stage.layout?.context.figure.arrangement,
      app.language,
    ];
    if (!playground || state.every((value, index) => value === shown[index])) return;
    shown = state;
    const isNew = seen.playground !== playground;
    if (isNew) seen = { playground, hasOutput: false, branch: "" };
    if (isNew) actions.style.minHeight = "";
    const branch = `${frame.cursor.branch} ${frame.cursor.length}`;
    if (branch !== seen.branch) playback.setLoop(playground.lasso());
    seen.branch = branch;
    const lasso = playback.loop;
    caption();
    root.hidden = !frame.figure?.isDesign && !seen.hasOutput;
    if (!root.hidden) return show(lasso);
    stage.setFocus({ blamed: undefined });
    follow(null);
  }

  /** @param {Lasso | null} lasso */
  function show(lasso) {
    const { playground, frame } = run;
    const design = playground.design();
    const isLooping = lasso !== null && frame.cursor.index >= lasso.start;
    stage.setFocus({ blamed: (isLooping ? lasso : design).blamed });
    seen.hasOutput ||= design.ghost.length + design.printed.length + design.chosen.length > 0;
    loop.hidden = !lasso;
    const forms = frame.figure?.commands ?? [];
    // Without actions or clients, only a command starts a run.
    if (!forms.includes("action") && run.descriptor.operations.length === 0) design.actions = plainCommands(frame);
    actions.hidden = stage.watched || !(forms.includes("action") || design.actions.length + design.initial.length > 0);
    output.hidden = !seen.hasOutput;
    if (lasso) whenChanged(loop, lasso, () => showLoop(lasso));
    loop.classList.toggle("is-looping", isLooping);
    actions.classList.toggle("invites", !frame.next && frame.messages.length === 0);
    whenChanged(actions, [design.actions, design.initial, design.roles, run.descriptor.commands], () => showActions(design));
    whenChanged(output, design, () => showOutput(design));
    follow(lasso);
  }

  /** Lanes that run downwards get the height that a loop's labels need, and scroll with the run. @param {Lasso | null} lasso */
  function follow(lasso) {
    const { host, area, layout } = stage;
    const isVertical = layout?.context.isNarrow && layout.context.figure.arrangement === "lanes";
    const steps = lasso && isVertical ? Math.min(lasso.end, SCROLL.steps) : 0;
    host.classList.toggle("scrolls", steps > 0);
    area.style.minHeight = steps > 0 ? `${steps * SCROLL.step}px` : "";
    if (steps === 0) return;
    const middle = (host.clientHeight - root.offsetHeight) / 2;
    host.scrollTop = (run.frame.cursor.index / steps) * area.offsetHeight - middle;
  }

  /** The steps of a loop have no notes, so the loop's final note is shown at each step. */
  function caption() {
    const { loop: lasso } = playback;
    if (!lasso || lasso.start === lasso.end || run.frame.note) return;
    const last = run.playground.notes().find(({ index }) => index >= lasso.start);
    if (last) run.showNote(app.words(last));
  }

  app.on("refresh", () => run.frame.cursor.branch === 0 && caption());
  run.setChooser((action) => Boolean(run.frame.figure?.isDesign) && offerChoice(controls, action));
  // A timed run stops when no event is pending, and resumes after an action.
  app.on("refresh", ({ kind, former }) => {
    const { next, last, figure } = run.frame;
    if (kind !== "act" || former?.next || !next || !figure?.isDesign) return;
    if (!run.byHand && last.violated.length === 0 && !prefersReducedMotion()) playback.play();
  });
  app.on(["change", "layout"], () => app.guard(update));
  app.changed();
}
