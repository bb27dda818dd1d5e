// The run that the programs page shows: the frame that the stage draws, at the latest event or an earlier one, and the
// control commands that can be sent to a live run.

import { Page } from "../../run/page.js";
import { prefersReducedMotion } from "../../lib/theme.js";
import { CLIENT_BASE } from "../../core/types.js";
import { figureOf } from "./figure.js";
import { Flights, row } from "./flights.js";
import { RATE } from "../../run/playback.js";
import { RecordingPlayback } from "./playback.js";
import { isClient, Recording, take } from "./recording.js";
import { resultOf, sentenceOf } from "./sentences.js";

/**
 * @typedef {import("./recording.js").Body} Body
 * @typedef {import("./recording.js").State} State
 * @typedef {import("./recording.js").Event} Event
 * @typedef {import("./figure.js").Frame} Frame
 */

/** The playback rate: milliseconds of the recording per millisecond of wall-clock time. */
const PACE = RATE / 1000;
/** The length, in characters, to which texts are shortened so that they can be read at a glance. */
const BRIEF = 26;

/** A value in a few letters. @param {unknown} value */
export const brief = (value) => {
  const text = typeof value === "string" ? value : (JSON.stringify(value) ?? "");
  return text.length > BRIEF ? `${text.slice(0, BRIEF - 1)}…` : text;
};

/**
 * A request or an answer in a few words: its kind, and its values.
 * @param {Body | null | undefined} body
 */
export function inShort(body) {
  if (!body) return "";
  const { type, msg_id: _, in_reply_to: __, ...fields } = body;
  return brief([type, ...Object.values(fields).map((value) => brief(value))].filter(Boolean).join(" "));
}

/** An answer in a few words, to stand beside its request. @param {Body | null | undefined} body */
export function outcome(body) {
  if (!body?.type?.endsWith("_ok")) return inShort(body);
  return inShort({ ...body, type: undefined }).trim() || "ok";
}

/**
 * @typedef {object} RecordingEvents
 * @property {void} replaced another recording is shown
 * @property {void} heard the command has sent events
 * @property {void} replayed a replay has reached its moment
 * @property {void} moment another moment is shown
 * @property {import("../../core/types.js").Selection} choose a node or client was chosen in the diagram
 */

/** @extends {Page<RecordingEvents>} */
export class OwnRun extends Page {
  /** @type {RecordingPlayback} */
  playback = new RecordingPlayback(this);
  recording = new Recording();
  /** @type {import("./connection.js").Connection | null} */
  connection = null;
  /**
   * The number of events before the position that is shown; null while the page follows the latest event.
   * @type {number | null}
   */
  moment = null;
  /** The state that is shown. @type {State} */
  state = this.recording.now;
  /** True while the command that runs the programs answers. */
  isLive = false;
  /** The run before the last replay. @type {Recording | null} */
  earlier = null;

  // The fields that the stage reads from its data source.
  /** @type {any} */
  selection = null;
  byHand = false;
  next = null;
  /** @type {Frame} */
  frame = /** @type {any} */ (null);
  descriptor = { title: "", period: "", operations: [], timers: [] };

  #flights = new Flights();

  get isEmpty() {
    return !this.frame;
  }

  /** The number of events before the moment that is shown. */
  get index() {
    return this.moment ?? this.recording.events.length;
  }

  /** True while the figure shows the live state of the programs, so that control commands act on what the user sees. */
  get isPresent() {
    return this.isLive && this.moment === null && !this.recording.isReplaying;
  }

  /** The number of messages that were not animated because too many came at once. */
  get skipped() {
    return this.#flights.skipped;
  }

  /** Shows a recording at its verdict if that is no pass, or else when its nodes have started. @param {Recording} recording */
  open(recording) {
    this.playback.pause();
    Object.assign(this, { recording, selection: null, connection: null, isLive: false, earlier: null });
    const { events } = recording;
    const results = events.map(resultOf);
    const verdict = results.lastIndexOf("failed") + 1 || results.lastIndexOf("undecided") + 1;
    this.seek(verdict || events.findIndex((event) => event.do !== "start" && event.why !== "ignored"));
    this.emit("replaced");
    this.emit("open", {});
    this.emit("play");
  }

