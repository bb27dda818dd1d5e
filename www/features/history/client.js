// Asks the worker to check, or, where there can be none, the page itself in slices that nobody feels.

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

/** Well below what is needed for one picture of sixty in a second. */
const SLICE_HERE_MS = 5;

export class Checker {
  /** @type {Models | null} */
  models = null;
  /** True if checks are made on the page itself. */
  isHere = false;
  /** @type {Promise<Client> | null} */
  #client = null;
  /** Only the last check is heard. @type {{listener: Listener} | null} */
  #check = null;

  /** Checks a history; whatever was checked before is over. @param {Question} question @param {Listener} listener */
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

  /** Ends what goes on. */
  stop() {
    this.#whenOpen((client) => client.tell("stop"));
  }

  /** Ends what goes on for good, and gives back its memory. */
  close() {
    this.#check = null;
    this.#disconnect();
  }

  #disconnect() {
    // A check on the page itself would outlast its port.
    this.stop();
    this.#whenOpen((client) => client.end());
    this.#client = null;
  }

  /** A failure to open is reported by the request that waits for it. @param {(client: Client) => void} use */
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
      // After a panic nothing there can be trusted, so the next question gets a new worker.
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
