// The templates of the list. A note heads the steps that lead to it; callouts and questions stand below their step.

import { button, icon } from "../../ui/components.js";
import { html } from "../../ui/html.js";
import { obstacleText } from "./edits.js";

/**
 * @import { ListedNote, Remark, StepRow } from "../../../crates/web/types/steps.js"
 * @import { StepsPanel } from "./steps.js"
 */

/** @param {StepsPanel} panel @param {Remark | undefined} remark */
const textOf = ({ app }, remark) =>
  remark && app.withNames(remark.texts[Number(app.language === "zh")] || remark.texts.join(""));

/** @param {ListedNote | undefined} note @param {string} label */
const remarkOf = (note, label) => note?.remarks.find((remark) => remark.label === label);

/** The headings above a row, if a slide's steps begin there. @param {StepsPanel} panel @param {number} index */
function headings(panel, index) {
  const { app, notes, slides } = panel;
  const slide = index === 0 ? 0 : slides.lastIndexOf(index - 1) + 1;
  if (slides.length === 0 || (slide === 0 && index > 0)) return null;
  if (slide === slides.length) return html`<p class="talk-rest">${app.t("talk.rest")}</p>`;
  return notes
    .filter((note) => note.index === slides[slide])
    .map((note, position, all) => {
      const isShown = position === all.length - 1;
      const text = textOf(panel, remarkOf(note, "") ?? note.remarks[0]);
      const content = html`<span>${text}</span><small>${app.t("talk.slide", { number: slide + position + 1 })}</small>`;
      const warning = note.isOrphan ? app.t("talk.orphan") : !isShown && app.t("talk.hidden", { index: note.index });
      const remove = button(app.t("talk.removeSlide"), () => panel.removeNote(note.index, position), {
        look: "talk-undo",
      });
      const edit = () => panel.write(note.index, note.remarks[0]?.label ?? "", note);
      return html`
        ${button(content, edit, { look: "talk-note", title: app.t("talk.change") })}
        ${!isShown && remarks(panel, note)}
        ${warning && html`<p class="talk-warning">${warning} ${remove}</p>`}`;
    });
}

/** @param {StepsPanel} panel @param {ListedNote} note */
function remarks(panel, note) {
  const { app } = panel;
  return note.remarks.map((remark) => {
    const { label } = remark;
    const name = label === "ask" || label === "answer" ? app.t(`talk.${label}`) : label;
    const content = html`<b>${name}${app.t("page.colon")}</b>${textOf(panel, remark)}`;
    const edit = () => panel.write(note.index, label, note, remark);
    return label && button(content, edit, { look: "talk-remark", title: app.t("talk.change") });
  });
}

/** @param {StepsPanel} panel @param {number} index @param {ListedNote | undefined} note */
function tools(panel, index, note) {
  const { app } = panel;
  if (panel.isPlacing)
    return html`
      <div class="talk-buttons">
        <span role="status">${app.t("talk.place")}</span>${button(app.t("talk.cancel"), () => panel.setPlacing(false))}
      </div>`;
  const write = (/** @type {string} */ label, /** @type {"note" | "ask"} */ name) => {
    const isThere = Boolean(remarkOf(note, label));
    const options = { look: "edge with-icon", label: app.t(isThere ? `talk.change.${name}` : `talk.add.${name}`) };
    return button(
      [icon(isThere ? "pen" : "plus", 11), app.t(`talk.${name}`)],
      () => panel.write(index, label),
      options,
    );
  };
  /** @type {(name: "up" | "down" | "bin", run: () => void, disabled: boolean) => unknown} */
  const tool = (name, run, disabled) => {
    const label = app.t(`talk.${name}`);
    return button(icon(name, 14), run, { look: "plain square", label, title: label, disabled });
  };
  const placing = { look: "edge with-icon", label: app.t("talk.add.callout") };
  const edits = index > 0 && [
    tool("up", () => panel.shift(-1), index === 1),
    tool("down", () => panel.shift(1), index === app.run.frame.cursor.length),
    tool("bin", () => panel.remove(), false),
  ];
  return html`
    <div class="talk-buttons">
      ${write("", "note")}${button([icon("plus", 11), app.t("talk.callout")], () => panel.setPlacing(true), placing)}
      ${write("ask", "ask")}<span class="talk-end">${edits}</span>
    </div>`;
}

/** @param {StepsPanel} panel */
const undoButton = (panel) =>
  panel.canUndoEdit && button(panel.app.t("userAction.undo"), () => panel.undo(), { look: "talk-undo" });

/** The steps and expectations that the last edit has left out after a row. @param {StepsPanel} panel @param {StepRow} row */
function leftOut(panel, { struck, unlisted, unmet }) {
  const { app } = panel;
  /** @type {(text: string, reason: unknown) => unknown} */
  const line = (text, reason) =>
    html`<div class="talk-struck">${icon("cross", 14)}<s>${text}</s><p class="talk-reason">${reason}</p></div>`;
  return [
    struck.map(({ text, reason }) => {
      const why = obstacleText(app, reason);
      const explanation = reason.code === "deleted" ? [why, undoButton(panel)] : app.t("talk.impossible", { why });
      return line(app.withNames(text), explanation);
    }),
    unlisted > 0 && line("…", app.t("talk.unlisted", { count: unlisted })),
    unmet.map(([text, actual]) => line(text, app.t("talk.unmet", { why: actual }))),
  ];
}

/** @param {StepsPanel} panel @param {number} index @param {boolean} isCurrent @param {StepRow} [row] */
function sentence(panel, index, isCurrent, row) {
  const { app } = panel;
  const { text, origin, isRoutine, isViolation } = row ?? { text: "…" };
  return html`
    <div class="talk-line">
      <button type="button" class="talk-step" aria-current=${isCurrent && "step"} tabindex=${isCurrent ? 0 : -1}
        ?data-routine=${Boolean(isRoutine)} @click=${() => panel.select(index)}>
        <span class="talk-number">${index} </span>
        <span class="talk-text">${text ? app.withNames(text) : app.t("talk.start")}
          ${isViolation && html` <strong>${app.t("talk.violation")}</strong>`}</span>
        ${origin && html`<small data-origin=${origin}> ${app.t(`talk.origin.${origin}`)}</small>`}
      </button>
      ${isCurrent && (origin === "inserted" || origin === "moved") && undoButton(panel)}
    </div>`;
}

/** @param {StepsPanel} panel @param {number} index @param {StepRow} [row] none while its sentence is not yet made */
export function rowView(panel, index, row) {
  const { app, form } = panel;
  const { cursor } = app.run.frame;
  const isCurrent = cursor.index === index;
  const note = panel.notes.findLast((it) => it.index === index);
  const hasTools = isCurrent && !app.playback.playing;
  return html`
    <li data-index=${index} aria-posinset=${index + 1} aria-setsize=${cursor.length + 1}>
      ${headings(panel, index)}
      <div class=${isCurrent ? "talk-row is-current" : "talk-row"}>
        ${sentence(panel, index, isCurrent, row)}${note && remarks(panel, note)}
        ${form?.place?.index === index ? form.view() : hasTools && tools(panel, index, note)}
      </div>
      ${row && leftOut(panel, row)}
    </li>`;
}
