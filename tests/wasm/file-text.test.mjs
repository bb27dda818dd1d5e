// The decoder of the page and of `render`, on the cases of the native one.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { decode } from "../../www/lib/file-text.js";

const CASES = new URL("../../crates/files/src/decode/cases.txt", import.meta.url);

/** @param {string} escaped */
const bytesOf = (escaped) =>
  Buffer.from(
    escaped.replaceAll(/%(..)/g, (_, digits) => String.fromCharCode(Number.parseInt(digits, 16))),
    "latin1",
  );

test("each case has its text or its position", () => {
  for (const line of readFileSync(CASES, "utf8").match(/^[^#\n].*/gm) ?? []) {
    const [escaped, expected] = line.split(" => ");
    const { text, guess, damage } = decode(bytesOf(escaped));
    const found = damage
      ? `${damage.isBinary ? "binary" : "damaged"} ${damage.line}:${damage.column}`
      : `${guess ?? "Unicode"} ${text.trimEnd()}`;
    assert.equal(found, expected, escaped);
  }
});

test("two spellings of a character stay different", () => {
  const [, one, other] = decode(bytesOf("%D3%E0%B6%EE,%A1%A1,%A3%A0,")).text.split(",");
  assert.notEqual(one, other);
  // Windows-1252 lacks one of these bytes of Shift JIS.
  assert.ok(decode(bytesOf("%81%E0,%87%90,%82%A0")).damage);
});

test("a recording may end within a character", () => {
  const { text, damage } = decode(bytesOf("a%0A%E9%A2"), { mayBeCut: true });
  assert.deepEqual([text, damage], ["a\n", null]);
});
