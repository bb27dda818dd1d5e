// The viewer that steps through the code of a run: a header with buttons, the listing, and the summary. The page's
// panel and embedded runs both show it, so it uses no templates. The WebAssembly part `code` must have been fetched.

import { addWords } from "../../i18n/i18n.js";
import { activeBeside, fill, h, icon } from "../../lib/dom.js";
import english from "../../locale/en.code.js";
import { Listing } from "./listing.js";
import { Stepper } from "./stepper.js";
import { summaryOf } from "./summary.js";

/** @import { CodeTrace } from "../../../crates/web/types/types.js" */

addWords(english, () => import("../../locale/zh.code.js"));

/** The room that is kept above and below the present line, in px. */
const CONTEXT = 48;

export class CodeViewer {
  #title = h("p", { class: "code-title" });
  #traces = h("div", { class: "code-traces" });
  #rows = h("div", { class: "code-rows", role: "group", tabindex: 0 });
  #summary = h("dl", { class: "code-summary", tabindex: 0 });
  /** The element that explains why a search in the run, such as "run to this line", found nothing. */
  #notice = h("p", { class: "code-notice", role: "status" });
  #spoken = h("p", { class: "unseen", "aria-live": "polite" });
  #page;
  #stepper;
  #listing;
  #buttons;

