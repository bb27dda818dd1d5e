// Limits how often a part of the page is updated.

/** The interval between updates of text while a run plays; nobody reads faster. */
export const PLAYING_INTERVAL_MS = 120;

/**
 * Returns a function that calls `update` at once, or as soon as the interval since the last call has passed.
 * @param {() => void} update
 * @param {() => number} intervalMs
 */
export function throttle(update, intervalMs) {
  let lastMs = -Infinity;
  let timer = 0;
  const run = () => {
    clearTimeout(timer);
    timer = 0;
    lastMs = performance.now();
    update();
  };
  return () => {
    const wait = lastMs + intervalMs() - performance.now();
    if (wait <= 0) run();
    else timer ||= window.setTimeout(run, wait);
  };
}

/** Returns a function that has `update` called in the next animation frame. @param {() => void} update */
export function oncePerFrame(update) {
  let request = 0;
  return () => {
    request ||= requestAnimationFrame(() => {
      request = 0;
      update();
    });
  };
}
