// Animation while the clock stands still: messages of a by-hand run glide to a resting place on
// their path, and a message that is taken before it was due flies the rest of its way as a ghost.

import { prefersReducedMotion } from "../lib/theme.js";
import { ease } from "../run/playback.js";
import { MESSAGE, MESSAGE_STRIDE } from "../core/types.js";

/** @typedef {{from: number, to: number, kind: number, period: number, progress: number, text: string}} Seen */
/** @typedef {Seen & {id: number, dropped: boolean, bornWallMs: number, spanMs: number}} Ghost */

const GHOST_MS = 420;
/** More ghosts than this at once are only noise. */
const GHOSTS_MAX = 60;
const REST = 0.56;
const REST_STEP = 0.17;
const APPROACH_MS = 150;
/** The time that a card takes to a new place. */
const MOVE_MS = 350;

export class Motion {
  /** The last drawn positions, by message. @type {Map<number, Seen>} */
  seen = new Map();
  /** @type {Ghost[]} */
  ghosts = [];
  /** The progress of each message of a by-hand run. @type {Map<number, number>} */
  #resting = new Map();
  /** @type {{id: number, from: number} | null} */
  #flying = null;
  #lastWallMs = 0;

  /**
   * A new frame replaced the former one.
   * @param {import("./stage.js").StageSource} source
   * @param {import("../run/page.js").ChangeKind} kind
   * @param {import("../core/types.js").Frame | null} former
   * @param {number} wallMs
   */
  frameChanged(source, kind, former, wallMs) {
    if (kind === "jump" || !former || prefersReducedMotion()) {
      this.ghosts = [];
      this.seen.clear();
      this.#resting.clear();
      this.#flying = null;
      if (kind === "jump") this.#restAtOnce = true;
      return;
    }
    const present = new Set();
    const { messages } = source.frame;
    for (let at = 0; at < messages.length; at += MESSAGE_STRIDE) present.add(messages[at]);
    const gone = [...this.seen].filter(([id]) => !present.has(id));
    for (const [id] of gone) {
      this.seen.delete(id);
      this.#resting.delete(id);
    }
    if (gone.length === 0 || gone.length > GHOSTS_MAX) return;
    const dropped = source.droppedSince(former.cursor.index);
    for (const [id, seen] of gone) {
      if (seen.progress > 0.93 && !dropped.has(id)) continue;
      const spanMs = dropped.has(id) ? GHOST_MS * 1.3 : Math.max(140, GHOST_MS * (1 - seen.progress));
      this.ghosts.push({ ...seen, id, dropped: dropped.has(id), bornWallMs: wallMs, spanMs });
    }
    this.ghosts.splice(0, Math.max(0, this.ghosts.length - GHOSTS_MAX));
  }

  #restAtOnce = true;
  /** @type {{from: import("./layout.js").Layout, sinceMs: number} | null} */
  #move = null;

  /**
   * Lets cards and clients glide to their new places, if only the figure has changed.
   * @param {import("./layout.js").Layout} former
   * @param {import("./layout.js").Layout} layout
   * @param {number} wallMs
   */
  layoutChanged(former, layout, wallMs) {
    const isAlike = former.width === layout.width && former.height === layout.height && !former.drawNodes;
    const [from, to] = [former, layout].map(({ nodes, clients }) => [...nodes, ...clients].map(({ x, y }) => [x, y]));
    const glides = isAlike && from.length === to.length && `${from}` !== `${to}` && !prefersReducedMotion();
    this.#move = glides && former.nodes.length === layout.nodes.length ? { from: former, sinceMs: wallMs } : null;
  }

  /**
   * The places of cards and clients while they glide.
   * @param {import("./layout.js").Layout} layout
   * @param {number} wallMs
   */
  movingCards(layout, wallMs) {
    const move = this.#move;
    if (!move || wallMs - move.sinceMs >= MOVE_MS) return undefined;
    const rest = 1 - ease(Math.max(0, wallMs - move.sinceMs) / MOVE_MS);
    /** @template {{x: number, y: number}} T @param {T[]} places @param {T[]} from */
    const glide = (places, from) =>
      places.map((to, at) => ({ ...to, x: to.x + (from[at].x - to.x) * rest, y: to.y + (from[at].y - to.y) * rest }));
    return { nodes: glide(layout.nodes, move.from.nodes), clients: glide(layout.clients, move.from.clients) };
  }

  /**
   * The progress of every message in a by-hand run, in the order of the picture.
   * @param {Int32Array} messages
   * @param {{message: number | null, progress: number} | null} beat
   * @param {boolean} still whether nothing may glide
   * @param {number} wallMs
   * @returns {{progress: Float64Array, moving: boolean}}
   */
  restingProgress(messages, beat, still, wallMs) {
    const passedMs = Math.min(64, wallMs - this.#lastWallMs);
    this.#lastWallMs = wallMs;
    const approach = still || this.#restAtOnce ? 1 : 1 - Math.exp(-passedMs / APPROACH_MS);
    this.#restAtOnce = false;
    /** @type {Map<number, number>} */
    const waiting = new Map();
    const progress = new Float64Array(messages.length / MESSAGE_STRIDE);
    let moving = false;
    for (let row = 0; row < progress.length; row++) {
      const at = row * MESSAGE_STRIDE;
      const id = messages[at + MESSAGE.id];
      const path = messages[at + MESSAGE.from] * 1024 + messages[at + MESSAGE.to];
      const rank = waiting.get(path) ?? 0;
      waiting.set(path, rank + 1);
      const target = Math.max(0.06, REST - rank * REST_STEP);
      let now = this.#resting.get(id) ?? 0;
      if (beat?.message === id) {
        if (this.#flying?.id !== id) this.#flying = { id, from: now };
        now = this.#flying.from + (1 - this.#flying.from) * ease(beat.progress);
      } else {
        now += (target - now) * approach;
        if (Math.abs(target - now) < 0.004) now = target;
        else moving = true;
      }
      this.#resting.set(id, now);
      progress[row] = now;
    }
    return { progress, moving };
  }

  /**
   * The ghosts that are still on their way, with how far they have come.
   * @param {number} wallMs
   */
  liveGhosts(wallMs) {
    this.ghosts = this.ghosts.filter((ghost) => wallMs - ghost.bornWallMs < ghost.spanMs);
    return this.ghosts.map((ghost) => {
      const part = Math.min(1, Math.max(0, (wallMs - ghost.bornWallMs) / ghost.spanMs));
      const progress = ghost.dropped ? ghost.progress : ghost.progress + (1 - ghost.progress) * ease(part);
      return { ...ghost, progress, part };
    });
  }
}
