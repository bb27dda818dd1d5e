// Reads the history in a dropped folder. The core chooses the files, as it does for the command line.

import { historyIn as choose } from "../../../pkg/consensus_playground.js";
import { callCoreAsync } from "../../core/engine.js";

const DEPTH_MAX = 6;

/** The history as one file; null if there is none. @param {FileSystemDirectoryEntry} folder */
export async function historyIn(folder) {
  /** @type {FileSystemEntry[]} */
  let level = [folder];
  /** @type {FileSystemEntry[]} */
  let files = [];
  let found = null;
  // The highest run wins, and the files of its clients lie one level deeper: nothing below that is listed.
  for (let depth = 0, isLast = false; depth < DEPTH_MAX && !isLast; depth++) {
    isLast = found !== null;
    level = (await Promise.all(level.filter((entry) => entry.isDirectory).map(entriesOf))).flat();
    files = files.concat(level.filter((entry) => entry.isFile));
    found = await callCoreAsync(() => choose(files.map(({ fullPath }) => fullPath.slice(1)).join("\0")));
  }
  if (!found) return null;
  const { indices, separator, name } = found;
  const parts = await Promise.all(indices.map(async (index) => [await fileOf(files[index]), separator]));
  return new File(parts.flat(), name);
}

/** @param {FileSystemEntry} entry @returns {Promise<File>} */
function fileOf(entry) {
  return new Promise((resolve, reject) => /** @type {FileSystemFileEntry} */ (entry).file(resolve, reject));
}

/** All entries; a browser hands them over in batches. @param {FileSystemEntry} folder */
async function entriesOf(folder) {
  const reader = /** @type {FileSystemDirectoryEntry} */ (folder).createReader();
  /** @type {FileSystemEntry[]} */
  const all = [];
  for (;;) {
    /** @type {FileSystemEntry[]} */
    const some = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
    if (!some.length) return all;
    all.push(...some);
  }
}
