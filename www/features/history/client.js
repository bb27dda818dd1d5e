// The page's interface to the history checker. Checks run in a worker or, where workers are unavailable, on the main
// thread in slices too short to notice.

import { isCoreError, phraseOf } from "../../core/errors.js";
import { WorkerClient } from "../../lib/rpc.js";
import { historyWorkerModule, historyWorker } from "../../lib/workers.js";

/** @import { Handlers, Models, Picture, Progress, Question } from "./checker.js" */
/**
 * @typedef {Progress | {kind: "done" | "stopped"} | {kind: "picture", model: string, picture: Picture}
 *   | {kind: "wrong", message: Phrase, line: number | null} | {kind: "failed", message: Phrase}} Answer
 * @typedef {import("../../i18n/phrase.js").Phrase} Phrase
 * @typedef {(answer: Answer) => void} Listener
 * @typedef {WorkerClient<Handlers>} Client
 */

/** The length of a time slice on the main thread, well below one frame at 60 frames per second. */
const SLICE_HERE_MS = 5;

export class Checker {
  /** @type {Models | null} */
  models = null;
  /** True if checks run on the main thread instead of in a worker. */
  isHere = false;
  /** @type {Promise<Client> | null} */
  #client = null;
  /**
   * The latest check. Results of earlier checks are ignored.
   * @type {{listener: Listener} | null}
   */
  #check = null;

  /**
   * Starts checking a history, and abandons any earlier check.
   * @param {Question} question @param {Listener} listener
   */
  judge(question, listener) {
    this.#check = { listener };
    void this.#ask(async (client, hear) => hear({ kind: await client.ask("judge", question, hear) }));
  }

  /** Asks for the drawing of the present history. @param {string} model */
  picture(model) {
    void this.#ask(async (client, hear) => {
      const picture = await client.ask("picture", { model });
      if (picture) hear({ kind: "picture", model, picture });
    });
  }

  /** Stops the check that is running. */
  stop() {
    this.#whenOpen((client) => client.tell("stop"));
  }

  /** Stops the check for good, and releases the checker's memory. */
  close() {
    this.#check = null;
    this.#disconnect();
  }

  #disconnect() {
    // A check on the main thread would keep running after its message port is closed.
    this.stop();
    this.#whenOpen((client) => client.end());
    this.#client = null;
  }

  /**
   * Calls `use` once the checker has started. A failure to start is ignored here, because the request that waits for
   * the checker reports it.
   * @param {(client: Client) => void} use
   */
  #whenOpen(use) {
    this.#client?.then(use, () => {});
  }

  /** @param {(client: Client, hear: Listener) => Promise<void>} request belongs to the last check */
  async #ask(request) {
    const check = this.#check;
    /** @type {Listener} */
    const hear = (answer) => check === this.#check && check?.listener(answer);
    try {
      await request(await (this.#client ??= this.#open()), hear);
    } catch (error) {
      if (check !== this.#check) return;
      if (isCoreError(error)) return hear({ kind: "wrong", message: phraseOf(error), line: error.line ?? null });
      // After a panic the worker's state cannot be trusted, so the next request gets a new worker.
      this.#disconnect();
      hear({ kind: "failed", message: phraseOf(error) });
    }
  }

  async #open() {
    try {
      return await this.#load(historyWorker());
    } catch {
      // A page from a file, a sandbox or an old browser may start no worker.
    }
    const { serveChecks } = await historyWorkerModule();
    const { port1, port2 } = new MessageChannel();
    serveChecks(SLICE_HERE_MS, port1);
    this.isHere = true;
    return this.#load(port2);
  }

  /** @param {Worker | MessagePort} port */
  async #load(port) {
    /** @type {Client} */
    const client = new WorkerClient(port);
    try {
      this.models = await client.ask("load");
      return client;
    } catch (error) {
      client.end();
      throw error;
    }
  }
}
