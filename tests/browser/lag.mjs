// Lag on purpose: with PLAYGROUND_LAG_MS, files, frames, timers and workers' messages come late, and work in time
// slices needs more of them. A walk that reads the page without waiting then fails often, where a busy machine would
// fail it rarely.
import { once } from "node:events";
import { createServer, request } from "node:http";

const LAG_MS = Number(process.env.PLAYGROUND_LAG_MS ?? 0);
/** Delays each action of a test instead, which shows where a test needs to be faster than the page. */
export const DRIVER_LAG_MS = Number(process.env.PLAYGROUND_DRIVER_LAG_MS ?? 0);

/** Puts a slow proxy in front of a server. */
export async function laggingServer(server) {
  if (!LAG_MS) return server;
  const proxy = createServer(({ url, method, headers }, response) => {
    const pass = (answer) => answer.pipe(response.writeHead(answer.statusCode, answer.headers));
    const ask = () =>
      request(server.address, { path: url, method, headers }, pass)
        .on("error", () => response.destroy())
        .end();
    setTimeout(ask, LAG_MS);
  });
  await once(proxy.listen(0, "127.0.0.1").unref(), "listening");
  return { ...server, address: `http://127.0.0.1:${proxy.address().port}/` };
}

/** Slows the frames, timers, time slices and workers of every page of a browser context. */
export async function addLag(context) {
  if (!LAG_MS) return;
  await context.addInitScript(lag, LAG_MS);
  await context.addInitScript(slowSlices, LAG_MS / 60);
}

/** Runs in a page: each piece of sliced work takes `ms` longer, because a slice reads the clock after each piece. */
export function slowSlices(ms) {
  const now = performance.now.bind(performance);
  performance.now = () => {
    const end = now() + ms;
    while (now() < end);
    return end;
  };
}

function lag(ms) {
  const { setTimeout, requestAnimationFrame } = globalThis;
  const { postMessage } = Worker.prototype;
  // The number is that of a real frame: cancelling a timer's number would hit another caller's frame.
  globalThis.requestAnimationFrame = (draw) =>
    requestAnimationFrame(() => setTimeout(() => requestAnimationFrame(draw), ms / 8));
  globalThis.setTimeout = (callback, delayMs = 0, ...rest) => setTimeout(callback, Math.max(delayMs, ms), ...rest);
  Worker.prototype.postMessage = function (...message) {
    setTimeout(() => postMessage.apply(this, message), ms);
  };
}
