// The slices in which the page searches a table of designs, against a core with a simulated clock.
import assert from "node:assert/strict";
import { test } from "node:test";
import { TableSource } from "../../www/features/design-table/source.js";

const SLICE_MS = 50;

/** Searches cells of equal size, and returns the number of states of each request; 0 for one without a search. */
async function slicesOf(context, { cells, cellStates, stateMs, viewMs }) {
  let [nowMs, done, left] = [0, 0, cellStates];
  const slices = [];
  context.mock.method(performance, "now", () => nowMs);
  async function ask(request, { states = 0 }) {
    const searched = Math.min(states, left);
    slices.push(searched);
    nowMs += request === "advance" ? searched * stateMs : viewMs(done);
    left -= searched;
    if (left === 0) [done, left] = [done + 1, cellStates];
    if (request === "advance") return done === cells ? null : done;
    const stateOf = (_, cell) => ({ state: cell === done ? "searching" : "other" });
    return { isDone: done === cells, cells: Array.from({ length: cells }, stateOf) };
  }
  const newSearcher = () => ({ ask, end() {} });
  const source = new TableSource(newSearcher, SLICE_MS, () => {});
  await source.start("");
  assert.ok(source.view.isDone);
  return slices;
}

test("a large table of small cells takes about one request for each, and few views", async (context) => {
  const slices = await slicesOf(context, { cells: 288, cellStates: 265, stateMs: 0.01, viewMs: (done) => done });
  assert.ok(slices.length < 305, `${slices.length} requests`);
  assert.ok(slices.filter((states) => states === 0).length < 10);
});

test("costly states are still searched in short slices", async (context) => {
  const stateMs = 5;
  const slices = await slicesOf(context, { cells: 3, cellStates: 1000, stateMs, viewMs: () => 1 });
  assert.ok(Math.max(...slices.slice(10)) * stateMs <= 2 * SLICE_MS);
});
