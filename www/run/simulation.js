// A run in the core, with the page's copy of its present frame. Everything that draws reads only this copy.

import { CODE, Code, MESSAGE, ROW } from "../core/action-rows.js";
import { frameOf } from "../core/frame.js";
import { plain } from "../core/names.js";

/** @typedef {import("../core/types.js").Playground} Playground */

/** @template {import("./page.js").Page} [P=import("./page.js").Page] */
export class Simulation {
  /** Null until a run is open. @type {Playground} */
  playground = /** @type {any} */ (null);
  /** @type {import("../core/types.js").Descriptor} */
  descriptor = /** @type {any} */ (null);
  /** @type {import("../core/types.js").About} */
  about = /** @type {any} */ (null);
  /** @type {import("../core/types.js").Frame} */
  frame = /** @type {any} */ (null);
  /** @type {import("../core/types.js").Selection} */
  selection = null;
  /**
   * A playground that other code still holds, and that is therefore not freed when it is replaced.
   * @type {Playground | null}
   */
  #retained = null;

  /** @param {P} page */
  constructor(page) {
    this.page = page;
  }

  /** True if the run is scheduled manually: time does not pass by itself, and playback shows one action at a time. */
  get byHand() {
    return this.about?.pace !== "by-time";
  }

  /** The next action, which the stage marks. */
  get next() {
    return this.frame?.next ?? null;
  }

  /** The label of a message in flight. @param {number} id */
  label(id) {
    return this.page.withNames(this.playground.label(id));
  }

  /** The messages that were dropped since an earlier step. @param {number} from */
  droppedSince(from) {
    const { branch, index } = this.frame.cursor;
    const rows = from < index ? this.playground.diagram(branch, from, index) : [];
    /** @type {Set<number>} */
    const dropped = new Set();
    for (let at = 0; at < rows.length; at += ROW) if (rows[at + CODE] === Code.DROP) dropped.add(rows[at + MESSAGE]);
    return dropped;
  }

  /**
   * The display names of some of the protocol's ids, joined into one text.
   * @param {string[]} ids
   */
  named(ids) {
    return ids.map((id) => plain(id, this.descriptor)).join(this.page.t("page.and"));
  }

  /** Keeps the present playground alive when another replaces it. */
  retain() {
    return (this.#retained = this.playground);
  }

  /** Replaces the playground, and frees the former. @param {Playground | null} playground */
  adopt(playground) {
    const former = this.playground;
    this.playground = /** @type {Playground} */ (playground);
    this.selection = null;
    try {
      if (former !== this.#retained) former?.free();
    } catch {
      // After a panic it cannot be freed any more.
    }
    this.#retained = null;
    if (!playground) {
      this.frame = /** @type {any} */ (null);
      return;
    }
    this.descriptor = playground.descriptor();
    this.about = playground.about();
  }

  /** Reads everything anew, for example in another language. */
  reread() {
    this.descriptor = this.playground.descriptor();
    this.about = this.playground.about();
    this.frame = frameOf(this.playground);
  }

  /** Reads the frame anew. @param {import("./page.js").ChangeKind} kind */
  refresh(kind) {
    const former = this.frame;
    this.frame = this.readFrame();
    const selected = this.selection;
    if (selected?.type === "node" && selected.node >= this.frame.nodes.length) this.selection = null;
    /** @type {import("./page.js").Page} */ (this.page).emit("refresh", { source: this, kind, former });
    this.page.changed();
  }

  readFrame() {
    return frameOf(this.playground);
  }
}
