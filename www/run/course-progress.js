// The lessons, challenges and tasks that the user has finished, saved in the browser.

import { recall, remember } from "../lib/storage.js";

const PROGRESS = "course";

/**
 * The names of the lessons, challenges and tasks that the user has finished.
 * @returns {Set<string>}
 */
export function done() {
  try {
    const kept = JSON.parse(recall(PROGRESS) ?? "[]");
    return new Set(Array.isArray(kept) ? kept.filter((id) => typeof id === "string") : []);
  } catch {
    return new Set();
  }
}

/** @param {string} id @returns {boolean} whether it is kept */
export function keepDone(id) {
  const all = done();
  return all.has(id) || remember(PROGRESS, JSON.stringify([...all, id]));
}
