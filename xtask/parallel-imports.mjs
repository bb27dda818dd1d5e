// A browser learns of a script's imports only when the script has arrived, so each level of chunks costs a round trip.
// Where a first picture waits for a lazy script, its import therefore requests all of its chunks at once.

import { basename } from "node:path";

/**
 * Matches the sources of the lazy scripts that the first picture waits for. Listing the chunks of all other scripts too
 * would enlarge the first load.
 */
const AWAITED = /^www\/(drawing\/|pages\/main\/first-gallery\.js)/;

/**
 * @param {Map<string, string>} files the bundle's texts by name, which are changed
 * @param {import("esbuild").Metafile["outputs"]} outputs
 */
export function importInParallel(files, outputs) {
  const closure = (path, seen = new Set()) => {
    if (seen.has(path)) return seen;
    seen.add(path);
    for (const { kind, path: other } of outputs[path]?.imports ?? [])
      if (kind === "import-statement") closure(other, seen);
    return seen;
  };
  const call = (path) => `import("./${basename(path)}")`;
  for (const [path, { imports }] of Object.entries(outputs)) {
    const [name, loaded] = [basename(path), closure(path)];
    for (const lazy of new Set(imports.filter(({ kind }) => kind === "dynamic-import").map((it) => it.path))) {
      const calls = [...closure(lazy)].filter((chunk) => !loaded.has(chunk)).map(call);
      if (calls.length < 2 || !AWAITED.test(outputs[lazy].entryPoint)) continue;
      if (!files.get(name).includes(call(lazy))) throw new Error(`${name} lacks ${call(lazy)}`);
      files.set(name, files.get(name).replaceAll(call(lazy), `Promise.all([${calls}]).then(a=>a[0])`));
    }
  }
}
