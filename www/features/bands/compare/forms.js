// The forms of a comparison: one side's protocol with its settings and rules, and the cluster of both.

import { isCoreError, reasonWords, whyOf } from "../../../core/errors.js";
import { noteRounding } from "../../../core/rounding.js";
import { sourceOf, termTable } from "../../../core/search-terms.js";
import { addModuleFile } from "../../../core/user-modules.js";
import { sharedNames } from "../../../drawing/layouts/bands/grid.js";
import { button, buttons, details, fileButton, options, settingChoices, withValue } from "../../../ui/components.js";
import { html, live, render } from "../../../ui/html.js";
import { openPanel } from "../../../ui/popover.js";
import { sentence } from "../page.js";
import { nameOf, said, titleOf } from "./words.js";

/**
 * @import { Family } from "../../../core/search-terms.js"
 * @import { Content } from "../../../ui/html.js"
 * @import { Anchor } from "../../../ui/popover.js"
 * @import { ComparisonPage } from "./comparison.js"
 * @typedef {(edit: string | Promise<string | null>, undo?: string) => Promise<void>} Apply null changes nothing
 */

/**
 * The maximum size of an uploaded file. It exceeds the core's limit for a scenario, so that the core reports its own
 * limit.
 */
const FILE_BYTES_MAX = 1 << 20;
/** The keywords of the cluster's scenario lines that have their own number fields in the form. */
const NUMBERS = /** @type {const} */ (["nodes", "clients", "seed"]);

/**
 * Opens a form in which each change applies at once. If the core refuses a change, the form shows the reason.
 * @param {ComparisonPage} page @param {Anchor} anchor @param {string} title @param {(apply: Apply) => Content} fields
 */
function openForm(page, anchor, title, fields) {
  let problem = "";
  /** @type {Apply} */
  const apply = async (edit, undo) => {
    try {
      const text = await edit;
      if (text === null) return;
      await page.change(page.figure.script, text, undo);
      if (text.startsWith("cluster ")) await noteRounding(page, text.slice("cluster ".length));
      problem = "";
    } catch (error) {
      if (error instanceof WebAssembly.RuntimeError) page.fail(error);
      problem = sentence(isCoreError(error) ? reasonWords(page, error) : whyOf(page, error));
      // The form may have been closed by a click in the dialog that asks for a file's encoding.
      if (!panel.isConnected) page.toast(problem, "bad");
    }
    show(panel);
  };
  const show = (/** @type {HTMLElement} */ host) =>
    render(
      html`<div class="pop-title">${title}</div><p class="refusal" role="alert">${problem}</p>${fields(apply)}`,
      host,
    );
  const panel = openPanel(anchor, { title, className: "compare-form" }, show);
  return { panel, refresh: () => show(panel) };
}

/** @param {string} name @param {Content} control @param {string} [about] */
const field = (name, control, about) =>
  html`<label><span>${name}</span>${control}</label>${about && html`<small>${about}</small>`}`;

/** @param {string | number} value @param {(value: string) => unknown} commit @param {number[]} [range] */
const numberInput = (value, commit, [min, max] = [0]) =>
  html`<input type="number" min=${min} max=${max} .value=${live(String(value))} @change=${withValue(commit)}>`;

/** @param {ComparisonPage} page @param {File} file a source, a scenario or a module */
async function textOf(page, file) {
  if (file.name.endsWith(".wasm")) return (await addModuleFile(file)).text;
  const { readText } = await import("../../../run/read-text.js");
  const start = new File([file.slice(0, FILE_BYTES_MAX)], file.name);
  return readText(page, start, { mayBeCut: file.size > FILE_BYTES_MAX });
}

/** @param {Family["subjects"][number]} subject */
const wordsOf = (subject) => `${subject.protocol} ${sourceOf(subject)}`.trim();

