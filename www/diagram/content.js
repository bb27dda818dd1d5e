// Reads the contents of a range of steps from a run's records.

import { A, B, CODE, Code, MESSAGE, SENT, VIOLATED } from "../core/action-rows.js";
import { MESSAGE as FLYING, MESSAGE_STRIDE } from "../core/types.js";
import { ActionCache } from "../core/action-cache.js";
import { ICON_PATHS } from "../lib/dom.js";

Object.assign(ICON_PATHS, { hourglass: "M4 2.5h8l-8 11h8z" });

/**
 * @import { Content, Interval, Message, Operation } from "../drawing/layouts/diagram/types.js"
 * @import { DiagramSource } from "./types.js"
 * @import { Fault } from "../core/action-cache.js"
 * @typedef {{first: number, last: number}} Steps
 */

/** By kind of action: the icon, and the columns of the row that name its lanes. @type {Record<number, [string, ...number[]]>} */
const ICONS = {
  [Code.DUPLICATE]: ["copy", A, B],
  [Code.DELAY]: ["hourglass", A, B],
  [Code.LOSE_DISK]: ["disk", A],
  [Code.HOLD_DISK]: ["disk", A],
  [Code.SYNC_DISK]: ["disk", A],
  [Code.CLOCK_RATE]: ["clock", A],
  [Code.CLOCK_JUMP]: ["clock", A],
  [Code.COMMAND]: ["step-forward", A],
  [Code.PLAIN_COMMAND]: ["step-forward", A],
  [Code.NODE_ACTION]: ["step-forward", A],
  [Code.CORRUPT]: ["mask", A],
  [Code.RETRY]: ["restart", A],
  // At this size the icon "cut" looks like a plus, so two bars stand for the gap in a link.
  [Code.CUT]: ["pause"],
  [Code.PARTITION]: ["pause"],
  [Code.HEAL]: ["plus"],
  [Code.HEAL_ALL]: ["plus"],
  [Code.FAIL_SITE]: ["cross"],
  [Code.RECOVER_SITE]: ["restart"],
  [Code.SET_RULE]: ["rule"],
  [Code.SET_RULE_AT]: ["rule"],
};
const STATUS_CRASHED = 2;
/** While a run grows, a query about the whole run is repeated only after this many times the last query's duration. */
const COST_FACTOR = 20;

export class ContentReader {
  /** @type {{operations: Operation[], notes: import("../core/types.js").Note[], cut: number[]}} */
  #whole = { operations: [], notes: [], cut: [] };
  #cached = { key: "", length: 0, untilMs: 0 };

  /** @param {import("../run/page.js").Page} page @param {DiagramSource} source */
  constructor(page, source) {
    this.page = page;
    this.source = source;
    this.rows = new ActionCache(source.records());
  }

  /** The cursor, with the run cut off where a lesson's reader has yet to guess the outcome. */
  get cursor() {
    const { cursor } = this.source.run.frame;
    return { ...cursor, length: Math.min(cursor.length, this.source.revealedUntil?.() ?? Infinity) };
  }

  /** @returns {import("../drawing/layouts/diagram/viewport.js").Timing} */
  get timing() {
    const { branch, length } = this.cursor;
    return { length, isManual: this.source.run.byHand, msOf: (step) => this.rows.atMs(branch, step - 1, length) };
  }

  /**
   * Reads what the diagram shows for a range of steps. The result's `marks` cover the whole branch. If the result is
   * incomplete, the caller should read again.
   * @param {Steps} steps
   */
  read(steps) {
    const { page, source, cursor } = this;
    const isFresh = this.#refreshWhole();
    const { operations, cut } = this.#whole;
    const scan = this.rows.eventful(cursor.branch, cursor.length);
    const notes = (source.revealedUntil?.() ?? Infinity) === Infinity ? this.#whole.notes : [];
    const isInRange = (/** @type {number} */ step) => step >= steps.first && step <= steps.last;
    const stepsAfter = (/** @type {number[]} */ actions) =>
      actions.filter((it) => it < cursor.length).map((it) => it + 1);
    const marks = {
      faults: stepsAfter(scan.faults.map(({ index }) => index)),
      violations: stepsAfter(scan.violations),
      notes: notes.map(({ index }) => index),
    };
    /** @type {Content} */
    const content = {
      ...this.#actions(steps),
      stamps: source.stamps?.().filter(({ step }) => isInRange(step)) ?? [],
      partitions: partitionsOf(scan.faults, steps),
      bars: barsOf(operations, steps, cursor.length),
      operations,
      snapshot: cut.flatMap((step, node) => (step > 0 && step <= cursor.length ? { step, node } : [])),
      notes: notes.flatMap((note) => (isInRange(note.index) ? { step: note.index, text: page.words(note) } : [])),
      violations: marks.violations.filter(isInRange).map((step) => this.#violation(step)),
    };
    if (isInRange(cursor.index)) addMessagesInFlight(content.messages, source.run.frame);
    return { content, marks, isComplete: isFresh && scan.complete };
  }

  /** The message that is delivered or lost at a step, if any. @param {number} step */
  messageAt(step) {
    const { branch, length } = this.cursor;
    /** @type {Message | undefined} */
    let message;
    this.rows.each(branch, step - 1, step, length, (...row) => (message = messageOf(...row)));
    return message;
  }

  /** @returns {boolean} false if the cached data is outdated */
  #refreshWhole() {
    const { source } = this;
    const { branch, length } = source.run.frame.cursor;
    const key = `${branch} ${this.page.language} ${source.run.hasSource}`;
    const isSameLength = length === this.#cached.length;
    const startMs = performance.now();
    if (key === this.#cached.key && (isSameLength || startMs < this.#cached.untilMs)) return isSameLength;
    const records = source.records();
    this.#whole = { operations: records.operations(branch), notes: records.notes(), cut: source.snapshotCut?.() ?? [] };
    this.#cached = { key, length, untilMs: startMs + (performance.now() - startMs) * COST_FACTOR };
    return true;
  }

  /** @param {Steps} steps */
  #actions({ first, last }) {
    const { source, cursor } = this;
    /** @type {Pick<Content, "messages" | "timers" | "icons" | "outages">} */
    const found = { messages: [], timers: [], icons: [], outages: [] };
    for (const [node, status] of source.records().statuses(cursor.branch, first).entries()) {
      if (status) found.outages.push({ from: first, to: last, node, isCrash: status === STATUS_CRASHED });
    }
    this.rows.each(cursor.branch, first, last, cursor.length, (data, offset, action) => {
      const [code, node, step] = [data[offset + CODE], data[offset + A], action + 1];
      const message = messageOf(data, offset, action);
      if (message) found.messages.push(message);
      else if (code === Code.FIRE) {
        found.timers.push({ step, node, text: source.run.descriptor.timers[data[offset + B]]?.name ?? "" });
      } else if (code >= Code.CRASH && code <= Code.RESUME) {
        const former = found.outages.findLast((outage) => outage.node === node);
        if (former) former.to = Math.min(former.to, step);
        const isCrash = code === Code.CRASH;
        if (isCrash || code === Code.PAUSE) found.outages.push({ from: step, to: last, node, isCrash });
      } else if (code in ICONS) {
        const [name, ...columns] = ICONS[code];
        const endpoints = columns.map((column) => data[offset + column]);
        if (endpoints.every((it) => it >= 0)) found.icons.push({ step, name, endpoints });
      }
    });
    return found;
  }

