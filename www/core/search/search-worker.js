// The Web Worker that runs one state-space search. The search advances in time slices, so that it can be paused between
// them, and reports progress a few times a second. The file is a separate bundle, which the page starts by its URL.
// Surveys of many seeds, tables of failures or designs, and analyses of violations run here, too.

import {
  Explorer,
  Playground,
  // @ts-expect-error: only the page uses this export, so the package does not declare it.
  failuresAnswer,
  hintRequest,
  reasonsOf,
  requirementRequest,
  surveyOf,
  // @ts-expect-error: likewise.
  tableAnswer,
  transcriptOf,
  whyAnswer,
} from "../../../pkg/consensus_playground.js";
import { callCoreAsync, start } from "../engine.js";
import { inPhrases } from "../../i18n/phrase.js";
import { serve, yieldToCalls } from "../../lib/rpc.js";
import { phrased } from "../phrased.js";
import { addModuleBytes } from "../user-modules.js";

/** The length of one time slice of the search: short enough that a pause takes effect without noticeable delay. */
const SLICE_MS = 40;
const TELL_EVERY_MS = 200;

/** @typedef {import("./search.js").Caption} Caption */
/** @typedef {import("./search.js").Counterexample} Counterexample */
/**
 * @typedef {{text: string, moduleBytes?: Uint8Array}} Scenario with the user's module, if it names one
 * @typedef {{view: import("./search.js").View, searchedMs: number, memoryBytes: number}} Progress
 * @typedef {(progress: Progress) => void} OnProgress
 * @typedef {typeof handlers} Handlers
 */

/** @type {ReturnType<typeof start> | undefined} */
let started;
let paused = false;
/** Resumes the search after a pause. */
let goOn = () => {};
/**
 * Resolves `captioned` with the caption that the page sends.
 * @type {(caption: Caption) => void}
 */
let hear = () => {};
/**
 * The caption (title and note) for the counterexample. The page sends it as soon as it learns that one was found.
 * @type {Promise<Caption>}
 */
const captioned = new Promise((resolve) => (hear = resolve));

const handlers = {
  /** @param {Scenario & {request: string}} job @param {OnProgress} onProgress */
  explore: (job, onProgress) => explore(job, () => job.request, onProgress),
  /** @param {Scenario & {challenge: import("../../../crates/web/types/types.js").Challenge}} job @param {OnProgress} onProgress */
  hint({ challenge, ...job }, onProgress) {
    return explore(job, () => hintRequest(challenge.start, challenge.solution, challenge.goal), onProgress);
  },
  /** @param {Scenario & {source: string, index: number, isGoal: boolean}} job @param {OnProgress} onProgress */
  grade: (job, onProgress) => explore(job, () => requirementRequest(job.source, job.index), onProgress),
  /** @param {Scenario & {seeds: number}} job */
  async survey(job) {
    await prepare(job);
    return { survey: await callCoreAsync(() => surveyOf(job.text, job.seeds)) };
  },
  why: answering(whyAnswer),
  failures: answering(failuresAnswer),
  table: answering(tableAnswer),
  pause() {
    paused = true;
  },
  go() {
    paused = false;
    goOn();
  },
  /** @param {{caption: Caption}} notice */
  caption: ({ caption }) => hear(caption),
};

serve(handlers);

/** Starts the core, and gives it the scenario's module. @param {Scenario} scenario */
async function prepare({ moduleBytes }) {
  const core = await (started ??= start());
  if (moduleBytes) await addModuleBytes(moduleBytes);
  return core;
}

/** The handler for a computation that the core holds between requests. @param {(fields: string, text: string) => any} answer */
function answering(answer) {
  return async (/** @type {Scenario & {fields: string}} */ job) => {
    await prepare(job);
    return phrased(() => answer(job.fields, job.text));
  };
}

/** @param {Scenario & {isGoal?: boolean}} job @param {() => string} makeRequest @param {OnProgress} onProgress */
async function explore(job, makeRequest, onProgress) {
  const { text, isGoal } = job;
  const { memory } = await prepare(job);
  const request = await callCoreAsync(makeRequest);
  const explorer = await callCoreAsync(() => Explorer.fromText(text, request));
  let word = "running";
  let states = 64;
  let searchedMs = 0,
    toldAt = 0;
  const tell = () => {
    toldAt = performance.now();
    onProgress({
      view: inPhrases(Playground, () => explorer.view()),
      searchedMs,
      memoryBytes: memory.buffer.byteLength,
    });
  };
  while (word === "running") {
    if (paused) {
      tell();
      await new Promise((resolve) => (goOn = () => resolve(undefined)));
    }
    const began = performance.now();
    word = explorer.advance(states);
    const tookMs = performance.now() - began;
    searchedMs += tookMs;
    const fitting = states * (SLICE_MS / Math.max(tookMs, 0.1));
    states = Math.max(1, Math.round(Math.min(states * 2, Math.max(states / 2, fitting))));
    if (performance.now() - toldAt > TELL_EVERY_MS) tell();
    await yieldToCalls();
  }
  tell();
  const counterexample = word === "found" ? await told(explorer, text) : null;
  const grade = isGoal === undefined ? undefined : explorer.grade(isGoal);
  const why = grade === "undecided" ? await phrased(() => explorer.doubt(Boolean(isGoal))) : undefined;
  // A requirement's conclusion is not shown. It goes back to the core, which reads its texts as strings.
  const conclusion = await (grade ? callCoreAsync : phrased)(() => explorer.conclusion(isGoal));
  const [caveats, report] = await phrased(() => /** @type {const} */ ([explorer.caveats(), explorer.report()]));
  const hasDeadEnd = caveats.some(({ kind }) => kind === "dead-end");
  const deadEnd = hasDeadEnd ? await callCoreAsync(() => explorer.deadEndLink()) : undefined;
  return { counterexample, grade, why, conclusion, caveats, report, deadEnd };
}

/**
 * The counterexample that the search found, with its transcript and the reasons for its steps if they can be computed.
 * @param {{counterexample(language: string, title: string, note: string): Counterexample | null}} explorer
 * @param {string} text the scenario that was searched
 * @returns {Promise<Counterexample | null>}
 */
async function told(explorer, text) {
  const { language, title, note } = await captioned;
  const counterexample = await phrased(() => explorer.counterexample(language, title, note));
  if (!counterexample) return null;
  const transcript = await callCoreAsync(() => transcriptOf(counterexample.text)).catch(() => undefined);
  const reasons = await callCoreAsync(() => reasonsOf(text, counterexample.text, counterexample.lines.length)).catch(
    () => undefined,
  );
  const sentences = await callCoreAsync(() => sentencesAt(counterexample.text, reasons ?? [])).catch(() => undefined);
  return { ...counterexample, transcript, reasons, sentences };
}

/**
 * The captions that describe the given steps of a scenario.
 * @param {string} text @param {{at: number}[]} steps
 */
function sentencesAt(text, steps) {
  if (steps.length === 0) return [];
  /** @typedef {import("../../../crates/web/types/sentence.js").StepSentence} StepSentence */
  const run = /** @type {Playground & {sentence(index: number): StepSentence | null}} */ (Playground.fromText(text));
  try {
    return steps.map(({ at }) => inPhrases(Playground, () => run.sentence(at))?.text ?? "");
  } finally {
    run.free();
  }
}
