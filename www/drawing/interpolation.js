// Interpolation of plain data, for everything that moves.

/**
 * An easing function that starts and ends slowly.
 * @param {number} t from 0 to 1
 */
export const easeInOut = (t) => (t < 0.5 ? 2 * t * t : 1 - 2 * (1 - t) * (1 - t));

/**
 * An easing function that starts fast, so that a transition makes progress even if it restarts often.
 * @param {number} t at least 0
 */
export const easeOut = (t) => 1 - Math.max(0, 1 - t) ** 3;

/**
 * Interpolates numbers, also inside objects and arrays. Arrays of different lengths are matched proportionally; any
 * other value is taken from `to`. Saved replays contain this function as text, so it must stay self-contained.
 * @template T
 * @param {any} from
 * @param {T} to
 * @param {number} t from 0 to 1
 * @returns {T}
 */
export function mix(from, to, t) {
  if (from === to || typeof from !== typeof to) return to;
  if (typeof to === "number") return from + (to - from) * t;
  if (!from || !to || typeof to !== "object") return to;
  if (Array.isArray(to)) {
    const scale = (from.length - 1) / Math.max(1, to.length - 1);
    const sample = (/** @type {number} */ at) => mix(from[Math.floor(at)], from[Math.ceil(at)] ?? from.at(-1), at % 1);
    return /** @type {T} */ (to.map((item, index) => mix(sample(index * scale), item, t)));
  }
  const mixed = { ...to };
  for (const name in mixed) mixed[name] = mix(from[name], mixed[name], t);
  return mixed;
}
