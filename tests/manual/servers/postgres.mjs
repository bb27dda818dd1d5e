// The PostgreSQL whose programs are in the folder POSTGRES_BIN, or else Debian's.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import pg from "pg";
import { openLink } from "./link.mjs";
import { HOST, defer, freePort, startProcess, temporaryFolder, until } from "./process.mjs";

const DEBIAN = "/usr/lib/postgresql";
const programs =
  process.env.POSTGRES_BIN ??
  (existsSync(DEBIAN) ? readdirSync(DEBIAN) : [])
    .map((version) => join(DEBIAN, version, "bin"))
    .findLast((folder) => existsSync(join(folder, "initdb")));
export const skip = !programs && `no PostgreSQL in ${DEBIAN}: install Debian's package postgresql`;

/** PostgreSQL refuses to run as root. */
const isRoot = process.getuid?.() === 0;
const AS_USER = isRoot ? "setpriv --reuid nobody --regid nogroup --clear-groups".split(" ") : [];
const command = (name, ...options) => [...AS_USER, join(programs, name), ...options];

/** Puts PostgreSQL on the PATH of a tutorial's reader. */
export function providePostgres(reader) {
  if (isRoot) assert.equal(reader.run("chown nobody .").status, 0);
  for (const name of ["initdb", "pg_ctl", "psql"])
    writeFileSync(join(reader.bin, name), `#!/bin/sh\nexec ${command(name).join(" ")} "$@"\n`, { mode: 0o755 });
}

async function start(context, [program, ...options], settings) {
  const [cwd, port] = [temporaryFolder(context), await freePort()];
  if (isRoot) execFileSync("chown", ["nobody", cwd]);
  execFileSync(program, [...options, "--pgdata=data", "--no-sync"], { cwd, stdio: "pipe" });
  async function connect() {
    const client = new pg.Client({ host: HOST, port, user: "test", database: "postgres", ssl: false });
    client.on("error", () => {});
    await client.connect();
    defer(context, () => client.end());
    return client;
  }
  const all = {
    listen_addresses: HOST,
    port,
    unix_socket_directories: "",
    fsync: "off",
    autovacuum: "off",
    ...settings,
  };
  const flags = Object.entries(all).map(([name, value]) => `--${name}=${value}`);
  // SIGQUIT ends the server at once, and frees its shared memory.
  const kill = await startProcess(context, command("postgres", "-D", "data", ...flags), {
    cwd,
    isReady: connect,
    signal: "SIGQUIT",
  });
  const client = await connect();
  const value = async (text, ...values) => (await client.query({ text, values, rowMode: "array" })).rows[0]?.[0];
  return { port, client, value, connect, kill };
}

/** Returns the server's `port`, a `client`, `value(sql, …)` for one value, `connect()` for further clients, and `kill()`. */
export const startPostgres = (context, settings = {}) =>
  start(context, command("initdb", "--username=test", "--auth=trust", "--no-locale"), settings);

/**
 * A standby with this application name, which receives the log of `primary` through a `link` (link.mjs).
 * `pauseReplay()` and `resumeReplay()` separate applying from receiving.
 */
export async function startStandby(context, primary, name = "standby") {
  const link = await openLink(context, primary.port);
  const copy = command("pg_basebackup", `--host=${HOST}`, `--port=${primary.port}`, "--username=test");
  const standby = await start(context, [...copy, "--checkpoint=fast", "--write-recovery-conf"], {
    primary_conninfo: `host=${HOST} port=${link.port} user=test application_name=${name}`,
  });
  const STATE = "SELECT state FROM pg_stat_replication WHERE application_name = $1";
  await until("the standby streams", async () => (await primary.value(STATE, name)) === "streaming");
  async function pauseReplay() {
    await standby.value("SELECT pg_wal_replay_pause()");
    await until("replay has paused", () => standby.value("SELECT pg_get_wal_replay_pause_state() = 'paused'"));
  }
  return { ...standby, link, pauseReplay, resumeReplay: () => standby.value("SELECT pg_wal_replay_resume()") };
}
