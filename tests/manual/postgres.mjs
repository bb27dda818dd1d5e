// Debian's PostgreSQL, for tests that start a server of their own on loopback.
import assert from "node:assert/strict";
import { once } from "node:events";
import { existsSync, readdirSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";

const DEBIAN = "/usr/lib/postgresql";
const programs = (existsSync(DEBIAN) ? readdirSync(DEBIAN) : [])
  .map((version) => join(DEBIAN, version, "bin"))
  .findLast((folder) => existsSync(join(folder, "initdb")));
export const skip = !programs && `no PostgreSQL in ${DEBIAN}: install Debian's package postgresql`;

export async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return String(port);
}

/** Puts PostgreSQL on the reader's PATH. It refuses to run as root. */
export function providePostgres(reader) {
  const isRoot = process.getuid() === 0;
  if (isRoot) assert.equal(reader.run("chown nobody .").status, 0);
  const asUser = isRoot ? "setpriv --reuid nobody --regid nogroup --clear-groups" : "";
  for (const name of ["initdb", "pg_ctl", "psql"])
    writeFileSync(join(reader.bin, name), `#!/bin/sh\nexec ${asUser} ${programs}/${name} "$@"\n`, { mode: 0o755 });
}
