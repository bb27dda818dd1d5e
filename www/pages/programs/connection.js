// The connection to the command-line process that runs the user's programs. It streams events to the page, one per
// line, and takes control commands from the page.

/** @typedef {{do: string, text?: string, msg?: number, body?: unknown, times?: number, events?: number}} Order */

export class Connection {
  #token;
  #read = 0;

  /** @param {string} token */
  constructor(token) {
    this.#token = token;
  }

  /**
   * Listens until the command ends.
   * @param {(text: string) => void} take is given whole lines
   */
  async listen(take) {
    for (;;) {
      const answer = await this.#ask(`live/events/${this.#read}`).catch(() => null);
      if (!answer?.ok) return;
      const text = await answer.text().catch(() => "");
      this.#read += text.split("\n").length - 1;
      if (text) take(text);
    }
  }

  /**
   * Sends a control command to the process that runs the programs.
   * @param {Order} order
   * @returns {Promise<string | null>} why it was not, in the command's words
   */
  async order(order) {
    const answer = await this.#ask("live/orders", { method: "POST", body: JSON.stringify(order) }).catch(() => null);
    if (answer?.ok) return null;
    return answer ? answer.text() : "";
  }

  /** @param {string} path @param {RequestInit} [request] */
  #ask(path, request = {}) {
    return fetch(path, { ...request, headers: { "x-playground-token": this.#token }, cache: "no-store" });
  }
}
