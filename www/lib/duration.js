// Formats simulated time.

/** A time to the millisecond, in the shorter unit. @param {number} ms */
export function formatMs(ms) {
  return ms < 10_000 ? `${Math.round(ms).toLocaleString("en-US")} ms` : `${Math.round(ms) / 1000} s`;
}
