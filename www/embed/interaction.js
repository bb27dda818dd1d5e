// Lets readers act in an embedded run's figure. Nodes and clients are overlaid with buttons from the start. The menus
// of nodes, clients and messages are fetched at the first touch or keyboard focus, so that a reader who only watches
// downloads nothing more. From then on, a paused run also shows what is waiting at each node.

import { goToSlide } from "../run/slide-keys.js";
import { StageControls } from "../stage/input/controls.js";
import { OverlayLoader } from "../ui/overlay-loader.js";
import { toggleOnSpaceAfterClick } from "../ui/space-key.js";
import { activeBeside } from "../lib/dom.js";

/**
 * The style sheet of the menus and forms, shared by all embedded runs of the page. Null until it is requested.
 * @type {Promise<CSSStyleSheet> | null}
 */
let coming = null;

function fetchSheet() {
  coming ??= import("./overlay-styles.js")
    .then(({ overlayStyles }) => overlayStyles())
    .then((text) => new CSSStyleSheet().replace(text));
  coming.catch(() => (coming = null));
  return coming;
}

/**
 * @param {import("../stage/stage.js").Stage} stage
 * @param {import("./embedded.js").Embedded} app
 * @param {ShadowRoot} root
 * @param {AbortSignal} signal
 */
export function addInteraction(stage, app, root, signal) {
  const adoptStyles = async () => {
    // Other sheets may be adopted meanwhile.
    const sheet = await fetchSheet();
    root.adoptedStyleSheets = [...new Set([...root.adoptedStyleSheets, sheet])];
  };
  const overlays = new OverlayLoader(app, () => import("../stage/input/menus-and-forms.js"), adoptStyles, root);
  new StageControls(stage, app, overlays, () => overlays.module !== null);

  const load = () => {
    if (stage.watched || overlays.module) return;
    // A failed fetch is reported when a menu is asked for.
    overlays.load().then(
      () => app.changed(),
      () => {},
    );
  };
  stage.area.addEventListener("pointerdown", load);
  stage.area.addEventListener("focusin", load);
  stage.overlay.addEventListener("keydown", (event) => moveFocus(event, stage, app));
  const toggle = (/** @type {Element} */ control) => {
    if (app.isEmpty) return false;
    if (overlays.isOpen) return Boolean(overlays.module?.toggleFrom(control, app.playback));
    app.togglePlay();
    return true;
  };
  toggleOnSpaceAfterClick(root, toggle, signal);
  // An open menu belongs to the run that is being closed.
  app.on("closing", () => {
    if (root.querySelector(".pop")) overlays.close();
  });
}

/**
 * Page Down and Page Up go to the next and the previous note. Without such a note, the key is left to the host page.
 * @param {import("./embedded.js").Embedded} app
 * @param {KeyboardEvent} event
 */
export function onPageKey(app, event) {
  const { playground, frame } = app.run;
  const { key, shiftKey, ctrlKey, altKey, metaKey, composed } = event;
  // A composed event is one that keys.js has left to the host.
  if (!key.startsWith("Page") || composed || shiftKey || ctrlKey || altKey || metaKey || !playground) return;
  const direction = key === "PageDown" ? 1 : -1;
  if (!playground.notes().some(({ index }) => Math.sign(index - frame.cursor.index) === direction)) return;
  event.preventDefault();
  goToSlide(app, direction).catch((error) => app.reportNotFetched(error));
}

/**
 * For each navigation key, a function from the focused node to the node that gets the focus next.
 * @type {Record<string, (node: number, count: number) => number>}
 */
const NEXT_NODE = {
  ArrowRight: (node, count) => (node + 1) % count,
  ArrowDown: (node, count) => (node + 1) % count,
  ArrowLeft: (node, count) => (node + count - 1) % count,
  ArrowUp: (node, count) => (node + count - 1) % count,
  Home: () => 0,
  End: (_, count) => count - 1,
};

/**
 * Moves the focus between nodes with the arrow keys. All nodes together are a single stop for the Tab key.
 * @param {KeyboardEvent} event
 * @param {import("../stage/stage.js").Stage} stage
 * @param {import("./embedded.js").Embedded} app
 */
function moveFocus(event, stage, app) {
  const active = activeBeside(stage.overlay);
  const node = Number(active instanceof HTMLElement ? active.dataset.endpoint : NaN);
  const count = app.run.frame.nodes.length;
  const way = event.ctrlKey || event.metaKey || event.altKey ? undefined : NEXT_NODE[event.key];
  if (!way || !(node < count)) return;
  event.preventDefault();
  const next = way(node, count);
  app.run.select({ type: "node", node: next });
  /** @type {HTMLElement | null} */ (stage.overlay.querySelector(`[data-endpoint="${next}"]`))?.focus({
    preventScroll: true,
  });
}
