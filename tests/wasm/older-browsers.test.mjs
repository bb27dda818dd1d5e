// The page uses nothing that the oldest supported browsers lack, according to MDN's compatibility data, unless it is
// listed here with the reason why it is harmless. The language itself is limited by esbuild's target and by the `lib`
// of www/jsconfig.json.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { test } from "node:test";
import { build } from "esbuild";
import postcss from "postcss";
import { BROWSERS, root, shared } from "../../xtask/replace.mjs";

const { api, css, javascript } = createRequire(import.meta.url)("@mdn/browser-compat-data");

/** The data for WebView and iOS add only what a touch screen has no use for, such as cursors. */
const ENGINES = ["chrome", "safari", "firefox"];

const HARMLESS_STYLES = {
  "lowered by xtask/older-styles.mjs": ["light-dark()", "color-mix()", ":has"],
  "prefixed by esbuild": ["user-select", "print-color-adjust"],
  "the declaration before it is the fallback": ["lh"],
  "the next font is the fallback": ["font-family: ui-monospace"],
  "a refinement": [
    "@media scripting",
    "align-content: safe",
    "field-sizing",
    "forced-color-adjust",
    "justify-content: safe",
    "overflow-anchor",
    "scrollbar-gutter",
    "scrollbar-width",
    "text-decoration: dotted",
    "text-wrap",
    "zoom",
  ],
};

const HARMLESS_NAMES = {
  "supplied by www/lib/browser.js": [
    "checkVisibility",
    ...["Busy", "Current", "Description", "Disabled", "Expanded", "Label", "Pressed"].map((name) => `aria${name}`),
    ...["Max", "Now", "Text"].map((name) => `ariaValue${name}`),
  ],
  "used only where it exists": ["showPopover", "currentCSSZoom", "ClipboardItem", "Intl.Segmenter"],
  "a name of our own": ["isVisible"],
};

/** True if one of the oldest browsers lacks a feature, or has it only behind a prefix or a flag. */
function isLacking(feature) {
  const support = feature?.__compat?.support;
  const hasIt = (engine) =>
    [support[engine]].flat().some(({ version_added: added, version_removed: removed, ...rest }) => {
      const isBefore = (version) => parseFloat(String(version).replace("≤", "")) <= Number(BROWSERS[engine]);
      return isBefore(added) && !isBefore(removed) && !rest.flags && !rest.prefix && !rest.alternative_name;
    });
  return Boolean(support) && !ENGINES.every(hasIt);
}

const members = (feature) => Object.entries(feature).filter(([name]) => name !== "__compat");
const sources = (ending) =>
  readdirSync(join(root, "www"), { recursive: true })
    .filter((path) => path.endsWith(ending))
    .map((path) => join(root, "www", path));
const matches = (text, pattern) => [...text.matchAll(pattern)].map(([, name]) => name);

/** The features that a node of a style sheet uses, as `[name, data]`. */
function featuresOf({ type, selector, prop, value, name, params }) {
  if (type === "rule") {
    const pseudos = matches(selector.replace(/"[^"]*"/g, ""), /:([a-z][\w-]*)/g);
    return [
      ...pseudos.map((pseudo) => [`:${pseudo}`, css.selectors[pseudo]]),
      ["&", selector.includes("&") && css.selectors.nesting],
      [":nth-child(of)", / of /.test(selector) && css.selectors["nth-child"].of_syntax],
    ];
  }
  if (type === "atrule") {
    const rule = css["at-rules"][name];
    return [[`@${name}`, rule], ...matches(params, /\(([\w-]+)/g).map((word) => [`@${name} ${word}`, rule[word]])];
  }
  if (type !== "decl" || /^-\w/.test(prop)) return [];
  const property = css.properties[prop];
  const types = [css.types, css.types.color, css.types.image, css.types.gradient];
  return [
    [prop, property],
    ...(isLacking(property) ? [] : matches(value, /([\w-]+)/g)).map((word) => [`${prop}: ${word}`, property?.[word]]),
    ...matches(value, /([\w-]+)\(/g).flatMap((call) => types.map((group) => [`${call}()`, group[call]])),
    ...matches(value, /\d([a-z]+)\b/g).map((unit) => [unit, css.types.length[unit]]),
  ];
}

function assertOnlyHarmless(found, harmless) {
  assert.deepEqual([...new Set(found)].toSorted(), Object.values(harmless).flat().toSorted());
}

test("the style sheets use only what the oldest browsers have", async () => {
  const { outputFiles } = await build({ ...shared, entryPoints: sources(".css") });
  const used = [];
  for (const { text } of outputFiles) postcss.parse(text).walk((node) => void used.push(...featuresOf(node)));
  const lacking = used.filter(([, feature]) => isLacking(feature)).map(([name]) => name);
  assertOnlyHarmless(lacking, HARMLESS_STYLES);
});

test("the scripts use only what the oldest browsers have", () => {
  const code = sources(".js")
    .map((path) => readFileSync(path, "utf8").replace(/\/\*\*[^]*?\*\/|^ *\/\/.*/gm, ""))
    .join("\n");
  const owners = [...members(api), ...members(javascript.builtins)];
  const everyMember = owners
    .flatMap(([, owner]) => (isLacking(owner) ? [] : members(owner)))
    .map(([name, member]) => [name.replace(/_static$/, ""), member]);
  // Without types, a member counts only if its name has several words and no interface offers it everywhere.
  const offered = new Set(everyMember.filter(([, member]) => !isLacking(member)).map(([name]) => name));
  const known = new Set(everyMember.map(([name]) => name));
  const byName = matches(code, /\.([a-z]+[A-Z]\w*)/g).filter((name) => known.has(name) && !offered.has(name));
  const ownerOf = (name) => api[name] ?? javascript.builtins[name];
  const statics = [...code.matchAll(/\b([A-Z]\w+)\.(\w+)/g)]
    .filter(([, owner, name]) => isLacking(ownerOf(owner)?.[`${name}_static`] ?? ownerOf(owner)?.[name]))
    .map(([both]) => both);
  const ownClasses = new Set(matches(code, /\bclass (\w+)/g));
  const classes = matches(code, /\bnew (\w+)\(/g).filter((name) => !ownClasses.has(name) && isLacking(ownerOf(name)));
  const selectors = matches(code, /(?:querySelector(?:All)?|matches|closest)\(["`][^"`]*(:has)\(/g);
  // The bundler cannot lower the styles that a script writes, as for an exported replay.
  const colours = matches(code, /(light-dark)\((?!red)/g);
  assertOnlyHarmless([...byName, ...statics, ...classes, ...selectors, ...colours], HARMLESS_NAMES);
});

test("the manual and the notice name the versions that the bundler is given", () => {
  for (const path of ["docs/limits.md", "www/lib/unsupported.js"])
    for (const engine of ENGINES)
      assert.match(readFileSync(join(root, path), "utf8"), new RegExp(`${engine} ${BROWSERS[engine]}`, "i"), path);
});

test("without a segmenter, the search still finds the answers to 85 % of the Chinese questions", () => {
  const output = execFileSync(
    process.execPath,
    ["--import=data:text/javascript,delete Intl.Segmenter", "--test-name-pattern=85 %", "tests/wasm/finder.test.mjs"],
    { cwd: root, encoding: "utf8", env: { ...process.env, NODE_TEST_CONTEXT: undefined } },
  );
  assert.match(output, /pass 1\b/);
});
