// Writes tests/released/frozen/*.ts from the package's declarations. Run it once for each release (docs/releasing.md):
//
//     node xtask/freeze/npm.mjs
//
// Each file repeats the released declarations and asks the compiler whether the present ones can stand in for them.

import { readFileSync, writeFileSync } from "node:fs";

const ROOT = new URL("../../", import.meta.url);
/** What wasm-bindgen declares about the module's own exports, which differ with every build. */
const INTERNAL = /^export interface InitOutput \{[^]*?^\s*\}|^declare (function __wbg|global \{[^]*?^\}).*$/gm;

function freeze(/** @type {string} */ declarations, /** @type {string} */ name) {
  const text = readFileSync(new URL(`${declarations}.d.ts`, ROOT), "utf8")
    .replace(/\/\*[^]*?\*\/|^\s*\/\/.*$/gm, "")
    .replace(/^\s*(export|declare) /gm, "$1 ")
    .replace(INTERNAL, "")
    .replaceAll("export declare ", "export ")
    .replace("export default function __wbg_init", "export function init")
    .replace(/^\s*private constructor.*$/gm, "")
    .replace(/\bInitOutput\b/g, "{ readonly memory: WebAssembly.Memory }")
    .replace(/\s+/g, " ")
    .replace(/ ?export /g, "\n  export ");
  const checks = [...text.matchAll(/export (\w+) (\w+)/g)].flatMap(([, kind, item]) => {
    const present = `present.${item === "init" ? "default" : item}`;
    const [types, values] = [`released.${item}, ${present}`, `typeof released.${item}, typeof ${present}`];
    if (kind === "class") return [types, `Statics<typeof released.${item}>, typeof ${present}`];
    return [["function", "const"].includes(kind) ? values : types];
  });
  const lines = [
    `// The released declarations of ${declarations}.d.ts. Written by xtask/freeze/npm.mjs; do not edit.`,
    `import type * as present from "../../../${declarations}.js";`,
    `declare namespace released {${text.trimEnd()}\n}`,
    "type Keeps<Released, Present extends Released> = Present;",
    'type Statics<Class> = Omit<Class, "prototype">;',
    `export type Checks = [\n${checks.map((check) => `  Keeps<${check}>,\n`).join("")}];`,
  ];
  writeFileSync(new URL(`tests/released/frozen/${name}.ts`, ROOT), `${lines.join("\n\n")}\n`);
}

freeze("pkg/consensus_playground", "core");
freeze("npm/element", "element");
