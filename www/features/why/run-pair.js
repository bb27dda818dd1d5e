// A failing run and its reduction. One is open on the page; the other keeps its branches, undo stack and drafts.

import { setAside } from "../../run/set-aside.js";

/** @typedef {import("../../run/app.js").App} App */

export class RunPair {
  isReduced = false;
  /** True while the run that the page opens is one of these two. */
  isSwitching = false;
  /** @type {ReturnType<typeof setAside> | null} */
  #other = null;
  #originalBranch;
  /** The original, while the reduced run is open. @type {import("../../run/panels.js").AddressedRun | null} */
  original = null;

  /** @param {App} app */
  constructor(app) {
    this.app = app;
    this.#originalBranch = app.run.frame.cursor.branch;
  }

  /** The failing branch of the open run. */
  get branch() {
    return this.isReduced ? 0 : this.#originalBranch;
  }

  /** Opens the other run, at once if it was open before. @param {string} [text] its scenario, for the first time */
  async switch(text = "") {
    const { app } = this;
    let left = this.#other;
    const off = app.on("closing", () => {
      this.original = this.isReduced ? null : { ...app.run, work: app.savedRuns.name };
      left = setAside(app);
      this.isSwitching = true;
    });
    try {
      if (this.#other) this.#other.restore();
      else if (!(await app.run.openText(text, { isModified: false, plays: false }))) return false;
      this.#other = left;
      this.isReduced = !this.isReduced;
      return true;
    } finally {
      off();
      this.isSwitching = false;
    }
  }

  end() {
    this.#other?.free();
  }
}
