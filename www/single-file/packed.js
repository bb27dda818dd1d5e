// The files packed into the single HTML page. Each is stored separately, compressed and in base64, so that nothing is
// fetched and only the files that are needed are decoded.

/**
 * A packed file's bytes as gzip in base64; null if there is none at that path. Bundles that are a script rather than a
 * page replace this function (xtask/packed.mjs).
 * @param {string} path
 * @returns {string | null}
 */
export function lettersOf(path) {
  return document.querySelector(`script[data-file="${CSS.escape(path)}"]`)?.textContent ?? null;
}
