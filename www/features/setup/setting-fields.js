// The fields of a run's setup: numbers with buttons for one more and one less, choices, text and switches.

import { button, options, settingChoices, unlessTyping, withValue } from "../../ui/components.js";
import { html, live } from "../../ui/html.js";
import { plain } from "../../core/names.js";

/** @typedef {{less: string, more: string}} StepWords */
/**
 * @typedef {object} Field
 * @property {string} id
 * @property {string} label
 * @property {string} value
 * @property {(value: string) => void} commit
 * @property {string} [text] what it means
 * @property {string} [unit]
 * @property {string} [problem] why its last value was refused
 * @property {string} [effect] what its last value changed
 */

/** A number with at most this many values gets step buttons. */
const STEPS_MAX = 64;
/** The upper bound of randomly chosen seeds. Short seeds are easier to pass on. */
const SEEDS = 10000;

/** @param {StepWords} words @param {Field} field @param {number} low @param {number | null} high */
export function numberField(words, field, low, high) {
  const { id, label, value, commit, problem } = field;
  const isInRange = (/** @type {number} */ number) => number >= low && number <= (high ?? Infinity);
  const step = (/** @type {number} */ by, /** @type {string} */ sign, /** @type {string} */ title) => {
    const onclick = () => {
      // Read the input itself: while changes are being applied, it is more recent than `value`.
      const input = /** @type {HTMLInputElement} */ (document.getElementById(id));
      const next = Number(input.value) + by;
      if (isInRange(next)) commit((input.value = String(next)));
    };
    const disabled = !isInRange(Number(value) + by);
    return button(sign, onclick, { look: "edge step", label: `${label}: ${title}`, title, disabled });
  };
  const hasSteps = high === null || high - low <= STEPS_MAX;
  const control = html`
    <span class=${hasSteps && "stepper"}>
      ${hasSteps && step(-1, "−", words.less)}
      <input type="number" id=${id} min=${low} max=${high} step="1" inputmode="numeric" aria-describedby="${id}-about"
        aria-invalid=${Boolean(problem)} .value=${unlessTyping(id, value)} @change=${withValue(commit)}>
      ${hasSteps && step(1, "+", words.more)}
    </span>`;
  return row(field, control);
}

/** @param {Field} field @param {import("../../ui/components.js").Choice[]} choices */
export function choiceField(field, choices) {
  const { id, value, commit, problem } = field;
  const control = html`
    <select id=${id} aria-describedby="${id}-about" aria-invalid=${Boolean(problem)} @change=${withValue(commit)}>
      ${options(choices, value)}
    </select>`;
  return row(field, control);
}

/** @param {Field} field @param {import("../../ui/html.js").Content} [before] a button */
export function textField(field, before) {
  const { id, value, commit, problem } = field;
  const control = html`
    <span class="stepper">
      ${before}
      <input type="text" id=${id} inputmode="decimal" autocomplete="off" spellcheck="false"
        aria-describedby="${id}-about" aria-invalid=${Boolean(problem)} .value=${unlessTyping(id, value)}
        @change=${withValue((text) => commit(text.trim()))}>
    </span>`;
  return row(field, control);
}

/** @param {Field} field @param {string} words on the button that draws a seed */
export function seedField(field, words) {
  const draw = () => field.commit(String(1 + Math.floor(Math.random() * SEEDS)));
  return textField(field, button(words, draw));
}

/** @param {Field} field whose value is empty for off */
export function switchField(field) {
  const { id, value, commit, problem } = field;
  const control = html`
    <label class="tick" for=${id}>
      <input type="checkbox" id=${id} aria-describedby="${id}-about" aria-invalid=${Boolean(problem)}
        .checked=${live(value !== "")} @change=${withValue((_, { checked }) => commit(checked ? "true" : ""))}>
    </label>`;
  return row(field, control);
}

/**
 * One of a protocol's own settings.
 * @param {StepWords} words
 * @param {import("../../core/types.js").Descriptor} descriptor
 * @param {import("../../core/types.js").Setting} setting
 * @param {Omit<Field, "label">} state
 */
export function protocolField(words, descriptor, { id, text, range }, state) {
  const field = { ...state, label: plain(id, descriptor), text };
  return range.choice
    ? choiceField(field, settingChoices(range.choice))
    : numberField(words, field, ...(range.number ?? [0, 0]));
}

/** @param {Field} field @param {import("../../ui/html.js").Template} control */
function row({ id, label, text, unit, problem, effect }, control) {
  return html`
    <div class="setting">
      <label for=${id}>${label}${unit && html`<small class="quiet"> ${unit}</small>`}</label>
      ${control}
      <p class="quiet about" id="${id}-about" ?hidden=${!text}>${text}</p>
      <p class="problem" role="alert">${problem}</p>
      <p class="effect" role="status">${effect}</p>
    </div>`;
}
