// The comparisons on offer, and the default protocol on the right.

import { translate } from "../../i18n/i18n.js";
import { engine, protocols } from "./load.js";
import { READY } from "./ready.js";

/** @typedef {import("./ready.js").Ready} Ready */

/** The most ready comparisons on offer: more would not be read. */
const OFFERED_MAX = 9;

/** The ready comparisons whose protocols are there. */
export function offered() {
  const there = new Set(protocols().map(({ id }) => id));
  return READY.filter(({ left, right }) => there.has(left) && there.has(right)).slice(0, OFFERED_MAX);
}

/**
 * The protocols that a run of `left` is best compared with: those it is compared with already, then
 * all others.
 * @param {string} left
 */
export function orderedPartners(left) {
  const known = offered().flatMap((ready) =>
    ready.left === left ? ready.right : ready.right === left ? ready.left : [],
  );
  const all = [...known, ...protocols().map(({ id }) => id)];
  return [...new Set(all)].filter((id) => id !== left);
}

/**
 * The scenario of the left side, with its title in both languages so that its link carries them.
 * @param {Ready} ready
 */
export function readyText({ id, left, text, lines }) {
  const key = /** @type {const} */ (`compare.ready.${id}`);
  return engine.Playground.described(`protocol ${left} ${text ?? ""}\n${lines}\n`, {
    title: translate("en", key),
    about: translate("en", `${key}.watch`),
    "title.zh": translate("zh", key),
    "about.zh": translate("zh", `${key}.watch`),
  });
}
