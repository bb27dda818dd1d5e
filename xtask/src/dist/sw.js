// Keeps the files that have been used for offline use, and all of them when the user asks. `cargo xtask dist` writes
// the constants above: the folder of the version, its files with their lengths, and the pages that name it.
/* global FILES, PAGES, VERSION */

/** The folder that this file lies in, which may be any. */
const ROOT = new URL("./", self.location.href);
/**
 * The prefix of this site's cache names. Other applications on this origin have caches too, and some may be other
 * playgrounds.
 */
const MINE = `consensus-playground ${ROOT.pathname} `;
const CACHE = MINE + VERSION;
/** The names, without a folder, of offline copies that visitors stored with version 0.1.0. */
const FORMER = /^consensus-playground-[0-9a-f]{16}$/;

/** The cache of the answers' files. They name no version, so it outlasts every update. */
const ANSWERS = `consensus-playground-answers ${ROOT.pathname}`;

/** The key of a marker entry, which a cache has if its user has not asked for all files. */
const PARTIAL = new URL("partial", ROOT);
/** How long to wait for a newer page from the network before answering with the cached one. */
const PATIENCE_MS = 3000;
const DOWNLOADS_AT_ONCE = 8;

self.addEventListener("install", (event) => event.waitUntil(install()));

/**
 * Caches this version's copies of the files that were cached for the former version. If one fails it caches nothing,
 * because during an upload files may be missing or truncated.
 */
async function install() {
  const former = (await ownCaches()).at(-1);
  const cache = await caches.open(CACHE);
  try {
    // The pages are fetched first, to check that this version is online. An HTTP cache would remember a request for a
    // file that is still missing.
    await keepAll(PAGES, "no-cache");
    const kept = former ? (await (await caches.open(former)).keys()).map(({ url }) => url) : [PARTIAL.href];
    const names = new Set(kept.map(lastingName));
    const isPartial = kept.includes(PARTIAL.href);
    if (isPartial) await cache.put(PARTIAL, new Response());
    await keepAll(
      allFiles().filter((path) => !isPartial || names.has(lastingName(path))),
      "no-cache",
    );
  } catch (error) {
    await caches.delete(CACHE);
    throw error;
  }
  // Taking over at once is safe: an open page requests files from its own version's folder, so two versions never mix.
  await self.skipWaiting();
}

const allFiles = () => Object.keys(FILES).map((file) => `${VERSION}/${file}`);

