// The fields of a new run: a number with a button for one less and one more, a choice, and the protocol's own
// settings. Below each stands what it means.

import { fill, h } from "../../lib/dom.js";
import { choiceField, numberField, textField } from "./setting-fields.js";
import { plain } from "../../ui/parts.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("./draft.js").Draft} Draft */

/** The seeds that the button draws from: short ones are easier to tell somebody. */
const SEEDS = 10000;

/**
 * @param {App} app
 * @param {"nodes" | "clients"} name
 * @param {(value: number) => void} commit
 */
export function counter(app, name, commit) {
  let [least, most] = [0, Infinity];
  const within = (/** @type {number} */ value) => Math.max(least, Math.min(most, Math.round(value) || least));
  const input = h("input", {
    type: "number",
    id: `new-${name}`,
    inputmode: "numeric",
    "aria-describedby": `new-${name}-about`,
    onchange: () => commit(within(Number(input.value))),
  });
  const step = (/** @type {number} */ by, /** @type {string} */ sign, /** @type {string} */ key) =>
    h(
      "button",
      {
        type: "button",
        class: "edge square",
        "aria-label": `${app.t(`new.${name}`)}: ${app.t(key)}`,
        onclick: () => commit(within(Number(input.value) + by)),
      },
      sign,
    );
  const [less, more] = [step(-1, "−", "new.less"), step(1, "+", "new.more")];
  const about = h("small", { id: `new-${name}-about`, role: "status" });
  const element = h(
    "div",
    { class: "new-field" },
    h("label", { for: input.id }, app.t(`new.${name}`)),
    h("span", { class: "new-counter" }, less, input, more),
    about,
  );
  return {
    element,
    /** @param {number} value @param {number} low @param {number} high */
    show(value, low, high) {
      [least, most] = [low, high];
      input.value = String(value);
      input.min = String(low);
      input.max = high === Infinity ? "" : String(high);
      less.setAttribute("aria-disabled", String(value <= low));
      more.setAttribute("aria-disabled", String(value >= high));
    },
    /** @param {string} words */
    tell(words) {
      if (about.textContent !== words) about.textContent = words;
    },
  };
}

/**
 * @param {App} app
 * @param {"text" | "asks" | "network"} name
 * @param {(value: string) => void} commit
 */
export function select(app, name, commit) {
  const input = h("select", {
    id: `new-${name}`,
    class: "edge",
    "aria-describedby": `new-${name}-about`,
    onchange: () => commit(input.value),
  });
  const about = h("small", { id: `new-${name}-about`, role: "status" });
  const element = h("div", { class: "new-field" }, h("label", { for: input.id }, app.t(`new.${name}`)), input, about);
  let made = "";
  return {
    element,
    /** @param {string} value @param {import("./draft.js").Choice[]} choices */
    show(value, choices) {
      const key = JSON.stringify(choices);
      if (key !== made)
        fill(
          input,
          choices.map((choice) => h("option", { value: choice.value }, choice.words)),
        );
      made = key;
      input.value = value;
      about.textContent = choices.find((choice) => choice.value === value)?.text ?? "";
    },
  };
}

/**
 * The protocol's settings, made anew for another protocol alone: whoever is in one stays there.
 * @param {App} app
 * @param {HTMLElement} host
 * @param {Draft} draft
 * @param {(changes: Partial<Draft>) => void} change
 */
export function settingFields(app, host, draft, change) {
  const subject = `${draft.protocol} ${draft.start}`;
  if (host.dataset.protocol === subject) return;
  host.dataset.protocol = subject;
  const words = { less: app.t("new.less"), more: app.t("new.more") };
  const fields = draft.sheet.settings.map(({ id, text, range }) => {
    const about = {
      id: `new-setting-${id}`,
      label: plain(id, draft.sheet),
      text,
      commit: (/** @type {string} */ value) => change({ settings: { ...draft.settings, [id]: value } }),
    };
    const [low, high] = range.number ?? [0, 0];
    const field = range.choice
      ? choiceField(
          about,
          range.choice.map((value) => ({ value, words: value })),
        )
      : numberField(about, { low, high, ...words });
    field.show(draft.settings[id] ?? "");
    return field.element;
  });
  const seed = textField(
    {
      id: "new-seed",
      label: app.t("new.seed"),
      text: app.t("new.seedAbout"),
      commit: (value) => {
        seed.show(value);
        change({ seed: value });
      },
    },
    {
      name: app.t("new.seedOther"),
      run: () => {
        const value = String(1 + Math.floor(Math.random() * SEEDS));
        seed.show(value);
        change({ seed: value });
      },
    },
  );
  seed.show(draft.seed);
  fill(host, fields, seed.element);
}
