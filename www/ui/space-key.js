// Makes Space play or pause after a click. A click leaves the focus on its button, where Space would otherwise press
// that button again.

const CONTROL = "button, a, summary, [type=checkbox], [type=radio]";

/**
 * Makes Space play or pause while the focus is on a control that a pointer has put it on. A control that was reached
 * by keyboard keeps the key.
 * @param {Document | ShadowRoot} root
 * @param {(control: Element) => boolean} toggle returns false to leave the key to the control
 * @param {AbortSignal} [signal]
 */
export function toggleOnSpaceAfterClick(root, toggle, signal) {
  /**
   * The clicked control, and those that the click has led to. `:focus-visible` tells this only until the first key.
   * @type {Set<EventTarget | null | undefined>}
   */
  const clicked = new Set([root.querySelector(":focus:not(:focus-visible)")]);
  let isPointerLast = !clicked.has(null);
  /** @template {keyof DocumentEventMap} Type @param {Type} type @param {(event: DocumentEventMap[Type], target: Element) => void} listener */
  const listen = (type, listener) =>
    root.addEventListener(
      type,
      (event) =>
        event.target instanceof Element && listener(/** @type {DocumentEventMap[Type]} */ (event), event.target),
      { capture: true, signal },
    );

  listen("pointerdown", (_, target) => {
    isPointerLast = true;
    clicked.clear();
    clicked.add(target.closest(CONTROL));
  });
  listen("focusin", ({ relatedTarget }, target) => {
    if (isPointerLast) clicked.add(target);
    else clicked.delete(relatedTarget);
  });
  listen("keydown", (event, target) => {
    isPointerLast = false;
    if (event.key === "Tab" || event.key === "Enter") clicked.clear();
    if (event.key !== " " || event.ctrlKey || event.metaKey || event.altKey) return;
    if (clicked.has(target) && target.matches(CONTROL) && toggle(target)) event.preventDefault();
  });
}
