// Typing in a node's own text, which a source offers by `show(editor = …)`: an input over the result of each row, or in
// a panel where the figure has no space for an input.

import { MESSAGE, MESSAGE_STRIDE } from "../../core/types.js";
import { activeBeside, h, stopShortcuts } from "../../lib/dom.js";
import { closePopover, openPanel, popTitle } from "../../ui/popover.js";

/** @typedef {import("../../run/run-page.js").RunPage} RunPage */

/** Phones zoom in on an input with smaller letters. */
const MIN_FONT_PX = 16;
const MIN_HEIGHT_PX = 26;
/** The border and padding before the text. */
const INDENT_PX = 7;

/** For each page whose core can edit, the function that opens a node's input. @type {WeakMap<RunPage, (node: number) => void>} */
const openers = new WeakMap();

/** Undefined if the node's text cannot be edited now. @param {RunPage} app @param {number} node */
const textOf = (app, node) => app.run.frame.figure?.tiles[node]?.editor ?? undefined;

class TextField {
  #isComposing = false;

  /** @param {RunPage} app @param {number} node @param {() => void} leave gives the focus back */
  constructor(app, node, leave) {
    this.app = app;
    this.node = node;
    this.leave = leave;
    this.input = h("input", {
      class: "text-field",
      autocomplete: "off",
      autocapitalize: "off",
      spellcheck: "false",
      enterkeyhint: "send",
      // A run that plays on would change the text under the caret.
      onfocus: () => app.playback.pause(),
      oninput: () => this.#commit(),
      oncompositionstart: () => (this.#isComposing = true),
      oncompositionend: () => {
        this.#isComposing = false;
        this.#commit();
      },
    });
    this.input.addEventListener("keydown", (event) => this.#onKey(event));
  }

  /**
   * Shows the node's text. The caret keeps its distance from the end, which is the correct position after an undo or a
   * refused edit.
   */
  update() {
    const { app, input, node } = this;
    const label = app.t("typing.label", { name: app.run.frame.nodes[node]?.name ?? "" });
    if (input.ariaLabel !== label) [input.ariaLabel, input.placeholder] = [label, app.t("typing.placeholder")];
    const text = textOf(app, node) ?? "";
    if (this.#isComposing || input.value === text) return;
    const caret = Math.max(0, text.length - input.value.length + (input.selectionEnd ?? 0));
    input.value = text;
    if (activeBeside(input) === input) input.setSelectionRange(caret, caret);
  }

  #commit() {
    const { app, node } = this;
    const { value: text, selectionEnd } = this.input;
    if (this.#isComposing || text === textOf(app, node)) return;
    // When a character is typed next to an equal one, only the caret position tells which of the two is new.
    const caret = Array.from(text.slice(0, selectionEnd ?? undefined)).length;
    app.run.act({ type: "edit", node, outcomes: [] }, () => app.run.playground.edit(node, text, caret));
    this.update();
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    stopShortcuts(event);
    if (event.isComposing) return;
    if (event.key === "Enter") this.#deliver();
    else if (event.key === "Escape") this.leave();
    // The browser's own undo would be recorded as a new edit, so the run is undone instead.
    else if (event.key === "z" && (event.ctrlKey || event.metaKey) && !event.shiftKey) this.#undo();
    else return;
    event.preventDefault();
  }

  /** Delivers the node's deliverable messages. Otherwise each typed letter would need a click. */
  #deliver() {
    const { run } = this.app;
    const { messages } = run.frame;
    const deliveries = Array.from({ length: messages.length / MESSAGE_STRIDE }, (_, row) => row * MESSAGE_STRIDE)
      .filter((at) => messages[at + MESSAGE.from] === this.node && !messages[at + MESSAGE.lost])
      .map((at) => ({ type: "deliver", message: messages[at + MESSAGE.id] }))
      .sort((a, b) => a.message - b.message);
    if (deliveries.every((delivery) => run.playground.can(delivery))) {
      // The core refuses the action, and the page shows the reason.
      if (deliveries.length > 0) run.act(deliveries[0]);
      return;
    }
    run.act({ type: "deliver-all", node: this.node, outcomes: [] }, () => {
      for (const delivery of deliveries) if (!run.playground.can(delivery)) run.playground.act(delivery);
    });
  }

  /** An undo may replay the run. Keys pressed meanwhile would edit the run that is being replaced. */
  #undo() {
    if (this.input.readOnly) return;
    this.input.readOnly = true;
    void this.app.undo.pop().finally(() => {
      this.input.readOnly = false;
      this.update();
    });
  }

  /** @param {import("../../drawing/scene.js").Control} control */
  moveTo({ bounds, target }) {
    const [{ x, w }, y] = [bounds, bounds.y + bounds.h / 2];
    const fontSize = Math.max(MIN_FONT_PX, target.fontSize);
    const height = Math.max(MIN_HEIGHT_PX, 1.2 * fontSize + 2);
    const box = { left: x - INDENT_PX, top: y - height / 2, width: w + INDENT_PX + 2, height, "font-size": fontSize };
    for (const [name, px] of Object.entries(box)) this.input.style.setProperty(name, `${px}px`);
  }
}

/** Keeps inputs over a stage's texts. The core's part for designs must be loaded. @param {import("./controls.js").StageControls} controls */
export function addTextFields(controls) {
  const { app, stage } = controls;
  const host = h("div", { class: "text-fields" });
  // Dragging in a field selects text, and must not start the stage's gesture that cuts links.
  for (const type of ["pointerdown", "click", "contextmenu"])
    host.addEventListener(type, (event) => event.stopPropagation());
  stage.overlay.after(host);
  /** The text field of each node. @type {TextField[]} */
  const fields = [];
  const focusNode = (/** @type {number} */ node) =>
    /** @type {HTMLElement | null} */ (stage.overlay.querySelector(`[data-endpoint="${node}"]`))?.focus();

  const update = () => {
    const all = stage.watched ? [] : (stage.layout?.context.scene.controls ?? []);
    const editors = all.filter(({ target }) => target.type === "editor");
    for (let node = fields.length; editors.some(({ target }) => target.node >= node); node++) {
      fields.push(new TextField(app, node, () => focusNode(node)));
      host.append(fields[node].input);
    }
    for (const field of fields) {
      const editor = editors.find(({ target }) => target.node === field.node);
      field.input.hidden = !editor;
      if (!editor) continue;
      field.update();
      field.moveTo(editor);
    }
  };
  app.on("layout", update);
  update();

  openers.set(app, (node) => {
    if (fields[node]?.input.hidden === false) return fields[node].input.focus();
    const field = new TextField(app, node, closePopover);
    field.update();
    const title = field.input.ariaLabel ?? "";
    openPanel(controls.anchorOfNode(node), { title, className: "pop-form" }, [popTitle(title), field.input]);
  });
}

/** The row of a node's menu, if it has a text. @param {RunPage} app @param {number} node */
export function typingRows(app, node) {
  const open = openers.get(app);
  if (!open || textOf(app, node) === undefined) return [];
  return [{ label: app.t("typing.menu"), icon: "pen", run: () => open(node) }];
}
