// The keyboard: single keys that act while focus is not in a field. The help lists them.

/** @typedef {import("../../run/app.js").App} App */

/** @type {Record<string, Parameters<typeof import("./key-commands.js").takeNext>[2] | undefined>} */
const INBOX_KEYS = { d: "deliver", x: "drop", u: "duplicate", l: "delay", t: "timer" };

/**
 * @param {App} app
 * @param {import("../../stage/input/controls.js").StageControls} controls
 * @param {import("./overlays.js").Overlays} overlays
 * @param {HTMLElement} helpButton
 */
export function createKeys(app, controls, overlays, helpButton) {
  document.addEventListener("keydown", (event) => {
    if (event.defaultPrevented || event.altKey || !app.run.playground || overlays.isOpen || ownsKeys(event)) return;
    // The run is inert while the history checker covers it.
    if (document.querySelector("#main[inert]")) return;
    if (event.ctrlKey || event.metaKey) {
      if (event.key !== "z") return;
      event.preventDefault();
      void app.undo.pop().then((isDone) => isDone || app.toast(app.t("toast.nothingDone")));
      return;
    }
    if (event.key === "Escape" && controls.gestures.cutting) return controls.gestures.setCutting(null);
    if (event.key === "f") return overlays.open(({ togglePresentation }) => togglePresentation(app));
    const run = handler(app, controls, overlays, helpButton, event);
    if (!run) return;
    event.preventDefault();
    run();
  });
}

/**
 * True if the focused element needs the key for itself.
 * @param {KeyboardEvent} event
 */
function ownsKeys(event) {
  const { target } = event;
  if (!(target instanceof HTMLElement)) return false;
  if (target.isContentEditable || target.matches("textarea, select, input:not(.scrubber)")) return true;
  if (target.closest("[data-own-keys]")) return true;
  // A scrolling panel keeps its arrows, a button its space and enter.
  if (target.matches("button, a, summary, [role=tab], [role=switch]")) {
    return (
      event.key === " " || event.key === "Enter" || (target.matches("[role=tab]") && event.key.startsWith("Arrow"))
    );
  }
  return target.closest("[role=tabpanel]:not(#panel-steps)") !== null && /^(Arrow|Home|End|Page)/.test(event.key);
}

/**
 * @param {App} app
 * @param {import("../../stage/input/controls.js").StageControls} controls
 * @param {import("./overlays.js").Overlays} overlays
 * @param {HTMLElement} helpButton
 * @param {KeyboardEvent} event
 * @returns {(() => void) | undefined}
 */
function handler(app, controls, overlays, helpButton, event) {
  const node = app.run.selection?.type === "node" ? app.run.selection.node : -1;
  const { nodes, cursor } = app.run.frame;
  const state = nodes[node];
  if (/^[1-9]$/.test(event.key)) return () => selectNode(app, Number(event.key) - 1);
  // Unlike an overlay, a command is not cancelled by the next one.
  const later = (/** @type {(module: typeof import("./overlays.js")) => void} */ run) => () =>
    overlays.load().then(run, (error) => app.reportNotFetched(error));
  const what = INBOX_KEYS[event.key];
  if (what)
    return needNode(
      app,
      state,
      later(({ takeNext }) => takeNext(app, node, what)),
    );
  switch (event.key) {
    case " ":
      return () => app.playback.toggle();
    case "ArrowRight":
      return () => app.playback.step(1);
    case "ArrowLeft":
      return () => app.playback.step(-1);
    case "e":
      return later(({ goToNextEvent }) => goToNextEvent(app));
    case "Home":
      return () => app.playback.seek(cursor.branch, 0);
    case "End":
      return () => app.playback.seek(cursor.branch, cursor.length);
    case "PageDown":
    case "PageUp":
      return later(({ goToSlide }) => goToSlide(app, event.key === "PageUp" ? -1 : 1).catch(app.fail));
    case "ArrowDown":
      return () => selectNode(app, (node + 1) % nodes.length);
    case "ArrowUp":
      return () => selectNode(app, (Math.max(0, node) + nodes.length - 1) % nodes.length);
    case "Enter":
      return node >= 0 ? () => controls.openNode(node) : undefined;
    case "c":
      return needNode(app, state, () => app.run.act({ type: state.status === "down" ? "restart" : "crash", node }));
    case "p":
      return needNode(app, state, () => app.run.act({ type: state.status === "paused" ? "resume" : "pause", node }));
    case "r":
      return () => overlays.open(({ askAsClient }) => askAsClient(app, controls));
    case "v":
      return () =>
        app.run.setView({ figure: "circle", circle: "lanes", lanes: "figure", protocol: "figure" }[app.run.view]);
    case "b":
      return later(({ nextBranch }) => nextBranch(app));
    case "i":
      return () => app.panels.show("code", { focus: true });
    case "s":
      return () => app.panels.show("share");
    case "?":
    case "/":
      return () => overlays.open(({ openHelp }) => openHelp(app, helpButton));
    default:
      return undefined;
  }
}

/**
 * @param {App} app
 * @param {unknown} state
 * @param {() => void} run
 */
function needNode(app, state, run) {
  return state ? run : () => app.toast(app.t("toast.selectNode"));
}

/**
 * @param {App} app
 * @param {number} node
 */
function selectNode(app, node) {
  if (node < 0 || node >= app.run.frame.nodes.length) return;
  app.run.select({ type: "node", node });
  if (!app.run.editor) app.panels.show("inspector");
  const button = document.querySelector(`[data-endpoint="${node}"]`);
  if (button instanceof HTMLElement && document.activeElement?.matches("[data-endpoint]"))
    button.focus({ preventScroll: true });
}
