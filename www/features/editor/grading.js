// Grades one version of a task's source code. If a teacher's solution passes, the handout (the students' version) is
// graded too, for the students' link.

import { assignmentOf, taskConclusion } from "../../../pkg/consensus_playground.js";
import { callCoreAsync } from "../../core/engine.js";
import { isCoreError } from "../../core/errors.js";
import { runJob } from "../../core/search/job.js";
import { pageAddress } from "../../lib/root.js";
import { keepDone } from "../../run/course-progress.js";

/** @import { Assignment } from "../../../crates/web/types/types.js" */
/** @import { Result } from "../../core/search/job.js" */

const GRADES = /** @type {const} */ ({ holds: "met", violated: "failed", inconclusive: "undecided" });

const readTask = (/** @type {string} */ source) => callCoreAsync(() => assignmentOf(source));

export class Grading {
  /**
   * The result of each requirement that has been graded so far.
   * @type {Result[]}
   */
  results = [];
  /** @type {{error: import("../../core/types.js").CoreError, isInHandout: boolean} | null} */
  mistake = null;
  /** The address of the handout. @type {string | undefined} */
  link;
  /** True if the task passes with empty gaps. */
  isTrivial = false;
  #stopping = new AbortController();

  /** @param {import("../../run/app.js").App} app @param {Assignment} [task] stands in until the text has been read */
  constructor(app, task) {
    this.app = app;
    this.task = task;
  }

  get verdict() {
    const { task, results } = this;
    if (!task) return "running";
    const { verdict } = taskConclusion(task.requirements.map((_, index) => results.at(index)?.conclusion));
    return verdict === "inconclusive" && results.length < task.requirements.length ? "running" : GRADES[verdict];
  }

  /** @param {string} text @param {() => void} onChange */
  async start(text, onChange) {
    let isInHandout = false;
    try {
      const task = (this.task = await readTask(text));
      onChange();
      for await (const result of this.#grades(text, task)) {
        this.results.push(result);
        onChange();
      }
      if (this.verdict !== "met") return;
      isInHandout = true;
      if (task.handout) await this.#handOut(task.handout);
      else if (task.id) keepDone(task.id);
    } catch (error) {
      if (!isCoreError(error)) return this.app.fail(error);
      this.mistake = { error, isInHandout };
    }
    onChange();
  }

  stop() {
    this.#stopping.abort();
  }

  /** @param {string} handout */
  async #handOut(handout) {
    const empty = await readTask(handout);
    for await (const { grade } of this.#grades(handout, empty)) {
      if (grade === "met") continue;
      const run = this.app.engine.Playground.fromText(empty.scenario);
      try {
        this.link = `${pageAddress()}#${run.link(true).replace(/^#/, "")}`;
        return;
      } finally {
        run.free();
      }
    }
    this.isTrivial = true;
  }

  /**
   * Has a worker grade each requirement in turn, until it is stopped.
   * @param {string} source
   * @param {Assignment} task
   * @returns {AsyncGenerator<Result>}
   */
  async *#grades(source, { scenario, requirements }) {
    for (const [index, { isGoal }] of requirements.entries()) {
      const result = await runJob("grade", { text: scenario, source, index, isGoal }, this.#stopping.signal);
      if (!result) return;
      // A worker that fails returns no grade.
      yield { ...result, grade: result.grade ?? "undecided" };
    }
  }
}
