// A recorded run that is dropped onto the playground's main page is handed to programs.html. A file outlives a
// navigation only in IndexedDB.

/** The fragment with which programs.html looks for a file. */
export const DROPPED = "#dropped";
const STORE = "files";

/**
 * Stores a file in IndexedDB, or clears the entry, and returns the file that was stored before.
 * @param {File | null} file
 * @returns {Promise<File | null>} the one that was there
 */
export function exchange(file) {
  return new Promise((resolve, reject) => {
    const opening = indexedDB.open("consensus-playground-dropped");
    opening.onupgradeneeded = () => opening.result.createObjectStore(STORE);
    opening.onerror = () => reject(opening.error);
    opening.onsuccess = () => {
      const change = opening.result.transaction(STORE, "readwrite");
      const former = change.objectStore(STORE).get(DROPPED);
      change.objectStore(STORE).put(file, DROPPED);
      change.oncomplete = () => resolve(former.result ?? null);
      change.onabort = () => reject(change.error);
      opening.result.close();
    };
  });
}
