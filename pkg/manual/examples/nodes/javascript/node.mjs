/**
 * A node of a distributed system: one JSON message a line, over standard input and output.
 *
 * It runs under Maelstrom and under `consensus-playground nodes`. Where the host offers its clock the node takes it:
 * time, timers and random numbers are then the host's, and the same seed gives the same run.
 */

import { createInterface } from "node:readline";

/** @typedef {{ type: string, [field: string]: any }} Body */
/** @typedef {{ src: string, dest: string, body: Body, time?: number }} Message */
/** @typedef {{ at: number, number: number, act: (() => void) | null }} Timer */

export class Node {
  /** Its name, such as n0. */
  id = "";
  /** @type {string[]} The names of all nodes. */
  ids = [];
  /** A random number from 0 to 1. */
  random = Math.random;

  /** @type {Map<string, (message: Message) => void>} */
  #handlers = new Map();
  /** @type {Map<number, (body: Body) => void>} By the number of the request. */
  #answers = new Map();
  /** @type {Timer[]} Those of the host's clock, the next one first. */
  #timers = [];
  #numbers = 0;
  #shown = "";
  /** @type {number | null} In milliseconds, where the clock is the host's. */
  #hostTime = null;

  /**
   * Handles messages of a kind.
   * @param {string} kind
   * @param {(message: Message) => void} handler
   */
  on(kind, handler) {
    this.#handlers.set(kind, handler);
  }

  /**
   * Sends a message.
   * @param {string} to
   * @param {Body} body
   */
  send(to, body) {
    process.stdout.write(JSON.stringify({ src: this.id, dest: to, body }) + "\n");
  }

  /**
   * Sends a request. The promise is that of the answer's body, and stays open if none comes.
   * @param {string} to
   * @param {Body} body
   * @returns {Promise<Body>}
   */
  call(to, body) {
    const number = ++this.#numbers;
    this.send(to, { ...body, msg_id: number });
    return new Promise((resolve) => this.#answers.set(number, resolve));
  }

  /**
   * Answers a request: with `type` where it is given, otherwise with its own type and `_ok`.
   * @param {Message} request
   * @param {Partial<Body>} [body]
   */
  reply(request, body = {}) {
    const { type, msg_id } = request.body;
    this.send(request.src, { type: `${type}_ok`, ...body, in_reply_to: msg_id });
  }

  /** The time in milliseconds. */
  now() {
    return this.#hostTime ?? performance.now();
  }

  /**
   * Acts after so many milliseconds, unless the timer is cancelled before.
   * @param {number} delay
   * @param {() => void} act
   * @returns {Timer}
   */
  after(delay, act) {
    const timer = { at: this.now() + delay, number: ++this.#numbers, act };
    if (this.#hostTime === null) {
      setTimeout(() => timer.act?.(), delay);
    } else {
      this.#timers.push(timer);
      this.#timers.sort((one, other) => one.at - other.at || one.number - other.number);
    }
    return timer;
  }

  /** @param {Timer | undefined} timer */
  cancel(timer) {
    if (timer) timer.act = null;
  }

  /**
   * Shows something of the node's state on the playground's stage.
   * @param {object} view
   */
  show(view) {
    const shown = JSON.stringify({ view });
    if (shown !== this.#shown) console.error(shown);
    this.#shown = shown;
  }

  /** Takes messages until there are no more. */
  run() {
    const lines = createInterface({ input: process.stdin });
    lines.on("line", (line) => this.#take(JSON.parse(line)));
    lines.on("close", () => process.exit());
  }

  /** @param {Message} message */
  #take(message) {
    const { body } = message;
    if (body.type === "init") this.#begin(message);
    this.#hostTime = message.time ?? this.#hostTime;
    const handler = this.#handlers.get(body.type);
    if (body.in_reply_to !== undefined) {
      this.#answers.get(body.in_reply_to)?.(body);
      this.#answers.delete(body.in_reply_to);
    } else if (handler) {
      handler(message);
    } else if (body.type !== "init" && body.type !== "wake") {
      this.reply(message, { type: "error", code: 10, text: `${body.type} is not supported` });
    }
    if (this.#hostTime !== null) setImmediate(() => this.#endTurn());
  }

  /** @param {Message} message */
  #begin(message) {
    const { node_id, node_ids, clock } = message.body;
    [this.id, this.ids] = [node_id, node_ids];
    if (clock) {
      this.#hostTime = clock.now;
      this.random = seeded(clock.seed);
    }
    // Numbers begin at the time, so that an answer to a request from before a crash fits no new one.
    this.#numbers += Math.floor((clock?.now ?? Date.now()) * 1000);
    this.reply(message, clock ? { clock: true } : {});
  }

  /** The host lets nothing happen until a node has said when it wants to be woken. */
  #endTurn() {
    while (this.#timers[0] && (!this.#timers[0].act || this.#timers[0].at <= this.now())) {
      const act = this.#timers.shift()?.act;
      if (act) {
        act();
        // Code behind a promise goes on before the next timer.
        setImmediate(() => this.#endTurn());
        return;
      }
    }
    this.send("clock", { type: "wake", at: this.#timers[0]?.at ?? null });
  }
}

/**
 * Random numbers that a seed gives again (mulberry32).
 * @param {number} seed
 */
function seeded(seed) {
  return () => {
    seed = (seed + 0x6d2b79f5) | 0;
    let bits = Math.imul(seed ^ (seed >>> 15), 1 | seed);
    bits = (bits + Math.imul(bits ^ (bits >>> 7), 61 | bits)) ^ bits;
    return ((bits ^ (bits >>> 14)) >>> 0) / 2 ** 32;
  };
}