  /**
   * @param {import("../../run/run-page.js").RunPage} page
   * @param {object} host
   * @param {(line: number) => void} [host.edit] opens the editor, where there is one
   * @param {() => boolean} [host.mayAct] whether a manual run may get new steps
   */
  constructor(page, { edit, mayAct = () => true }) {
    const stepper = new Stepper(page, mayAct);
    this.#page = page;
    this.#stepper = stepper;
    this.#listing = new Listing(stepper, { runTo: (line) => this.#runTo(line), redraw: () => this.#draw() });
    const button = (/** @type {() => void} */ onclick) => h("button", { type: "button", onclick });
    this.#buttons = {
      back: button(() => this.#act(() => stepper.move(-1))),
      forward: button(() => this.#act(() => stepper.move(1))),
      edit: button(() => edit?.(stepper.line?.line ?? 1)),
    };
    const { back, forward } = this.#buttons;
    this.element = h(
      "div",
      { class: "code-viewer", onkeydown: (/** @type {KeyboardEvent} */ event) => this.#onKey(event) },
      h("div", { class: "code-head" }, this.#title, back, forward, edit && this.#buttons.edit),
      [this.#traces, this.#rows, this.#notice, this.#summary, this.#spoken],
    );
  }

  /**
   * Shows the step at the cursor. This is cheap if that step is already shown.
   * @param {"handler" | "invariant"} [at]
   */
  update(at) {
    // A click is lost if its row is replaced between press and release.
    if (this.#page.playback.playing && this.element.matches(":active")) return;
    this.#page.guard(() => {
      if (!this.#stepper.follow(at)) return;
      this.#notice.textContent = "";
      this.#draw();
      this.#reveal(true);
    });
  }

  focus() {
    (this.#rows.hidden ? this.#summary : this.#rows).focus({ preventScroll: true });
  }

  /** @param {() => string | void} action returns a notice if it leads nowhere */
  #act(action) {
    this.#page.playback.pause();
    this.#page.guard(() => {
      this.#stepper.follow();
      const { trace } = this.#stepper;
      const notice = action();
      this.#notice.textContent = notice ?? "";
      this.#draw();
      if (notice) return;
      this.#reveal(trace !== this.#stepper.trace);
      this.#spoken.textContent = [...this.#presentRows(), this.#title].map(({ innerText }) => innerText).join(". ");
    });
  }

  /** @param {number} line */
  #runTo(line) {
    const page = this.#page;
    this.#act(() => {
      const { search, searched } = this.#stepper.runTo(line);
      if (search === "found") return undefined;
      const isUnrevealed = search === "not-found" && page.lesson.revealedUntil !== Infinity;
      return page.t(`code.line.${isUnrevealed ? "lesson" : (search ?? "not-found")}`, { line, count: searched });
    });
  }

  /** @param {string} name @param {string} field its label */
  #goToChange(name, field) {
    const page = this.#page;
    this.#act(() => {
      const { search, searched } = this.#stepper.goToChange(name);
      if (search === "found") return undefined;
      return page.t(search === "limit" ? "code.field.limit" : "code.field.not-found", { field, count: searched });
    });
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const { key } = event;
    if (!key.startsWith("Arrow") || event.altKey || event.ctrlKey || event.metaKey) return;
    const direction = key === "ArrowDown" || key === "ArrowRight" ? 1 : -1;
    if (key === "ArrowLeft" || key === "ArrowRight") this.#page.playback.step(direction);
    else if (this.#summary.matches(":focus-within")) return;
    else if (event.shiftKey) this.#moveFocus(direction);
    else this.#act(() => this.#stepper.move(direction));
    event.preventDefault();
  }

  /**
   * Moves the keyboard focus to the next or the previous line. Lines are not tab stops, because there would be too
   * many.
   * @param {1 | -1} direction
   */
  #moveFocus(direction) {
    const buttons = [...this.#rows.querySelectorAll("button")];
    const from = this.#rows.querySelector(":focus") ?? this.#rows.querySelector("[aria-current] button");
    buttons[buttons.findIndex((button) => button === from) + direction]?.focus();
  }

  #draw() {
    const page = this.#page;
    const { view, trace } = this.#stepper;
    const focused = activeBeside(this.element);
    const key = focused instanceof HTMLElement && this.element.contains(focused) && focused.dataset.key;
    this.#drawHead();
    fill(this.#traces, view.traces.length > 1 && view.traces.map((one, index) => this.#traceButton(one, index)));
    this.#rows.hidden = view.source === null;
    this.#rows.ariaLabel = page.t("code.listing");
    const remark = trace ? trace.isAbridged && page.t("code.abridged") : page.t("code.noHandler");
    const { scrollTop } = this.#rows;
    fill(this.#rows, view.source !== null && [remark && h("p", null, remark), ...this.#listing.rows(view.source)]);
    fill(
      this.#summary,
      summaryOf(page, view, (name, label) => this.#goToChange(name, label)),
    );
    this.element.classList.toggle("code-built-in", view.source === null);
    this.#rows.scrollTop = scrollTop;
    if (!key) return;
    const successor = [...this.element.querySelectorAll("button")].find(({ dataset }) => dataset.key === key);
    if (successor) successor.focus({ preventScroll: true });
    else this.focus();
  }

  #drawHead() {
    const page = this.#page;
    const { view, trace, isAtStart } = this.#stepper;
    const { back, forward, edit } = this.#buttons;
    const isViolation = trace?.kind === "invariant";
    const words = trace && page.t(isViolation ? "code.violated" : "code.ran", { node: this.#nodeOf(trace) });
    fill(
      this.#title,
      trace ? [words, " ", h("b", null, trace.name)] : page.run.frame.last.text || page.t("code.start"),
    );
    this.#title.title = this.#title.textContent;
    this.#title.dataset.tone = isViolation ? "bad" : "ink";
    fill(back, icon("step-back", 12), page.t("code.line"));
    fill(forward, page.t("code.line"), icon("step-forward", 12));
    back.ariaLabel = back.title = page.t("code.back");
    forward.ariaLabel = forward.title = page.t("code.forward");
    back.ariaDisabled = String(isAtStart);
    edit.textContent = page.t("code.edit");
    back.hidden = forward.hidden = edit.hidden = view.source === null;
  }

  /** @param {CodeTrace} trace @param {number} index */
  #traceButton(trace, index) {
    const properties = {
      type: "button",
      "aria-pressed": String(trace === this.#stepper.trace),
      data: { key: `trace ${index}`, tone: trace.kind === "invariant" ? "bad" : "ink" },
      onclick: () => this.#act(() => this.#stepper.enter(index)),
    };
    return h("button", properties, `${this.#nodeOf(trace)} ${trace.name}`.trim());
  }

  /** @param {CodeTrace} trace */
  #nodeOf({ node }) {
    return node === null ? "" : this.#page.run.frame.nodes[node].name;
  }

  /** The rows of the present statement. */
  #presentRows() {
    return /** @type {HTMLElement[]} */ ([...this.#rows.querySelectorAll("[aria-current]")]);
  }

  /**
   * Scrolls the minimum distance that makes the current line visible. `scrollIntoView` would also scroll the page
   * around an embed.
   * @param {boolean} isNew whether to begin at the head of the handler, since its helpers may stand above it
   */
  #reveal(isNew) {
    const [rows, present] = [this.#rows, this.#presentRows()];
    const { view, trace } = this.#stepper;
    const handler = view.functions.find(({ name }) => name === trace?.name);
    const head = rows.querySelector(`[data-line="${handler?.line}"]`);
    if (isNew) rows.scrollTop = head instanceof HTMLElement ? head.offsetTop - CONTEXT / 2 : 0;
    const last = present.at(-1);
    if (!last) return;
    const [top, bottom] = [present[0].offsetTop, last.offsetTop + last.offsetHeight];
    const context = Math.max(0, Math.min(CONTEXT, (rows.clientHeight - (bottom - top)) / 2));
    rows.scrollTop = Math.min(top - context, Math.max(rows.scrollTop, bottom + context - rows.clientHeight));
  }
}