  /** @param {number} step */
  #violation(step) {
    const { page, source, cursor } = this;
    const { checks } = source.run.frame;
    const broken = checks.filter(({ violated }) => violated?.index === step);
    const ids = broken.map(({ id }) => id);
    // For a step ahead of the cursor, only the first violated invariant is known.
    if (ids.length === 0) {
      this.rows.each(cursor.branch, step - 1, step, cursor.length, (data, offset) => {
        ids.push(checks[data[offset + VIOLATED]]?.id ?? "");
      });
    }
    const [title, names] = [page.t("timeline.violated"), source.named?.(ids)];
    const texts = names ? [title + page.t("page.colon") + names, title] : [title];
    return { step, texts, reason: page.withNames(broken.map(({ violated }) => violated?.why).join(" ")) };
  }
}

/** @type {(data: Int32Array, offset: number, action: number) => Message | undefined} */
function messageOf(data, offset, action) {
  const isLost = data[offset + CODE] === Code.DROP;
  if (!isLost && data[offset + CODE] !== Code.DELIVER) return undefined;
  const [from, to, sent] = [data[offset + A], data[offset + B], data[offset + SENT]];
  return { id: data[offset + MESSAGE], from, to, sent, action, isLost, progress: isLost ? 0.5 : 1 };
}

/** Adds the frame's messages that do not end within the range. @param {Message[]} messages @param {import("../core/types.js").Frame} frame */
function addMessagesInFlight(messages, { messages: data, cursor }) {
  const ended = new Set(messages.map(({ id }) => id));
  for (let offset = 0; offset < data.length; offset += MESSAGE_STRIDE) {
    const [id, sentMs, dueMs] = [data[offset + FLYING.id], data[offset + FLYING.sentMs], data[offset + FLYING.dueMs]];
    if (ended.has(id)) continue;
    const [from, to, sent] = [data[offset + FLYING.from], data[offset + FLYING.to], data[offset + FLYING.sentIndex]];
    const progress = dueMs > sentMs ? (cursor.nowMs - sentMs) / (dueMs - sentMs) : 0.5;
    messages.push({ id, from, to, sent, action: -1, isLost: false, progress });
  }
}

/** The intervals in which any link is cut. @param {Fault[]} faults @param {Steps} steps */
function partitionsOf(faults, { first, last }) {
  /** @type {Interval[]} */
  const all = [];
  let wasCut = false;
  for (const { index, code, cut } of faults) {
    if (code < Code.CUT || code > Code.HEAL_ALL || index >= last || cut === wasCut) continue;
    if (cut) all.push({ from: index + 1, to: last });
    else all[all.length - 1].to = index + 1;
    wasCut = cut;
  }
  return all.filter(({ to }) => to >= first);
}

/** @param {Operation[]} operations @param {Steps} steps @param {number} length */
function barsOf(operations, { first, last }, length) {
  /** @type {Content["bars"]} */
  const bars = [];
  operations.forEach(({ client, text, outcome, callIndex, returnIndex, gaveUpIndex }, index) => {
    const end = returnIndex ?? gaveUpIndex ?? Infinity;
    if (callIndex > last || end < first) return;
    const state = end > length ? "open" : returnIndex === null ? "abandoned" : "answered";
    const texts = state === "answered" ? [`${text} → ${outcome}`, text] : [text];
    bars.push({ index, client, from: callIndex, to: Math.min(end, last), state, texts });
  });
  return bars;
}
