// The analysis of a violation in a search worker: the requests of crates/web/src/wasm/why.rs as promises.

import { RequestWorker } from "./request-worker.js";

/** @import { Conclusion } from "../../../pkg/consensus_playground.js" */
/** @import { Phrase } from "../../i18n/phrase.js" */
/** @import { WhyEscape, WhyReport } from "../../../crates/web/types/types.js" */
/**
 * @typedef {{failure: Conclusion | null, violated: string | null, start: WhyReport, advance: WhyReport, scenario: string,
 *   explain: [report: WhyReport, isDone: boolean], escape: WhyEscape | null,
 *   picture: [svg: string, untranslated: Phrase[]],
 *   diagram: [diagram: import("../../../crates/web/types/why.js").WhyDiagram, untranslated: Phrase[]]}} Answers
 */

/** @extends {RequestWorker<Answers>} */
export class WhyWorker extends RequestWorker {
  constructor() {
    super("why");
  }
}
