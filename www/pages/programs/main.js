// Boot and wiring of the page of people's own programs: a run that the command tells live, or a recorded one.

import { fill, h, icon } from "../../lib/dom.js";
import { takeDrops } from "../../lib/drop.js";
import { addWords, applyLanguage, fetchWords } from "../../i18n/i18n.js";
import english from "../../locale/en.programs.js";
import { Diagram } from "../../diagram/diagram.js";
import { Stage } from "../../stage/stage.js";
import { applyTheme, watchSystemTheme } from "../../lib/theme.js";
import { createToasts } from "../../ui/toast.js";
import { createBar } from "./bar.js";
import { Connection } from "./connection.js";
import { createDetails } from "./details.js";
import { diagramSource } from "./diagram-source.js";
import { DROPPED, exchange } from "../../lib/handover.js";
import { chooseFile, openFile } from "./recorded-files.js";
import { OwnRun } from "./run.js";

const REACH = 14;
/** Messages that may be left out of the picture without a word. */
const SKIPPED_MAX = 100;
const THEMES = /** @type {const} */ (["auto", "light", "dark"]);
const THEME_ICONS = { auto: "auto", light: "sun", dark: "moon" };

/** @param {string} id */
const part = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

addWords(english, () => import("../../locale/zh.programs.js"));
const run = new OwnRun();
applyTheme(run.theme);
boot();

async function boot() {
  createToasts(part("toasts"), run);
  run.on("failure", reportError);
  // English stands in for words that cannot be fetched.
  await fetchWords(run.language).catch(() => {});
  applyLanguage(run.language);
  Object.assign(globalThis, { consensusPrograms: run });
  createHeader(part("header"));
  const stage = new Stage(part("stage"), run, run, { watched: true, label: "programs.stage" });
  run.on("tick", () => run.fly() && run.invalidate());
  const { choose } = createDetails(part("details"), run);
  const diagram = new Diagram(part("time"), run, diagramSource(run));
  run.on("change", () => diagram.update());
  run.on("replaced", () => run.frame && diagram.onOpen());
  run.on("choose", (chosen) => {
    if (chosen?.type === "node") choose({ type: "node", name: run.frame.nodes[chosen.node].name });
    if (chosen?.type === "client") choose({ type: "client", name: run.frame.clients[chosen.client].name });
  });
  createBar(part("bar"), run);
  createWelcome(part("welcome"));
  takeClicks(part("stage"), stage, choose);
  takeDrops((file) => void openFile(run, file));
  const tell = () => {
    const { told, verdict, holds } = run.state;
    // Another program's trace is opened for its verdict, so that is shown at every moment.
    const verdicts = run.recording.header?.source ? run.recording.now.verdict : verdict;
    const lines = (verdicts.length > 0 ? verdicts : told ? [told] : []).map((event) => run.sentence(event));
    if (run.isPresent && run.state.pace === 0) lines.push(run.t("programs.stands"));
    if (holds) lines.push(run.t("programs.holds"));
    if (holds && run.state.pace === null) lines.push(run.t("programs.timers"));
    if (run.skipped > SKIPPED_MAX && run.isLive) lines.push(run.t("programs.skipped", { count: run.skipped }));
    const text =
      lines.join(" ").replaceAll("。 ", "。") ||
      (run.recording.header ? run.t(run.isPresent ? "programs.watch" : "programs.look") : "");
    if (part("told").textContent !== text) part("told").textContent = text;
  };
  run.on(["open", "heard", "moment", "play", "language"], tell);
  run.on("open", () => {
    document.body.classList.add("ready");
    part("welcome").hidden = true;
  });
  run.on("replaced", () => choose(null));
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

/** @param {HTMLElement} host */
function createHeader(host) {
  const title = h("h1");
  const open = h("button", { type: "button", class: "edge with-icon", onclick: () => chooseFile(run) });
  const language = h("button", {
    type: "button",
    class: "plain",
    onclick: () => run.setLanguage(run.language === "zh" ? "en" : "zh"),
  });
  const theme = h("button", {
    type: "button",
    class: "plain square",
    onclick: () => run.setTheme(THEMES[(THEMES.indexOf(run.theme) + 1) % THEMES.length]),
  });
  fill(
    host,
    h("a", { class: "home", href: "./", "aria-label": "Consensus Playground" }, icon("step-back", 15)),
    title,
    h("nav", { class: "header-end" }, open, language, theme),
  );
  const relabel = () => {
    title.textContent = document.title = run.t("programs.title");
    fill(open, run.t("programs.open"));
    language.textContent = run.language === "zh" ? "EN" : "中文";
    language.setAttribute("lang", run.language === "zh" ? "en" : "zh");
    fill(theme, icon(THEME_ICONS[run.theme]));
    theme.setAttribute("aria-label", run.t(`theme.${run.theme}`));
  };
  run.on("language", relabel);
  run.on("theme", relabel);
  relabel();
}

/** The first words, while nothing is open. @param {HTMLElement} host */
function createWelcome(host) {
  const write = () =>
    fill(
      host,
      h("p", null, run.t("programs.welcome")),
      h("pre", null, "consensus-playground nodes -w broadcast -- python3 broadcast.py"),
      h("p", null, run.t("programs.drop")),
      h("button", { type: "button", class: "primary", onclick: () => chooseFile(run) }, run.t("programs.open")),
    );
  run.on("language", write);
  write();
}

/**
 * The picture itself takes no pointer: what lies under a click is found here.
 * @param {HTMLElement} host
 * @param {Stage} stage
 * @param {ReturnType<typeof createDetails>["choose"]} choose
 */
function takeClicks(host, stage, choose) {
  host.addEventListener("click", ({ clientX, clientY }) => {
    if (!run.frame) return;
    const box = stage.area.getBoundingClientRect();
    const point = { x: clientX - box.left, y: clientY - box.top };
    const { nodes, clients } = stage.layout;
    const node = nodes.findIndex(
      ({ x, y, w, h: height }) => Math.abs(x - point.x) <= w / 2 && Math.abs(y - point.y) <= height / 2,
    );
    const client = clients.findIndex(({ x, y, r }) => Math.hypot(x - point.x, y - point.y) <= r + 6);
    const message = stage.messageAt(point, REACH);
    if (message) choose({ type: "message", id: message.id });
    else if (node >= 0) choose({ type: "node", name: run.recording.nodes[node] });
    else if (client >= 0) choose({ type: "client", name: run.frame.clients[client].name });
    else choose(null);
  });
}
