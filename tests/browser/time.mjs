// Keeps the machine's speed out of the results of browser tests.

/** The only time-out. It ends a wait that would never end, and is far above any wait on a busy machine. */
export const HANG_MS = 300_000;

/**
 * Runs in every document. Stretches the timers that a test would otherwise race: a toast's end, the long press that a
 * slow click would become, and the time after which such a click would reopen the popover that its press closed.
 * A test's `page.clock` replaces this, and has the real delays.
 */
export function stretchDeadlines() {
  const [TOASTS_MS, PRESSES_MS, STRETCHED_MS] = [[4200, 8000, 12_000], [500, 550, 600], 120_000];
  const { setTimeout } = globalThis;
  /** @type {Event | undefined} */
  let press;
  for (const type of ["pointerdown", "touchstart"]) addEventListener(type, (event) => (press = event), true);
  globalThis.setTimeout = (callback, ms, ...rest) => {
    const isDeadline = TOASTS_MS.includes(ms) || (press?.eventPhase && PRESSES_MS.includes(ms));
    return setTimeout(callback, isDeadline ? STRETCHED_MS : ms, ...rest);
  };
}

/** Runs in a page. A replay that shows its progress waits for the next click, so it cannot end before Stop is pressed. */
export function holdReplays() {
  const { setTimeout } = globalThis;
  const { set } = Object.getOwnPropertyDescriptor(HTMLProgressElement.prototype, "value");
  let hasProgressed = false;
  Object.defineProperty(HTMLProgressElement.prototype, "value", {
    set(value) {
      set.call(this, value);
      hasProgressed = this.closest(".toast.progress") !== null;
    },
  });
  // The first timer after a report of progress starts the next slice.
  globalThis.setTimeout = (callback, ...rest) => {
    if (!hasProgressed) return setTimeout(callback, ...rest);
    hasProgressed = false;
    addEventListener("click", () => setTimeout(callback), { capture: true, once: true });
    return 0;
  };
}
