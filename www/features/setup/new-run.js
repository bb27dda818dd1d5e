// The dialog for a new run: protocol, nodes, clients, workload and network, each with its meaning in the core's words.
// A subject starts from its play scenario. The user's own source or module starts from the setup of the open run.

import { fetchMore } from "../../core/engine.js";
import { isCoreError, phraseOf } from "../../core/errors.js";
import { scenarioList } from "../../core/json-files.js";
import { plain } from "../../core/names.js";
import { sourceOf, termTable } from "../../core/search-terms.js";
import { nameOf, referenceIn } from "../../core/user-modules.js";
import { pageSettings } from "../../lib/query.js";
import { isPlayScenario, subjectOf } from "../../run/subjects.js";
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
import { viewHistory } from "../../ui/view-history.js";
import { Draft } from "./draft.js";
import { protocolField, seedField } from "./setting-fields.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../core/search-terms.js").Example} Subject */
/** @typedef {import("../../ui/html.js").Content} Content */

/** @type {HTMLDialogElement | null} */
let openDialog = null;

/**
 * @param {App} app
 * @param {(error: import("../../core/types.js").CoreError) => void} onError
 * @param {string} [subjectId] the first choice
 */
export async function openNewRun(app, onError, subjectId) {
  closePopover();
  const [{ families, own }, scenarios] = await Promise.all([termTable(), scenarioList(), fetchMore()]);
  const comparison = comparisonAddress(app);
  const steps = { less: app.t("new.less"), more: app.t("new.more") };
  const modules = openModule(app);
  const subjects = [...families.flatMap((family) => family.subjects), ...modules];
  const openSubject = subjectOf(app.run, subjects);
  /** Null for the user's own source. @type {Subject | null} */
  let chosen = subjects.find(({ id }) => id === (subjectId ?? openSubject)) ?? null;
  let copiesSetup = false;
  let draft = await draftOf(chosen);
  openDialog?.close();
  const dialog = (openDialog = createDialog({ class: "new-run", "aria-labelledby": "new-run-title" }));
  dialog.addEventListener("close", app.playback.hold());
  // A click on the backdrop has the dialog as its target.
  dialog.addEventListener("click", (event) => event.target === dialog && dialog.close());
  let meaning = "";
  let problem = "";
  let ticket = 0;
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
      [meaning, problem] = ["", (draft.translator ?? app).translated(phraseOf(error))];
    }
    render(form(), dialog);
  }

  /** @param {Subject | null} subject */
  async function draftOf(subject) {
    const { about, playground } = app.run;
    if (!subject) {
      const { protocol, subject: start } = own;
      return about.protocol === protocol
        ? new Draft(app, { protocol }, playground)
        : Draft.load(app, { protocol, start });
    }
    const origin = { protocol: subject.protocol, start: sourceOf(subject) };
    if (copiesSetup || modules.includes(subject)) return new Draft(app, origin, playground);
    return Draft.load(app, origin, scenarios.find((one) => one.subject === subject.id && isPlayScenario(one.id))?.id);
  }

  /** @param {Subject | null} subject @param {boolean} [copies] whether to start from the open run's setup */
  function choose(subject, copies = false) {
    [chosen, copiesSetup] = [subject, copies];
    choosing = draftOf(subject).then(
      async (loaded) => {
        if (subject !== chosen || copies !== copiesSetup) return;
        draft = loaded;
        await change();
      },
      (error) => {
        dialog.close();
        app.reportError(error);
      },
    );
  }

  async function start() {
    // Until then the draft has the former protocol's numbers.
    await choosing;
    if (problem || !dialog.open) return;
    app.playback.pause();
    dialog.close();
    try {
      if ((await app.run.openText(await draft.text())) && !chosen) app.panels.show("protocol");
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
    const { descriptor, seed } = draft;
    const fields = descriptor.settings.map((setting) =>
      protocolField(steps, descriptor, setting, {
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
    chosen ? app.words(chosen.about) : app.t(draft.origin.start ? "new.own.about" : "new.own.present");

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
          ${counter("nodes", draft.descriptor.nodes_range[0], draft.descriptor.nodes_range[1], meaning)}
          ${counter("clients", 0, Infinity)}
          ${select("asks", draft.workload, draft.workloads(), (workload) => change({ workload }))}
          ${select("network", draft.network, draft.networks(), (network) => change({ network }))}
          <label class="new-without" ?hidden=${chosen?.id !== openSubject || modules.length > 0}>
            <input type="checkbox" .checked=${live(copiesSetup)}
              @change=${withValue((_, { checked }) => choose(chosen, checked))}>
            <span>${app.t("new.copySetup")}</span>
          </label>
          <label class="new-without" ?hidden=${draft.rulesOff.length === 0}>
            <input type="checkbox" id="new-without" .checked=${live(draft.keepsOff)}
              @change=${withValue((_, { checked }) => change({ keepsOff: checked }))}>
            <span>${app.t("new.without", { names: draft.rulesOff.map((id) => plain(id, draft.descriptor)).join(app.t("page.and")) })}</span>
          </label>
          ${details(app.t("new.settings", { title: draft.descriptor.title }), settings())}
        </div>
      </div>
      <footer>
        ${quiet(app.t("new.stays"))}
        <p class="problem" role="alert">${problem}</p>
        <button type="submit" class="primary" aria-disabled=${problem !== ""}>${app.t("new.start")}</button>
      </footer>
    </form>`;

  await change();
  dialog.showModal();
  dialog.addEventListener(
    "close",
    viewHistory(app).enter("new-run", () => dialog.close()),
  );
  /** @type {HTMLElement | null} */ (dialog.querySelector(".new-kinds :checked"))?.focus();
}

/** The user's module of the open run as a choice, if it has one. @param {App} app @returns {Subject[]} */
function openModule({ run }) {
  const id = referenceIn(run.recoveryText);
  const untranslated = (/** @type {string} */ text) => ({ en: text, zh: text });
  const [name, about] = [nameOf(id), run.descriptor.source].map(untranslated);
  return id ? [{ id, protocol: run.about.protocol, name, about }] : [];
}
