// A run of the user's own programs, recorded or streamed live, with one event per line (docs/programs.md). It can give
// the state after any event, so that the user can look back while the programs keep running.

/**
 * @typedef {{type?: string, [field: string]: any}} Body the content of a message
 * @typedef {{trace: number, workload?: string, nodes: string[], seed?: number, clients?: number,
 *   requests?: string[][], source?: string, untimed?: boolean}} Header
 * @typedef {{at: number, do: string, node?: string, src?: string, to?: string, msg?: number, of?: number, by?: number,
 *   due?: number, times?: number, sides?: [string[], string[]], body?: Body, why?: string, text?: string,
 *   phrase?: {key: string, values: Record<string, string>}, was?: Body, holds?: boolean}} Event
 * @typedef {{id: number, from: string, to: string, body: Body, sentMs: number, dueMs: number | null}} Flight
 * @typedef {{status: "up"|"down"|"paused", view: Body | null, lines: string[], why: string | null, said: string}} NodeNow
 * @typedef {{open: {of: number, body: Body, to: string} | null,
 *   last: {body: Body, to: string, told: Body | null} | null}} ClientNow
 * @typedef {{nowMs: number, nodes: Map<string, NodeNow>, clients: Map<string, ClientNow>,
 *   flights: Map<number, Flight>, cuts: Set<string>, holds: boolean, pace: number | null, told: Event | null,
 *   verdict: Event[]}} State `cuts` holds two names with a blank between them
 */

/** The version that this page reads. */
const VERSION = 1;
/** The number of events between snapshots of the state. Other states are rebuilt from the preceding snapshot. */
const KEPT_EVERY = 1000;
/** The number of most recent lines that are kept of a node's log. */
const LINES_MAX = 40;

/** The error for a line that is not a valid event. It holds the line's number and its beginning. */
export class WrongLine extends Error {
  /** @param {number} line @param {string} found */
  constructor(line, found) {
    super(`${line}: ${found}`);
    this.line = line;
    this.found = found;
  }
}

/**
 * Reads JSON. Integers beyond 2^53, such as ids, keep their digits when they are written again, where the browser can.
 * @param {string} text
 */
export function parseExactly(text) {
  const { rawJSON } = /** @type {{rawJSON?: (text: string) => unknown}} */ (JSON);
  if (!rawJSON || !/\d{16}/.test(text)) return JSON.parse(text);
  /** @type {(key: string, value: unknown, context?: {source: string}) => unknown} */
  const exact = (_, value, context) =>
    context && Number.isInteger(value) && !Number.isSafeInteger(value) ? rawJSON(context.source) : value;
  return JSON.parse(text, exact);
}

/**
 * If a recording was cut off in the middle of a line, replaces that line by an undecided verdict, as the command
 * `trace` does.
 * @param {string} text
 */
