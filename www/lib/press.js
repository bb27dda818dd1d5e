// The end of a press, for changes that must not come between a press and its click.

/** The events that end a press. When a context menu opens, the page gets no `pointerup`. */
const ENDS = ["pointerup", "pointercancel", "contextmenu"];
/** A finger's click comes a moment after its release. */
const CLICK_MS = 60;

/**
 * Runs a function once, after the present press has ended and its click was handled.
 * @param {() => void} run
 */
export function afterClick(run) {
  const later = () => {
    for (const end of ENDS) document.removeEventListener(end, later, { capture: true });
    window.setTimeout(run, CLICK_MS);
  };
  for (const end of ENDS) document.addEventListener(end, later, { capture: true });
}
