// Calls of the core outside a run. The page translates the texts of their answers where it shows them.

import { Playground } from "../../pkg/consensus_playground.js";
import { inPhrases } from "../i18n/phrase.js";
import { callCoreAsync } from "./engine.js";

/**
 * Like `callCoreAsync`, for an answer that has phrases in place of English strings.
 * @template T
 * @param {() => T} ask
 */
export const phrased = (ask) => callCoreAsync(() => inPhrases(Playground, ask));
