// Helpers for layouts: the choice among variants, and a cache for costly geometry.

const CACHED_RESULTS_MAX = 24;

/**
 * The result of the first variant that fits.
 * @template Variant, Result
 * @param {Iterable<Variant>} variants best first
 * @param {(variant: Variant) => Result | null | undefined | false} attempt
 */
export function firstFit(variants, attempt) {
  for (const variant of variants) {
    const result = attempt(variant);
    if (result) return result;
  }
  return null;
}

/**
 * Caches a pure function of JSON data. Most steps of a run leave the cards where they are.
 * @template {unknown[]} Inputs
 * @template Result
 * @param {(...inputs: Inputs) => Result} compute
 * @returns {(...inputs: Inputs) => Result}
 */
export function memoize(compute) {
  const results = new Map();
  return (...inputs) => {
    const key = JSON.stringify(inputs);
    if (!results.has(key)) {
      if (results.size >= CACHED_RESULTS_MAX) results.delete(results.keys().next().value);
      results.set(key, compute(...inputs));
    }
    return results.get(key);
  };
}
