// Keeps the machine's speed out of the results of browser tests.

/** The only time-out. It ends a wait that would never end, and is far above any wait on a busy machine. */
export const HANG_MS = 300_000;

/**
 * Runs in every document. Stretches the timers that a test would otherwise race: a toast's end, and the long press that
 * a slow click would become. A test's `page.clock` replaces this, and has the real delays.
 */
export function stretchDeadlines() {
  const [TOASTS_MS, LONG_PRESSES_MS, STRETCHED_MS] = [[4200, 8000, 12_000], [500, 550], 120_000];
  const { setTimeout } = globalThis;
  /** @type {Event | undefined} */
  let press;
  for (const type of ["pointerdown", "touchstart"]) addEventListener(type, (event) => (press = event), true);
  globalThis.setTimeout = (callback, ms, ...rest) => {
    const isDeadline = TOASTS_MS.includes(ms) || (press?.eventPhase && LONG_PRESSES_MS.includes(ms));
    return setTimeout(callback, isDeadline ? STRETCHED_MS : ms, ...rest);
  };
}
