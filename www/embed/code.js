// The source code panel of an embedded run. This file is fetched only if the element has the attribute `code`.

import { fetchPart } from "../core/engine.js";
import { CodeViewer } from "../features/code/viewer.js";
import { fetchWords } from "../i18n/i18n.js";
import { PLAYING_INTERVAL_MS, throttle } from "../lib/throttle.js";
import { codeStyles } from "./code-styles.js";

/**
 * Puts the source code panel into `host`. The panel follows the run while it is not hidden.
 * @param {HTMLElement} host
 * @param {import("./embedded.js").Embedded} app
 * @param {() => boolean} mayAct whether the reader may take the run over
 */
export async function addCode(host, app, mayAct) {
  const [styles] = await Promise.all([codeStyles(), fetchPart("code"), fetchWords(app.language).catch(() => {})]);
  const sheet = await new CSSStyleSheet().replace(styles);
  if (app.closed) return;
  const root = /** @type {ShadowRoot} */ (host.getRootNode());
  root.adoptedStyleSheets = [...root.adoptedStyleSheets, sheet];
  const viewer = new CodeViewer(app, { mayAct });
  host.append(viewer.element);
  const update = () => void (!host.hidden && app.run.playground && viewer.update());
  app.on(
    "change",
    throttle(update, () => (app.playback.playing ? PLAYING_INTERVAL_MS : 0)),
  );
}
