// The dialog for a new run: protocol, nodes, clients, workload and network, each with its meaning in the core's words.
// It starts from the setup of the open run, without its steps.

import { fetchMore } from "../../core/engine.js";
import { isCoreError, withRetry } from "../../core/errors.js";
import { plain } from "../../core/names.js";
import { sourceOf, termTable } from "../../core/search-terms.js";
import { nameOf, referenceIn } from "../../core/user-modules.js";
import { pageSettings } from "../../lib/query.js";
import { prefersReducedMotion } from "../../lib/theme.js";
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
import { createDialog } from "../../ui/dialog.js";
import { html, live, render } from "../../ui/html.js";
import { comparisonAddress } from "../../ui/comparison-address.js";
import { closePopover } from "../../ui/popover.js";
import { Draft } from "./draft.js";
import { protocolField, seedField } from "./setting-fields.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../core/search-terms.js").Example & {nodes?: number}} Subject */
/** @typedef {import("../../ui/html.js").Content} Content */

/** @type {HTMLDialogElement | null} */
let openDialog = null;

/**
 * @param {App} app
 * @param {(error: import("../../core/types.js").CoreError) => void} onError
 */
export async function openNewRun(app, onError) {
  closePopover();
  const fetched = await Promise.all([termTable(), fetchMore()]).catch((error) =>
    app.fail(withRetry(error, () => openNewRun(app, onError))),
  );
  if (!fetched) return;
  const [{ families, own }] = fetched;
  const comparison = comparisonAddress(app);
  const steps = { less: app.t("new.less"), more: app.t("new.more") };
  const draft = new Draft(app);
  const modules = openModule(app);
  openDialog?.close();
  const dialog = (openDialog = createDialog({ class: "new-run", "aria-labelledby": "new-run-title" }));
  dialog.addEventListener("close", app.playback.hold());
  // A click on the backdrop has the dialog as its target.
  dialog.addEventListener("click", (event) => event.target === dialog && dialog.close());
  let meaning = "";
  let problem = "";
  let ticket = 0;
  /** @type {Subject | null} */
  let chosen = null;
  /** The last choice, which waits for its protocol's code. @type {Promise<void> | undefined} */
  let choosing;

  /** Changes the draft, and asks the core what it means or why it is invalid. @param {Partial<Draft>} [changes] */
  async function change(changes) {
    Object.assign(draft, changes);
    const mine = ++ticket;
    try {
      const words = await draft.meaning();
      if (mine !== ticket) return;
      [meaning, problem] = [words, ""];
    } catch (error) {
      if (mine !== ticket) return;
      if (!isCoreError(error)) {
        dialog.close();
        return app.fail(error);
      }
      [meaning, problem] = ["", app.say(error.message)];
    }
    render(form(), dialog);
  }

  /** @param {Subject | null} subject none for the user's own source: the open run's, if it has one */
  function choose(subject) {
    return (choosing = adopt(subject));
  }

  /** @param {Subject | null} subject */
  async function adopt(subject) {
    chosen = subject;
    if (subject) await draft.choose(subject.protocol, sourceOf(subject));
    else await draft.choose(own.protocol, draft.present.protocol === own.protocol ? "" : own.subject);
    // The user's own source may yet get requests.
    if (subject && subject === chosen && draft.sheet.operations.length === 0) draft.clients = 0;
    await change(subject?.nodes && subject === chosen ? { nodes: subject.nodes } : {});
  }

  async function start() {
    // Until then the draft has the former protocol's numbers.
    await choosing;
    if (problem || !dialog.open) return;
    const text = draft.text();
    app.playback.pause();
    dialog.close();
    try {
      if (!(await app.run.openText(text))) return;
      if (app.run.playground.nextMs() === undefined) {
        app.playback.pause();
        app.toast(app.t("new.idle"));
      } else if (!prefersReducedMotion() && !app.run.byHand) app.playback.play();
      if (!chosen) app.panels.show("protocol");
    } catch (error) {
      if (isCoreError(error)) onError(error);
      else app.fail(error);
    }
  }

  /** @param {"nodes" | "clients" | "asks" | "network"} name @param {Content} control @param {string} [about] */
  const field = (name, control, about) => html`
    <div class="new-field">
      <label for="new-${name}">${app.t(`new.${name}`)}</label>
      ${control}
      <small id="new-${name}-about" role="status">${about}</small>
    </div>`;

  /** @param {"nodes" | "clients"} name @param {number} low @param {number} high @param {string} [about] */
  function counter(name, low, high, about) {
    const id = `new-${name}`;
    const set = (/** @type {number} */ value) =>
      change({ [name]: Math.max(low, Math.min(high, Math.round(value) || low)) });
    const step = (/** @type {number} */ by, /** @type {string} */ sign, /** @type {string} */ words) =>
      button(sign, () => set(draft[name] + by), {
        look: "edge square",
        label: `${app.t(`new.${name}`)}: ${words}`,
        disabled: by < 0 ? draft[name] <= low : draft[name] >= high,
      });
    const control = html`
      <span class="new-counter">
        ${step(-1, "−", steps.less)}
        <input type="number" id=${id} inputmode="numeric" aria-describedby="${id}-about" min=${low}
          max=${high < Infinity && high} .value=${unlessTyping(id, draft[name])}
          @change=${withValue((value) => set(Number(value)))}>
        ${step(1, "+", steps.more)}
      </span>`;
    return field(name, control, about);
  }

  /**
   * @param {"asks" | "network"} name
   * @param {string} value
   * @param {import("./draft.js").Choice[]} choices
   * @param {(value: string) => void} commit
   */
  function select(name, value, choices, commit) {
    const control = html`
      <select id="new-${name}" class="edge" aria-describedby="new-${name}-about" @change=${withValue(commit)}>
        ${options(choices, value)}
      </select>`;
    return field(name, control, choices.find((choice) => choice.value === value)?.text);
  }

  function settings() {
    const { sheet, seed } = draft;
    const fields = sheet.settings.map((setting) =>
      protocolField(steps, sheet, setting, {
        id: `new-setting-${setting.id}`,
        value: draft.settings[setting.id] ?? "",
        commit: (value) => change({ settings: { ...draft.settings, [setting.id]: value } }),
      }),
    );
    const words = { label: app.t("new.seed"), text: app.t("new.seedAbout") };
    return html`
      <div class="panel settings">
        ${fields}
        ${seedField({ id: "new-seed", ...words, value: seed, commit: (seed) => change({ seed }) }, app.t("new.seedOther"))}
      </div>`;
  }

  /** @param {Subject | null} subject */
  const choice = (subject) => html`
    <label class="new-subject">
      <input type="radio" name="protocol" value=${subject?.id ?? ""} .checked=${subject === chosen}
        aria-describedby="new-about" @change=${() => choose(subject)}>
      ${subject ? app.words(subject.name) : app.t("new.own")}
    </label>`;

  const chosenAbout = () =>
    chosen ? app.words(chosen.about) : app.t(draft.start ? "new.own.about" : "new.own.present");

  /** @param {"compare" | "programs" | "module"} name */
  const twoLines = (name) => html`<b>${app.t(`new.${name}`)}</b><small>${app.t(`new.${name}About`)}</small>`;

  /** @param {"compare" | "programs"} name @param {string} href */
  const otherPage = (name, href) => html`<a class="new-kind" href=${href}>${twoLines(name)}</a>`;

  /** @param {File} file */
  function openFile(file) {
    dialog.close();
    app.emit("file", file);
  }

  const form = () => html`
    <form @submit=${onSubmit(start)}>
      <header>
        <h2 id="new-run-title">${app.t("new.title")}</h2>
        ${button(icon("cross"), () => dialog.close(), { look: "plain square", label: app.t("toast.close") })}
      </header>
      <div class="new-body">
        <div>
          <div class="new-kinds" role="radiogroup" aria-label=${app.t("new.protocol")}>
            ${families.map(({ name, subjects }) => html`<b>${app.words(name)}</b><div>${subjects.map(choice)}</div>`)}
            <b>${app.t("new.yours")}</b><div>${modules.map(choice)}${choice(null)}</div>
          </div>
          <div class="new-others">
            ${otherPage("compare", comparison)}${otherPage("programs", `programs.html${pageSettings()}`)}
            ${fileButton(twoLines("module"), openFile, { look: "new-kind" })}
          </div>
        </div>
        <div class="new-fields">
          <p id="new-about">${chosenAbout()}</p>
          ${counter("nodes", draft.sheet.nodes_range[0], draft.sheet.nodes_range[1], meaning)}
          ${counter("clients", 0, Infinity)}
          ${select("asks", draft.workload, draft.workloads(), (workload) => change({ workload }))}
          ${select("network", draft.network, draft.networks(), (network) => change({ network }))}
          <label class="new-without" ?hidden=${draft.rulesOff.length === 0}>
            <input type="checkbox" id="new-without" .checked=${live(draft.keepsOff)}
              @change=${withValue((_, { checked }) => change({ keepsOff: checked }))}>
            <span>${app.t("new.without", { names: draft.rulesOff.map((id) => plain(id, draft.sheet)).join(app.t("page.and")) })}</span>
          </label>
          ${details(app.t("new.settings", { title: draft.sheet.title }), settings())}
        </div>
      </div>
      <footer>
        ${quiet(app.t("new.stays"))}
        <p class="problem" role="alert">${problem}</p>
        <button type="submit" class="primary" aria-disabled=${problem !== ""}>${app.t("new.start")}</button>
      </footer>
    </form>`;

  // A built-in scenario names its source; an edit of that source ends the run's tie to the scenario.
  const named =
    /^protocol \w+ ([\w@-]+)$/m.exec(app.run.scenarioId ? app.run.scenarioText : app.run.recoveryText)?.[1] ??
    draft.protocol;
  await choose([...families.flatMap(({ subjects }) => subjects), ...modules].find(({ id }) => id === named) ?? null);
  dialog.showModal();
  /** @type {HTMLElement | null} */ (dialog.querySelector(".new-kinds :checked"))?.focus();
}

/** The user's module of the open run as a choice, if it has one. @param {App} app @returns {Subject[]} */
function openModule({ run }) {
  const id = referenceIn(run.recoveryText);
  const untranslated = (/** @type {string} */ text) => ({ en: text, zh: text });
  const [name, about] = [nameOf(id), run.sheet.source].map(untranslated);
  return id ? [{ id, protocol: run.about.protocol, name, about }] : [];
}
