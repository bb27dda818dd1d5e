// Reads the history in a dropped folder. The core chooses the files, as it does for the command line.

import { historyIn as choose } from "../../../pkg/consensus_playground.js";
import { phrased } from "../../core/phrased.js";

const DEPTH_MAX = 6;

/** @param {FileSystemEntry} entry */
const pathOf = ({ fullPath, isDirectory }) => fullPath.slice(1) + (isDirectory ? "/" : "");

/** @param {FileSystemEntry[]} entries */
const chosenAmong = (entries) => phrased(() => choose(entries.map(pathOf).join("\0")));

/**
 * The files below a folder, and the folders that are not listed: those within a run, and those that lie too deep.
 * @param {FileSystemEntry} folder @param {number} depth @returns {Promise<FileSystemEntry[]>}
 */
async function listed(folder, depth) {
  if (!folder.isDirectory || depth === DEPTH_MAX) return [folder];
  const entries = await entriesOf(folder);
  if (await chosenAmong(entries)) return entries;
  return (await Promise.all(entries.map((entry) => listed(entry, depth + 1)))).flat();
}

/** The history as one file, with sentences on the rest; null if there is none. @param {FileSystemDirectoryEntry} folder */
export async function historyIn(folder) {
  const entries = await listed(folder, 0);
  const found = await chosenAmong(entries);
  if (!found) return null;
  const { indices, separator, name, omitted } = found;
  const parts = await Promise.all(indices.map(async (index) => [await fileOf(entries[index]), separator]));
  return { file: new File(parts.flat(), name), omitted };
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
