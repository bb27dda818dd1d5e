// Rare commands, behind one button of the header: comparing, the run's settings and text, a history
// to be checked, keys, colours and language.

import { openCourse, openQuiz } from "./course-loader.js";
import { fetchMore, isMoreThere } from "../../core/engine.js";
import { openHelp } from "./help.js";
import { offlineRows } from "./offline-copy.js";
import { chooseFile } from "./open-file.js";
import { togglePresentation } from "./presentation.js";
import { editBuiltInSource } from "../../run/built-in-source.js";
import { closePopover, openMenu, standBelow } from "../../ui/popover.js";
import { icon } from "../../ui/components.js";
import { html, nodesOf } from "../../ui/html.js";
import { comparisonAddress } from "../../ui/comparison-address.js";
import { manualAddress } from "../../ui/manual.js";

/** @typedef {import("../../run/app.js").App} App */

/**
 * @param {App} app
 * @param {HTMLElement} button
 * @param {(error: import("../../core/types.js").CoreError) => void} onError
 */
export function openOverflowMenu(app, button, onError) {
  const panel = openMenu(button.getBoundingClientRect(), { title: app.t("header.more") }, [
    { content: nodesOf(compareRow(app)) },
    {
      label: app.t("header.course"),
      icon: "steps",
      hint: app.t("header.courseHint"),
      run: () => void openCourse(app, button, onError),
    },
    {
      label: app.t("more.history"),
      icon: "check",
      hint: app.t("more.historyHint"),
      run: () => app.panels.show("consistency"),
    },
    { label: app.t("more.file"), icon: "up", hint: app.t("more.fileHint"), run: () => chooseFile(app) },
    {
      label: app.t("view.menu"),
      icon: "columns",
      hint: viewName(app, app.run.view),
      run: () => openViewMenu(app, button),
    },
    ...manualRows(app),
    { heading: app.t("header.run") },
    { label: app.t("more.steps"), icon: "list", run: () => app.panels.show("steps") },
    diagramRow(app),
    { label: app.t("more.nodes"), icon: "search", run: () => app.panels.show("inspector") },
    {
      label: app.t(app.run.hasSource ? "code.open" : "code.openBuiltIn"),
      icon: "steps",
      hint: "i",
      run: () => app.panels.show("code", { focus: true }),
    },
    { label: app.t("tabs.settings"), icon: "timer", run: () => app.panels.show("settings") },
    { label: app.t("more.text"), icon: "command", run: () => app.panels.show("scenario") },
    { label: app.t("more.protocol"), icon: "pen", run: () => void openEditor(app) },
    {
      label: app.t("more.task"),
      icon: "steps",
      run: async () => {
        await openEditor(app);
        if (app.run.hasSource) app.toast(app.t("more.taskSelect"), "offer");
      },
    },
    { label: app.t("more.quiz"), icon: "help", run: () => void openQuiz(app) },
    { heading: app.t("more.page") },
    { label: app.t("header.help"), icon: "help", hint: "?", run: () => openHelp(app, button) },
    ...offlineRows(app),
    ...["auto", "light", "dark"].map((theme) => ({
      label: app.t("header.theme", { theme: app.t(`theme.${theme}`) }),
      icon: { auto: "auto", light: "sun", dark: "moon" }[theme],
      checked: app.theme === theme,
      run: () => app.setTheme(/** @type {App["theme"]} */ (theme)),
    })),
    ...[
      { language: /** @type {const} */ ("en"), label: "English" },
      { language: /** @type {const} */ ("zh"), label: "中文" },
    ].map(({ language, label }) => ({
      label,
      checked: app.language === language,
      run: () => void app.setLanguage(language),
    })),
  ]);
  standBelow(panel, button);
  if (!isMoreThere())
    fetchMore().then(
      () => panel.querySelector("a")?.setAttribute("href", comparisonAddress(app)),
      () => {},
    );
}

/** Shows the run's source in the editor, or a small protocol to start from if it has none. @param {App} app */
async function openEditor(app) {
  if (app.run.hasSource) app.panels.show("protocol", { focus: true });
  else await editBuiltInSource(app, undefined, { focus: true }).catch((error) => app.reportError(error));
}

/**
 * @param {App} app
 * @param {HTMLElement} button
 */
function openViewMenu(app, button) {
  const views = /** @type {const} */ (["figure", "protocol", "circle", "lanes"]).filter(
    (view) => view !== "protocol" || app.run.frame?.figure.hasSites,
  );
  const panel = openMenu(button.getBoundingClientRect(), { title: app.t("view.menu") }, [
    ...views.map((view) => ({
      label: viewName(app, view),
      checked: viewName(app, app.run.view) === viewName(app, view),
      run: () => app.run.setView(view),
    })),
    { label: app.t("view.presentation"), hint: "f", run: () => togglePresentation(app) },
  ]);
  standBelow(panel, button);
}

/** @param {App} app @param {App["run"]["view"]} view */
function viewName(app, view) {
  if (view === "figure" && app.run.frame?.figure.hasSites) return app.t("view.sites");
  return app.t(`view.${view === "protocol" ? "figure" : view}`);
}

/**
 * The menu row for Compare. It is a real link, so that it can also be opened in a new tab.
 * @param {App} app
 */
function compareRow(app) {
  const onclick = (/** @type {MouseEvent} */ event) => {
    setTimeout(closePopover);
    if (isMoreThere()) return;
    // The link does not contain the run yet, because the module that encodes runs has not been fetched.
    event.preventDefault();
    const target = event.ctrlKey || event.metaKey || event.shiftKey ? "_blank" : "_self";
    fetchMore().then(
      () => window.open(comparisonAddress(app), target),
      (error) => app.reportNotFetched(error),
    );
  };
  return html`
    <a class="menu-row" role="menuitem" tabindex="-1" href=${isMoreThere() ? comparisonAddress(app) : "compare.html"}
      @click=${onclick}>
      ${icon("columns")}
      <span class="menu-words">${app.t("header.compare")}<small>${app.t("header.compareHint")}</small></span>
    </a>`;
}

/** The link to the manual, if there is one. @param {App} app */
function manualRows(app) {
  const href = manualAddress("index");
  const row = html`
    <a class="menu-row" role="menuitem" tabindex="-1" href=${href} target="_blank" @click=${() => setTimeout(closePopover)}>
      ${icon("book")}<span class="menu-words">${app.t("manual.name")}</span>
    </a>`;
  return href ? [{ content: nodesOf(row) }] : [];
}

/** @param {App} app */
function diagramRow(app) {
  const toggle = document.getElementById("diagram-toggle");
  const checked = toggle?.ariaExpanded === "true";
  return { label: app.t("bar.diagram"), icon: "up", checked, run: () => toggle?.click() };
}
