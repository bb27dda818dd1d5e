// The course's chapters, read by the core.

import { courseChapter } from "../../../pkg/consensus_playground.js";
import { callCoreAsync, fetchPart } from "../../core/engine.js";
import { textOf } from "../../lib/files.js";

/** @typedef {import("../../../crates/web/types/types.js").Words} Words */
/** @typedef {import("../../../crates/web/types/types.js").Choice} Choice */
/** @typedef {import("../../../crates/web/types/types.js").Question} Question */
/** @typedef {import("../../../crates/web/types/types.js").Step} Step */
/** @typedef {import("../../../crates/web/types/types.js").Lesson} Lesson */
/** @typedef {import("../../../crates/web/types/types.js").Challenge} Challenge */
/** @typedef {import("../../../crates/web/types/types.js").Item} ItemOfRust */
/** @typedef {Omit<ItemOfRust, "task"> & {task: import("../../core/types.js").OneOf<ItemOfRust["task"]>, chapter: Words}} Item */
/** @typedef {{id: string, title: Words, items: Item[]}} Chapter */

/** @type {Promise<Chapter[]> | null} */
let coming = null;

/** All chapters in order. @returns {Promise<Chapter[]>} */
export function chapters() {
  coming ??= read();
  coming.catch(() => (coming = null));
  return coming;
}

async function read() {
  const [order] = await Promise.all([text("ORDER"), fetchPart("course")]);
  const texts = await Promise.all(
    order
      .trim()
      .split("\n")
      .map((name) => text(`${name}.txt`)),
  );
  const all = await Promise.all(texts.map((source) => callCoreAsync(() => courseChapter(source))));
  return all.map((one) => ({ ...one, items: one.items.map((item) => ({ ...item, chapter: one.title })) }));
}

/** @param {string} name */
async function text(name) {
  const found = await textOf(`pkg/course/${name}`);
  if (found === null) throw new Error(`there is no pkg/course/${name}`);
  return found;
}
