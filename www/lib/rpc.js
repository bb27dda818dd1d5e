// Calls from the page to a worker, and both ends of their messages. The worker serves an object of handlers. A request
// names one, may report progress, and gets one answer. A notice names one too, and gets none.

/**
 * @typedef {Record<string, (parameters: any, report: (progress: any) => void) => unknown>} Handlers
 * @typedef {{kind: string, id?: number}} Call its other fields are the parameters; a notice has no id
 * @typedef {{id: number} & ({progress: unknown} | {answer: unknown} | {refusal: unknown} | {failure: string})} Reply
 * @typedef {object} Pending
 * @property {(answer: any) => void} resolve
 * @property {(error: unknown) => void} reject
 * @property {(progress: any) => void} [onProgress]
 */

/** @template {Handlers} Served */
export class WorkerClient {
  #port;
  /** @type {Map<number, Pending>} */
  #pending = new Map();
  #lastId = 0;
  /**
   * The reason why the worker failed. Null while it runs, and if the page itself ended it.
   * @type {Error | null}
   */
  #failure = null;

  /**
   * @param {Worker | MessagePort} port
   * @param {string} [notStarted] the message if the worker's script does not arrive, for which browsers have none
   */
  constructor(port, notStarted = "the worker has stopped") {
    this.#port = port;
    port.onmessage = (/** @type {MessageEvent<Reply>} */ { data }) => this.#receive(data);
    if (port instanceof MessagePort) return;
    port.onerror = (event) => {
      event.preventDefault();
      this.#failure = new Error(event.message || notStarted);
      for (const { reject } of this.#pending.values()) reject(this.#failure);
      this.end();
    };
  }

  /**
   * Rejects with an `Error` if the worker fails. Anything else that a handler throws, such as a message of the core,
   * is a refusal of this request, and arrives as it is.
   * @template {keyof Served & string} Kind
   * @param {Kind} kind
   * @param {Parameters<Served[Kind]>[0]} [parameters]
   * @param {Parameters<Served[Kind]>[1]} [onProgress]
   * @returns {Promise<Awaited<ReturnType<Served[Kind]>>>}
   */
  ask(kind, parameters, onProgress) {
    return new Promise((resolve, reject) => {
      if (this.#failure) return reject(this.#failure);
      const id = ++this.#lastId;
      this.#pending.set(id, { resolve, reject, onProgress });
      this.#port.postMessage({ ...parameters, kind, id });
    });
  }

  /**
   * @template {keyof Served & string} Kind
   * @param {Kind} kind
   * @param {Parameters<Served[Kind]>[0]} [parameters]
   */
  tell(kind, parameters) {
    this.#port.postMessage({ ...parameters, kind });
  }

  /** Ends the worker. Open requests are never settled, so their callers need not tell this from a failure. */
  end() {
    this.#pending.clear();
    if (this.#port instanceof MessagePort) this.#port.close();
    else this.#port.terminate();
  }

  /** @param {Reply} reply */
  #receive(reply) {
    const request = this.#pending.get(reply.id);
    if (!request) return;
    if ("progress" in reply) return request.onProgress?.(reply.progress);
    this.#pending.delete(reply.id);
    if ("answer" in reply) request.resolve(reply.answer);
    else request.reject("refusal" in reply ? reply.refusal : new Error(reply.failure));
  }
}

/**
 * Serves calls inside the worker. A call does not wait for earlier ones, so a notice can arrive while a handler runs.
 * @param {Handlers} handlers
 * @param {MessagePort} [port] in place of the worker's own, if the page serves itself
 */
export function serve(handlers, port = /** @type {any} */ (globalThis)) {
  port.onmessage = async (/** @type {MessageEvent<Call>} */ { data }) => {
    const { kind, id } = data;
    const send = (/** @type {object} */ reply) => id && port.postMessage({ id, ...reply });
    try {
      send({ answer: await handlers[kind](data, (progress) => send({ progress })) });
    } catch (error) {
      send(error instanceof Error ? { failure: String(error) } : { refusal: error });
    }
  };
}

/** @type {MessageChannel | undefined} */
let channel;
/** @type {(() => void)[]} */
const waiting = [];

/**
 * Yields to the event loop, so that calls can arrive between two slices of a handler's work. A timer is not used,
 * because it would wait four milliseconds.
 * @returns {Promise<void>}
 */
export function yieldToCalls() {
  const { port1, port2 } = (channel ??= new MessageChannel());
  port1.onmessage = () => waiting.shift()?.();
  port2.postMessage(null);
  return new Promise((resolve) => waiting.push(resolve));
}
