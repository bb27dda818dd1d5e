// `consensus-playground` in a browser, where `load` fetches the core's files. Each address is a literal
// `new URL(…, import.meta.url)`, which bundlers follow.

import init, * as glue from "../pkg/consensus_playground.js";
import { FROZEN, PROTOCOLS } from "../pkg/npm/core-files.js";
import { SHAPES, shaped } from "./core-results.js";

export * from "./core-calls.js";

/** @type {Map<string, Promise<unknown>>} */
const loading = new Map();

/**
 * Runs `work` once per key and caches the result. After a failure, the next call runs it again.
 * @param {string} key @param {() => Promise<unknown>} work
 */
function once(key, work) {
  const done = loading.get(key) ?? work();
  loading.set(key, done);
  done.catch(() => loading.delete(key));
  return done;
}

/** @param {URL} address */
async function fetched(address) {
  const response = await fetch(address);
  if (!response.ok) throw new Error(`Failed to fetch ${address}: status ${response.status}`);
  return response;
}

const start = () => once("core", () => init());

/** @param {URL} address @param {() => void} [announce] tells the core that the module is there */
const install = (address, announce) =>
  once(address.href, async () => {
    const [response] = await Promise.all([fetched(address), start()]);
    await WebAssembly.instantiate(await response.arrayBuffer(), { core: glue.coreExports() });
    announce?.();
  });

const loadCore = () =>
  Promise.all([
    install(new URL("../pkg/part_more.wasm", import.meta.url)),
    install(new URL("../pkg/part_sites.wasm", import.meta.url), glue.sitesLoaded),
  ]);

const loadHistory = () => install(new URL("../pkg/part_judge.wasm", import.meta.url), glue.judgeLoaded);

/**
 * Loads the search code, and also the history checker, because a search checks the consistency model that a protocol
 * declares.
 */
const loadSearch = () => Promise.all([install(new URL("../pkg/part_explore.wasm", import.meta.url)), loadHistory()]);

async function loadPythonModels() {
  const [response] = await Promise.all([
    fetched(new URL("../pkg/npm/subjects.json", import.meta.url)),
    install(new URL("../pkg/part_symmetry.wasm", import.meta.url), glue.symmetryLoaded),
  ]);
  for (const subject of Object.values(await response.json()))
    for (const [name, text] of Object.entries(JSON.parse(subject))) glue.addSubjectFile(name, text);
}

/** @param {string} id */
async function loadProtocol(id) {
  if (!Object.hasOwn(PROTOCOLS, id)) {
    const names = [...Object.keys(PROTOCOLS), "search", "history"].join(", ");
    const message = `cannot load “${id}”; expected a link, or one of: ${names}`;
    throw { kind: "text", code: "syntax", message, line: null, column: null };
  }
  await Promise.all([install(PROTOCOLS[id]()), id === "written" && once("models", loadPythonModels)]);
  glue.protocolLoaded(id);
}

/**
 * Gives the core an archive of the runs that short links refer to. An unknown name gets an empty archive, which the
 * core reports as missing.
 * @param {string} name
 */
async function loadArchive(name) {
  glue.addFrozen(name, Object.hasOwn(FROZEN, name) ? await (await fetched(FROZEN[name]())).json() : []);
}

/**
 * Loads everything that a link needs. It parses and shortens the link, without replaying it, and fetches whatever the
 * core reports as missing until both succeed.
 * @param {string} link
 */
async function loadLink(link) {
  await loadCore();
  for (;;) {
    try {
      glue.Playground.beginLink(link).free();
      glue.shortenLink(link);
      return;
    } catch (error) {
      const { kind, code } = Object(error);
      if (kind === "protocol") await loadProtocol(code);
      else if (kind === "frozen") await Promise.all(code.split(" ").map(loadArchive));
      else throw error instanceof Error ? error : shaped(error, SHAPES.error);
    }
  }
}

/** @param {string} need */
function loadOne(need) {
  if (need === "search") return loadSearch();
  if (need === "history") return loadHistory();
  return /^[\w-]*$/.test(need) ? loadProtocol(need) : loadLink(need);
}

/** @param {string[]} needs */
export async function load(...needs) {
  await Promise.all([loadCore(), ...needs.map(loadOne)]);
}
