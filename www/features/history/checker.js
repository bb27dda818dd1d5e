// Checks one history at a time in slices, for whoever is at the other end of a port. Between two slices
// messages are read, so that a check can be stopped or another one begun.

import init, {
  Judging,
  Playground,
  consistencyModels,
  coreExports,
  judgeLoaded,
} from "../../../pkg/consensus_playground.js";
import { inPhrases } from "../../i18n/phrase.js";
import { compiled } from "../../lib/files.js";

/**
 * The questions: a history to check, by all models, or with `byLevels` by the levels of isolation if it has
 * transactions, and with `isFile` its preview; that this ends; a drawing of the present history.
 * @typedef {{kind: "judge", id: number, text: string, object: string | null, steps: number, memoryBytes: number,
 *   byLevels?: boolean, isFile?: boolean}
 *   | {kind: "stop", id: number} | {kind: "picture", id: number, model: string}} Question
 * @typedef {import("../../../crates/consistency/types/types.js").Facts} Facts
 * @typedef {import("../../../crates/consistency/types/types.js").Told} Told
 * @typedef {import("../../../crates/consistency/types/types.js").OrderView} Order
 * @typedef {import("../../../crates/consistency/types/types.js").CycleView} Cycle
 * @typedef {import("../../../crates/consistency/types/types.js").VerdictView & {cycle?: Cycle}} Verdict
 * @typedef {import("../../../crates/consistency/types/types.js").LevelView} Level
 * @typedef {import("../../../crates/consistency/types/types.js").Overview} Overview
 * @typedef {import("../../../crates/consistency/types/types.js").Standing} Standing
 * @typedef {import("../../../crates/consistency/types/types.js").DrawnBar} Bar
 * @typedef {import("../../../crates/consistency/types/types.js").PictureView & {markup: string, overview: Overview}} Picture
 * @typedef {import("../../../crates/consistency/types/types.js").Models} Models
 * @typedef {import("../../../crates/consistency/types/preview.js").Preview} Preview
 * @typedef {ReturnType<Judging["conclusion"]>} Conclusion
 * @typedef {{kind: "ready", models: Models} | {kind: "opened", id: number, facts: Facts}
 *   | {kind: "standing", id: number, standing: Standing, conclusion: Conclusion} | {kind: "done" | "stopped", id: number}
 *   | {kind: "levels", id: number, levels: Level[], conclusion: Conclusion}
 *   | {kind: "preview", id: number, preview: Preview | null}
 *   | {kind: "wrong", id: number, message: import("../../i18n/phrase.js").Phrase, line: number | null}
 *   | {kind: "picture", id: number, model: string, picture: Picture} | {kind: "failed", id: number, message: string}} Answer
 * @typedef {{onmessage: ((event: MessageEvent) => void) | null, postMessage(answer: Answer): void}} Port
 */

const MODULE = "pkg/consensus_playground_bg.wasm";
const PART = "pkg/part_judge.wasm";
const STEPS_AT_FIRST = 2000;

async function load() {
  const part = compiled(PART);
  await Promise.all([init({ module_or_path: compiled(MODULE) }), part]);
  new WebAssembly.Instance(await part, { core: /** @type {any} */ (coreExports()) });
  judgeLoaded();
}

/**
 * @param {Port} port
 * @param {number} sliceMs how long it may take until messages are read again
 */
export function serve(port, sliceMs) {
  /** @type {{id: number, judging: Judging} | null} */
  let present = null;
  /** The check that goes on. */
  let running = 0;
  /** The last id that was asked for: what came before it is over. */
  let asked = 0;
  const loading = load();
  loading.then(
    () => port.postMessage({ kind: "ready", models: consistencyModels() }),
    (error) => port.postMessage({ kind: "failed", id: 0, message: String(error) }),
  );

  port.onmessage = async ({ data }) => {
    const question = /** @type {Question} */ (data);
    const { id } = question;
    try {
      if (question.kind === "stop") {
        if (running === id) running = 0;
      } else if (question.kind === "picture") {
        if (present?.id !== id) return;
        const [{ judging }, { model }] = [present, question];
        const picture = {
          ...judging.picture(model),
          markup: judging.pictureMarkup(model),
          overview: judging.overview(model),
        };
        port.postMessage({ kind: "picture", id, model, picture });
      } else {
        asked = running = id;
        await loading;
        if (asked === id) await judge(question);
      }
    } catch (error) {
      answerError(id, error);
    }
  };

  /** @param {Question & {kind: "judge"}} question */
  async function judge({ id, text, object, steps, memoryBytes, byLevels, isFile }) {
    present?.judging.free();
    present = null;
    let judging;
    try {
      judging = Judging.fromText(text, undefined, object ?? undefined, "", steps, memoryBytes);
    } finally {
      // @ts-expect-error The package does not declare the functions that only the page uses.
      if (isFile) port.postMessage({ kind: "preview", id, preview: Judging.preview(text, object, Boolean(judging)) });
    }
    present = { id, judging };
    port.postMessage({ kind: "opened", id, facts: judging.facts() });
    /** @param {string} model @param {Verdict} verdict */
    const addCycle = (model, verdict) => {
      if (verdict.anomaly && verdict.anomaly.circle.length > 1)
        verdict.cycle = inPhrases(Playground, () => judging.cycle(model));
    };
    const conclusion = () => inPhrases(Playground, () => judging.conclusion());
    const levels = byLevels ? inPhrases(Playground, () => judging.levels()) : [];
    if (levels.length > 0) {
      for (const level of levels) addCycle(level.id, level.verdict);
      port.postMessage({ kind: "levels", id, levels, conclusion: conclusion() });
      if (running === id) running = 0;
      return port.postMessage({ kind: "done", id });
    }
    let share = STEPS_AT_FIRST,
      toldAt = 0;
    for (;;) {
      const began = performance.now();
      let now = began;
      while (now - began < sliceMs) {
        const standing = /** @type {Standing} */ (inPhrases(Playground, () => judging.advance(share)));
        const passed = performance.now() - now;
        now += passed;
        // A quarter of a slice each, whatever a step costs here.
        share = Math.max(100, Math.min(2e6, share * Math.max(0.25, Math.min(4, sliceMs / 4 / Math.max(0.05, passed)))));
        if (standing.model && standing.verdict) addCycle(standing.model, standing.verdict);
        if (standing.verdict || now - toldAt > 100) {
          toldAt = now;
          port.postMessage({ kind: "standing", id, standing, conclusion: conclusion() });
        }
        if (standing.judged === standing.of) {
          if (running === id) running = 0;
          return port.postMessage({ kind: "done", id });
        }
      }
      await yieldToBrowser();
      if (running !== id || asked !== id) return port.postMessage({ kind: "stopped", id });
    }
  }

  /** @param {number} id @param {any} error */
  function answerError(id, error) {
    if (running === id) running = 0;
    // An error in the core's words; anything else is a defect or a want of memory.
    if (!(error instanceof Error) && typeof error?.message === "string") {
      port.postMessage({ kind: "wrong", id, message: error.phrase ?? error.message, line: error.line ?? null });
    } else {
      port.postMessage({ kind: "failed", id, message: String(error) });
    }
  }
}

const channel = new MessageChannel();
/** @type {(() => void)[]} */
const waiting = [];
channel.port1.onmessage = () => waiting.shift()?.();

/** Lets others have their turn; a timer would wait longer. */
function yieldToBrowser() {
  return new Promise((resolve) => {
    waiting.push(() => resolve(undefined));
    channel.port2.postMessage(0);
  });
}