/** A file's path in its version, without the hash in a script's name. @param {string} address */
const lastingName = (address) => address.replace(/^.*version-\w{16}\//, "").replace(/\/[\da-f]{8}\./, "/");

/** @param {string} address below this folder */
const pathOf = (address) =>
  address
    .slice(ROOT.href.length)
    .replace(/[?#].*$/, "")
    .replace(/(^|\/)$/, "$1index.html");

/**
 * The expected length of a file in bytes; undefined if the path is not a file of this version.
 * @param {string} path @returns {number | undefined}
 */
const lengthOf = (path) => (path.startsWith(`${VERSION}/`) ? FILES[path.slice(VERSION.length + 1)] : undefined);

/** @param {string} path */
const isOfAnswers = (path) => path.startsWith("q/");

/** @param {string} path @param {Response} response */
async function keepOfAnswers(path, response) {
  // A browser refuses a redirected response as the answer to a navigation.
  if (response.ok && !response.redirected) await (await caches.open(ANSWERS)).put(new URL(path, ROOT), response);
}

/** Caches the files of answers that a page had fetched before this worker took over. @param {string[]} addresses */
async function keepOpenedAnswers(addresses) {
  for (const address of addresses) {
    const path = pathOf(address);
    if (isOfAnswers(path) && !(await caches.match(new URL(path, ROOT))))
      await keepOfAnswers(path, await fetch(address, { cache: "force-cache" }));
  }
}

/**
 * Fetches and caches those of the files that are not cached yet.
 * @param {string[]} addresses @param {RequestCache} mode
 */
async function keepAll(addresses, mode) {
  const cache = await caches.open(CACHE);
  const waiting = addresses.map((address) => new URL(address, ROOT).href);
  const work = async () => {
    for (let address; (address = waiting.pop());) {
      const path = pathOf(address);
      if (!(await cache.match(new URL(path, ROOT)))) await keep(path, await fetch(address, { cache: mode }));
    }
  };
  const results = await Promise.allSettled(Array.from({ length: DOWNLOADS_AT_ONCE }, work));
  const failure = results.find((result) => result.status === "rejected");
  if (failure) throw failure.reason;
}

/**
 * Caches a response if it is the complete file of this version, and throws otherwise.
 * @param {string} path @param {Response} answer
 */
async function keep(path, answer) {
  const content = await answer.arrayBuffer();
  const isRight = PAGES.includes(path)
    ? new TextDecoder().decode(content).includes(VERSION)
    : content.byteLength === lengthOf(path);
  if (!answer.ok || !isRight) throw new Error(`${path} is not the one of ${VERSION}`);
  const headers = new Headers(answer.headers);
  for (const name of ["content-encoding", "content-length"]) headers.delete(name);
  await (await caches.open(CACHE)).put(new URL(path, ROOT), new Response(content, { headers }));
}

/** The caches of this folder's other versions, oldest first. */
async function ownCaches() {
  const names = (await caches.keys()).filter((name) => name !== CACHE);
  const areMine = await Promise.all(
    names.map(
      async (name) =>
        name.startsWith(MINE) || (FORMER.test(name) && (await (await caches.open(name)).match(ROOT)) !== undefined),
    ),
  );
  return names.filter((_, at) => areMine[at]);
}

self.addEventListener("activate", (event) => event.waitUntil(activate()));

async function activate() {
  // The previous version's cache is kept, because its pages may still be open. Older ones are deleted.
  await Promise.all((await ownCaches()).slice(0, -1).map((name) => caches.delete(name)));
  await self.clients.claim();
}

/**
 * A queue of the pages' reports of the files that they used. They are processed one at a time, so that no file is
 * fetched twice.
 */
let reports = Promise.resolve();

self.addEventListener("message", (event) => {
  const { data, ports } = event;
  if (data === "all") return event.waitUntil(keepWhole().then((isWhole) => ports[0].postMessage(isWhole)));
  const own = data.filter((/** @type {string} */ address) => address.startsWith(ROOT.href));
  const used = own.filter((/** @type {string} */ address) => lengthOf(pathOf(address)));
  // The browser's own cache has these files.
  reports = reports.then(() => Promise.allSettled([keepAll(used, "force-cache"), keepOpenedAnswers(own)]));
  return event.waitUntil(reports);
});

/** @returns {Promise<boolean>} false if a download failed */
async function keepWhole() {
  try {
    await keepAll(allFiles(), "no-cache");
    await (await caches.open(CACHE)).delete(PARTIAL);
    return true;
  } catch {
    return false;
  }
}

self.addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.method === "GET" && request.url.startsWith(ROOT.href)) event.respondWith(answer(event));
});

/** @param {FetchEvent} event for something below this folder */
async function answer(event) {
  const { request } = event;
  const path = pathOf(request.url);
  const file = new URL(path, ROOT);
  const kept = (await (await caches.open(CACHE)).match(file)) ?? (await caches.match(file));
  if (kept && !PAGES.includes(path) && !isOfAnswers(path)) return kept;
  // The browser's own cache may hold an older page than the kept one.
  const fetched = kept && PAGES.includes(path) ? fetch(request, { cache: "no-cache" }) : fetch(request);
  if (isOfAnswers(path)) event.waitUntil(fetched.then((fresh) => keepOfAnswers(path, fresh.clone())).catch(() => {}));
  if (kept) {
    // A fresh page is preferred, because a cached one may need files that were never cached and are no longer on the
    // server.
    const late = new Promise((resolve) => setTimeout(resolve, PATIENCE_MS, kept));
    return Promise.race([fetched.then((fresh) => (fresh.status >= 400 ? kept : fresh)).catch(() => kept), late]);
  }
  if (lengthOf(path)) {
    const fresh = await fetched;
    event.waitUntil(keep(path, fresh.clone()).catch(() => {}));
    return fresh;
  }
  const [, chinese, kind, id] = /^(zh\/)?([sl])\/(.+?)(?:\/index\.html)?$/.exec(path) ?? [];
  if (!kind || request.mode !== "navigate") return fetched;
  // The page of a scenario or a lesson is the main page with another title.
  const parts = [
    `${kind === "s" ? "scenario" : "lesson"}=${id}`,
    new URL(request.url).search.slice(1),
    chinese && "lang=zh",
  ];
  return fetched.catch(() => Response.redirect(new URL(`./?${parts.filter(Boolean).join("&")}`, ROOT)));
}
