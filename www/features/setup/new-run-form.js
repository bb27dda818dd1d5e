// The templates of the dialog for a new run. Their listeners read the dialog's draft anew, because a choice of another
// subject replaces it before the form is drawn again.

import { plain } from "../../core/names.js";
import { pageSettings } from "../../lib/query.js";
import {
  button,
  details,
  fileButton,
  icon,
  onSubmit,
  options,
  quiet,
  unlessTyping,
  withValue,
} from "../../ui/components.js";
import { html, live } from "../../ui/html.js";
import { protocolField, seedField } from "./setting-fields.js";

/** @import { App } from "../../run/app.js" */
/** @import { NewRunDialog } from "./new-run.js" */

/** @param {NewRunDialog} dialog */
export function newRunForm(dialog) {
  const { app, problem } = dialog;
  return html`
    <form @submit=${onSubmit(() => dialog.start())}>
      <header>
        <h2 id="new-run-title">${app.t("new.title")}</h2>
        ${button(icon("cross"), () => dialog.close(), { look: "plain square", label: app.t("toast.close") })}
      </header>
      <div class="new-body">
        <div>${subjectChoices(dialog)}${otherKinds(dialog)}</div>
        ${draftFields(dialog)}
      </div>
      <footer>
        ${quiet(app.t("new.stays"))}
        <p class="problem" role="alert">${problem}</p>
        <button type="submit" class="primary" aria-disabled=${problem !== ""}>${app.t("new.start")}</button>
      </footer>
    </form>`;
}

/** @param {NewRunDialog} dialog */
function subjectChoices(dialog) {
  const { app, chosen } = dialog;
  const { families, modules } = dialog.subjects;
  const choice = (/** @type {import("./subject-list.js").Subject | null} */ subject) => html`
    <label class="new-subject">
      <input type="radio" name="protocol" value=${subject?.id ?? ""} .checked=${subject === chosen}
        aria-describedby="new-about" @change=${() => dialog.choose(subject)}>
      ${subject ? app.words(subject.name) : app.t("new.own")}
    </label>`;
  return html`
    <div class="new-kinds" role="radiogroup" aria-label=${app.t("new.protocol")}>
      ${families.map(({ name, subjects }) => html`<b>${app.words(name)}</b><div>${subjects.map(choice)}</div>`)}
      <b>${app.t("new.yours")}</b><div>${modules.map(choice)}${choice(null)}</div>
    </div>`;
}

/** @param {NewRunDialog} dialog */
function otherKinds(dialog) {
  const { app } = dialog;
  /** @param {"compare" | "programs" | "module"} name */
  const twoLines = (name) => html`<b>${app.t(`new.${name}`)}</b><small>${app.t(`new.${name}About`)}</small>`;
  /** @param {"compare" | "programs"} name @param {string} href */
  const otherPage = (name, href) => html`<a class="new-kind" href=${href}>${twoLines(name)}</a>`;
  return html`
    <div class="new-others">
      ${otherPage("compare", dialog.comparison)}${otherPage("programs", `programs.html${pageSettings()}`)}
      ${fileButton(twoLines("module"), (file) => dialog.openFile(file), { look: "new-kind" })}
    </div>`;
}

/** @param {NewRunDialog} dialog */
function draftFields(dialog) {
  const { app, chosen, draft, subjects } = dialog;
  const about = chosen ? app.words(chosen.about) : app.t(draft.origin.start ? "new.own.about" : "new.own.present");
  const rulesOff = draft.rulesOff.map((id) => plain(id, draft.descriptor)).join(app.t("page.and"));
  return html`
    <div class="new-fields">
      <p id="new-about">${about}</p>
      ${field(app, "nodes", counter(dialog, "nodes", ...draft.descriptor.nodes_range), dialog.meaning)}
      ${field(app, "clients", counter(dialog, "clients", 0, Infinity))}
      ${selectField(app, "asks", draft.workload, draft.workloads(), (workload) => dialog.change({ workload }))}
      ${selectField(app, "network", draft.network, draft.networks(), (network) => dialog.change({ network }))}
      <label class="new-without" ?hidden=${chosen?.id !== subjects.openId || subjects.modules.length > 0}>
        <input type="checkbox" .checked=${live(dialog.copiesSetup)}
          @change=${withValue((_, { checked }) => dialog.choose(dialog.chosen, checked))}>
        <span>${app.t("new.copySetup")}</span>
      </label>
      <label class="new-without" ?hidden=${draft.rulesOff.length === 0}>
        <input type="checkbox" id="new-without" .checked=${live(draft.keepsOff)}
          @change=${withValue((_, { checked }) => dialog.change({ keepsOff: checked }))}>
        <span>${app.t("new.without", { names: rulesOff })}</span>
      </label>
      ${details(app.t("new.settings", { title: draft.descriptor.title }), settings(dialog))}
    </div>`;
}

/** @param {App} app @param {"nodes" | "clients" | "asks" | "network"} name @param {unknown} control @param {string} [about] */
const field = (app, name, control, about) => html`
  <div class="new-field">
    <label for="new-${name}">${app.t(`new.${name}`)}</label>
    ${control}
    <small id="new-${name}-about" role="status">${about}</small>
  </div>`;

/** @param {NewRunDialog} dialog @param {"nodes" | "clients"} name @param {number} low @param {number} high */
function counter(dialog, name, low, high) {
  const { app } = dialog;
  const [id, count] = [`new-${name}`, dialog.draft[name]];
  const set = (/** @type {number} */ value) =>
    dialog.change({ [name]: Math.max(low, Math.min(high, Math.round(value) || low)) });
  const step = (/** @type {number} */ by, /** @type {string} */ sign, /** @type {string} */ words) =>
    button(sign, () => set(dialog.draft[name] + by), {
      look: "edge square",
      label: `${app.t(`new.${name}`)}: ${words}`,
      disabled: by < 0 ? count <= low : count >= high,
    });
  return html`
    <span class="new-counter">
      ${step(-1, "−", app.t("new.less"))}
      <input type="number" id=${id} inputmode="numeric" aria-describedby="${id}-about" min=${low}
        max=${high < Infinity && high} .value=${unlessTyping(id, count)}
        @change=${withValue((value) => set(Number(value)))}>
      ${step(1, "+", app.t("new.more"))}
    </span>`;
}

/**
 * @param {App} app
 * @param {"asks" | "network"} name
 * @param {string} value
 * @param {import("./draft.js").Choice[]} choices
 * @param {(value: string) => void} commit
 */
function selectField(app, name, value, choices, commit) {
  const control = html`
    <select id="new-${name}" class="edge" aria-describedby="new-${name}-about" @change=${withValue(commit)}>
      ${options(choices, value)}
    </select>`;
  return field(app, name, control, choices.find((choice) => choice.value === value)?.text);
}

/** @param {NewRunDialog} dialog */
function settings(dialog) {
  const { app, draft } = dialog;
  const steps = { less: app.t("new.less"), more: app.t("new.more") };
  const fields = draft.descriptor.settings.map((setting) =>
    protocolField(steps, draft.descriptor, setting, {
      id: `new-setting-${setting.id}`,
      value: draft.settings[setting.id] ?? "",
      commit: (value) => dialog.change({ settings: { ...dialog.draft.settings, [setting.id]: value } }),
    }),
  );
  const words = { label: app.t("new.seed"), text: app.t("new.seedAbout") };
  const commit = (/** @type {string} */ seed) => dialog.change({ seed });
  return html`
    <div class="panel settings">
      ${fields}
      ${seedField({ id: "new-seed", ...words, value: draft.seed, commit }, app.t("new.seedOther"))}
    </div>`;
}
