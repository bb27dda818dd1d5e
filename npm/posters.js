// Draws the posters (still pictures shown while a run loads) that `export` and `cargo xtask dist` add to a site. The
// drawing is spread over worker threads.

import { once } from "node:events";
import { readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { Worker, isMainThread, parentPort, workerData } from "node:worker_threads";

const PKG = new URL("../pkg/", import.meta.url);
const FOLDER = "posters/";
/** Limits the number of worker threads, because each must compile the core and the layouts anew. */
const THREADS = { most: 8, runsEach: 40 };
/**
 * The scripts that look for posters. `withPosters` fills in the `posters` field of their build information
 * (xtask/hashed-names.mjs).
 */
export const POSTER_SCRIPTS = ["page/first", "embed/first", "embed/frame", "embed/auto", "embed/element"].map(
  (name) => `pkg/${name}.js`,
);

/** @param {string} script one of `POSTER_SCRIPTS` */
export const withPosters = (script) => script.replace('"posters":""', `"posters":"../../${FOLDER}"`);

/** @returns {string[]} */
export const builtInRuns = () =>
  JSON.parse(readFileSync(new URL("scenarios.json", PKG), "utf8")).map((/** @type {{id: string}} */ { id }) => id);

/**
 * Draws the posters of these runs, and returns the files with their paths relative to the parent of pkg/.
 * @param {string[]} ids @returns {Promise<[string, Buffer][]>}
 */
export async function postersOf(ids) {
  const count = Math.min(THREADS.most, availableParallelism(), Math.ceil(ids.length / THREADS.runsEach));
  const shares = Array.from({ length: count }, (_, thread) => ids.filter((_id, index) => index % count === thread));
  const answers = shares.map(async (share) => {
    const worker = new Worker(new URL(import.meta.url), { workerData: share });
    /** @type {string[][][]} */
    const [files] = await once(worker, "message");
    await worker.terminate();
    return files;
  });
  return (await Promise.all(answers)).flat().map(([name, text]) => [FOLDER + name, Buffer.from(text)]);
}

if (!isMainThread) {
  const { posterFiles } = await import(new URL("render/render.js", PKG).href);
  const files = [];
  for (const id of workerData) files.push(...(await posterFiles(id)));
  parentPort?.postMessage(files, []);
}