export function withWholeLines(text) {
  const end = text.lastIndexOf("\n") + 1;
  if (end === 0 || text[end] !== "{") return text;
  try {
    JSON.parse(text.slice(end));
    return text;
  } catch {
    const whole = text.slice(0, end);
    const line = String(whole.split("\n").length);
    const at = Number(/^\{"at":([\d.]+)/.exec(whole.slice(whole.lastIndexOf("\n", end - 2) + 1))?.[1] ?? 0);
    const words = `the file is cut off in line ${line}; the lines before it are shown.`;
    return `${whole}${JSON.stringify({ at, do: "verdict", text: words, phrase: { key: "cut-off", values: { line } } })}\n`;
  }
}

/** @param {string} name */
export const isClient = (name) => /^c\d+$/.test(name);

/**
 * True if a name is one that the host process itself sends messages under: `clock`, or its client for each node (c0,
 * then c1001 and up).
 */
export const isOfHost = (name = "") => /^(clock|c0|c10(?!00)\d\d)$/.test(name);

/** @returns {State} */
const beginning = () => ({
  nowMs: 0,
  nodes: new Map(),
  clients: new Map(),
  flights: new Map(),
  cuts: new Set(),
  holds: false,
  pace: null,
  told: null,
  verdict: [],
});

/** @param {State} state @returns {State} */
const copied = (state) => ({
  ...state,
  nodes: new Map([...state.nodes].map(([name, node]) => [name, { ...node, lines: [...node.lines] }])),
  clients: new Map([...state.clients].map(([name, client]) => [name, { ...client }])),
  flights: new Map([...state.flights].map(([id, flight]) => [id, { ...flight }])),
  cuts: new Set(state.cuts),
  verdict: [...state.verdict],
});

/** @param {State} state @param {string | undefined} name @returns {NodeNow} */
function nodeOf(state, name = "?") {
  let node = state.nodes.get(name);
  if (!node) state.nodes.set(name, (node = { status: "down", view: null, lines: [], why: null, said: "" }));
  return node;
}

/** @param {State} state @param {string | undefined} name @returns {ClientNow} */
function clientOf(state, name = "?") {
  let client = state.clients.get(name);
  if (!client) state.clients.set(name, (client = { open: null, last: null }));
  return client;
}

/** @param {State} state @param {Event} event */
const tell = (state, event) => void (state.told = event);

/** The change that each event makes to a state. @type {Record<string, (state: State, event: Event) => void>} */
const DOES = {
  start: (state, { node }) => Object.assign(nodeOf(state, node), { status: "up", why: null, view: null }),
  say(state, { node = "?", to = "?", msg = 0, body = {}, at, due }) {
    if (isOfHost(node) || isOfHost(to)) return;
    state.flights.set(msg, { id: msg, from: node, to, body, sentMs: at, dueMs: due ?? null });
    if (!isClient(node)) nodeOf(state, node).said = `${body.type ?? "?"} → ${to}`;
  },
  arrive: (state, { msg = 0 }) => void state.flights.delete(msg),
  lost: (state, { msg = 0 }) => void state.flights.delete(msg),
  copy(state, { msg = 0, of = 0, at }) {
    const first = state.flights.get(of);
    if (first) state.flights.set(msg, { ...first, id: msg, sentMs: at });
  },
  delay(state, { msg = 0, by = 0 }) {
    const flight = state.flights.get(msg);
    if (flight?.dueMs) flight.dueMs += by;
  },
  edit(state, { msg = 0, body = {} }) {
    const flight = state.flights.get(msg);
    if (flight) flight.body = body;
  },
  call(state, { node, to = "?", of = 0, body = {} }) {
    if (!isOfHost(node)) clientOf(state, node).open = { of, body, to };
  },
  return(state, { node, of, body }) {
    if (isOfHost(node)) return;
    const client = clientOf(state, node);
    const { open } = client;
    if (!open || open.of !== of) return;
    client.last = { body: open.body, to: open.to, told: body ?? null };
    client.open = null;
  },
  cut(state, { sides }) {
    for (const from of sides?.[0] ?? []) for (const to of sides?.[1] ?? []) state.cuts.add(`${from} ${to}`);
  },
  heal(state, { sides }) {
    if (!sides) state.cuts.clear();
    for (const from of sides?.[0] ?? []) for (const to of sides?.[1] ?? []) state.cuts.delete(`${from} ${to}`);
  },
  crash: (state, { node }) => void (nodeOf(state, node).status = "down"),
  exit: (state, { node, why }) => Object.assign(nodeOf(state, node), { status: "down", why: why ?? null }),
  pause: (state, { node }) => void (nodeOf(state, node).status = "paused"),
  resume: (state, { node }) => void (nodeOf(state, node).status = "up"),
  log(state, { node, text = "" }) {
    const { lines } = nodeOf(state, node);
    lines.push(text);
    if (lines.length > LINES_MAX) lines.shift();
  },
  view: (state, { node, body }) => void (nodeOf(state, node).view = body ?? null),
  remark(state, event) {
    const { node, text = "", why } = event;
    if (why === "ignored") return;
    state.told = event;
    if (node && nodeOf(state, node).status === "down") nodeOf(state, node).why = text;
  },
  step: (state, event) => tell(state, { ...event, text: event.text?.replace(/^at \d+ /, "") }),
  "lose-disk": () => {},
  differs: () => {},
  late: tell,
  replay: tell,
  replayed: tell,
  hold(state) {
    state.holds = true;
    for (const flight of state.flights.values())
      if (!isClient(flight.from) && !isClient(flight.to)) flight.dueMs = null;
  },
  release: (state) => void (state.holds = false),
  pace: (state, { times }) => void (state.pace = times ?? null),
  verdict: (state, event) => void state.verdict.push(event),
};

/**
 * Applies an event to a state.
 * @param {State} state
 * @param {Event} event
 */
export function take(state, event) {
  state.nowMs = event.at;
  DOES[event.do]?.(state, event);
}

export class Recording {
  /** @type {Header | null} */
  header = null;
  /** @type {Event[]} */
  events = [];
  /**
   * The names of the nodes in display order, followed by those of services in the order of their first use.
   * @type {string[]}
   */
  nodes = [];
  /** The messages, by their numbers: where each was sent and where it ended. @type {Map<number, {sent: number, ended: number}>} */
  lifetimes = new Map();
  #now = beginning();
  /** @type {State[]} */
  #kept = [beginning()];
  #lines = 0;
  /**
   * The recording's text as it was received. Serialising the events again would lose digits of large numbers.
   * @type {string[]}
   */
  #texts = [];
  /** The steps that were played, as a file for `--play`. */
  steps = "";
  /** The moments at which a replay differs from the earlier run. @type {number[]} */
  differences = [];
  /**
   * The notices about input that was ignored when the recording was converted from another format.
   * @type {Event[]}
   */
  omissions = [];
  /** The number of events of a kind that this version does not know. */
  unknown = 0;
  /** True while a replay has not yet reached its target position. */
  isReplaying = false;

  /** The state after all events. */
  get now() {
    return this.#now;
  }

  /**
   * Takes lines of a recording, the first of which is its header.
   * @param {string} text whole lines
   * @returns {Event[]} those that are new
   */
  read(text) {
    const first = this.events.length;
    this.#texts.push(text);
    const lines = text.split(/\r\n|\r|\n/);
    if (lines.at(-1) === "") lines.pop();
    for (const line of lines) {
      this.#lines++;
      if (line.trim() === "") continue;
      /** @type {any} */
      let found = null;
      try {
        found = parseExactly(line.replace(/^\uFEFF/, ""));
      } catch {
        // An invalid line is reported below.
      }
      if (!this.header) {
        const isHeader = found?.trace === VERSION && Array.isArray(found.nodes);
        if (!isHeader) throw new WrongLine(this.#lines, line.slice(0, 80));
        this.header = found;
        this.nodes = [...found.nodes];
        for (const name of this.nodes) for (const state of [this.#now, this.#kept[0]]) nodeOf(state, name);
        for (let client = 1; client <= Math.min(found.clients ?? 0, CLIENTS_MAX); client++)
          for (const state of [this.#now, this.#kept[0]]) clientOf(state, `c${client}`);
        continue;
      }
      if (typeof found?.at !== "number" || typeof found.do !== "string")
        throw new WrongLine(this.#lines, line.slice(0, 80));
      this.#add(found);
    }
    return this.events.slice(first);
  }

  /** @param {Event} event */
  #add(event) {
    const index = this.events.push(event);
    for (const name of event.do === "say" ? [event.node, event.to] : []) {
      if (name && !isClient(name) && !isOfHost(name) && !this.nodes.includes(name)) {
        this.nodes.push(name);
        // A service is there from the beginning, and never fails.
        for (const state of [this.#now, ...this.#kept]) nodeOf(state, name).status = "up";
      }
    }
    if (event.msg !== undefined) {
      if (event.do === "say" || event.do === "copy") this.lifetimes.set(event.msg, { sent: index, ended: Infinity });
      const lifetime = this.lifetimes.get(event.msg);
      if (lifetime && (event.do === "arrive" || event.do === "lost")) lifetime.ended = index;
    }
    if (event.do === "remark" && event.why === "ignored") this.omissions.push(event);
    if (!Object.hasOwn(DOES, event.do)) this.unknown++;
    if (event.do === "step") this.steps += `${event.text}\n`;
    if (event.do === "differs") this.differences.push(index);
    if (event.do === "replay" || event.do === "replayed") this.isReplaying = event.do === "replay";
    take(this.#now, event);
    if (index % KEPT_EVERY === 0) this.#kept.push(copied(this.#now));
  }

  /**
   * The state after the first `index` events.
   * @param {number} index
   */
  after(index) {
    const place = Math.floor(index / KEPT_EVERY);
    const state = copied(this.#kept[place]);
    for (let at = place * KEPT_EVERY; at < index; at++) take(state, this.events[at]);
    return state;
  }

  /** @param {string} name */
  clientIndex(name) {
    return [...this.#now.clients.keys()].indexOf(name);
  }

  /** The content of a message that may have ended. @param {number} id @returns {{from: string, to: string, body: Body} | null} */
  said(id) {
    const lifetime = this.lifetimes.get(id);
    const event = lifetime && this.events[lifetime.sent - 1];
    if (!event) return null;
    if (event.do === "copy") return this.said(event.of ?? 0);
    const { node = "?", to = "?", body = {} } = event;
    return isOfHost(node) || isOfHost(to) ? null : { from: node, to, body };
  }

  /** The recording, as a file. */
  get text() {
    return this.#texts.join("");
  }
}

/** The maximum number of clients that are drawn before they have sent a request. */
const CLIENTS_MAX = 6;
