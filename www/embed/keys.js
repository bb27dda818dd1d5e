// Divides the keyboard between an element and its host page. A host may listen in the capture phase, where it sees only
// the element and cannot tell that the reader is typing. So each key is first tried inside the shadow root, as a copy
// that cannot leave that root. The real event goes on to the host only if the element had no use for the key.

const TEXT_FIELD = "textarea, input:not([type=range], [type=checkbox], [type=radio])";
/** With Ctrl or Command, these keys edit text. Other combinations, such as Save, belong to the host. */
const EDITING = /^([acvxyz]|Arrow.+|Home|End|Backspace|Delete|Insert)$/i;

/** The keys on which a browser acts without a listener, by the focused control. @type {[string, RegExp][]} */
const NATIVE_KEYS = [
  // A stray letter in an open menu must not edit the document behind the menu.
  [`${TEXT_FIELD}, select, .pop *`, /^(.|Arrow.+|Home|End|Backspace|Delete|Enter|Dead|Process|Unidentified)$/u],
  ["input, [role=group][tabindex='0']", /^(Arrow.+|Home|End)$/],
  ["button, summary", /^( |Enter)$/],
  ["a", /^Enter$/],
];

/** @param {Element} control @param {KeyboardEvent} event */
function isNative(control, { key, ctrlKey, metaKey, altKey, isComposing }) {
  if (isComposing) return true;
  const isText = control.matches(TEXT_FIELD);
  // Option and AltGr type characters.
  if (altKey && !isText) return false;
  if (!altKey && (ctrlKey || metaKey)) return isText && EDITING.test(key);
  return NATIVE_KEYS.some(([selector, keys]) => keys.test(key) && control.matches(selector));
}

/**
 * A listener inside `root` claims a key with `preventDefault`. An unclaimed key reaches that listener twice.
 * @param {ShadowRoot} root
 * @param {AbortSignal} signal
 */
export function keepUsedKeys(root, signal) {
  /**
   * The keys whose release is also kept from the host page, because some hosts act when a key is released.
   * @type {Set<string>}
   */
  const kept = new Set();
  const onKeyDown = (/** @type {KeyboardEvent} */ event) => {
    const control = /** @type {HTMLElement | null} */ (root.activeElement);
    const { key, code, repeat, isComposing, shiftKey, ctrlKey, altKey, metaKey } = event;
    kept.delete(code);
    if (!control || !event.isTrusted) return;
    // A slide show may leave the focus on a slide that is no longer shown.
    if (root.host.closest("[hidden], [aria-hidden=true]")) return control.blur();
    const isUsedNatively = isNative(control, event);
    const fields = { key, code, repeat, isComposing, shiftKey, ctrlKey, altKey, metaKey };
    const isClaimed = !control.dispatchEvent(
      new KeyboardEvent("keydown", { ...fields, bubbles: true, cancelable: true }),
    );
    if (isClaimed) event.preventDefault();
    if (isClaimed || isUsedNatively) {
      event.stopImmediatePropagation();
      kept.add(code);
    } else if (key.startsWith("Page") && control.matches("[type=range]")) holdSlider(control);
  };
  const onLaterEvent = (/** @type {KeyboardEvent} */ event) => {
    if (kept.has(event.code)) event.stopImmediatePropagation();
  };
  const options = { capture: true, signal };
  addEventListener("keydown", onKeyDown, options);
  addEventListener("keypress", onLaterEvent, options);
  addEventListener("keyup", onLaterEvent, options);
}

/**
 * Keeps a slider from moving on a key that the host gets. The key is cancelled last, since hosts skip cancelled keys.
 * @param {HTMLElement} slider
 */
function holdSlider(slider) {
  const cancel = (/** @type {KeyboardEvent} */ event) => {
    if (event.key.startsWith("Page") && slider.matches(":focus")) event.preventDefault();
  };
  addEventListener("keydown", cancel, { once: true });
}
