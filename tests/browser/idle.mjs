// The one signal that browser tests wait on: the page has nothing left to do. Loads, workers' answers, frames, saves
// and short timers are counted from outside, so the page carries no code for it and cannot forget to report one.
import assert from "node:assert/strict";
import { HANG_MS } from "./time.mjs";

/** Timers up to this length only pace the page's work. Longer ones are delays that a user sees: wait for their effect. */
const SHORT_TIMER_MS = 250;

/** The requests under way of each page, and the addresses of its loaded scripts. */
const loads = new WeakMap();

/** Starts counting in every page of a browser context. */
export async function trackWork(context) {
  context.on("page", trackLoads);
  await context.addInitScript(installTracker, SHORT_TIMER_MS);
}

/** Waits until a page and its frames are idle. While a run plays, that is when all earlier work has been drawn. */
export function idle(page, { timersUpToMs = SHORT_TIMER_MS, exceptWorkers = false } = {}) {
  const { requests, scripts } = loads.get(page);
  const settle = async () => {
    for (let isBusy = true; isBusy;) {
      await Promise.all([...requests.values()].map(({ ended }) => ended));
      const loaded = scripts.splice(0);
      const inFrame = (frame) =>
        frame.evaluate(
          ([addresses, options]) => globalThis.pendingWork.settle(addresses, options),
          [loaded.filter((script) => script.frame === frame).map(({ url }) => url), { timersUpToMs, exceptWorkers }],
        );
      const names = (await Promise.all(page.frames().map(inFrame))).flat();
      isBusy = names.length > 0 || requests.size > 0 || scripts.length > 0;
    }
  };
  return withTimeout(settle(), async () => {
    const names = await page.evaluate(() => pendingWork.names());
    return `the page does not become idle: ${[...names, ...[...requests.keys()].map((it) => it.url())].join(", ")}`;
  });
}

/** Waits for an asynchronous condition, which `waitForFunction` would take for true at once. */
export function until(page, condition, options) {
  let isOver = false;
  const look = async () => {
    // A page that navigates is asked again.
    while (!isOver && !(await condition()))
      await idle(page, options).catch((error) => page.isClosed() && Promise.reject(error));
  };
  return withTimeout(look(), () => `waited in vain for ${condition}`).finally(() => (isOver = true));
}

/** Fails with a message if a promise hangs. */
export function withTimeout(promise, message) {
  let timer;
  const timeout = new Promise((resolve) => (timer = setTimeout(resolve, HANG_MS)));
  return Promise.race([promise, timeout.then(async () => assert.fail(await message()))]).finally(() =>
    clearTimeout(timer),
  );
}

/** Follows requests from here, since a page cannot observe its own imports and style sheets. */
function trackLoads(page) {
  const [requests, scripts] = [new Map(), []];
  loads.set(page, { requests, scripts });
  const end = (request) => {
    requests.get(request)?.end();
    requests.delete(request);
  };
  page.on("request", (request) => {
    // The page counts its fetches and its workers itself.
    if (!["script", "stylesheet"].includes(request.resourceType()) || /worker|^blob:/.test(request.url())) return;
    const load = {};
    load.ended = new Promise((resolve) => (load.end = resolve));
    requests.set(request, load);
  });
  page.on("response", (response) => {
    const request = response.request();
    if (requests.has(request) && request.resourceType() === "script" && response.ok())
      scripts.push({ frame: request.frame(), url: request.url() });
  });
  page.on("requestfinished", end).on("requestfailed", end);
  // The requests of a document that is left may never end.
  page.on("request", (request) => {
    if (!request.isNavigationRequest() || request.frame() !== page.mainFrame()) return;
    for (const former of requests.keys()) end(former);
    scripts.length = 0;
  });
}

