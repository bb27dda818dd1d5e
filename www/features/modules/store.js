// The last used module files, kept in IndexedDB so that reloads and saved runs find them. Where storage is forbidden or
// full, the page asks for the file again.

import { satisfies } from "../../core/user-modules.js";

/** @typedef {{reference: string, file: Blob, usedAt: number}} Entry */

const STORE = "files";
const FILES_MAX = 20;
const BYTES_MAX = 64 << 20;

/** @param {string} wanted a reference, or a name for its latest build */
export async function storedFile(wanted) {
  return (await transact()).find(({ reference }) => satisfies(reference, wanted))?.file;
}

/** Stores a file, and evicts the least recently used ones. @param {Omit<Entry, "usedAt">} module */
export async function storeFile({ reference, file }) {
  await transact((store, entries) => {
    let bytes = file.size;
    for (const [index, other] of entries.filter((entry) => entry.reference !== reference).entries()) {
      bytes += other.file.size;
      if (index + 1 >= FILES_MAX || bytes > BYTES_MAX) store.delete(other.reference);
    }
    store.put({ reference, file, usedAt: Date.now() });
  });
}

/**
 * @param {(store: IDBObjectStore, entries: Entry[]) => void} [change]
 * @returns {Promise<Entry[]>} the entries before the change, the latest first; none if storage fails
 */
function transact(change) {
  return new Promise((resolve, reject) => {
    const opening = indexedDB.open("consensus-playground-modules");
    opening.onupgradeneeded = () => opening.result.createObjectStore(STORE, { keyPath: "reference" });
    opening.onerror = reject;
    opening.onsuccess = () => {
      const transaction = opening.result.transaction(STORE, change ? "readwrite" : "readonly");
      const store = transaction.objectStore(STORE);
      const reading = store.getAll();
      reading.onsuccess = () => {
        const entries = reading.result.sort((one, other) => other.usedAt - one.usedAt);
        transaction.oncomplete = () => resolve(entries);
        change?.(store, entries);
      };
      transaction.onabort = reject;
      opening.result.close();
    };
  }).catch(() => []);
}
