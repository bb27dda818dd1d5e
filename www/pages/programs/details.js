// The details beside the picture: all that is known of a node, a client or a message, with buttons for what can be
// done to it; and a list of all of them, for those who use no mouse.

import { afterClick } from "../../lib/press.js";
import { keyed, render } from "../../ui/html.js";
import { detailsView } from "./detail-views.js";

/** @typedef {import("./run.js").OwnRun} OwnRun */
/** @typedef {{type: "node"|"client", name: string} | {type: "message", id: number} | {type: "differences"} | null} Chosen */

export class Details {
  /** @type {Chosen} */
  chosen = null;
  /** The index of the kind of request that a client's form shows. */
  requestKind = 0;
  #presses = 0;

  /** @param {HTMLElement} host @param {OwnRun} run */
  constructor(host, run) {
    this.host = host;
    this.run = run;
    run.on(["open", "language", "play"], () => this.#show());
    // A button that moves between press and release gets no click.
    run.on(["moment", "heard"], () => this.#presses > 0 || this.#show());
    host.addEventListener("pointerdown", () => {
      this.#presses++;
      afterClick(() => {
        this.#presses--;
        this.#show();
      });
    });
    run.on("replayed", () => run.recording.differences.length > 0 && this.choose({ type: "differences" }));
  }

  /** @param {Chosen} chosen @param {FocusOptions} [focus] */
  choose(chosen, focus) {
    this.chosen = chosen;
    this.requestKind = 0;
    this.run.selection = selectionOf(this.run, chosen);
    this.run.invalidate();
    this.#show();
    this.host.querySelector("h2")?.focus(focus);
  }

  /** @param {number} kind */
  chooseRequest(kind) {
    this.requestKind = kind;
    this.#show();
  }

  #show() {
    const { host, run } = this;
    host.hidden = !run.recording.header;
    // What was typed stays until something else is chosen.
    if (!host.hidden && run.frame) render(keyed(this.chosen, detailsView(this)), host);
  }
}

/**
 * Converts the item that is chosen in the details to the selection that the stage highlights.
 * @param {OwnRun} run @param {Chosen} chosen @returns {OwnRun["selection"]}
 */
function selectionOf({ recording }, chosen) {
  if (chosen?.type === "node") return { type: "node", node: recording.nodes.indexOf(chosen.name) };
  if (chosen?.type === "client")
    return { type: "client", client: [...recording.now.clients.keys()].indexOf(chosen.name) };
  return chosen?.type === "message" ? chosen : null;
}
