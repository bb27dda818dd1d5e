// What stored data contained when it was recorded, one fact a line in facts/.
import assert from "node:assert/strict";
import { appendFileSync, readFileSync } from "node:fs";

export const IS_RECORDING = process.env.RECORD_RELEASE === "1";

const fileOf = (name) => new URL(`facts/${name}.txt`, import.meta.url);

/** @param {string} name */
export const recorded = (name) => readFileSync(fileOf(name), "utf8").split("\n").filter(Boolean);

/** Fails if a recorded fact is no longer true. With `RECORD_RELEASE=1`, the new facts are appended first. */
export function assertKept(name, facts) {
  const present = new Set(facts);
  if (IS_RECORDING) {
    const known = new Set(recorded(name));
    appendFileSync(fileOf(name), [...present].flatMap((fact) => (known.has(fact) ? [] : `${fact}\n`)).join(""));
  }
  const lost = recorded(name).filter((fact) => !present.has(fact));
  assert.ok(lost.length === 0, `stored data no longer opens as it did (docs/stability.md):\n${lost.join("\n")}`);
}
