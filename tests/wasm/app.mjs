// The page's state in Node, with simulated animation frames. Import other modules of the page after this one.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { beforeEach } from "node:test";

/** The little that the state needs of a browser. */
export const stored = Object.create({
  getItem: (key) => stored[key] ?? null,
  setItem: (key, value) => (stored[key] = value),
  removeItem: (key) => delete stored[key],
});
export const frames = [];
export const files = { isOffline: false };
Object.assign(globalThis, {
  location: { search: "?lang=en" },
  matchMedia: () => ({ matches: false }),
  requestAnimationFrame: (callback) => frames.push(callback),
  localStorage: stored,
  async fetch(address) {
    if (files.isOffline) throw new TypeError("Failed to fetch");
    return readFile(new URL(address)).then(
      (bytes) => new Response(bytes),
      () => new Response("", { status: 404 }),
    );
  },
});
globalThis.navigator ??= { languages: [] };

const { fetchMore, start } = await import("../../www/core/engine.js");
const { engine } = await import("../../www/core/playground.js");
const { App } = await import("../../www/run/app.js");
await start();
await fetchMore();

let wallMs = 0;
/** Runs animation frames until none is requested, or for so long. */
export function animate(ms) {
  for (const end = wallMs + ms; frames.length > 0 && wallMs < end;) {
    wallMs += 20;
    for (const callback of frames.splice(0)) callback(wallMs);
  }
}

export function newApp() {
  const app = new App(engine);
  const toasts = [];
  app.on("toast", ({ text }) => toasts.push(text));
  app.on("failure", (error) => assert.fail(error));
  return { ...app, app, toasts };
}

beforeEach(() => {
  for (const key of Object.keys(stored)) delete stored[key];
  frames.length = 0;
});
