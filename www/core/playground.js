// A run in the core, as the page uses it. Each method is that of the generated class (crates/web/src/wasm.rs), with two
// additions: a fetched module is installed when a call needs it, also after a panic, and the result is translated.

import { Playground as Core, lastPanic, panicOnPurpose } from "../../pkg/consensus_playground.js";
import { callCore, fetchMore, fetchPart } from "./engine.js";
import { fieldsOf } from "./fields.js";

/**
 * @typedef {object} PageMethods methods that only the page uses, and that the package does not declare
 * @property {() => import("../../crates/web/types/picture.js").Picture} picture
 * @property {(index: number) => import("../../crates/web/types/sentence.js").StepSentence | null} sentence
 * @property {(from: number, to: number) => number | null} lastSignificant
 * @property {(from: number, stepsMax: number) => [index: number, ms: number][]} outlook
 * @property {() => import("../../crates/web/types/sentence.js").Slide[]} slides
 * @property {(noteIndex: number) => import("../../crates/web/types/picture.js").Callout[]} noteCallouts
 * @property {() => number} titleStep
 * @property {() => string} nextClause
 * @property {() => number | null} nextEvent
 * @property {() => import("../../crates/web/types/sites.js").SitesView} sites
 * @property {() => import("../../crates/web/types/sessions.js").SessionsView | null} sessions
 * @property {() => import("../../crates/web/types/sessions.js").Offer | null} orders
 * @property {(row: number) => import("../../crates/web/types/sessions.js").AnomalyRow | null} anomalyRow
 * @property {(from: number, to: number) => import("../../crates/web/types/steps.js").StepRow[]} stepRows
 * @property {() => import("../../crates/web/types/steps.js").ListedNote[]} listedNotes
 * @property {(branch: number, index: number) => void} keepLaterSteps
 * @property {(step: number) => void} deleteStep
 * @property {(step: number, after: number) => void} moveStep
 * @property {(branch: number, index: number, position: number, to: number, form: string) => void} writeNote
 * @property {(branch: number, index: number, form: string) => void} restoreNotes
 * @property {() => void} endHere
 * @property {() => boolean} hasPlay
 * @property {() => import("../../crates/web/types/play.js").PlayView} play
 * @property {(isChinese: boolean) => import("../../crates/web/types/play.js").SituationView} situation
 * @property {(id: string, index: number) => boolean} isLate
 * @property {(id: string) => void} makeMove
 * @property {(id: string) => string} solution
 * @property {(isContinuing: boolean) => void} setContinuing
 */

/** Gives the class the types of the methods that its constructor copies. */
const Methods =
  /** @type {new () => Omit<Core, "beginRewriting" | "rewrite" | "rewritten" | "free" | symbol> & PageMethods} */ (
    /** @type {unknown} */ (Object)
  );

export class Playground extends Methods {
  /**
   * Translates the core's answers into the page's language. Null on an English page.
   * @type {import("../i18n/messages.js").Translator | null}
   */
  translator = null;
  #core;

  /** @param {Core} core */
  constructor(core) {
    super();
    this.#core = core;
    // The methods are found by reflection, because an explicit list would add to the initial download.
    for (const name of Object.getOwnPropertyNames(Core.prototype)) {
      Object(this)[name] ??= (/** @type {unknown[]} */ ...values) =>
        callCore(() => {
          // The translator may have been taken over from another run, so it is bound to this one first.
          this.translator &&= this.translator.forRun(Object(core));
          return this.translator ? this.translator.call(name, values) : Object(core)[name](...values);
        });
    }
  }

  static fromText = (/** @type {string} */ text) => new Playground(callCore(() => Core.fromText(text)));
  static beginText = (/** @type {string} */ text) => new Playground(callCore(() => Core.beginText(text)));
  static beginLink = (/** @type {string} */ link) => new Playground(callCore(() => Core.beginLink(link)));
  static qrModules = (/** @type {string} */ text) => callCore(() => Core.qrModules(text));

  /** A scenario's text with a title and a summary. @param {string} text @param {object} words */
  static described = (text, words) => callCore(() => Core.described(text, fieldsOf(words)));

  /** Undefined if the query names no protocol. @param {string} query */
  static fromQuery(query) {
    const core = callCore(() => Core.fromQuery(query));
    return core && new Playground(core);
  }

  /**
   * Begins a copy of this run that uses different source code for its protocol.
   * @param {string} source
   */
  beginRewriting(source) {
    return new Playground(callCore(() => this.#core.beginRewriting(source)));
  }

  /** @param {Playground} before */
  rewrite(before) {
    return this.#core.rewrite(before.#core);
  }

  /**
   * Frees the run's memory. Throws after a panic, when that memory belongs to a discarded core instance. The generated
   * `free` does not check for this, so another method is called first.
   */
  free() {
    this.#core.nextMs();
    this.#core.free();
  }
}

/** The entry points of the core that a page uses. `panicOnPurpose` is for the page's tests. */
export const engine = { Playground, fetchMore, fetchPart, lastPanic, panicOnPurpose };
