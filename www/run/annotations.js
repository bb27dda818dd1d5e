// A title and sentences that are written on the page. They stand beside the run, whose branches stay as they are,
// and go into its text and its links, so that whoever opens those reads them, too.

import { ancestry } from "./undo.js";

/** @typedef {import("./run-page.js").RunPage} RunPage */
/** @typedef {import("../core/types.js").Words} Words */
/** @typedef {import("../core/types.js").Note} Note */
/** @typedef {Words & {index: number, branch: number}} Sentence */
/**
 * The written text: `hidden` holds the moments of the scenario's own sentences that were changed or deleted.
 * @typedef {{title: Words | null, hidden: number[], sentences: Sentence[]}} Written
 */

/** Told to others from where the run leaves what its own sentences tell. */
const OWN_WAY = { en: "From here on this run goes a way of its own.", zh: "从这里起，这个运行走上了自己的路。" };

/** The line behind which a scenario carries the text of its protocol. */
const PROGRAM = /^program(?: \d+)?$/m;

/** @type {WeakMap<object, Teller>} */
const tellers = new WeakMap();

/** The author of the present run. @param {RunPage} app */
export function tellerOf(app) {
  const { playground } = app.run;
  const teller = tellers.get(playground) ?? new Teller(app);
  tellers.set(playground, teller);
  return teller;
}

class Teller {
  /** @type {Written} */
  #written = { title: null, hidden: [], sentences: [] };
  /** The last text that sentences were put into, and what came of it. */
  #last = { from: "", written: /** @type {Written | null} */ (null), text: "" };