/** @param {ComparisonPage} page @param {Anchor} anchor @param {number} index */
export function openSideForm(page, anchor, index) {
  /** @type {Family[]} */
  let families = [];
  const { panel, refresh } = openForm(page, anchor, page.t("compare.side"), (apply) => {
    const side = page.figure.panels[index];
    const offered = families
      .map(({ name, subjects }) => ({ name, subjects: subjects.filter((it) => side.choices.includes(wordsOf(it))) }))
      .filter(({ subjects }) => subjects.length > 0);
    const isListed = offered.some(({ subjects }) => subjects.some((subject) => wordsOf(subject) === side.subject));
    const replace = (/** @type {string | Promise<string | null>} */ line) =>
      apply(
        Promise.resolve(line).then((text) => text && `side ${index} ${text}`),
        isListed ? "" : page.t("compare.sideReplaced"),
      );
    const groups = offered.map(({ name, subjects }) => {
      const choices = subjects.map((subject) => ({ value: wordsOf(subject), words: page.words(subject.name) }));
      return html`<optgroup label=${page.words(name)}>${options(choices, side.subject)}</optgroup>`;
    });
    const chooser = html`
      <select @change=${withValue((words) => replace(`protocol ${words}`))}>
        ${!isListed && options([{ value: side.subject, words: titleOf(page, side) }], side.subject)}${groups}
      </select>`;
    return [
      field(page.t("compare.protocol"), chooser),
      buttons(
        button(page.t("compare.same"), () => replace("same")),
        fileButton(
          page.t("compare.file"),
          (file) => replace(textOf(page, file).then((text) => (text === null ? null : `file ${text}`))),
          {
            title: page.t("compare.fileHint"),
          },
        ),
      ),
      settingFields(page, side, (line) => apply(`side ${index} ${line}`)),
    ];
  });
  termTable()
    .then((table) => {
      families = table.families;
      return refresh();
    })
    .catch((error) => page.reportNotFetched(error));
  return panel;
}

/** @param {ComparisonPage} page @param {ComparisonPage["figure"]["panels"][number]} side @param {(line: string) => unknown} set */
function settingFields(page, side, set) {
  const settings = side.settings.map(({ id, text, range, value }) => {
    const commit = (/** @type {string} */ entered) => set(`set ${id} ${entered}`);
    const control =
      "choice" in range
        ? html`<select @change=${withValue(commit)}>${options(settingChoices(range.choice), value)}</select>`
        : numberInput(value, commit, range.number);
    return field(nameOf(page, side, id), control, said(page, side, text));
  });
  const rules = side.rules.map((rule) => {
    const off = side.rules.filter((other) => other.isOn === (other === rule)).map(({ id }) => id);
    const control = html`<input type="checkbox" .checked=${live(rule.isOn)} @change=${() => set(`without ${off.join(" ")}`)}>`;
    return field(nameOf(page, side, rule.id), control, said(page, side, rule.text));
  });
  return [settings, rules.length > 0 && details(page.t("compare.rules"), rules)];
}

/** @param {ComparisonPage} page @param {Anchor} anchor */
export function openClusterForm(page, anchor) {
  const form = openForm(page, anchor, page.t("compare.onBoth"), (apply) => {
    const { cluster, originMs, endMs, clients, replicas } = page.figure;
    const homes = replicas.map((value) => ({ value, words: sharedNames(page.t.bind(page), page.figure, [value]) }));
    const lines = cluster.trim().split("\n");
    const counts = NUMBERS.map((keyword) => lines.find((line) => line.startsWith(`${keyword} `)) ?? "");
    // The typed lines may set their own numbers of nodes and clients, which then replace those of the fields.
    const setLines = (/** @type {string} */ text) => {
      const kept = counts.filter((_, index) => !new RegExp(`^\\s*${NUMBERS[index]} `, "m").test(text));
      return apply(`cluster ${[...kept, text].join("\n")}`);
    };
    const area = html`
      <textarea rows="4" spellcheck="false" .value=${lines.filter((line) => !counts.includes(line)).join("\n")}
        @change=${withValue(setLines)}></textarea>`;
    return [
      NUMBERS.map((keyword, index) =>
        field(
          page.t(`compare.field.${keyword}`),
          numberInput(counts[index].slice(keyword.length + 1), (value) => apply(`shared ${keyword} ${value}`)),
        ),
      ),
      field(
        page.t("compare.field.length"),
        numberInput(endMs, (ms) => apply(`window ${originMs} ${ms}`)),
      ),
      field(
        page.t("compare.field.warmUp"),
        numberInput(originMs, (ms) => apply(`window ${ms} ${endMs}`)),
      ),
      clients.map(([client, home]) => {
        const move = withValue((node) => apply(`home ${client} ${node}`));
        const control = html`<select @change=${move}>${options(homes, replicas[home])}</select>`;
        return field(page.t("compare.field.home", { client }), control);
      }),
      field(page.t("compare.field.lines"), area, page.t("compare.field.linesHint")),
    ];
  });
  return form.panel;
}
