// The history in a folder that is dropped onto the page: the file that the command line takes, too.
import assert from "node:assert/strict";
import { test } from "node:test";
import "../../pkg/node.js";
import { inEnglish } from "../../www/i18n/phrase.js";
import { historyIn } from "../../www/features/history/folder.js";

/** A folder as browsers hand it over, from what is in it: texts are files. */
function folder(name, content, path = `/${name}`) {
  const entries = Object.entries(content).map(([inner, what]) =>
    typeof what === "string"
      ? {
          name: inner,
          fullPath: `${path}/${inner}`,
          isFile: true,
          isDirectory: false,
          file: (done) => done(new File([what], inner)),
        }
      : folder(inner, what, `${path}/${inner}`),
  );
  // Entries are told in parts, and nothing ends them.
  const createReader = () => {
    const left = [...entries];
    return { readEntries: (done) => done(left.splice(0, 2)) };
  };
  return { name, fullPath: path, isFile: false, isDirectory: true, createReader };
}

test("the right file of a test's folder is taken", async () => {
  const run = (text) => ({ "jepsen.log": "log", "results.edn": "{}", n1: { "db.log": "" }, "history.edn": text });
  for (const [content, name, text] of [
    [run("one"), "store/history.edn", "one"],
    [{ "jepsen.log": "log", "history.txt": "text" }, "store/history.txt", "text"],
    [{ etcd: { 2023: run("old"), 2024: run("new") } }, "store/etcd/2024/history.edn", "new"],
    [{ etcd: { 2023: run("old") }, latest: run("new") }, "store/latest/history.edn", "new"],
    [
      {
        "client-1": { "operations.json": "a" },
        "client-2": { "watch.json": "" },
        "client-3": { "operations.json": "b" },
      },
      "store/client-*/operations.json",
      "a\nb\n",
    ],
  ]) {
    const found = await historyIn(folder("store", content));
    assert.equal(found?.file.name, name);
    assert.equal(await found?.file.text(), text);
  }
  assert.equal(await historyIn(folder("store", { "results.edn": "{}", n1: {} })), null);
});

test("the latest run of any test is taken, and the rest is accounted for", async () => {
  const run = (text) => ({ "history.edn": text, n1: { "db.log": "" } });
  const content = { append: { "20260302T100000.000Z": run("new") }, register: { "20250101T100000.000Z": run("old") } };
  const found = await historyIn(folder("store", content));
  assert.equal(await found?.file.text(), "new");
  assert.deepEqual(found?.omitted.map(inEnglish), [
    "Ignored 1 other run, since only `store/append/20260302T100000.000Z` is checked.",
    "Ignored files beside the history: `n1/`.",
  ]);
});
