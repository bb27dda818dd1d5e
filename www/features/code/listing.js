// Renders the source code as rows: lines that ran are highlighted and show their values, and the others are collapsed.

import { fieldsOf } from "../../core/fields.js";
import { h } from "../../lib/dom.js";
import { conditionWords, notesOf } from "./notes.js";
import { indentOf, visitsOf } from "./visits.js";

/** @import { CodeCondition, CodeView } from "../../../crates/web/types/types.js" */
/** @import { Stepper } from "./stepper.js" */

/**
 * The minimum number of consecutive lines that are collapsed. Fewer stay visible, because the collapsed marker takes a
 * row itself.
 */
const FOLDED_MIN = 3;

export class Listing {
  #source = "";
  /** @type {string[]} */
  #texts = [];
  /**
   * The syntax tokens of each line, by line number.
   * @type {CodeView["tokens"][]}
   */
  #tokens = [];
  /** The lines that the user has unfolded. They stay so from step to step. @type {Set<number>} */
  #unfolded = new Set();

  /**
   * @param {Stepper} stepper
   * @param {{runTo(line: number): void, redraw(): void}} actions
   */
  constructor(stepper, actions) {
    this.stepper = stepper;
    this.actions = actions;
  }

  /** @param {string} source */
  rows(source) {
    if (source !== this.#source) this.#read(source);
    const { trace, place, view } = this.stepper;
    const texts = this.#texts;
    const visits = visitsOf(trace?.lines ?? [], place?.position ?? 0, texts);
    /** @type {HTMLElement[]} */
    const rows = [];
    /** @type {number[]} */
    let gap = [];
    for (let line = 1; line <= texts.length; line++) {
      const indentAbove = indentOf(texts[line - 2] ?? "");
      // The first line of a branch that was not taken shows what did not happen.
      const isSpared = visits.get(line - 1)?.record.taken === false && indentOf(texts[line - 1]) > indentAbove;
      if (visits.has(line) || isSpared) {
        rows.push(...this.#fold(gap), this.#row(line, visits.get(line)));
        gap = [];
      } else gap.push(line);
    }
    const rest = this.#fold(gap);
    // If no line ran and everything is collapsed, list the functions, so that the user has lines to run to.
    const outline = !trace && rest.length === 1 ? view.functions : [];
    return [...rows, ...rest, ...outline.map(({ line }) => this.#row(line))];
  }

  /** @param {string} source */
  #read(source) {
    this.#source = source;
    this.#texts = source.trimEnd().split(/\r?\n/);
    this.#unfolded.clear();
    this.#tokens = [];
    for (const token of this.stepper.page.run.playground.code(fieldsOf({ tokens: true })).tokens)
      (this.#tokens[token.line] ??= []).push(token);
  }

  /** @param {number[]} lines neighbours that did not run */
  #fold(lines) {
    const written = lines.filter((line) => this.#texts[line - 1].trim() !== "");
    if (written.length < FOLDED_MIN) return written.map((line) => this.#row(line));
    const isOpen = lines.some((line) => this.#unfolded.has(line));
    const onclick = () => {
      for (const line of lines) this.#unfolded[isOpen ? "delete" : "add"](line);
      this.actions.redraw();
    };
    const button = h(
      "button",
      {
        type: "button",
        class: "code-fold",
        "aria-expanded": String(isOpen),
        data: { key: `fold ${lines[0]}` },
        onclick,
      },
      h("span", { class: "code-number", "aria-hidden": "true" }, isOpen ? "−" : "+"),
      this.stepper.page.t("code.folded", { count: lines.length }),
    );
    return [button, ...(isOpen ? lines.map((line) => this.#row(line)) : [])];
  }

  /** @param {number} line @param {import("./visits.js").Visit | null} [visit] */
  #row(line, visit) {
    const { page, trace, line: present } = this.stepper;
    const label = page.t("code.runTo", { line });
    const isPresent = Boolean(visit) && visit?.record === present;
    const notes = visit?.record.endLine === line ? notesOf(page, visit, Boolean(trace?.isAbridged)) : [];
    const text = h(
      "div",
      { class: "code-line" },
      h("code", null, this.#pieces(line, visit && !visit.isPlainBranch ? visit.record.conditions : [])),
      notes.length > 0 && h("span", { class: "code-notes" }, notes),
    );
    text.style.setProperty("--indent", String(indentOf(this.#texts[line - 1])));
    const onclick = (/** @type {MouseEvent} */ { detail }) => {
      // The end of a drag that selects text is a click, too.
      if (detail === 0 || !String(getSelection())) this.actions.runTo(line);
    };
    const ran = visit ? "now" : visit === null ? "elsewhere" : "never";
    return h(
      "div",
      {
        class: "code-row",
        title: label,
        "aria-current": isPresent && "step",
        data: { line, ran, kind: visit?.record.kind ?? "" },
        onclick,
      },
      h(
        "button",
        { type: "button", class: "code-number", tabindex: -1, "aria-label": label, data: { key: line } },
        line,
      ),
      text,
    );
  }

  /** A line with the values of its conditions. @param {number} line @param {CodeCondition[]} conditions */
  #pieces(line, conditions) {
    const text = this.#texts[line - 1];
    const letters = [...text];
    const pieces = [];
    let at = indentOf(text);
    for (const condition of conditions.filter((one) => one.line <= line && line <= one.endLine)) {
      const endsHere = condition.endLine === line;
      const from = condition.line === line ? condition.column - 1 : at;
      const to = endsHere ? condition.endColumn - 1 : letters.length;
      const isViolation = this.stepper.trace?.kind === "invariant" && this.stepper.line?.conditions.includes(condition);
      const tone = condition.rule?.on === false ? "bad" : condition.holds ? "ok" : isViolation ? "bad" : "soft";
      pieces.push(
        ...this.#styled(line, letters, at, from),
        h(
          "span",
          { class: "code-condition", data: { tone } },
          h("span", null, this.#styled(line, letters, from, to)),
          endsHere && h("small", null, conditionWords(this.stepper.page, condition)),
        ),
      );
      at = to;
    }
    return [...pieces, ...this.#styled(line, letters, at, letters.length)];
  }

  /** @param {number} line @param {string[]} letters @param {number} from @param {number} to */
  #styled(line, letters, from, to) {
    const take = (/** @type {number} */ end) => letters.slice(from, (from = end)).join("");
    const tokens = (this.#tokens[line] ?? []).filter(({ column, endColumn }) => endColumn - 1 > from && column <= to);
    const pieces = tokens.flatMap(({ column, endColumn, kind }) => [
      take(Math.max(from, column - 1)),
      h("span", { class: `code-${kind}` }, take(Math.min(to, endColumn - 1))),
    ]);
    return [...pieces, take(to)];
  }
}
