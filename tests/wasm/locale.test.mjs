// A key that the page asks for and no table has would be shown as it is.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";

const www = new URL("../../www/", import.meta.url);
const scripts = readdirSync(www, { recursive: true }).filter((file) => file.endsWith(".js"));

test("every key that a script spells out has English words", async () => {
  const tables = scripts.filter((file) => /^locale.en/.test(file)).map((file) => import(new URL(file, www)));
  const known = new Set((await Promise.all(tables)).flatMap((table) => Object.keys(table.default)));
  const groups = new Set([...known].map((key) => key.split(".")[0]));
  const asked = scripts
    // messages.js has paths of fields, which look like keys.
    .filter((file) => !file.startsWith("locale") && file !== "i18n/messages.js")
    .flatMap((file) => [...readFileSync(new URL(file, www), "utf8").matchAll(/"(\w+)(?:\.[\w-]+)+"/g)])
    .filter(([text, group]) => groups.has(group) && !/\.(css|html|js|json|jsonl|txt)"$/.test(text))
    .map(([text]) => JSON.parse(text));
  assert.ok(asked.length > 500, `${asked.length} keys`);
  assert.deepEqual(
    asked.filter((key) => !known.has(key)),
    [],
  );
});
