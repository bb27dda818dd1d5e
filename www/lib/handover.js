// A recorded run that is dropped onto the playground's main page is handed to programs.html. A file outlives a
// navigation only in IndexedDB.

/** The fragment with which programs.html looks for a file. */
export const DROPPED = "#dropped";
const STORE = "files";
const HEAD_BYTES = 1 << 16;
/** Signs of the formats that crates/traces reads. None occurs in a history of operations. */
const SIGNS = [
  /^\s*\{.*"trace":\s*\d.*"nodes":/,
  /"nid":.*"role":\s*"State/,
  /"current_view":.*"last_idx":/,
  /^.*\(\?<clock>/,
  /^(\S+) \{.*"\1":\s*\d+.*\}\s*$/m,
];

/** A text as programs and editors save it. @param {Blob} file */
export async function textOf(file) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const [one, other] = bytes;
  const encoding = one === 0xff && other === 0xfe ? "utf-16le" : one === 0xfe && other === 0xff ? "utf-16be" : "utf-8";
  return new TextDecoder(encoding).decode(bytes);
}

/** True for a file that holds messages between nodes. @param {File} file */
export async function isTrace(file) {
  const head = await textOf(file.slice(0, HEAD_BYTES));
  return SIGNS.some((sign) => sign.test(head));
}

/**
 * Leaves a file, or none, in place of the one that was there.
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
