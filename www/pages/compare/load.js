// The doors to the core that the comparison goes through: the core itself, making a playground, and
// the list of what there is. Each may take a while: code and list may have to be fetched first.

import { callCoreAsync, fetchMore, start as startCore } from "../../core/engine.js";
import { scenarioList } from "../../core/json-files.js";
import { engine } from "../../core/playground.js";
import { addWords, fetchWords } from "../../i18n/i18n.js";
import english from "../../locale/en.compare.js";
import { replayed, reportCut } from "../../run/slices.js";

/** @typedef {{id: string, title: string}} ProtocolEntry */

export { engine };

addWords(english, () => import("../../locale/zh.compare.js"));

/** @type {ProtocolEntry[]} */
let known = [];

/**
 * Loads the core, and learns which protocols there are, in the order of their scenarios. The titles
 * that go into links are needed in both languages.
 */
export async function start() {
  const [list] = await Promise.all([scenarioList(), startCore(), fetchWords("zh"), fetchMore()]);
  /** @type {Map<string, string>} */
  const titles = new Map();
  for (const { protocol, protocolTitle } of list) titles.set(protocol, protocolTitle);
  known = [...titles].map(([id, title]) => ({ id, title }));
}

/** The protocols that there are. */
export function protocols() {
  return known;
}

/**
 * Opens a run in slices, and says so if it ends early.
 * @param {import("../../run/page.js").Page} page
 * @param {() => import("../../core/types.js").Playground} begin
 */
export async function opened(page, begin) {
  const { playground, cut } = await replayed(page, begin);
  if (cut !== null) reportCut(page, cut);
  return playground;
}

/**
 * Runs `use` with a playground that is given back afterwards.
 * @template T
 * @param {import("../../run/page.js").Page} page
 * @param {() => import("../../core/types.js").Playground} begin
 * @param {(draft: any) => T} use
 * @returns {Promise<T>}
 */
export async function withDraft(page, begin, use) {
  const draft = await opened(page, begin);
  try {
    return await callCoreAsync(() => use(draft));
  } finally {
    draft.free();
  }
}
