// Formats simulated time.

/**
 * Formats a time with millisecond precision: in milliseconds below ten seconds, and in seconds from there on.
 * @param {number} ms
 */
export function formatMs(ms) {
  return ms < 10_000 ? `${Math.round(ms).toLocaleString("en-US")} ms` : `${Math.round(ms) / 1000} s`;
}
