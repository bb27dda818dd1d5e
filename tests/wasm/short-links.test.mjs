// Ten random actions at a random step of any released run give a link that fits in a chat, and opens the same run.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { Playground, shortenLink } from "../../pkg/node.js";
import { folder, ids } from "./drawn.mjs";
import { randomBelow, randomFault } from "./subjects.mjs";
import { sample } from "./tier.mjs";

const ADDRESS = "https://a-rather-long-user-name.github.io/consensus-playground/#";

const LEDGER = readFileSync(new URL("../stored/links/frozen.txt", import.meta.url), "utf8")
  .trim()
  .split("\n");
/** The link of each run's last archived version. */
const ARCHIVED = new Map(LEDGER.map((line) => line.split(" ")).map(([id, , , link]) => [id, link]));

/** False for a run that is new or has changed since the last release, and so may have a longer link. */
const isArchived = (id, text) =>
  ARCHIVED.has(id) && Playground.fromLink(ARCHIVED.get(id)).text() === Playground.fromText(text).text();

/** Faults and the scenario's own kinds of request, with some steps of the run between them. */
function interfere(run, text, below) {
  const operations = [...text.matchAll(/^invoke \w+ (.+?)(?: to n\d+)?$/gm)].map(([, operation]) => operation);
  const nodes = run.nodes().length;
  for (let done = 0, attempts = 0; done < 10; attempts++) {
    assert.ok(attempts < 1000, "the run refuses every action");
    const operation = below(4) === 0 && operations[below(operations.length || 1)];
    const action = operation ? { type: "invoke", client: 0, operation } : randomFault(run, nodes, below);
    try {
      run.act(action);
    } catch (error) {
      assert.equal(error.kind, "refused", error.message);
      continue;
    }
    // The page marks the first action, which adds a note to the link.
    if (done++ === 0) run.setInterventions([run.cursor().branch, run.cursor().index]);
    for (let steps = below(4); steps > 0; steps--) run.forward();
  }
}

test("ten actions in an archived run take under 500 characters", (context) => {
  const [below, lengths] = [randomBelow(1), []];
  for (const id of sample(ids)) {
    const text = readFileSync(new URL(`${id}.txt`, folder), "utf8");
    for (const isAtEnd of [false, true]) {
      const run = Playground.fromText(text);
      const { length } = run.cursor();
      run.setContinuing(true);
      run.seek(0, isAtEnd ? length : below(length + 1));
      // The SQL server takes neither faults nor requests.
      if (!id.startsWith("sql/")) interfere(run, text, below);
      const link = ADDRESS + shortenLink(run.link(true));
      assert.ok(link.length < 500 || !isArchived(id, text), `${id}: ${link.length}`);
      const opened = Playground.fromLink(link);
      assert.equal(opened.divergence(), undefined, id);
      assert.equal(opened.text(), Playground.fromLink(run.link(true)).text(), id);
      lengths.push(link.length);
    }
  }
  lengths.sort((one, other) => one - other);
  assert.ok(lengths[lengths.length >> 1] < 500, "most links are long");
  context.diagnostic(`${lengths.length} links: median ${lengths[lengths.length >> 1]}, longest ${lengths.at(-1)}`);
});
