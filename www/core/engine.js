// Loads the WebAssembly core: one main module for the first view, one module per protocol, and further modules
// (“parts”) for the remaining features. Protocols and parts are fetched on demand, so a call that may need one goes
// through `callCoreAsync`.

// A namespace import, because a build loads this file with the previous generated bindings, which may lack a new
// export.
import init, * as glue from "../../pkg/consensus_playground.js";
import { failDownload } from "../lib/build.js";
import { compiled, textOf } from "../lib/files.js";

/** @type {Map<string, Promise<WebAssembly.Module>>} */
const fetching = new Map();
/** @type {Map<string, WebAssembly.Module>} */
const modules = new Map();
/**
 * The files of each fetched subject (a built-in protocol given as source code), by their names in the core.
 * @type {Map<string, Record<string, string>>}
 */
const subjects = new Map();
/** The user's node modules, by each name that scenarios may use. @type {Map<string, {bytes: Uint8Array, add: () => unknown}>} */
export const userModules = new Map();

/** Loads the WebAssembly core, and resolves to its exports. */
export const start = () => init({ module_or_path: compiled("pkg/consensus_playground_bg.wasm") });

/**
 * Begins to fetch a protocol's code, so that it is there when it is asked for.
 * @param {string} id or a folder of scenarios; one with a hyphen is a built-in node module's, and fetches nothing
 */
export async function fetchProtocol(id) {
  if (/^\w+$/.test(id)) await fetchModule(`protocol_${id}`);
}

/**
 * Starts fetching the files that a run is known to need, in parallel with the core. Errors are ignored here; they are
 * reported when the run is opened.
 * @param {{id?: string, text?: string | null, link?: string}} source a built-in scenario's id, a scenario's text, or a link
 * @returns {Promise<string | null>} the scenario's text, if it has one
 */
export async function fetchAhead({ id, text = null, link }) {
  const ignore = () => null;
  if (link) fetchPart("link").catch(ignore);
  if (id) {
    fetchProtocol(id.split("/")[0]).catch(ignore);
    text = await scenarioText(id).catch(ignore);
  }
  const [, protocol = "", subject] = text?.match(/^protocol (\w+) ?([\w-]*)/m) ?? [];
  fetchProtocol(protocol).catch(ignore);
  if (subject && `protocol_${protocol}` === INTERPRETER) fetchSubject(subject).catch(ignore);
  if (text?.match(/^site /m)) fetchPart("sites").catch(ignore);
  return text;
}

const MORE = "part_more";
/** The name of the module that interprets the protocol sources in pkg/subjects/. It needs that folder's index. */
const INTERPRETER = "protocol_written";

/** @param {string} name */
async function fetchSubject(name) {
  const path = `pkg/subjects/${name}.json`;
  subjects.set(name, JSON.parse((await cachedText(path)) ?? (await failDownload(path))));
}

/** Gives the core the files of a fetched subject. @param {string} name */
function addSubject(name) {
  // @ts-expect-error The package does not declare the functions that only the page uses.
  for (const file of Object.entries(subjects.get(name) ?? {})) glue.addSubjectFile(...file);
}

/**
 * Fetches `part_more`, the module of the core that writes and reads links and scenario texts, and makes comparisons.
 */
export async function fetchMore() {
  await fetchModule(MORE);
}

/**
 * Installs the small module that can only open links, unless `part_more`, which includes it, is loaded or being
 * fetched. The core must have started.
 */
export async function fetchLinkReader() {
  if (isMoreThere()) return;
  if (fetching.has("part_link") || !fetching.has(MORE)) install("part_link", await fetchPart("link"));
}

/**
 * Fetches another part of the core.
 * @param {string} id
 */
export function fetchPart(id) {
  return fetchModule(`part_${id}`);
}

/** True if the module `part_more` has been fetched. */
export function isMoreThere() {
  return modules.has(MORE);
}

/** @param {string} name */
function fetchModule(name) {
  let module = fetching.get(name);
  if (!module) {
    module = compiled(`pkg/${name}.wasm`);
    if (name === INTERPRETER) module = Promise.all([module, fetchSubject("index")]).then(([code]) => code);
    module.then(
      (done) => modules.set(name, done),
      () => fetching.delete(name),
    );
    fetching.set(name, module);
  }
  return module;
}

/**
 * Links a fetched module into the core. A panic replaces the core's instance, and the module is then installed again.
 * @param {string} name
 * @param {WebAssembly.Module} module
 */
function install(name, module) {
  new WebAssembly.Instance(module, { core: glue.coreExports() });
  if (name.startsWith("protocol_")) glue.protocolLoaded(name.slice("protocol_".length));
  if (name === INTERPRETER) addSubject("index");
  if (name === "part_judge") glue.judgeLoaded();
  if (name === "part_sites") glue.sitesLoaded();
  // @ts-expect-error The package does not declare the functions that only the page uses.
  if (name === "part_symmetry") glue.symmetryLoaded();
  // @ts-expect-error Likewise.
  if (name === "part_code") glue.tracerLoaded();
}

/**
 * The module whose code an exception asks for.
 * @param {unknown} error
 */
function missing(error) {
  const { kind, code } = /** @type {{kind?: unknown, code?: unknown}} */ (error ?? {});
  return (kind === "protocol" || kind === "part") && typeof code === "string" ? `${kind}_${code}` : null;
}

/**
 * Calls the core. If the call needs a module, fetches it and calls again.
 * @template T
 * @param {() => T} make
 * @returns {Promise<T>}
 */
export async function callCoreAsync(make) {
  for (;;) {
    try {
      return callCore(make);
    } catch (error) {
      const name = missing(error);
      const { kind, code } = Object(error);
      if (kind === "frozen") await Promise.all(code.split(" ").map(fetchFrozen));
      else if (kind === "subject") await fetchSubject(code);
      else if (name === null) throw error;
      else await fetchModule(name);
    }
  }
}

/** Gives the core a file that short links need. The core reports an empty one as missing. @param {string} name */
async function fetchFrozen(name) {
  // An archive is named after its protocol, whose code is needed next.
  fetchProtocol(name.replace(/-?\w+$/, "")).catch(() => {});
  const content = JSON.parse((await cachedText(`scenarios/frozen/${name}.json`)) ?? "[]");
  await callCoreAsync(() => glue.addFrozen(name, content));
}

/**
 * The synchronous form of `callCoreAsync`: it throws if the call needs a module that has not been fetched.
 * @template T
 * @param {() => T} make
 * @returns {T}
 */
export function callCore(make) {
  for (;;) {
    try {
      return make();
    } catch (error) {
      const name = missing(error);
      const module = name === null ? undefined : modules.get(name);
      const { kind, code } = Object(error);
      const added = kind === "module" && userModules.get(code);
      if (added) callCore(added.add);
      else if (kind === "subject" && subjects.has(code)) addSubject(code);
      else if (name && module) install(name, module);
      else throw error;
    }
  }
}

/** @type {Map<string, Promise<string | null>>} */
const texts = new Map();

/**
 * The text of a built-in scenario, or null if there is none with that id.
 * @param {string} id
 */
export async function scenarioText(id) {
  // The id may come from the page's URL, and must not make the page request any other path.
  if (!/^[\w-]+\/[\w-]+$/.test(id)) return null;
  return cachedText(`scenarios/${id}.txt`);
}

/** @param {string} path */
function cachedText(path) {
  const text = texts.get(path) ?? textOf(path);
  texts.set(path, text);
  text.then(
    (found) => found === null && texts.delete(path),
    () => texts.delete(path),
  );
  return text;
}
