// An interface as a list of facts, one a line, which is compared with its file in golden/.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

/** Fails unless the golden file has exactly these facts. `UPDATE_GOLDENS=1` rewrites it. */
export function assertGolden(name, facts) {
  const file = new URL(`golden/${name}.txt`, import.meta.url);
  const present = new Set(facts);
  if (process.env.UPDATE_GOLDENS === "1") writeFileSync(file, `${[...present].toSorted().join("\n")}\n`);
  const golden = new Set(readFileSync(file, "utf8").split("\n").filter(Boolean));
  const changes = [
    ...[...golden].filter((fact) => !present.has(fact)).map((fact) => `- ${fact}`),
    ...[...present].filter((fact) => !golden.has(fact)).map((fact) => `+ ${fact}`),
  ];
  assert.ok(
    changes.length === 0,
    `tests/interfaces/golden/${name}.txt differs:\n${changes.join("\n")}\n` +
      "If that is meant, rewrite it with UPDATE_GOLDENS=1. A line with - needs an upgrade step in CHANGELOG.md.",
  );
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

/**
 * For each path in `value`, its numbers, booleans and nulls in order. Wording may change, so a string counts only in a
 * field that `keywords` names. A new field adds a fact and changes none.
 * @param {string} root
 * @param {unknown} value
 * @param {string[]} keywords
 */
export function valuesOf(root, value, keywords) {
  const columns = new Map();
  const visit = (path, name, part) => {
    if (Array.isArray(part) || ArrayBuffer.isView(part)) for (const item of part) visit(`${path}[]`, name, item);
    else if (part instanceof Object)
      for (const [key, field] of Object.entries(part)) visit(`${path}.${key}`, key, field);
    else if (typeof part !== "string" || keywords.includes(name))
      columns.set(path, [...(columns.get(path) ?? []), String(part)]);
  };
  visit(root, "", value);
  return [...columns].map(([path, values]) => `${path} = ${abridged(values.join())}`);
}

/** The entry points of the npm package in `folder`, the names that they export, and the members of their classes. */
export async function exportsOf(folder) {
  const { exports } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  const facts = [];
  for (const [entry, targets] of Object.entries(exports)) {
    for (const [condition, target] of Object.entries(typeof targets === "string" ? { default: targets } : targets)) {
      const file = join(folder, target);
      if (existsSync(file)) {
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
  if (typeof value !== "function") return [`${name} = ${value}`];
  const members = (owner, prefix) =>
    Object.getOwnPropertyNames(owner ?? {})
      .filter((member) => !/^(constructor|length|name|prototype)$|Callback$/.test(member))
      .map((member) => prefix + member);
  const attributes = (value.observedAttributes ?? []).map((attribute) => `${name} with the attribute ${attribute}`);
  return [name, ...members(value, `${name}.`), ...members(value.prototype, `${name}#`), ...attributes];
}
