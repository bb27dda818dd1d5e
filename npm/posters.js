// The posters that `export` and `cargo xtask dist` add to a site. Drawing them takes all processors.

import { once } from "node:events";
import { readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { Worker, isMainThread, parentPort, workerData } from "node:worker_threads";

const PKG = new URL("../pkg/", import.meta.url);
const FOLDER = "posters/";
/** Each thread compiles the core and the layouts anew. */
const THREADS = { most: 8, runsEach: 40 };
/** The scripts that look for posters, and the field of their build that says where (xtask/hashed-names.mjs). */
export const POSTER_SCRIPTS = ["page/first", "embed/first", "embed/frame", "embed/auto", "embed/element"].map(
  (name) => `pkg/${name}.js`,
);

/** @param {string} script one of `POSTER_SCRIPTS` */
export const withPosters = (script) => script.replace('"posters":""', `"posters":"../../${FOLDER}"`);

/** @returns {string[]} */
export const builtInRuns = () =>
  JSON.parse(readFileSync(new URL("scenarios.json", PKG), "utf8")).map((/** @type {{id: string}} */ { id }) => id);

/** The files by their paths beside pkg/. @param {string[]} ids @returns {Promise<[string, Buffer][]>} */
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
