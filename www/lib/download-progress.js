// Measures how much of the core's modules has arrived.

/**
 * The offset at which a module states its length (`with_length` in xtask/src/pkg.rs). Content-Length cannot serve: it
 * counts compressed bytes, which a script does not see.
 */
const LENGTH_AT = 15;
/** The delay before progress is reported. For a shorter download the progress bar would only flicker. */
const QUIET_MS = 400;

/** Called with the progress of the present downloads, per mille, and with null after them. @type {Set<(permille: number | null) => void>} */
export const downloadListeners = new Set();

let [pending, received, expected] = [0, 0, 0];

/**
 * Counts a module's bytes as they arrive, without consuming the response.
 * @param {Response} response
 */
export async function measureDownload(response) {
  const reader = /** @type {ReadableStream<Uint8Array>} */ (response.clone().body).getReader();
  const head = new Uint8Array(LENGTH_AT + 4);
  const quietUntilMs = performance.now() + QUIET_MS;
  pending++;
  try {
    for (let count = 0, chunk; (chunk = (await reader.read()).value); count += chunk.length) {
      if (count < head.length) {
        head.set(chunk.subarray(0, head.length - count), count);
        if (count + chunk.length >= head.length) expected += new DataView(head.buffer).getUint32(LENGTH_AT, true);
      }
      received += chunk.length;
      if (received < expected && performance.now() > quietUntilMs)
        for (const listener of downloadListeners) listener((1000 * received) / expected);
    }
  } catch {
    // The response's reader reports the failure.
  }
  if (--pending > 0) return;
  received = expected = 0;
  for (const listener of downloadListeners) listener(null);
}
