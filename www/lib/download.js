// Downloads that accept only files of this build. A cache may hold an older file, and the server a newer one.

import { BuildChangedError, build, failDownload, hasChanged, isOutdated, siteVersion } from "./build.js";
import { measureDownload } from "./download-progress.js";

/**
 * The cache modes to try, in order. The second bypasses the cache, which may hold another build's file or a cached “not
 * found”.
 * @type {RequestCache[]}
 */
const ATTEMPTS = ["default", "reload"];

/** @param {Response} answer */
const typeOf = (answer) => answer.headers.get("content-type") ?? "";

/**
 * True if a response holds the requested file. Some servers answer with an HTML page when a file is missing.
 * @param {Response} answer
 */
const isFile = (answer) => answer.ok && !typeOf(answer).includes("html");

/** The modules that did not arrive. @type {Set<string>} */
const failed = new Set();

/** A WebAssembly module of this build's core. @param {URL} address */
export async function downloadModule(address) {
  // A playing run asks at every frame, and would download the other build's module again and again.
  if (isOutdated && failed.has(address.href)) throw new BuildChangedError(`Failed to fetch ${address.pathname}`);
  for (const cache of ATTEMPTS) {
    try {
      const answer = await fetch(address, { cache });
      if (!isFile(answer)) continue;
      void measureDownload(answer);
      const module = await (typeOf(answer) === "application/wasm"
        ? WebAssembly.compileStreaming(answer)
        : WebAssembly.compile(await answer.arrayBuffer()));
      if (!build.core || WebAssembly.Module.imports(module).some(({ name }) => name === build.core)) return module;
    } catch (error) {
      // The network's errors are TypeErrors. Any other is the browser's refusal, such as that of a policy.
      if (cache === "reload" && !(error instanceof TypeError)) throw error;
    }
  }
  failed.add(address.href);
  return failDownload(address.pathname);
}

/** A text of this build; null if the build has none of that name. @param {URL} address */
export async function downloadText(address) {
  // A text file does not name its build, and a file server ignores the query. So the server's build is checked in
  // parallel.
  const [text, isOther] = await Promise.all([fetchText(address).catch(() => {}), !siteVersion() && hasChanged()]);
  if (isOther || text === undefined || (text === null && (await hasChanged()))) return failDownload(address.pathname);
  return text;
}

/** @param {URL} address @returns {Promise<string | null | undefined>} undefined if the server fails */
async function fetchText(address) {
  // A user's bundler may have made a `data:` address, or added a query of its own.
  const query = (/^http[^?]*$/.test(address.href) && build.query) || "";
  let isAbsent = false;
  for (const cache of ATTEMPTS) {
    const answer = await fetch(address + query, { cache });
    if (isFile(answer)) return answer.text();
    isAbsent = answer.ok || answer.status === 404;
  }
  return isAbsent ? null : undefined;
}
