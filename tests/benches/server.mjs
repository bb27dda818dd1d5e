// The playground as the release binary serves it.
import { spawn } from "node:child_process";
import { get } from "node:http";
import { createInterface } from "node:readline";

/** Starts it on a free port. */
export async function serve() {
  const server = spawn(/** @type {string} */ (process.env.PLAYGROUND_BINARY), ["--port", "0"], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  for await (const line of createInterface({ input: server.stdout })) {
    const address = line.match(/http:\S+/)?.[0];
    if (address) return { server, address };
  }
  throw new Error("the server did not say where it is");
}

/**
 * The bytes of an answer's body as they come over the wire.
 * @param {string} url
 * @param {string} coding
 * @returns {Promise<number>}
 */
export function sizeOf(url, coding) {
  return new Promise((resolve, reject) => {
    get(url, { headers: { "Accept-Encoding": coding } }, (response) => {
      if (response.statusCode !== 200) reject(new Error(`${url}: ${response.statusCode}`));
      let size = 0;
      response.on("data", (chunk) => {
        size += chunk.length;
      });
      response.on("end", () => resolve(size));
      response.on("error", reject);
    }).on("error", reject);
  });
}
