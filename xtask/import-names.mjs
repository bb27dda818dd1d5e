// Numbers the imports of a module, in it and in its glue: `node xtask/import-names.mjs MODULE GLUE`. Each name from
// wasm-bindgen ends in a hash, which gzip cannot shorten. One hash of them all names their namespace instead, so a
// module still refuses glue with other imports.

import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { SECTION, leb, sectionOf, sized, text } from "./wasm-bytes.mjs";

const FUNCTION = 0;

const [modulePath, gluePath] = process.argv.slice(2);
const module = readFileSync(modulePath);
const { start, end, entries } = sectionOf(module, SECTION.import, ({ number, bytes }) => {
  const [from, name] = [String(bytes()), String(bytes())];
  if (number() !== FUNCTION) throw new Error(`${modulePath} imports ${name}, which is no function`);
  return { from, name, type: number() };
});
const namespace = createHash("sha256")
  .update(entries.map(({ name }) => name).join())
  .digest("hex")
  .slice(0, 8);

let glue = readFileSync(gluePath, "utf8");
/** @param {string} key @param {string | number} other */
function renameKey(key, other) {
  const parts = glue.split(` ${key}: `);
  if (parts.length !== 2) throw new Error(`${gluePath} has not one key ${key}`);
  glue = parts.join(` ${other}: `);
}
renameKey(`"${entries[0].from}"`, `"${namespace}"`);
entries.forEach(({ name }, index) => renameKey(name, `/* ${name} */ ${index}`));

const imports = entries.flatMap(({ type }, index) => [...text(namespace), ...text(`${index}`), FUNCTION, ...leb(type)]);
const section = Buffer.from(sized([...leb(entries.length), ...imports]));
writeFileSync(modulePath, Buffer.concat([module.subarray(0, start), section, module.subarray(end)]));
writeFileSync(gluePath, glue);
