// Lag on purpose: with PLAYGROUND_LAG_MS, files, frames and workers' messages come late. A walk that reads the page
// without waiting then fails often, where a busy machine would fail it rarely.
import { once } from "node:events";
import { createServer, request } from "node:http";

const LAG_MS = Number(process.env.PLAYGROUND_LAG_MS ?? 0);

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

/** Slows the frames and workers of every page of a browser context. */
export async function addLag(context) {
  if (LAG_MS) await context.addInitScript(lag, LAG_MS);
}

function lag(ms) {
  const { setTimeout, requestAnimationFrame } = globalThis;
  const { postMessage } = Worker.prototype;
  // The number is that of a real frame: cancelling a timer's number would hit another caller's frame.
  globalThis.requestAnimationFrame = (draw) =>
    requestAnimationFrame(() => setTimeout(() => requestAnimationFrame(draw), ms / 8));
  Worker.prototype.postMessage = function (...message) {
    setTimeout(() => postMessage.apply(this, message), ms);
  };
}