  /**
   * Handles lines of events that arrive from the process that runs the programs.
   * @param {string} text whole lines
   */
  hear(text) {
    // A replay is a new recording, with a first line of its own.
    for (const part of text.split(/(?<=\n)(?=\{"trace":)/)) {
      if (this.recording.header && part.startsWith('{"trace":')) {
        Object.assign(this, { earlier: this.recording, recording: new Recording(), moment: null });
        this.playback.pause();
        this.#flights.clear();
        this.emit("replaced");
      }
      this.#read(part);
    }
  }

  /** @param {string} text whole lines of one recording */
  #read(text) {
    const isFirst = !this.recording.header;
    const events = this.recording.read(text);
    if (this.moment === null) {
      this.state = this.recording.now;
      if (events.some((event) => event.do === "replayed" || event.do === "hold")) this.follow();
      else if (!this.recording.isReplaying) for (const event of events) this.#see(event);
    }
    this.#draw();
    if (isFirst) this.emit("open", {});
    this.emit("heard");
    if (events.some((event) => event.do === "replayed")) this.emit("replayed");
  }

  // ---- seeking

  /**
   * Shows the run as it was after the first `index` events.
   * @param {number} index
   */
  seek(index) {
    const { events } = this.recording;
    this.moment = Math.max(0, Math.min(index, events.length));
    if (this.isLive && this.moment === events.length) return this.follow();
    this.state = this.recording.after(this.moment);
    this.playback.setTime(this.state.nowMs);
    this.#flights.clear();
    this.#draw();
    this.emit("moment");
  }

  /** Shows what happens as it happens. */
  follow() {
    this.moment = null;
    this.playback.pause();
    this.state = this.recording.now;
    this.#flights.clear();
    const now = performance.now();
    for (const { id, from, to } of this.state.flights.values()) this.#send(id, from, to, null, now);
    this.#draw();
    this.emit("moment");
    this.emit("play");
  }

  /** Shows the recorded events that are due by a time. @param {number} ms */
  playUntil(ms) {
    const { events } = this.recording;
    let at = this.index;
    for (; at < events.length && events[at].at <= ms; at++) {
      take(this.state, events[at]);
      this.#see(events[at]);
    }
    if (at > this.index) {
      this.moment = at;
      this.#draw();
      this.emit("moment");
    }
  }

  // ---- control commands

  /**
   * Sends a control command to the process that runs the programs, and shows the reason if it is refused.
   * @param {import("./connection.js").Order} order
   */
  async order(order) {
    const why = await this.connection?.order(order);
    if (typeof why === "string") this.toast(why || this.t("programs.gone"), "bad");
    return why === null;
  }

  /** @param {string} text a step, in the words of `--play` */
  step(text) {
    return this.order({ do: "step", text });
  }

  // ---- the picture

  /** The number by which the stage and the diagram know a node or client. @param {string} name */
  endpoint(name) {
    if (!isClient(name)) return this.recording.nodes.indexOf(name);
    return CLIENT_BASE + this.recording.clientIndex(name);
  }

  /** Always empty, because lost messages are faded out by their own animation (flights.js). */
  droppedSince() {
    return new Set();
  }

