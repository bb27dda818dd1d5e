// Keeps the files that have been used for offline use, and all of them when the user asks. `cargo xtask dist` writes
// the constants above: the folder of the version, its files with their lengths, and the pages that name it.
/* global FILES, PAGES, VERSION */

/** The folder that this file lies in, which may be any. */
const ROOT = new URL("./", self.location.href);
/** Others of this origin have caches, too, and some of them are playgrounds. */
const MINE = `consensus-playground ${ROOT.pathname} `;
const CACHE = MINE + VERSION;
/** The names, without a folder, of offline copies that visitors stored with version 0.1.0. */
const FORMER = /^consensus-playground-[0-9a-f]{16}$/;

/** An entry of a cache whose user has not asked for all files. */
const PARTIAL = new URL("partial", ROOT);
/** A page that has been kept waits this long for a newer one. */
const PATIENCE_MS = 3000;
const DOWNLOADS_AT_ONCE = 8;

self.addEventListener("install", (event) => event.waitUntil(install()));

/** Keeps what was kept of the former version, or nothing: during an upload, files may be missing or cut off. */
async function install() {
  const former = (await ownCaches()).at(-1);
  const cache = await caches.open(CACHE);
  try {
    // Nothing is asked for that is not there yet: a cache would remember that it was not.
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
  // A page that is open asks for files of its own version by that one's name: two of them never mix.
  await self.skipWaiting();
}

const allFiles = () => Object.keys(FILES).map((file) => `${VERSION}/${file}`);

/** A file's path in its version, without the hash in a script's name. @param {string} address */
const lastingName = (address) => address.replace(/^.*version-\w{16}\//, "").replace(/\.[\da-f]{8}\./, ".");

/** @param {string} address below this folder */
const pathOf = (address) =>
  address
    .slice(ROOT.href.length)
    .replace(/[?#].*$/, "")
    .replace(/(^|\/)$/, "$1index.html");

/** Undefined for a path that is no file of this version. @param {string} path @returns {number | undefined} */
const lengthOf = (path) => (path.startsWith(`${VERSION}/`) ? FILES[path.slice(VERSION.length + 1)] : undefined);

/** Fetches the files that are not kept yet. @param {string[]} addresses @param {RequestCache} mode */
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

/** Keeps an answer if it is the whole file of this version. @param {string} path @param {Response} answer */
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
  // Pages of the version before may still be open; those of others hardly.
  await Promise.all((await ownCaches()).slice(0, -1).map((name) => caches.delete(name)));
  await self.clients.claim();
}

/** The reports of pages, which are worked off one by one, so that no file is fetched twice. */
let reports = Promise.resolve();

self.addEventListener("message", (event) => {
  const { data, ports } = event;
  if (data === "all") return event.waitUntil(keepWhole().then((isWhole) => ports[0].postMessage(isWhole)));
  const used = data.filter(
    (/** @type {string} */ address) => address.startsWith(ROOT.href) && lengthOf(pathOf(address)),
  );
  // The browser's own cache has these files.
  reports = reports.then(() => keepAll(used, "force-cache")).catch(() => {});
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
  if (kept && !PAGES.includes(path)) return kept;
  // The browser's own cache may hold an older page than the kept one.
  const fetched = kept ? fetch(request, { cache: "no-cache" }) : fetch(request);
  if (kept) {
    // A kept page may need files that were never kept, and that have left the server since.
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
