// Keeps a typed text with the work that it belongs to, also while it cannot run.

import { recall, recallNames, remember } from "../../lib/storage.js";

const DRAFT = "text.";

/**
 * @param {string} work under which the run is kept; empty where it is not
 * @returns {string | null}
 */
export function draftOf(work) {
  return work ? recall(DRAFT + work) : null;
}

/**
 * @param {string} work
 * @param {string | null} text null where the run itself has it
 */
export function keepDraft(work, text) {
  if (!work) return;
  remember(DRAFT + work, text);
  // A work that is not kept any longer leaves none behind.
  for (const name of recallNames(DRAFT)) if (recall(name.slice(DRAFT.length)) === null) remember(name, null);
}
