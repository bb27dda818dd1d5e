// The decoder of the page and of `render`, on the cases of the native one.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { decode, encodingOf } from "../../www/lib/file-text.js";

const CASES = new URL("../../crates/files/src/decode/cases.txt", import.meta.url);

/** @param {string} escaped */
const bytesOf = (escaped) =>
  Buffer.from(
    escaped.replaceAll(/%(..)/g, (_, digits) => String.fromCharCode(Number.parseInt(digits, 16))),
    "latin1",
  );

test("each case has its text or its position", () => {
  for (const line of readFileSync(CASES, "utf8").match(/^[^#\n].*/gm) ?? []) {
    const [input, expected] = line.split(" => ");
    const [, label, escaped] = /(\S+) (.*)/.exec(input) ?? [];
    const { text, damage } = decode(bytesOf(escaped), { chosen: label === "-" ? undefined : encodingOf(label) });
    const found = damage ? `refused ${damage.line}:${damage.column}` : text.trimEnd().replaceAll("\0", "%00");
    assert.equal(found, expected, input);
  }
});

test("only a file with two possible readings is ambiguous", () => {
  const isAmbiguous = (escaped) => decode(bytesOf(escaped), { chosen: "gb18030" }).isAmbiguous;
  assert.deepEqual(["%D2%BB", "abc", "%EF%BB%BF%D2%BB", "%D3%E0"].map(isAmbiguous), [true, false, false, false]);
});

test("a recording may end within a character", () => {
  const cut = (escaped) => decode(bytesOf(escaped), { chosen: "gb18030", mayBeCut: true }).text;
  assert.deepEqual(["a%0A%E9%A2", "%D3%E0%B6"].map(cut), ["a\n", "余"]);
});
