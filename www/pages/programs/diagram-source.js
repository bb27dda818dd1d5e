// A recording as the space-time diagram reads it. Logs and remarks take no step there.

import { Code, FLAG_CUT } from "../../core/action-rows.js";
import { isClient, isOfHost } from "./recording.js";
import { inShort, outcome } from "./run.js";

/** @typedef {import("./recording.js").Event} Event */
/** @typedef {import("./recording.js").Recording} Recording */
/** @typedef {import("../../diagram/types.js").DiagramSource} DiagramSource */

/** The events that are steps of the diagram, as kinds of action. @type {Record<string, number>} */
const CODES = {
  say: Code.WAIT,
  copy: Code.WAIT,
  arrive: Code.DELIVER,
  lost: Code.DROP,
  call: Code.INVOKE,
  return: Code.WAIT,
  crash: Code.CRASH,
  exit: Code.CRASH,
  start: Code.RESTART,
  pause: Code.PAUSE,
  resume: Code.RESUME,
  cut: Code.CUT,
  heal: Code.HEAL,
};
/** A node's status after an event, as the diagram numbers it. @type {Record<string, number>} */
const STATUSES = { start: 0, resume: 0, pause: 1, crash: 2, exit: 2 };

/** The steps of one recording, read as it grows. */
class Steps {
  /** The index of each step's event. @type {number[]} */
  events = [];
  /** The steps that change a node's status. @type {number[]} */
  #faults = [];
  /** The steps after which some link is cut. @type {Set<number>} */
  #cuts = new Set();
  /** @type {Map<string, ReturnType<import("../../core/types.js").Playground["operations"]>[number]>} */
  #operations = new Map();
  #read = 0;

  /** @param {import("./run.js").OwnRun} run @param {Recording} recording */
  constructor(run, recording) {
    this.run = run;
    this.recording = recording;
  }

  update() {
    const { recording } = this;
    for (; this.#read < recording.events.length; this.#read++) {
      const event = recording.events[this.#read];
      const { node = "", body, at } = event;
      const isHidden = event.msg === undefined ? isOfHost(node) : !recording.said(event.msg);
      if (!(event.do in CODES) || isHidden) continue;
      const step = this.events.push(this.#read) - 1;
      if (event.do in STATUSES) this.#faults.push(step);
      const isNetwork = event.do === "cut" || event.do === "heal";
      if (isNetwork && recording.after(this.#read + 1).cuts.size > 0) this.#cuts.add(step);
      const key = `${node} ${event.of}`;
      const open = this.#operations.get(key);
      if (event.do === "call" && isClient(node)) {
        const call = { client: recording.clientIndex(node), text: inShort(body), callIndex: step + 1, callMs: at };
        this.#operations.set(key, /** @type {any} */ ({ ...call, returnIndex: null, gaveUpIndex: null }));
      } else if (event.do === "return" && open)
        Object.assign(open, body ? { returnIndex: step + 1, outcome: outcome(body) } : { gaveUpIndex: step + 1 });
    }
    return this;
  }

  /**
   * The number of diagram steps among the first `count` events.
   * @param {number} count of events
   */
  within(count) {
    let [low, high] = [0, this.events.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.events[middle] < count) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** The step after which a message was under way. @param {number} message */
  sent(message) {
    return this.within(this.recording.lifetimes.get(message)?.sent ?? 0);
  }

  /** @param {number} step */
  #event(step) {
    return this.recording.events[this.events[step]];
  }

  /** @param {number} _branch @param {number} from @param {number} to */
  diagram(_branch, from, to) {
    const rows = [];
    for (let step = from; step < to; step++) {
      const { at, do: what, node = "", msg = -1 } = this.#event(step);
      const message = this.run.bodyOf(msg);
      const [a, b] = [message?.from ?? node, message?.to ?? ""].map((name) => this.run.endpoint(name));
      rows.push(at, CODES[what], a, b, 0, msg, this.sent(msg), this.#cuts.has(step) ? FLAG_CUT : 0, -1);
    }
    return Int32Array.from(rows);
  }

  /** @param {number} _branch @param {number} index */
  statuses(_branch, index) {
    const statuses = new Uint8Array(this.recording.nodes.length);
    for (const step of this.#faults) {
      const { node = "", do: what } = this.#event(step);
      if (step < index) statuses[this.run.endpoint(node)] = STATUSES[what];
    }
    return statuses;
  }

  operations() {
    return [...this.#operations.values()];
  }

  notes() {
    return [];
  }

  branches() {
    return [/** @type {any} */ ({ id: 0, parent: null, at: 0, length: this.events.length })];
  }

  /** An event in the recording's own notation. @param {number} _branch @param {number} step */
  describe(_branch, step) {
    const { do: what, node, msg = -1, sides, body } = this.#event(step);
    const message = this.run.bodyOf(msg);
    const subject = message
      ? `${message.from} → ${message.to}`
      : (node ?? sides?.map((side) => side.join(" ")).join(" → "));
    return [what, subject, inShort(message?.body ?? body)].filter(Boolean).join(" ");
  }
}

/** @type {WeakMap<Recording, Steps>} */
const known = new WeakMap();

/**
 * The diagram steps of a recording's events so far. While a long file is read, this is called after each chunk, so that
 * opening the recording afterwards is quick.
 * @param {import("./run.js").OwnRun} run
 * @param {Recording} recording
 */
export function stepsOf(run, recording) {
  const steps = known.get(recording) ?? new Steps(run, recording);
  known.set(recording, steps);
  return steps.update();
}

/**
 * @param {import("./run.js").OwnRun} run
 * @returns {DiagramSource}
 */
export function diagramSource(run) {
  const records = () => stepsOf(run, run.recording);
  /** The stage's frame, and the same with the diagram's steps. */
  let [stageFrame, frame] = [run.frame, run.frame];
  const seek = (/** @type {number} */ _branch, /** @type {number} */ index) => {
    const { events } = records();
    run.seek(index >= events.length ? Infinity : (events[index - 1] ?? -1) + 1);
  };
  return {
    run: {
      get frame() {
        if (stageFrame === run.frame) return frame;
        stageFrame = run.frame;
        const steps = records();
        const cursor = { ...stageFrame.cursor, index: steps.within(run.index), length: steps.events.length };
        const messages = [...run.state.flights.values()].flatMap(({ id, from, to, sentMs, dueMs }) => {
          return [id, run.endpoint(from), run.endpoint(to), 0, sentMs, dueMs ?? sentMs, 0, 0, steps.sent(id)];
        });
        return (frame = { ...stageFrame, cursor, messages: Int32Array.from(messages) });
      },
      get descriptor() {
        return run.descriptor;
      },
      get selection() {
        return run.selection;
      },
      byHand: false,
    },
    records,
    nowMs: () => run.state.nowMs,
    label({ id }) {
      const { type = "", ...fields } = run.bodyOf(id)?.body ?? {};
      const named = Object.entries(fields).map(([name, value]) => ({ name, value: inShort({ value }) }));
      return /** @type {any} */ ({ ...run.label(id), kind: type, fields: named });
    },
    select: (selection) => run.emit("choose", selection),
    seek,
    step: (direction) => seek(0, Math.max(0, records().within(run.index) + direction)),
  };
}
