// The first rows of a history, with a choice of field above each column and a meaning for each unknown word.

import { options, quiet, verbatim, withValue } from "../../ui/components.js";
import { html, keyed } from "../../ui/html.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("./file-check.js").FileCheck} FileCheck */
/** @typedef {import("./checker.js").Preview} Preview */

const IGNORE = "ignore";
const DATE_ORDERS = ["dmy", "mdy", "ymd"];

/** @param {App} app @param {FileCheck} check @param {Preview} preview @param {() => void} changing called before a change */
export function mappingView(app, check, preview, changing) {
  /** @param {Map<string, string>} pairs @param {string} theirs */
  const onchange = (pairs, theirs) =>
    withValue((ours) => {
      changing();
      check.map(pairs, theirs, ours);
    });
  const [ofOperations, ofEvents] = preview.fields;
  /** The name is that of the manual and of the errors. @param {string} field */
  const explained = (field) => `${field}${app.t("page.colon")}${app.t(`history.field.${field.replace(", ", "-")}`)}`;
  const choicesOf = (/** @type {string[]} */ fields) => fields.map((value) => ({ value, words: explained(value) }));
  /** @param {Preview["columns"][number]} column */
  const fieldOf = ({ name, field }) => {
    const chosen = check.columns.get(name) ?? "";
    const usual = chosen || field === IGNORE ? "" : field;
    const others = [
      { value: "", words: usual ? explained(usual) : app.t("history.mapping.none") },
      { value: IGNORE, words: app.t("history.mapping.ignore") },
    ];
    const onlyOfEvents = ofEvents.filter((one) => !ofOperations.includes(one));
    return html`
      <td>
        <select class=${usual || chosen ? "edge" : "edge unmapped"} aria-label=${app.t("history.mapping.field", { name })} @change=${onchange(check.columns, name)}>
          ${options(others, chosen)}
          <optgroup label=${app.t("history.mapping.operations")}>${options(choicesOf(ofOperations), chosen)}</optgroup>
          <optgroup label=${app.t("history.mapping.events")}>${options(choicesOf(onlyOfEvents), chosen)}</optgroup>
        </select>
      </td>`;
  };
  /** @param {Preview["words"][number]} word */
  const meaningOf = ({ word, choices }) => {
    const all = [{ value: "", words: app.t("history.mapping.none") }, ...verbatim(choices)];
    return html`
      <label>${app.t("history.mapping.word", { word })}
        <select class=${check.words.get(word) ? "edge" : "edge unmapped"} @change=${onchange(check.words, word)}>${options(all, check.words.get(word) ?? "")}</select>
      </label>`;
  };
  const setNil = withValue((text) => {
    changing();
    check.setNil(text.trim());
  });
  const dateOrder = () => {
    const all = [
      { value: "", words: app.t("history.mapping.none") },
      ...DATE_ORDERS.map((value) => ({ value, words: app.t(`history.mapping.dates.${value}`) })),
    ];
    const choose = withValue((order) => {
      changing();
      check.setDateOrder(order);
    });
    return html`
      <label>${app.t("history.mapping.dates")}
        <select class=${check.dateOrder ? "edge" : "edge unmapped"} @change=${choose}>${options(all, check.dateOrder)}</select>
      </label>`;
  };
  const { columns, words } = preview;
  const rows = Array.from({ length: Math.max(...columns.map(({ cells }) => cells.length)) }, (_, row) => row);
  return keyed(
    check,
    html`
      ${quiet(app.t("history.mapping.hint"))}
      <div class="history-table" tabindex="0" role="group" aria-label=${app.t("history.columns")}>
        <table>
          <thead>
            <tr>${columns.map(({ name }) => html`<th scope="col">${name}</th>`)}</tr>
            <tr>${columns.map(fieldOf)}</tr>
          </thead>
          <tbody>${rows.map((row) => html`<tr>${columns.map(({ cells }) => html`<td>${cells[row]}</td>`)}</tr>`)}</tbody>
        </table>
      </div>
      <div class="history-words">
        ${words.map(meaningOf)}
        ${(preview.needsDateOrder || check.dateOrder !== "") && dateOrder()}
        <label>${app.t("history.mapping.nil")} <input class="edge" type="text" size="8" .value=${check.nil} @change=${setNil}></label>
      </div>`,
  );
}
