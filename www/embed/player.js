// Starts an embedded run. It fetches in parallel the files that all embeds of a page share and those that this run
// needs, and shows the run's title and summary while the core loads. This file is fetched when a page's first element
// comes into view.

import { repairAddress } from "../core/address.js";
import { fetchAhead, start } from "../core/engine.js";
import { addWords, fetchWords } from "../i18n/i18n.js";
import english from "../locale/en.embed.js";
import { yieldToBrowser } from "../run/page.js";
import { Player } from "./run.js";
import { embedStyles } from "./styles.js";

/** @typedef {import("./attributes.js").EmbedOptions} EmbedOptions */

// Tests cause a panic through these.
export { lastPanic, panicOnPurpose } from "../../pkg/consensus_playground.js";

addWords(english, () => import("../locale/zh.embed.js"));

// The parts that all elements of a page share.
/** @type {Promise<unknown> | null} */
let core = null;
/** @type {Promise<CSSStyleSheet> | null} */
let styles = null;

export function fetchCore() {
  core ??= start();
  core.catch(() => (core = null));
  return core;
}

export const repairFrameAddress = () => fetchCore().then(repairAddress);

function fetchStyles() {
  styles ??= embedStyles().then((text) => new CSSStyleSheet().replace(text));
  styles.catch(() => (styles = null));
  return styles;
}

/**
 * @param {HTMLElement} element
 * @param {HTMLElement} frame in its shadow root
 * @param {EmbedOptions} options
 * @param {() => boolean} isOver whether nobody waits for it any more
 * @param {(player: Player) => void} take is given it before it says that it is ready
 * @returns {Promise<Player | null>}
 */
export async function createPlayer(element, frame, options, isOver, take) {
  const [coreComes, textComes] = [fetchCore(), fetchAhead(options.source ?? {})];
  // Yielding lets the host page render and handle input between the steps of loading.
  const [sheet] = await Promise.all([fetchStyles(), fetchWords(options.language).catch(() => {}), yieldToBrowser()]);
  if (isOver()) return null;
  const root = /** @type {ShadowRoot} */ (frame.getRootNode());
  if (!root.adoptedStyleSheets.includes(sheet)) root.adoptedStyleSheets = [...root.adoptedStyleSheets, sheet];
  const player = new Player(element, frame, options);
  player.whenOpen = () => (isOver() ? player.close() : take(player));
  try {
    void textComes.then((text) => player.announce(text));
    await Promise.all([coreComes, yieldToBrowser()]);
    await yieldToBrowser();
    if (!isOver()) await player.open();
  } catch (error) {
    player.close();
    throw error;
  }
  if (!isOver()) return player;
  player.close();
  return null;
}
