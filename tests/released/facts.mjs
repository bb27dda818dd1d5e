// A released interface as a list of facts, one a line, in facts/. A later version may add facts and must keep all.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { existsSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";

/** Fails if a released fact is no longer true. With `FREEZE=1` the present ones are added first; none is removed. */
export function assertKept(name, present) {
  const file = new URL(`facts/${name}.txt`, import.meta.url);
  let released = existsSync(file) ? readFileSync(file, "utf8").split("\n").filter(Boolean) : [];
  if (process.env.FREEZE === "1") {
    released = [...new Set([...released, ...present])].sort();
    writeFileSync(file, `${released.join("\n")}\n`);
  }
  assert.ok(released.length > 0, `tests/released/facts/${name}.txt is missing or empty`);
  const kept = new Set(present);
  const lost = released.filter((fact) => !kept.has(fact));
  assert.ok(lost.length === 0, `released, and no longer true (docs/stability.md):\n${lost.join("\n")}`);
}

/** A short text as it is; of a longer one, the beginning and a hash. @param {string} text */
export const abridged = (text) =>
  text.length <= 60 ? text : `${text.slice(0, 40)}… ${createHash("sha256").update(text).digest("hex").slice(0, 12)}`;

/** The path and type of every value in `value`, and the value itself of the fields named in `keywords`. */
export function fieldsOf(path, value, keywords = []) {
  if (value === null || typeof value !== "object") {
    const isKeyword = keywords.some((name) => path.endsWith(`.${name}`));
    return [`${path}: ${value === null ? "null" : typeof value}`, ...(isKeyword ? [`${path} = ${value}`] : [])];
  }
  const own = `${path}: ${value.constructor.name}`;
  if (ArrayBuffer.isView(value)) return [own];
  const parts = Object.entries(value).map(([name, part]) =>
    fieldsOf(Array.isArray(value) ? `${path}[]` : `${path}.${name}`, part, keywords),
  );
  return [own, ...new Set(parts.flat())];
}

/** The entry points of the npm package in `folder`, the names that they export, and the members of their classes. */
export async function exportsOf(folder) {
  const { exports } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  const facts = [];
  for (const [entry, targets] of Object.entries(exports)) {
    for (const [condition, target] of Object.entries(typeof targets === "string" ? { default: targets } : targets)) {
      const file = join(folder, target);
      if (target.includes("*")) {
        const [before, after] = file.split("*");
        const files = readdirSync(dirname(file)).map((name) => join(dirname(file), name));
        const fitting = files.filter((path) => path.startsWith(before) && path.endsWith(after));
        facts.push(...fitting.map((path) => `${entry.replace("*", path.slice(before.length, -after.length))} exists`));
      } else if (existsSync(file)) {
        facts.push(`${entry} (${condition}) exists`);
        // The loader is a classic script, which needs a document.
        if (!target.endsWith(".js") || entry === "./loader") continue;
        const names = Object.entries(await import(pathToFileURL(file).href)).flatMap(namesOf);
        facts.push(...names.map((name) => `${entry} (${condition}) exports ${name}`));
      }
    }
  }
  return facts;
}

function namesOf([name, value]) {
  if (name.startsWith("__")) return [];
  if (typeof value !== "function") return [`${name} = ${value}`];
  const members = (owner, prefix) =>
    Object.getOwnPropertyNames(owner ?? {})
      .filter((member) => !/^(__|(constructor|length|name|prototype)$)|Callback$/.test(member))
      .map((member) => prefix + member);
  const attributes = (value.observedAttributes ?? []).map((attribute) => `${name} with the attribute ${attribute}`);
  return [name, ...members(value, `${name}.`), ...members(value.prototype, `${name}#`), ...attributes];
}
