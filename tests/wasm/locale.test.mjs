// What tsc cannot check about translations (www/locale/keys.js has the rest): placeholders, and keys in HTML.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";

const www = new URL("../../www/", import.meta.url);
const read = (path) => readFileSync(new URL(path, www), "utf8");
const tableOf = async (file) => (await import(new URL(`locale/${file}`, www))).default;
const tables = await Promise.all(
  readdirSync(new URL("locale/", www))
    .filter((file) => file.startsWith("en."))
    .map(async (file) => ({ file, en: await tableOf(file), zh: await tableOf(file.replace("en", "zh")) })),
);

test("every Chinese table has tsc check it against the English one", () => {
  assert.ok(tables.length > 10);
  for (const { file } of tables) {
    const declared = `typeof import("./${file}").default`;
    const [, check = ""] = /@satisfies (.*)/s.exec(read(`locale/${file.replace("en", "zh")}`)) ?? [];
    assert.ok(check.includes(declared), `the Chinese table for ${file} lacks its @satisfies`);
  }
});

test("both languages have the same placeholders", () => {
  const placeholders = (text) => new Set([...text.matchAll(/\{(\w+)/g)].map(([, name]) => name));
  for (const { file, en, zh } of tables) {
    for (const key of Object.keys(zh).filter((key) => key in en))
      assert.deepEqual(placeholders(zh[key]), placeholders(en[key]), `${file}: ${key}`);
  }
});

test("no table changes a text of another one when it is loaded", () => {
  const known = new Map();
  for (const { file, en } of tables) {
    for (const [key, text] of Object.entries(en)) {
      assert.equal(known.get(key) ?? text, text, `${file}: ${key}`);
      known.set(key, text);
    }
  }
});

test("every key in the HTML files has an English text", () => {
  const keys = [...readdirSync(new URL("../", www)), "embed/index.html"]
    .filter((file) => file.endsWith(".html"))
    .flatMap((file) => [...read(`../${file}`).matchAll(/data-words(?:-label)?="([^"]*)"/g)].map(([, key]) => key));
  assert.ok(keys.length > 10, `${keys.length} keys`);
  assert.deepEqual(
    keys.filter((key) => !tables.some(({ en }) => key in en)),
    [],
  );
});
