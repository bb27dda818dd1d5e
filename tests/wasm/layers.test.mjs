// The structure of www/: layers that import in one direction, and state that only its owner assigns.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import { test } from "node:test";

const WWW = new URL("../../www/", import.meta.url);
/** A layer may import the ones before it. Folders within one line may not import each other. */
const LAYERS = [
  ["vendor", "locale", "lib"],
  ["i18n"],
  ["core"],
  ["drawing"],
  ["run"],
  ["ui"],
  ["stage"],
  ["diagram"],
  ["features/*"],
  ["pages/*", "embed"],
  ["."],
  ["single-file"],
];
const TOP_FILES_MAX = 12;

const sources = new Map(
  readdirSync(WWW, { recursive: true })
    .map((path) => path.replaceAll("\\", "/"))
    .filter((path) => /\.(js|css)$/.test(path))
    .map((path) => [path, readFileSync(new URL(path, WWW), "utf8")]),
);

/** The files of www/ that a file imports: statically, lazily, as styles, and for types unless `withTypes` is false. */
function importsOf(path, text, withTypes = true) {
  const code = withTypes ? text : text.replace(/\/\*\*[^]*?\*\//g, "");
  return [...code.matchAll(/(?:\bfrom |\bimport ?\(?\s*)"([^"]+\.(?:js|css))"/g)]
    .map(([, specifier]) => posix.join(posix.dirname(path), specifier))
    .filter((target) => !target.startsWith("../"));
}

function placeOf(path) {
  const [top, second] = path.split("/");
  const name = second === undefined ? "." : top;
  const layer = LAYERS.findIndex((names) => names.includes(name) || names.includes(`${name}/*`));
  return { layer, folder: LAYERS[layer]?.includes(name) ? name : `${top}/${second}` };
}

function violations(files) {
  return [...files].flatMap(([path, text]) => {
    const from = placeOf(path);
    if (from.layer < 0) return [`${path} is in no layer`];
    return importsOf(path, text)
      .filter((target) => placeOf(target).folder !== from.folder && placeOf(target).layer >= from.layer)
      .map((target) => `${path} imports ${target}`);
  });
}

/** A file that reaches itself by imports, lazy ones included, with the way there. */
function cycleIn(files) {
  const done = new Set();
  const visit = (path, way) => {
    if (way.includes(path)) return [...way.slice(way.indexOf(path)), path];
    if (done.has(path)) return null;
    done.add(path);
    for (const target of importsOf(path, files.get(path) ?? "", false)) {
      const cycle = visit(target, [...way, path]);
      if (cycle) return cycle;
    }
    return null;
  };
  return [...files.keys()].reduce((cycle, path) => cycle ?? visit(path, []), null);
}

/** Assignments to the page or its parts from outside their own classes. */
function assignments(files) {
  const assignment = /\b(?:app|page)\.[\w.]+ (?:\|\||\?\?|[-+])?= |Object\.assign\((?:this\.)?(?:app|page)\b/;
  return [...files].flatMap(([path, text]) =>
    text.split("\n").flatMap((line, index) => (assignment.test(line) ? [`${path}:${index + 1}`] : [])),
  );
}

test("every import leads to an earlier layer, and features import nothing of each other", () => {
  assert.ok([...sources].flatMap(([path, text]) => importsOf(path, text)).length > 500);
  assert.deepEqual(violations(sources), []);
});

test("no file imports itself by way of others", () => assert.equal(cycleIn(sources), null));

test("no library is in the first load of the main page or of an embed", () => {
  const librariesOf = (entry) => {
    const loaded = new Set([entry]);
    for (const path of loaded) {
      const eager = (sources.get(path) ?? "").replace(/\bimport\(/g, "later(");
      for (const target of importsOf(path, eager, false)) loaded.add(target);
    }
    return [...loaded].filter((path) => path.startsWith("vendor/") && sources.has(path));
  };
  for (const entry of ["main.js", "embed/element.js", "embed/frame.js", "embed/player.js"])
    assert.deepEqual(librariesOf(entry), [], entry);
  assert.deepEqual(librariesOf("pages/main/panels.js"), ["vendor/lit-html.js"], "CodeMirror comes with an editor");
});

test("only an owner assigns the page's state", () => assert.deepEqual(assignments(sources), []));

test("the top of www/ holds at most a dozen files", () => {
  const files = readdirSync(WWW, { withFileTypes: true }).filter((entry) => entry.isFile());
  assert.ok(files.length <= TOP_FILES_MAX, files.map(({ name }) => name).join(" "));
});

test("these checks find what they look for", () => {
  for (const [path, text] of [
    ["lib/dom.js", 'import { Run } from "../run/run.js";'],
    ["stage/stage.js", 'const menus = await import("../pages/main/overlays.js");'],
    ["core/types.js", '/** @typedef {import("../run/app.js").App} App */'],
    ["features/course/course.js", 'import "../share/share.js";'],
    ["embed/styles.css", '@import "../pages/main/layout.css";'],
    ["helpers/any.js", ""],
  ])
    assert.equal(violations(new Map([[path, text]])).length, 1, path);
  const pair = new Map([
    ["run/a.js", 'import "./b.js";'],
    ["run/b.js", 'import("./a.js");'],
  ]);
  assert.deepEqual(cycleIn(pair), ["run/a.js", "run/b.js", "run/a.js"]);
  assert.deepEqual(assignments(new Map([["a.js", "\nthis.app.run.isModified = true;"]])), ["a.js:2"]);
});
