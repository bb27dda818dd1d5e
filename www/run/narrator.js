// Chooses the step that the caption describes, and paces playback so that captions can be read.
//
// A paused run shows the sentence that describes its current step. A playing run keeps showing the sentence of the last
// significant step. Playback waits at the first sentence of each pattern (sentences that differ only in numbers and
// names), such as the first vote of an election, and does not wait at the repetitions. After a user's move whose
// outcome the core can predict, playback waits only at a few steps that lead to that outcome. Once the run is steady or
// stuck, a summary of its situation becomes the headline and stays there. It never moves to the line below.

import { clamp, range } from "../drawing/geometry.js";
import { markChanges } from "../drawing/changes.js";
import { authorText, readingMs } from "./notes.js";
import { RATE } from "./playback.js";
import { questionOf } from "./question.js";
import { withRuleNames } from "./rule-names.js";
import { SituationWatch } from "./situation.js";
import { joinSentences, noteHeading, sentenceCaption } from "./step-caption.js";
import "./sentences.js";

/**
 * @import { Context } from "../drawing/layouts/context.js"
 * @import { CaptionContent } from "./caption.js"
 */

/** The longest waits at a sentence. The user can go on reading while the next message is in flight. */
const WAIT_MS = { first: 1600, repeated: 1000 };
/** The longest time for which a held sentence keeps a later significant sentence from being shown. */
const HOLD_MS = 3500;
/**
 * How long a step's sentence stays in the headline before the situation replaces it. A `busy` run still has significant
 * steps, so it waits longer for the next one; a `settled` run has none.
 */
const SITUATION_MS = { settled: 2000, busy: 6000 };
/**
 * The parameters of the speed-up during routine steps. While no significant step happens, it grows by 1 every `rampMs`.
 */
const HURRY = { rampMs: 500, usual: 2, afterMove: 10, afterMoveMs: 10_000, untilSteady: 6, untilSteadyMs: 40_000 };
/** The outcome of a move is shown within `ms`. Each sentence on the way takes at least `stopMs`. */
const OUTCOME = { ms: 8400, stopMs: 2100 };
/** Larger clusters have too many steps to examine each while playing. */
const PACED_NODES_MAX = 9;
const STEPS_PER_FRAME_MAX = 8;
/**
 * A user's move may consist of several steps. This is the most steps before the last one that the caption describes.
 */
const EARLIER_STEPS_MAX = 2;

export class Narrator {
  /** Wall time spent playing. */
  #clockMs = 0;
  /** The step that a playing run describes, and the id of its changed cell. @type {{index: number, sinceMs: number, cell?: string}} */
  #held = { index: 0, sinceMs: 0 };
  /** The steps up to this index have been examined. */
  #examined = 0;
  /** The latest significant step, and the time at which playback left it. */
  #significant = { index: 0, leftMs: 0 };
  /** The patterns at which playback has waited since the user's last move. @type {Set<string>} */
  #patterns = new Set();
  /** The user's last move led from step `from` to step `to`. @type {{from: number, to: number, atMs: number} | null} */
  #move = null;
  /** The steps that are still to be shown up to the move's outcome. @type {[index: number, ms: number][]} */
  #stops = [];
  /** The time on `#clockMs` at which playback should reach the next stop. */
  #arrivalMs = 0;
  /** Sentences are costly, and the caption is read several times per frame. @type {Map<number, CaptionContent>} */
  #cache = new Map();
  /** False in an embed that can only be watched. */
  #isInteractive = true;
  #hasMoves = false;
  /** True while a goal's solution is shown, which hides the moves. */
  #isPreview = false;
  #situation;
  /** True since playback has put the situation into the headline. */
  #tellsSituation = false;
  /** The figure's verdict, and the frame that it was laid out for. @type {Pick<Context, "verdict"> & {frame?: object}} */
  #figure = {};

