// A protocol's settings and rules: one short line, and the fields behind it.

import { options, unlessTyping, verbatim, withValue } from "../../ui/components.js";
import { html, live } from "../../ui/html.js";
import { plain } from "../../core/names.js";
import { RULES_OFF } from "./pair.js";

/** @typedef {import("./comparison.js").Comparison} Comparison */
/** @typedef {import("./column.js").Column} Column */

/** More changed settings than this are counted and not listed. */
const LISTED_MAX = 2;

/** @param {Column} run @param {string} id */
const valueOf = ({ about }, id) => about.settings.find((setting) => setting.id === id)?.value ?? "";

/** The settings that differ from their defaults, and the number of rules that are off. @param {Comparison} page @param {Column} run */
export function settingsWords(page, run) {
  const { sheet, about } = run;
  const changed = sheet.settings
    .filter(({ id, range, default: usual }) => valueOf(run, id) !== String(range.choice?.[usual] ?? usual))
    .map(({ id }) => `${plain(id, sheet)} ${valueOf(run, id)}`);
  const count = changed.length;
  const words =
    count > LISTED_MAX
      ? page.t("compare.settingsDiffer", { count })
      : changed.join(" · ") || page.t("compare.settingsUsual");
  const { rulesOff } = about;
  if (rulesOff.length === 0) return words;
  const off =
    rulesOff.length === 1
      ? page.t("compare.ruleOff", { rule: plain(rulesOff[0], sheet) })
      : page.t("compare.rulesOff", { count: rulesOff.length });
  return count > 0 ? `${words} · ${off}` : off;
}

/** @param {Comparison} page @param {number} side */
export function ruleFields(page, side) {
  const { sheet, about } = page.columns[side];
  return sheet.rules.map(({ id: rule, text }) => {
    const [id, isOn] = [`rule-${side}-${rule}`, !about.rulesOff.includes(rule)];
    const off = isOn ? [...about.rulesOff, rule] : about.rulesOff.filter((other) => other !== rule);
    return html`
      <div class="side-setting">
        <label for=${id}>${page.t("compare.rule", { rule: plain(rule, sheet) })}<small>${text}</small></label>
        <input id=${id} type="checkbox" .checked=${live(isOn)} @change=${() => page.set(side, RULES_OFF, off.join(" "))}>
      </div>`;
  });
}

/** @param {Comparison} page @param {number} side */
export function settingFields(page, side) {
  const run = page.columns[side];
  return run.sheet.settings.map(({ id: setting, text, range: { choice, number } }) => {
    const [id, value] = [`setting-${side}-${setting}`, valueOf(run, setting)];
    const onchange = withValue((entered) => page.set(side, setting, entered));
    const control = choice
      ? html`<select id=${id} @change=${onchange}>${options(verbatim(choice), value)}</select>`
      : html`<input id=${id} type="number" min=${number?.[0]} max=${number?.[1]} .value=${unlessTyping(id, value)} @change=${onchange}>`;
    return html`
      <div class="side-setting"><label for=${id}>${plain(setting, run.sheet)}<small>${text}</small></label>${control}</div>`;
  });
}
