// Orders a module's functions so that similar ones are neighbours. Gzip looks back only 32 KB, so the module packs
// better, and no instruction changes.

import { SECTION, leb, sectionOf, sized, text } from "./wasm-bytes.mjs";

/** The length of the byte sequences by which functions are compared, and how far gzip looks back. */
const GRAM = 6;
const WINDOW = 30_000;

/** The bodies of a module's own functions. @param {Uint8Array} module */
const bodiesOf = (module) => sectionOf(module, SECTION.code, ({ bytes }) => bytes())?.entries ?? [];

/** Each time takes the function of which the largest share is in the window already. @param {Uint8Array[]} bodies */
function similarFirst(bodies) {
  const grams = bodies.map((body) => {
    const text = Buffer.from(body).toString("latin1");
    return [
      ...new Set(Array.from({ length: Math.max(0, text.length - GRAM + 1) }, (_, at) => text.slice(at, at + GRAM))),
    ];
  });
  /** For each sequence the functions that have it, and how many of them are in the window. */
  const holders = new Map();
  grams.forEach((some, body) => {
    for (const gram of some) (holders.get(gram) ?? holders.set(gram, { all: [], inside: 0 }).get(gram)).all.push(body);
  });
  const [shared, possible] = [bodies.map(() => 0), bodies.map(() => 0)];
  // A rare sequence says more about kinship than a common one.
  for (const { all } of holders.values()) if (all.length > 1) for (const body of all) possible[body] += 1 / all.length;
  const count = (body, change) => {
    for (const gram of grams[body]) {
      const holder = holders.get(gram);
      holder.inside += change;
      if (holder.inside === (change > 0 ? 1 : 0))
        for (const other of holder.all) shared[other] += change / holder.all.length;
    }
  };
  const [order, left] = [[], new Set(bodies.keys())];
  for (let oldest = 0, size = 0; left.size > 0;) {
    const share = (body) => shared[body] / (possible[body] + 1);
    const next = [...left].reduce((best, body) => (share(body) > share(best) ? body : best));
    left.delete(next);
    order.push(next);
    count(next, 1);
    for (
      size += bodies[next].length;
      size > WINDOW && oldest < order.length - 1;
      size -= bodies[order[oldest++]].length
    )
      count(order[oldest], -1);
  }
  return order;
}

/**
 * The module with a name section whose names, sorted, give that order.
 * @param {Uint8Array} module without a name section
 */
export function withOrderedNames(module) {
  const imported = WebAssembly.Module.imports(new WebAssembly.Module(module)).filter(({ kind }) => kind === "function");
  const order = similarFirst(bodiesOf(module));
  const ranks = [...imported.keys()];
  order.forEach((body, rank) => (ranks[imported.length + body] = imported.length + rank));
  const names = ranks.flatMap((rank, index) => [...leb(index), ...text(`f${String(rank).padStart(6, "0")}`)]);
  const section = [...text("name"), 1, ...sized([...leb(ranks.length), ...names])];
  return Buffer.concat([module, Buffer.from([SECTION.custom, ...sized(section)])]);
}