  /** @param {import("./run-page.js").RunPage} page */
  constructor(page) {
    this.page = page;
    this.#situation = new SituationWatch(page, () => this.#hasMoves);
    page.on("refresh", ({ kind, former }) => kind === "play" || this.#restart(kind, former?.cursor.index ?? 0));
    page.on("open", ({ isSame, isPreview = false }) => isSame || (this.#isPreview = isPreview));
    page.on("play", () => page.playback.playing || page.isEmpty || this.#holdPresent());
    page.on("language", () => this.#cache.clear());
    page.on("layout", (context) => {
      const { verdict, frame } = context;
      const isNews = verdict && (verdict.text !== this.#figure.verdict?.text || frame !== this.#figure.frame);
      this.#figure = { verdict, frame };
      if (isNews || this.#isInteractive !== Boolean(context.isInteractive)) page.changed();
      this.#isInteractive = Boolean(context.isInteractive);
      markChanges(context, page.caption.read().changes ?? []);
    });
    if (page.isEmpty) return;
    const { index } = page.run.frame.cursor;
    this.#restart(page.undo.last?.index === index ? "act" : "jump", index - 1);
  }

  /** True if playback waits for sentences. */
  get isPacing() {
    const { playback, run } = this.page;
    return playback.speed <= 1 && !playback.loop && !this.#isInLesson && run.frame.nodes.length <= PACED_NODES_MAX;
  }

  /** True if no further significant step will happen in the run. */
  get isSettled() {
    return this.page.playback.isQuiet || Boolean(this.#situation.present?.isSettled);
  }

  get #isInLesson() {
    return this.page.lesson.revealedUntil !== Infinity;
  }

  /** The speed-up during routine steps. The effect of a move may be many heartbeats away. */
  get hurry() {
    if (!this.isPacing) return 1;
    const { run, playback } = this.page;
    if (this.#stops.length > 0) {
      const usualMs = ((this.#stops[0][1] - playback.simMs) / RATE) * 1000;
      return Math.max(1, usualMs / Math.max(1, this.#arrivalMs - this.#clockMs));
    }
    const sinceMoveMs = this.#move ? this.#clockMs - this.#move.atMs : Infinity;
    const followsMove = sinceMoveMs < HURRY.afterMoveMs;
    // By now the user has seen the first effects of the move, and waits for its result. Some runs never have one.
    const awaitsResult = !followsMove && sinceMoveMs < HURRY.untilSteadyMs && this.#hasMoves;
    if (awaitsResult && !this.#situation.present) return HURRY.untilSteady;
    const isNarrated = run.note && !this.#hasMoves;
    const limit = followsMove ? HURRY.afterMove : isNarrated ? 1 : HURRY.usual;
    return Math.max(1, Math.min(limit, (this.#clockMs - this.#significant.leftMs) / HURRY.rampMs));
  }

  /** Applies the steps that are due, up to the first one worth showing. @param {number} ms @returns {number} their number */
  playUntil(ms) {
    const { playground, frame } = this.page.run;
    let count = 0;
    while (count < STEPS_PER_FRAME_MAX && (playground.nextMs() ?? Infinity) <= ms && playground.forward()) {
      const index = frame.cursor.index + ++count;
      if (playground.note()?.index === index || playground.last().violated.length > 0) break;
      if (this.#stops.length > 0 ? index >= this.#stops[0][0] : playground.lastSignificant(index - 1, index)) break;
      this.#examined = index;
    }
    return count;
  }

  /** Called after each animation frame of a playing run. @param {number} passedMs */
  tick(passedMs) {
    const { run, playback } = this.page;
    if (this.#move?.atMs === this.#clockMs) this.#lookAhead(this.#move.from);
    this.#clockMs += passedMs;
    if (this.#isInLesson) return this.#holdPresent();
    if (this.#stopAtQuestion()) return;
    if (playback.isWaiting) this.#significant.leftMs = this.#clockMs;
    if (run.note && run.note.index > this.#held.index && this.page.words(run.note)) this.#hold(run.note.index);
    if (!this.isPacing) this.#stops = [];
    if (this.#stops.length > 0) return this.#followStops();
    if (this.#keepSituation()) return;
    const isRead = this.#clockMs - this.#held.sinceMs >= HOLD_MS;
    if (isRead || this.isPacing) this.#examine();
    const { index } = this.#significant;
    if (!isRead || index <= this.#held.index) return;
    this.#hold(index, this.#sentence(index).changes?.[0]?.id);
    this.#wait(WAIT_MS.repeated);
  }

  /** Puts the situation into the headline once the held sentence has been read. True if no step may replace it. */
  #keepSituation() {
    const { run, language } = this.page;
    const situation = this.#situation.present;
    const note = authorText(run, this.page, this.#held.index);
    const dueMs = SITUATION_MS[situation?.isSettled ? "settled" : "busy"] + (note ? readingMs(note, language) : 0);
    const tells = situation !== null && (this.#tellsSituation || this.#clockMs - this.#held.sinceMs >= dueMs);
    if (tells !== this.#tellsSituation) this.page.changed();
    this.#tellsSituation = tells;
    if (!situation?.isSettled) return false;
    this.#examined = run.frame.cursor.index;
    return true;
  }

  /** A fast run may have passed the question's step already. */
  #stopAtQuestion() {
    const { run, playback, language } = this.page;
    const { note } = run;
    if (!this.#isInteractive || !note || note.index <= this.#held.index || !questionOf(note, language)) return false;
    playback.seek(run.frame.cursor.branch, note.index);
    return true;
  }

  /** @param {number} index @returns {Partial<CaptionContent>} */
  #questionAt(index) {
    const { page } = this;
    const found = page.run.note?.index === index && page.withNames(questionOf(page.run.note, page.language));
    if (!found) return {};
    const answer = found.answer ? { label: page.t("caption.answer"), text: found.answer } : undefined;
    return { marked: found.question, answer };
  }

  /**
   * Plans the steps to show up to the outcome of a user's move. It is called in the first frame that plays after the
   * move, so it costs nothing while the run is paused.
   * @param {number} from
   */
  #lookAhead(from) {
    const { byHand, playground } = this.page.run;
    if (byHand || !this.isPacing) return;
    this.#stops = playground.outlook(from, Math.ceil((OUTCOME.ms - this.page.playback.waitMs) / OUTCOME.stopMs));
    this.#planArrival();
  }

  #followStops() {
    const { index } = this.page.run.frame.cursor;
    if (index < this.#stops[0][0]) return;
    this.#stops.shift();
    this.#holdPresent();
    this.#patterns.add(this.#sentence(index).pattern ?? "");
    this.#wait(WAIT_MS.first);
    this.#planArrival();
  }

  /** Divides the time that is left for the outcome among the stops. */
  #planArrival() {
    const leftMs = (this.#move?.atMs ?? 0) + OUTCOME.ms - this.#clockMs;
    this.#arrivalMs = this.#clockMs + leftMs / Math.max(1, this.#stops.length);
  }

  /** Finds the latest significant step, and waits there if its pattern is new or it outdates the held sentence. */
  #examine() {
    const { playground, frame } = this.page.run;
    const present = frame.cursor.index;
    const index = this.#examined < present && playground.lastSignificant(this.#examined, present);
    this.#examined = present;
    if (!index) return;
    this.#significant = { index, leftMs: this.#clockMs };
    if (!this.isPacing || index <= this.#held.index) return;
    const { pattern = "", changes = [] } = this.#sentence(index);
    const isNew = !this.#patterns.has(pattern);
    if (!isNew && !changes.some(({ id }) => id === this.#held.cell)) return;
    this.#patterns.add(pattern);
    this.#hold(index, changes[0]?.id);
    this.#wait(isNew ? WAIT_MS.first : WAIT_MS.repeated);
  }

  /** @param {import("./page.js").ChangeKind} kind @param {number} from the step shown before */
  #restart(kind, from) {
    this.#cache.clear();
    this.#hasMoves = this.page.run.playground.hasPlay();
    this.#patterns.clear();
    this.#tellsSituation = false;
    this.#holdPresent();
    this.#move = kind === "act" ? { from, to: this.#held.index, atMs: this.#clockMs } : null;
    this.#stops = [];
    if (this.#move) this.#wait(WAIT_MS.first);
  }

  #holdPresent() {
    const { index } = this.page.run.frame.cursor;
    this.#held = { index, sinceMs: this.#clockMs };
    this.#significant = { index, leftMs: this.#clockMs };
    this.#examined = index;
  }

  /** @param {number} index @param {string} [cell] */
  #hold(index, cell) {
    this.#held = { index, sinceMs: this.#clockMs, cell };
    this.#tellsSituation = false;
    this.page.changed();
  }

  /** @param {number} maxMs */
  #wait(maxMs) {
    const { playback, language } = this.page;
    if (this.isPacing) playback.wait(Math.min(maxMs, readingMs(this.#sentence(this.#held.index).text, language)));
  }

  /** @returns {CaptionContent} */
  read() {
    const { page } = this;
    const { run, playback } = page;
    const present = run.frame.cursor.index;
    const index = playback.playing ? this.#held.index : present;
    const failure = run.failure?.branch === run.frame.cursor.branch ? run.failure : null;
    if (failure?.index === present && run.note?.index !== present) return { text: failure.words(true), mood: "bad" };
    const content = this.#contentAt(index);
    if (failure && failure.index > present) content.heading ||= failure.words(false);
    if (index < present || this.#isInLesson) content.changes = [];
    return this.#withVerdict(content) ?? this.#withSituation({ aside: this.#aside(index), ...content });
  }

  /**
   * A caption with the figure's verdict as its headline. Null if there is none to show, or if the author has a note
   * here.
   * @param {CaptionContent} step @returns {CaptionContent | null}
   */
  #withVerdict(step) {
    const { run, playback } = this.page;
    const { verdict, frame } = this.#figure;
    if (!verdict || frame !== run.frame || playback.playing || authorText(run, this.page) || step.mood) return null;
    return verdict.leads ? { text: verdict.text, mood: verdict.mood, aside: step.text } : null;
  }

  /**
   * The run's situation as the headline, if it says more than the step.
   * @param {CaptionContent} step @returns {CaptionContent}
   */
  #withSituation(step) {
    const { run, playback } = this.page;
    const situation = this.#situation.present;
    if (!situation || step.mood || step.answer) return step;
    if (!this.#tellsSituation && (playback.playing || !this.#outweighs(situation, step))) return step;
    const { text, failure: marked } = situation;
    if (playback.playing || (this.#tellsSituation && run.frame.next)) return { text, marked };
    // A user who steps must see each step.
    return { text, marked, aside: step.text, changes: step.changes };
  }

  /** True if a paused run's situation says more than its step. @param {import("./situation.js").Situation} situation @param {CaptionContent} step */
  #outweighs({ isSettled, failure }, { pattern }) {
    const { run, playback, undo } = this.page;
    const { next, nodes, cursor } = run.frame;
    const hasActed = undo.last?.index === cursor.index;
    // An author's note keeps its place, unless it only describes the move that has broken the system.
    if (failure) return hasActed || !next || !authorText(run, this.page);
    if (!isSettled) return false;
    const isNoted = Boolean(authorText(run, this.page));
    if (next) return !pattern && !hasActed && !isNoted;
    // A link has the user's actions, but none to take back.
    return playback.isQuiet || ((undo.last !== null || !isNoted) && nodes.some(({ status }) => status !== "up"));
  }

  /** @param {number} index @returns {CaptionContent} */
  #contentAt(index) {
    const { page } = this;
    const { run } = page;
    const text = authorText(run, page, index);
    if (text) return { text: withRuleNames(text, run.descriptor), ...this.#questionAt(index) };
    if (index === 0) return { text: run.frame.remark || this.#invitation() };
    const step = this.#sentence(index);
    // With other settings, free play opens without its note, and often at a mere wait.
    if (this.#hasMoves && index === run.about.openAt && step.isWait && !step.mood && this.#invitation())
      return { text: this.#invitation() };
    const summary = page.undo.last || run.editor ? "" : page.words(run.about.about);
    // In free play, the opening's note is soon out of date.
    const story = this.#hasMoves || step.mood ? "" : noteHeading(run.note, page) || summary;
    return { ...step, heading: run.frame.remark || story };
  }

  /** @param {number} index the step that the caption describes */
  #aside(index) {
    const { page } = this;
    if (index < page.run.frame.cursor.index) return index || page.run.note ? page.t("caption.held", { index }) : "";
    return page.playback.isQuiet ? joinSentences([page.t("caption.quiet"), index ? this.#invitation() : ""]) : "";
  }

  #invitation() {
    const { page } = this;
    if (!this.#isInteractive || this.#isPreview) return "";
    const hasButtons = this.#hasMoves || page.run.frame.figure?.commands.includes("action");
    return page.t(hasButtons ? "caption.makeMove" : "caption.clickNode");
  }

  /** @param {number} index */
  #sentence(index) {
    const content = this.#cache.get(index) ?? this.#describe(index);
    for (const other of this.#cache.keys()) if (other < this.#held.index) this.#cache.delete(other);
    this.#cache.set(index, content);
    return content;
  }

  /** The sentence of a step, after those of the earlier steps of the same move. @param {number} index @returns {CaptionContent} */
  #describe(index) {
    const { page } = this;
    const { run } = page;
    try {
      const content = sentenceCaption(run, page, index);
      const from = this.#move?.to === index ? this.#move.from : index;
      const earlier = range(clamp(index - from - 1, 0, EARLIER_STEPS_MAX))
        .reverse()
        .flatMap((back) => run.playground.lastSignificant(index - back - 2, index - back - 1) ?? [])
        .map((step) => sentenceCaption(run, page, step).text);
      return content.mood ? content : { ...content, text: joinSentences([...earlier, content.text]) };
    } catch (error) {
      // Reporting a panic reads the caption again, so the fallback must be in the cache first.
      queueMicrotask(() => page.reportError(error));
      return { text: run.frame.last.text };
    }
  }
}
