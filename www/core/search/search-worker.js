// One search in a worker of its own: advanced in slices, so that it can be paused between two of them,
// and told of a few times a second. Bundled alone; the page starts it by its address.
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
import { phrased } from "../phrased.js";
import { addModuleBytes } from "../user-modules.js";

/** The length of a slice: short enough that pausing feels like pausing. */
const SLICE_MS = 40;
const TELL_EVERY_MS = 200;

/** @typedef {import("./search.js").Caption} Caption */
/** @typedef {import("./search.js").Counterexample} Counterexample */
/**
 * @typedef {{kind: "explore", text: string, request: string} | {kind: "survey", text: string, seeds: number}
 *   | {kind: "hint", text: string, challenge: import("../../../crates/web/types/types.js").Challenge}
 *   | {kind: "why", text: string, fields: string} | {kind: "failures", text: string, fields: string}
 *   | {kind: "table", text: string, fields: string}
 *   | {kind: "grade", text: string, source: string, index: number, isGoal: boolean}} Job
 */
/** @typedef {Job | {kind: "pause"} | {kind: "go"} | {kind: "caption", caption: Caption}} Order */

const scope =
  /** @type {{postMessage(message: unknown): void, onmessage: ((event: MessageEvent<Order>) => void) | null}} */ (
    /** @type {unknown} */ (self)
  );

/** @type {ReturnType<typeof start> | undefined} */
let started;
let paused = false;
/** Goes on after a pause. */
let goOn = () => {};
/** Takes the words for what was found. @type {(caption: Caption) => void} */
let hear = () => {};
/** Those words: the page knows them as soon as it has been told of a finding. @type {Promise<Caption>} */
const captioned = new Promise((resolve) => (hear = resolve));

scope.onmessage = ({ data }) => {
  if ("text" in data) {
    work(data).catch((error) => scope.postMessage({ kind: "failed", ...reason(error) }));
    return;
  }
  if (data.kind === "caption") {
    hear(data.caption);
    return;
  }
  paused = data.kind === "pause";
  if (!paused) goOn();
};

/** @param {unknown} error */
function reason(error) {
  const known = typeof error === "object" && error !== null && !(error instanceof Error) && "message" in error;
  // An error in the core's words is about the request; anything else is a core that went down.
  return known ? { why: Object(error).phrase ?? error.message, down: false } : { why: String(error), down: true };
}

/** @param {Job & {moduleBytes?: Uint8Array}} job */
async function work(job) {
  const { memory } = await (started ??= start());
  if (job.moduleBytes) await addModuleBytes(job.moduleBytes);
  if (job.kind === "survey") {
    scope.postMessage({ kind: "done", survey: await callCoreAsync(() => surveyOf(job.text, job.seeds)) });
  } else if (job.kind === "why") {
    const answer = await phrased(() => whyAnswer(job.fields, job.text));
    scope.postMessage({ kind: "done", answer });
  } else if (job.kind === "failures") {
    scope.postMessage({ kind: "done", answer: await phrased(() => failuresAnswer(job.fields, job.text)) });
  } else if (job.kind === "table") {
    const answer = await phrased(() => tableAnswer(job.fields, job.text));
    scope.postMessage({ kind: "done", answer });
  } else if (job.kind === "hint") {
    const { start, solution, goal } = job.challenge;
    await explore(job, await callCoreAsync(() => hintRequest(start, solution, goal)), memory);
  } else if (job.kind === "grade") {
    await explore(job, await callCoreAsync(() => requirementRequest(job.source, job.index)), memory);
  } else await explore(job, job.request, memory);
}

/** @param {{text: string, isGoal?: boolean}} job @param {string} request @param {WebAssembly.Memory} memory */
async function explore({ text, isGoal }, request, memory) {
  const explorer = await callCoreAsync(() => Explorer.fromText(text, request));
  let word = "running";
  let states = 64;
  let searchedMs = 0,
    toldAt = 0;
  const tell = () => {
    toldAt = performance.now();
    scope.postMessage({
      kind: "progress",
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
    await yieldToBrowser();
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
  scope.postMessage({ kind: "done", counterexample, grade, why, conclusion, caveats, report, deadEnd });
}

/**
 * The run to what was found, with its transcript and reasons where they can be had.
 * @param {{counterexample(language: string, title: string, note: string): Counterexample | null}} explorer
 * @param {string} text the scenario that was searched
 * @returns {Promise<Counterexample | null>}
 */
async function told(explorer, text) {
  const { language, title, note } = await captioned;
  const counterexample = await phrased(() => explorer.counterexample(language, title, note));
  if (!counterexample) return null;
  const transcript = await callCoreAsync(() => transcriptOf(counterexample.text)).catch(() => undefined);
  const reasons = await callCoreAsync(() => reasonsOf(text, counterexample.text, counterexample.lines.length)).catch(() => undefined);
  const sentences = await callCoreAsync(() => sentencesAt(counterexample.text, reasons ?? [])).catch(() => undefined);
  return { ...counterexample, transcript, reasons, sentences };
}

/** The sentences of some steps of a scenario. @param {string} text @param {{at: number}[]} steps */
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

const { port1, port2 } = new MessageChannel();

/** Lets orders in; a timer would wait four milliseconds each time. */
function yieldToBrowser() {
  return new Promise((resolve) => {
    port1.onmessage = resolve;
    port2.postMessage(null);
  });
}