/** Runs in every document before its own scripts. */
function installTracker(shortTimerMs) {
  const { requestAnimationFrame, setTimeout } = globalThis;
  /** @type {Set<{name: string, delayMs: number, isRecurring: boolean, ended: Promise<void>}>} */
  const pending = new Set();
  /** For each wait under way, the work that has ended during the wait. */
  const endedLists = new Set();

  /** Notes a piece of work; returns the function that ends it. */
  function begin(name, { delayMs = 0, isRecurring = false } = {}) {
    let resolve;
    const work = { name, delayMs, isRecurring, ended: new Promise((given) => (resolve = given)) };
    pending.add(work);
    return () => {
      pending.delete(work);
      for (const list of endedLists) list.push(work);
      resolve();
    };
  }

  async function workEndedDuring(promise) {
    const list = [];
    endedLists.add(list);
    await promise;
    endedLists.delete(list);
    return list;
  }

  /** Tracks a method whose result reports its end by one of these events. */
  function trackEvents(owner, name, ...events) {
    const original = owner[name];
    owner[name] = function (...values) {
      const target = original.apply(this, values);
      const end = begin(name);
      for (const event of events) target.addEventListener(event, end);
      return target;
    };
  }

  function trackPromises(owner, ...names) {
    for (const name of owner ? names : []) {
      const original = owner[name];
      owner[name] = function (...values) {
        const end = begin(name);
        return original.apply(this, values).finally(end);
      };
    }
  }

  /** Also wraps a later replacement, such as a test's clock; the wrapper below that one then counts no more. */
  function wrapGlobal(name, wrap) {
    let current;
    const set = (original) => {
      const wrapper = (...values) => (wrapper === current ? wrap(original, ...values) : original(...values));
      current = wrapper;
    };
    set(globalThis[name]);
    Object.defineProperty(globalThis, name, { get: () => current, set, configurable: true });
  }

  function trackCallbacks(start, cancel) {
    const ends = new Map();
    const end = (id) => (ends.get(id)?.(), ends.delete(id));
    wrapGlobal(start, (original, callback, delayMs, ...rest) => {
      const id = original((...values) => (end(id), callback(...values)), delayMs, ...rest);
      ends.set(id, begin(start, { delayMs, isRecurring: true }));
      return id;
    });
    wrapGlobal(cancel, (original, id) => (end(id), original(id)));
  }

  function trackWorkers() {
    globalThis.Worker = class extends Worker {
      /** The requests without an answer, each with the function that ends it. */
      #requests = new Map();

      constructor(...values) {
        super(...values);
        this.#requests.set({}, begin("the start of a worker"));
        this.addEventListener("error", () => this.#end(() => true));
        this.addEventListener("message", ({ data }) =>
          this.#end((request) => !request.kind || probe.workers.isAnswer(request, data)),
        );
      }

      postMessage(message, ...rest) {
        // A paused search answers when it goes on.
        if (message.kind === "pause") this.#end(() => true);
        if (probe.workers.isRequest(message)) this.#requests.set(message, begin(`a worker's ${message.kind}`));
        super.postMessage(message, ...rest);
      }

      terminate() {
        this.#end(() => true);
        super.terminate();
      }

      #end(isOver) {
        for (const [request, end] of this.#requests) if (isOver(request)) (end(), this.#requests.delete(request));
      }
    };
  }

  trackPromises(globalThis, "fetch");
  trackPromises(Response.prototype, "arrayBuffer", "blob", "json", "text");
  trackPromises(Blob.prototype, "arrayBuffer", "text");
  trackPromises(WebAssembly, "compile", "compileStreaming", "instantiate", "instantiateStreaming");
  trackPromises(HTMLImageElement.prototype, "decode");
  trackPromises(globalThis.ServiceWorkerContainer?.prototype, "register");
  trackPromises(ReadableStreamDefaultReader.prototype, "read");
  trackEvents(IDBFactory.prototype, "open", "success", "error");
  trackEvents(IDBDatabase.prototype, "transaction", "complete", "abort");
  trackCallbacks("setTimeout", "clearTimeout");
  trackCallbacks("requestAnimationFrame", "cancelAnimationFrame");
  trackWorkers();

  /** Observers of size and visibility report with the next frame, after its callbacks. */
  const observersRun = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  const transitions = () =>
    document
      .getAnimations()
      .filter(({ playState, effect }) => playState === "running" && effect.getComputedTiming().endTime < Infinity)
      .map(({ finished }) => ({ name: "a transition", isRecurring: true, ended: finished.catch(() => {}) }));

  globalThis.pendingWork = {
    names: () => [...pending].map(({ name }) => name),

    /** `idle` for a loop inside the page that loads no scripts. */
    async idle() {
      while ((await this.settle([], { timersUpToMs: shortTimerMs })).length > 0);
    },

    /** Waits for the work that is pending now; returns the names of the work that needs another wait. */
    async settle(scripts, { timersUpToMs, exceptWorkers }) {
      const counts = ({ name, delayMs }) => delayMs <= timersUpToMs && !(exceptWorkers && name.includes("worker"));
      const now = () => [...pending].filter(counts).concat(transitions());
      const drain = () => Promise.all(now().map(({ ended }) => ended));
      // A loaded module has not run yet. Importing it again waits for that; scripts in the markup need no wait.
      const inMarkup = [...document.querySelectorAll("script, link")].map(({ src, href }) => src ?? href);
      const modules = scripts.filter((url) => url.includes("/pkg/") && !inMarkup.includes(url));
      await Promise.allSettled(modules.map((url) => import(url)));
      await drain();
      // Work that has just ended may continue in a task that cannot be tracked, such as the import of a loaded module.
      const justEnded = (await workEndedDuring(observersRun())).filter(counts);
      if (!probe.isAnyPlaying && !exceptWorkers) return [...now(), ...justEnded].map(({ name }) => name);
      // A run or a search asks for frames and timers without end, so wait once more: for those that the earlier ones asked for.
      await drain();
      // A playing run may ask a worker in every frame, so only the pending requests count.
      const lastEnded = (await workEndedDuring(observersRun())).filter(({ name }) => !name.includes("worker"));
      return [...now(), ...lastEnded].flatMap(({ name, isRecurring }) => (isRecurring ? [] : [name]));
    },
  };
}
