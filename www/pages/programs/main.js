// Boot and wiring of the page for the user's own node programs. It shows a run that the command-line tool streams live,
// or a recorded one.

import { isSupported, supplyMissing } from "../../lib/browser.js";
import { takeDrops } from "../../lib/drop.js";
import { addWords, applyLanguage, attachTranslator, fetchWords } from "../../i18n/i18n.js";
import english from "../../locale/en.programs.js";
import { Diagram } from "../../diagram/diagram.js";
import { hitTest } from "../../drawing/backends/hit-test.js";
import { printScaled } from "../../lib/print.js";
import { Stage } from "../../stage/stage.js";
import { applyTheme, watchSystemTheme } from "../../lib/theme.js";
import { button, icon } from "../../ui/components.js";
import { html, render } from "../../ui/html.js";
import { toggleOnSpaceAfterClick } from "../../ui/space-key.js";
import { themeButton } from "../../ui/theme-button.js";
import { createToasts } from "../../ui/toast.js";
import { createBar } from "./bar.js";
import { Connection } from "./connection.js";
import { Details } from "./details.js";
import { diagramSource } from "./diagram-source.js";
import { DROPPED, exchange } from "../../lib/handover.js";
import { manualButton } from "../../ui/manual-views.js";
import { chooseFile, openFile } from "./recorded-files.js";
import { OwnRun } from "./run.js";
import { createStatus } from "./status.js";

/** The greatest distance of a click from its target, in pixels. */
const TOLERANCE = 14;

/** @param {string} id */
const part = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

addWords(english, () => import("../../locale/zh.programs.js"));
const run = new OwnRun();
applyTheme(run.theme);
if (isSupported()) boot();

async function boot() {
  supplyMissing(document);
  createToasts(part("toasts"), run);
  run.on("failure", reportError);
  // English is the fallback if the translations cannot be fetched.
  await Promise.all([fetchWords(run.language).catch(() => {}), attachTranslator(run, run)]);
  applyLanguage(run.language);
  Object.assign(globalThis, { consensusPrograms: run });
  // The page comes with a title, for the time until this script has loaded.
  part("header").replaceChildren();
  showTexts();
  run.on(["language", "theme"], showTexts);
  const stage = new Stage(part("stage"), run, run, { watched: true, label: "programs.stage" });
  // The stage names its canvas only when it has something to draw.
  const nameCanvas = () => run.frame || stage.canvas.setAttribute("aria-label", run.t("programs.noRun"));
  nameCanvas();
  run.on("language", nameCanvas);
  run.on("tick", () => run.fly() && run.invalidate());
  const details = new Details(part("details"), run);
  const diagram = new Diagram(part("time"), run, diagramSource(run));
  run.on("change", () => diagram.update());
  run.on("replaced", () => run.frame && diagram.reset());
  run.on("choose", (chosen) => {
    if (chosen?.type === "node") details.choose({ type: "node", name: run.frame.nodes[chosen.node].name });
    if (chosen?.type === "client") details.choose({ type: "client", name: run.frame.clients[chosen.client].name });
  });
  printScaled(part("time"));
  createBar(part("bar"), run);
  toggleOnSpaceAfterClick(document, (control) => {
    // Only the past of a run can be played.
    if (run.moment === null || control.closest("dialog")) return false;
    run.playback.toggle();
    return true;
  });
  takeClicks(part("stage"), stage, details);
  takeDrops(run, (file) => void openFile(run, file));
  createStatus(part("told"), run);
  run.on("open", () => {
    document.body.classList.add("ready");
    part("welcome").hidden = true;
  });
  // On a phone the details are far below the verdict.
  run.on("replaced", () => details.choose(null, { preventScroll: true }));
  run.on("language", () => applyLanguage(run.language));
  watchSystemTheme(() => run.emit("theme"));

  const token = /^#live=(\w+)$/.exec(location.hash)?.[1];
  part("welcome").hidden = token !== undefined;
  if (token) await listen(token);
  else if (location.hash === DROPPED) {
    history.replaceState(null, "", location.pathname + location.search);
    const file = await exchange(null);
    if (file) await openFile(run, file);
  }
}

/** Shows a run for as long as its command answers. @param {string} token */
async function listen(token) {
  run.connection = new Connection(token);
  run.isLive = true;
  await run.connection.listen((text) => run.guard(() => run.hear(text)));
  run.isLive = false;
  run.emit("play");
  if (!run.recording.header) part("welcome").hidden = false;
  run.toast(run.t("programs.gone"));
}

/** The header, and the welcome that is shown while nothing is open. */
function showTexts() {
  document.title = run.t("programs.title");
  const other = run.language === "zh" ? "en" : "zh";
  const open = (/** @type {string} */ look) => button(run.t("programs.open"), () => chooseFile(run), { look });
  const header = html`
    <a class="home" href="./" aria-label="Consensus Playground">${icon("step-back", 15)}</a>
    <h1>${document.title}</h1>
    <nav class="header-end">
      ${open("edge with-icon")}
      ${manualButton(run, "programs")}
      <button type="button" class="plain" lang=${other} @click=${() => run.setLanguage(other)}>${other === "en" ? "EN" : "中文"}</button>
      ${themeButton(run, run.t(`theme.${run.theme}`))}
    </nav>`;
  render(header, part("header"));
  const welcome = html`
    <p>${run.t("programs.welcome")}</p>
    <pre>consensus-playground nodes -w broadcast -- python3 broadcast.py</pre>
    <p>${run.t("programs.drop")}</p>
    ${open("primary")}`;
  render(welcome, part("welcome"));
}

/**
 * A click on the stage shows the details of a node, client or message.
 * @param {HTMLElement} host
 * @param {Stage} stage
 * @param {Details} details
 */
function takeClicks(host, stage, details) {
  host.addEventListener("click", (event) => {
    if (!run.frame) return;
    const target = hitTest(stage.surface.scene, stage.surface.pointOf(event), TOLERANCE)?.target;
    if (target?.type === "message") details.choose({ type: "message", id: target.id });
    else if (target?.type === "node") details.choose({ type: "node", name: run.recording.nodes[target.node] });
    else if (target?.type === "client") details.choose({ type: "client", name: run.frame.clients[target.client].name });
    else details.choose(null);
  });
}