  /** @param {RunPage} app */
  constructor(app) {
    this.app = app;
    const { playground } = app.run;
    this.playground = playground;
    // Whatever asks the run for its words gets those that were written, too.
    const core = Object.getPrototypeOf(playground);
    this.core = {
      about: () => core.about.call(playground),
      notes: () => core.notes.call(playground),
      text: () => core.text.call(playground),
    };
    playground.about = () => {
      const about = this.core.about();
      return { ...about, title: this.#written.title ?? about.title };
    };
    playground.notes = () => this.notes();
    playground.note = () => {
      const { index } = playground.cursor();
      return (
        this.notes()
          .filter((note) => note.index <= index)
          .at(-1) ?? null
      );
    };
    playground.text = () => this.#told(this.core.text());
    playground.link = (/** @type {boolean} */ whole) => {
      const copy = app.engine.Playground.fromText(playground.text());
      try {
        copy.seek(0, playground.cursor().index);
        return copy.link(whole);
      } finally {
        copy.free();
      }
    };
    playground.query = () => undefined;
  }

  /** All sentences of the present branch, in their order. @returns {(Note & {branch?: number})[]} */
  notes() {
    const { hidden, sentences } = this.#written;
    const cursor = this.playground.cursor();
    const reached = ancestry(this.playground, { ...cursor, index: cursor.length });
    return [
      ...this.core.notes().filter((/** @type {Note} */ { index }) => !hidden.includes(index)),
      ...sentences.filter(({ branch, index }) => index <= (reached.get(branch) ?? -1)),
    ].sort((one, other) => one.index - other.index);
  }

  /**
   * Writes the title, and a sentence for the present moment or for that of an old one.
   * @param {{title: Words, words: Words, old: (Note & {branch?: number}) | null, isHere: boolean}} given without words
   *   the old sentence is deleted
   */
  write({ title, words, old, isHere }) {
    const { hidden, sentences } = this.#written;
    const { branch, index } = this.playground.cursor();
    const isWritten = old !== null && old.branch !== undefined;
    const rest = sentences.filter((sentence) => !isWritten || sentence !== old);
    const place = isHere || !old ? { branch, index } : { branch: old.branch ?? 0, index: old.index };
    this.#change({
      title: cleaned(title),
      hidden: old && !isWritten ? [...hidden, old.index] : hidden,
      sentences: isEmpty(words) ? rest : [...rest, { ...cleaned(words), ...place }],
    });
  }

  /** @param {Written} written */
  #change(written) {
    const { app } = this;
    const former = this.#written;
    const wasOwn = app.run.isModified;
    const set = (/** @type {Written} */ next) => {
      this.#written = next;
      app.run.reread();
      app.run.markModified();
      app.emit("title");
      app.run.refresh("jump");
    };
    set(written);
    app.undo.push(() => set(former), wasOwn);
  }

  /**
   * A text with what was written in the place of its own title and notes.
   * @param {string} text
   */
  #told(text) {
    if (this.#last.from === text && this.#last.written === this.#written) return this.#last.text;
    const { title } = this.#written;
    // A protocol's own text stands behind the steps, and stays as it is.
    const end = text.search(PROGRAM);
    const program = end < 0 ? "" : `\n${text.slice(end)}`;
    const lines = (end < 0 ? text : text.slice(0, end)).trimEnd().split("\n");
    const gap = lines.indexOf("");
    const header = gap < 0 ? lines : lines.slice(0, gap);
    const steps = gap < 0 ? [] : lines.slice(gap + 1).filter((line) => !/^note(\.zh)? |^$/.test(line));
    const head = title
      ? [header[0], ...linesOf("title", title), ...header.slice(1).filter((line) => !/^title(\.zh)? /.test(line))]
      : header;
    const write = (/** @type {boolean} */ isExact) =>
      [...head, "", ...this.#placed(header, steps, program, isExact), program].join("\n");
    let told = write(true);
    // A stretch that does not fall into two that come to the same stays whole.
    if (this.#endOf(told) !== this.#endOf(text)) told = write(false);
    this.#last = { from: text, written: this.#written, text: told };
    return told;
  }

  /** The sentences, and one from where somebody has changed what they tell. */
  #toldToOthers() {
    const notes = this.notes();
    const deed = this.app.undo.first;
    const before = deed ? notes.filter(({ index }) => index < deed.index) : [];
    if (!deed || before.length === 0 || before.at(-1)?.en === OWN_WAY.en) return notes;
    return [...before, { ...OWN_WAY, index: deed.index - 1 }, ...notes.slice(before.length)];
  }

  /** The result of a text's run. @param {string} text */
  #endOf(text) {
    const run = this.app.engine.Playground.fromText(text);
    try {
      run.seek(0, run.cursor().length);
      return `${run.cursor().length} ${run.fingerprint()}`;
    } finally {
      run.free();
    }
  }

  /**
   * The steps with the sentences between them, each at its moment.
   * @param {string[]} header
   * @param {string[]} steps
   * @param {string} program behind an empty line, or nothing
   * @param {boolean} isExact whether also in the middle of a stretch
   */
  #placed(header, steps, program, isExact) {
    const queue = this.#toldToOthers();
    /** @type {string[]} */
    const lines = [];
    const say = (/** @type {number} */ until) => {
      while (queue.length > 0 && queue[0].index <= until)
        lines.push(...linesOf("note", /** @type {Note} */ (queue.shift())));
    };
    // A mark behind each step tells at which moment it ends.
    const marked = [...header, "", ...steps.flatMap((line, place) => [line, `note ${place}`]), program].join("\n");
    const run = this.app.engine.Playground.fromText(marked);
    /** @type {number[]} */
    const ends = run.notes().map((/** @type {Note} */ { index }) => index);
    const isByTime = run.about().pace === "by-time";
    let at = 0;
    say(0);
    steps.forEach((line, place) => {
      const end = ends[place];
      let rest = line;
      // A stretch in whose middle something is told falls into two that come to the same.
      while (isExact && queue.length > 0 && queue[0].index < end) {
        const { index } = queue[0];
        lines.push(`step ${index - at}`);
        at = index;
        say(index);
        run.seek(0, end);
        rest = isByTime && !line.startsWith("step") ? `at ${run.cursor().nowMs}` : `step ${end - at}`;
      }
      lines.push(rest);
      at = end;
      say(end);
    });
    run.free();
    say(Infinity);
    return lines;
  }
}

/** @param {"title"|"note"} keyword @param {Words} words */
function linesOf(keyword, { en, zh }) {
  return [...(en ? [`${keyword} ${en}`] : []), ...(zh ? [`${keyword}.zh ${zh}`] : [])];
}

/** The text that fits into a line of a scenario. @param {Words} words @returns {Words} */
function cleaned({ en, zh }) {
  const line = (/** @type {string | null | undefined} */ text) => text?.replace(/\s+/g, " ").trim() || undefined;
  return { en: line(en), zh: line(zh) };
}

/** @param {Words} words */
function isEmpty(words) {
  const { en, zh } = cleaned(words);
  return !en && !zh;
}
