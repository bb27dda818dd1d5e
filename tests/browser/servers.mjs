// Servers other than the binary, started as a user starts them.
import { spawn } from "node:child_process";

const IS_WINDOWS = process.platform === "win32";

/** Runs a command until `stop` is called, and waits for the address that it prints on `stream`. */
export function startServer(program, values, cwd, stream = "stdout") {
  // In a group of its own, since npx does not pass a signal on to its child.
  const child = spawn(program, values, { cwd, detached: !IS_WINDOWS, env: { ...process.env, NO_COLOR: "1" } });
  const stop = () => void process.kill(IS_WINDOWS ? child.pid : -child.pid);
  let printed = "";
  return new Promise((resolve, reject) => {
    child.on("error", reject);
    child.on("close", () => reject(new Error(`${program} printed no address:\n${printed}`)));
    child[stream === "stdout" ? "stderr" : "stdout"].on("data", (text) => (printed += text));
    child[stream].on("data", (text) => {
      const [address] = /http:\/\/127\.0\.0\.1:\d+\//.exec((printed += text)) ?? [];
      if (address) resolve({ address, stop });
    });
  });
}

/** Python's file server, which sends no CORS headers. */
export const fileServer = (folder) =>
  startServer(IS_WINDOWS ? "python" : "python3", ["-u", "-m", "http.server", "--bind", "127.0.0.1", "0"], folder);
