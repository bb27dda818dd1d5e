// A bundled file that holds a library's code begins with the library's licence.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";

const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");
/** Each library's folder in node_modules, and a string that its minified code holds. */
const LIBRARIES = [
  ["lit-html", "$lit$"],
  ["@codemirror/view", "cm-announced"],
  ["client-zip", "The file must have a name.", "LICENSE.txt"],
];

for (const [folder, mark, file = "LICENSE"] of LIBRARIES) {
  test(`the licence of ${folder} travels with its code`, () => {
    const licence = read(`node_modules/${folder}/${file}`).trim();
    const holders = readdirSync(new URL("../../pkg/", import.meta.url), { recursive: true })
      .filter((path) => path.endsWith(".js"))
      .filter((path) => read(`pkg/${path}`).includes(mark));
    assert.ok(read("pkg/THIRD-PARTY-LICENSES.txt").includes(licence), "run `node xtask/licences.mjs`");
    assert.ok(holders.length > 0, "no file of pkg/ holds it");
    for (const path of holders)
      assert.ok(read(`pkg/${path}`).startsWith("/*!") && read(`pkg/${path}`).includes(licence), path);
  });
}
