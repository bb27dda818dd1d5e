// What the rest of the page must know of a lesson or a quiz. The course feature leads through them.

/** @typedef {import("../core/types.js").Words} Words */

export class Lesson {
  /** The lesson or challenge that the address names. @type {string | null} */
  id = null;
  /** The index of the lesson's step that was explained last. */
  step = 0;
  /** Replaces the run's own title, which may give an answer away. @type {Words | null} */
  title = null;
  /** Replaces the name of the protocol, which may only serve as an example. @type {Words | null} */
  chapter = null;
  /** The run's last step that may be shown; its own notes are hidden unless this is infinite. */
  revealedUntil = Infinity;

  /** @param {{id: string, title: Words, chapter: Words}} item @param {number} step */
  enter({ id, title, chapter }, step) {
    Object.assign(this, { id, title, chapter, step });
  }

  leave() {
    this.id = this.title = this.chapter = null;
  }

  /** @param {number} step */
  setStep(step) {
    this.step = step;
  }

  /** @param {number} [until] */
  reveal(until = Infinity) {
    this.revealedUntil = until;
  }
}