  /**
   * @param {number} id
   * @param {string} from
   * @param {string} to
   * @param {number | null} spanMs
   * @param {number} nowMs
   */
  #send(id, from, to, spanMs, nowMs) {
    this.#flights.send({ id, from: this.endpoint(from), to: this.endpoint(to) }, spanMs, nowMs);
  }

  /**
   * Starts or ends the animation of the message that an event is about.
   * @param {Event} event
   */
  #see(event) {
    if (prefersReducedMotion()) return;
    const now = performance.now();
    const { msg = 0 } = event;
    if (event.do === "say" || event.do === "copy") {
      const flight = this.state.flights.get(msg) ?? this.recording.said(msg);
      if (!flight) return;
      const pace = this.moment === null ? (this.state.pace ?? 1) : PACE;
      const span =
        event.due === undefined || (pace === 0 && event.due > event.at)
          ? null
          : (event.due - event.at) / Math.max(0.001, pace);
      // A lost message has no arrival time either, but must not be drawn as held.
      this.#send(msg, flight.from, flight.to, span ?? (this.state.holds || pace === 0 ? null : 0), now);
    } else if (event.do === "arrive" || event.do === "lost") this.#flights.end(msg, event.do === "lost", now);
  }

  /**
   * Looks up a message by its id, whether it is still in flight or has ended.
   * @param {number} id
   */
  bodyOf(id) {
    return this.state.flights.get(id) ?? this.recording.said(id);
  }

  /** @param {number} id */
  label(id) {
    const body = this.bodyOf(id)?.body;
    return { short: brief(body?.type ?? ""), period: body ? periodOf(body) : 0 };
  }

  /** Makes the frame anew, and has it drawn. */
  #draw() {
    const { recording, state } = this;
    if (!recording.header) return;
    const { nodes } = recording;
    const cards = nodes.map((name) => this.#card(name));
    const period = cards.some((card) => card.view.period > 0) ? this.t("programs.term") : "";
    this.descriptor = { ...this.descriptor, title: recording.header.workload ?? "", period };
    this.frame = /** @type {any} */ ({
      cursor: { branch: 0, index: this.index, length: recording.events.length, nowMs: state.nowMs, branches: 1 },
      nodes: cards,
      clients: [...recording.now.clients.keys()].map((name) => {
        const { open, last } = state.clients.get(name) ?? { open: null, last: null };
        return {
          name,
          contact: Math.max(0, nodes.indexOf((open ?? last)?.to ?? "")),
          open: open && { id: open.of, text: inShort(open.body), brief: inShort(open.body) },
          last: last && {
            text: inShort(last.body),
            brief: inShort(last.body),
            outcome: last.told && outcome(last.told),
          },
        };
      }),
      messages: this.#rows().rows,
      cuts: nodes.map((from) => nodes.flatMap((to, place) => (state.cuts.has(`${from} ${to}`) ? [place] : []))),
      last: {
        text: state.told ? sentenceOf(this, state.told) : "",
        touched: null,
        violated: [],
        applied: [],
        missed: [],
        sent: [],
      },
      note: null,
      checks: [],
      rules: [],
      next: null,
    });
    this.frame.figure = figureOf(this.frame);
    this.emit("refresh", { source: this, kind: "jump", former: null });
    this.changed();
  }

  /** The messages that are seen now. */
  #rows() {
    const { state } = this;
    const isStill = prefersReducedMotion() || (this.moment !== null && !this.playback.playing);
    if (!isStill) return this.#flights.rows(performance.now());
    const rows = [...state.flights.values()].flatMap(({ id, from, to, sentMs, dueMs }) => {
      const part = dueMs === null ? 0.5 : (state.nowMs - sentMs) / Math.max(1, dueMs - sentMs);
      return row({ id, from: this.endpoint(from), to: this.endpoint(to) }, Math.min(0.85, Math.max(0.3, part)), false);
    });
    return { rows: Int32Array.from(rows), moves: false };
  }

  /**
   * Advances the animation of the messages in flight.
   * @returns {boolean} whether something still moves
   */
  fly() {
    const { rows, moves } = this.#rows();
    this.frame.messages = rows;
    return moves;
  }

  /** @param {string} name */
  #card(name) {
    const { status, view, lines, said } = this.state.nodes.get(name) ?? {
      status: "down",
      view: null,
      lines: [],
      said: "",
    };
    const { role = "", term, ...rest } = view ?? {};
    const facts = Object.entries(rest).map(([fact, value]) => `${fact} ${brief(value)}`);
    const activity = view ? [String(role), ...facts].filter(Boolean).join(", ") : (lines.at(-1) ?? said);
    const shape = { leader: "double", candidate: "dashed" }[String(role)] ?? "plain";
    const period = Number.isInteger(term) ? term : 0;
    return {
      name,
      status,
      diskHeld: false,
      clockMs: 0,
      clockRate: 1000,
      timers: [],
      view: { role: String(role), shape, period, badges: [], durable: [], volatile: [], logs: [], data: [] },
      newest: null,
      activity,
    };
  }
}

/** The colour of a message is that of its term, where it names one. @param {Body} body */
const periodOf = (body) => (Number.isInteger(body.term) ? body.term : 0);
