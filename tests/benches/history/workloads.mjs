// Histories of Jepsen's workloads, as a correct store would leave them: ten clients take turns at random, and
// each operation is called, takes effect, and returns.

const CLIENTS = 10;

/**
 * A call. `apply` makes it take effect and gives its answer; null if it fails.
 * @typedef {{f: string, value: unknown, apply: () => {value: unknown} | null}} Call
 * @typedef {(bound: number) => number} Draw
 * @typedef {(draw: Draw, operations: number) => (id: number) => Call} Workload
 */

/** A call that returns its argument. @param {string} f @param {unknown} value @param {() => unknown} effect false if it fails */
const update = (f, value, effect) => ({ f, value, apply: () => (effect() === false ? null : { value }) });
/** @param {string} f @param {() => unknown} answer @param {unknown} [value] */
const query = (f, answer, value = null) => ({ f, value, apply: () => ({ value: answer() }) });

/** A set that is read ten times, so that the file grows linearly. @param {string} add @returns {Workload} */
const set = (add) => (_, operations) => {
  const items = /** @type {number[]} */ ([]);
  return (id) => (id % (operations / 10) ? update(add, id, () => items.push(id)) : query("read", () => [...items]));
};

/** @param {boolean} isOrdered @returns {Workload} */
const queue = (isOrdered) => (draw) => {
  const items = /** @type {number[]} */ ([]);
  const take = () => items.splice(isOrdered ? 0 : draw(items.length), 1)[0] ?? null;
  return (id) => (draw(2) ? update("enqueue", id, () => items.push(id)) : query("dequeue", take));
};

/**
 * Transactions of one to four steps on ten keys, which are replaced as the test goes on. With snapshots, a
 * transaction reads what was committed at its call, and fails if another has since written one of its keys.
 * @param {"append" | "w"} write @param {boolean} hasSnapshots @returns {Workload}
 */
const transactions = (write, hasSnapshots) => (draw) => {
  const store = /** @type {Map<number, number[]>} */ (new Map());
  return (id) => {
    const steps = Array.from({ length: 1 + draw(4) }, (_, step) => {
      return { key: (id >> 4) + draw(10), item: draw(2) ? id * 4 + step : null };
    });
    const snapshot = () => new Map(steps.map(({ key }) => [key, store.get(key)]));
    const atCall = snapshot();
    const apply = () => {
      const view = hasSnapshots ? atCall : snapshot();
      if (steps.some(({ key, item }) => item && view.get(key) !== store.get(key))) return null;
      const value = steps.map(({ key, item }) => {
        const items = view.get(key) ?? [];
        if (!item) return ["r", key, write === "w" ? (items.at(-1) ?? null) : items];
        for (const map of [view, store]) map.set(key, [...items, item]);
        return [write, key, item];
      });
      return { value };
    };
    return { f: "txn", value: steps.map(({ key, item }) => [item ? write : "r", key, item]), apply };
  };
};

/** By `--model`, and after a blank the `--consistency-model` of a store that is not linearizable. @type {Record<string, Workload>} */
export const WORKLOADS = {
  "cas-register": (draw) => {
    let held = /** @type {number | null} */ (null);
    return () => {
      const [kind, old, value] = [draw(4), draw(5), draw(5)];
      if (kind > 1) return query("read", () => held);
      if (kind) return update("write", value, () => (held = value));
      return update("cas", [old, value], () => held === old && (held = value));
    };
  },
  mutex: (draw) => {
    let holders = 0;
    return () => {
      const wanted = draw(2);
      return update(wanted ? "acquire" : "release", null, () => holders !== wanted && (holders = wanted));
    };
  },
  "multi-register": (draw) => {
    const held = /** @type {(number | null)[]} */ ([null, null, null]);
    return () => {
      const [key, value] = [draw(3), draw(5)];
      const read = () => held.map((found, at) => ["r", at, found]);
      const asked = held.map((_, at) => ["r", at, null]);
      return draw(2) ? update("txn", [["w", key, value]], () => (held[key] = value)) : query("txn", read, asked);
    };
  },
  "list-append": transactions("append", false),
  "list-append snapshot-isolation": transactions("append", true),
  "rw-register": transactions("w", false),
  "rw-register snapshot-isolation": transactions("w", true),
  bank: (draw) => {
    const accounts = [25, 25, 25, 25];
    return () => {
      const [from, to, amount] = [draw(4), draw(4), 1 + draw(5)];
      const move = () => accounts[from] >= amount && [(accounts[from] -= amount), (accounts[to] += amount)];
      return draw(2) ? update("transfer", { from, to, amount }, move) : query("read", () => ({ ...accounts }));
    };
  },
  counter: (draw) => {
    let sum = 0;
    return () => (draw(2) ? update("add", 1, () => sum++) : query("read", () => sum));
  },
  set: set("add"),
  "set-full": set("add"),
  broadcast: set("broadcast"),
  comments: set("write"),
  "fifo-queue": queue(true),
  "unordered-queue": queue(false),
  "unique-ids": () => (id) => query("generate", () => id),
  "long-fork": (draw) => {
    const written = new Set();
    return (id) => {
      const keys = [0, 1, 2, 3].map((offset) => (id & ~3) + offset);
      const read = () => keys.map((key) => ["r", key, written.has(key) ? 1 : null]);
      const asked = keys.map((key) => ["r", key, null]);
      return draw(2) ? update("write", [["w", id, 1]], () => written.add(id)) : query("read", read, asked);
    };
  },
  sequential: () => {
    const written = new Set();
    return (id) => {
      const read = () => [id - 1, [2, 1, 0].map((part) => (written.has(id - 1) ? `${id - 1}_${part}` : null))];
      return id % 2 ? update("write", id, () => written.add(id)) : query("read", read, id - 1);
    };
  },
};

/**
 * The events as lines of JSON.
 * @param {string} name @param {number} operations
 * @param {number} [timeouts] about so many operations end in `info`
 */
export function historyOf(name, operations, timeouts = 0, seed = 7) {
  /** Lehmer's generator. @type {Draw} */
  const draw = (bound) => Math.floor(((seed = (seed * 48271) % 0x7fffffff) / 0x7fffffff) * bound);
  const next = WORKLOADS[name](draw, operations);
  const pending = /** @type {Map<number, {call: Call, answer?: {value: unknown} | null}>} */ (new Map());
  const events = [];
  for (let called = 0; called < operations || pending.size;) {
    const process = draw(CLIENTS);
    const open = pending.get(process);
    if (!open) {
      if (called === operations) continue;
      const call = next(++called);
      pending.set(process, { call });
      events.push({ process, type: "invoke", f: call.f, value: call.value });
    } else if (open.answer === undefined) {
      open.answer = open.call.apply();
    } else {
      const type = draw(operations) < timeouts ? "info" : open.answer ? "ok" : "fail";
      events.push({ process, type, f: open.call.f, value: type === "ok" ? open.answer?.value : open.call.value });
      pending.delete(process);
    }
  }
  return events.map((event) => JSON.stringify(event)).join("\n");
}
