// The history in a folder that a test left: which of its files are one. The command line goes by the same rules
// (crates/consistency/src/history_files/folder.rs).

/** The files that hold a whole history, the best first. */
const WHOLE = ["history.edn", "history.jsonl", "history.json", "history.txt", "jepsen.log"];
/** Each client of etcd's robustness tests has a folder of its own, with this file. */
const PART = "operations.json";
const DEPTH_MAX = 5;

/**
 * The history, as one file; null where there is none. Of several runs the last by its name is taken.
 * @param {FileSystemDirectoryEntry} folder
 * @returns {Promise<File | null>}
 */
export async function historyIn(folder) {
  let folders = [folder];
  for (let depth = 0; depth < DEPTH_MAX; depth++) {
    /** @type {FileSystemDirectoryEntry[]} */
    const below = [];
    for (const one of folders) {
      const entries = await entriesOf(one);
      for (const name of WHOLE) {
        const entry = entries.find((other) => other.isFile && other.name === name);
        if (entry) return new File([await fileOf(entry)], entry.fullPath.slice(1));
      }
      const inner = /** @type {FileSystemDirectoryEntry[]} */ (entries.filter((entry) => entry.isDirectory));
      const clients = inner.filter(({ name }) => name.startsWith("client-"));
      const parts = await Promise.all(clients.map(async (client) => partOf(await entriesOf(client))));
      const files = parts.filter((part) => part !== null);
      if (files.length)
        return new File(
          files.flatMap((file) => [file, "\n"]),
          `${one.name}/client-*/${PART}`,
        );
      below.push(...inner);
    }
    // The newest runs come last.
    folders = below.sort((one, other) => (one.fullPath < other.fullPath ? 1 : -1));
  }
  return null;
}

/** @param {FileSystemEntry[]} entries */
async function partOf(entries) {
  const entry = entries.find((other) => other.isFile && other.name === PART);
  return entry ? fileOf(entry) : null;
}

/** @param {FileSystemEntry} entry @returns {Promise<File>} */
function fileOf(entry) {
  return new Promise((resolve, reject) => /** @type {FileSystemFileEntry} */ (entry).file(resolve, reject));
}

/** All entries, which are told in parts. @param {FileSystemDirectoryEntry} folder */
async function entriesOf(folder) {
  const reader = folder.createReader();
  /** @type {FileSystemEntry[]} */
  const all = [];
  for (;;) {
    /** @type {FileSystemEntry[]} */
    const some = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
    if (!some.length) return all;
    all.push(...some);
  }
}
