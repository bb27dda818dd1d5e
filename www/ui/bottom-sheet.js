// On a narrow page a panel is a bottom sheet. It opens at half height, so that the figure stays visible. Tapping or
// dragging its upper edge switches between half and nearly full height, and dragging it far down closes it.

import { h } from "../lib/dom.js";

/**
 * The distances in pixels from which a pointer movement counts as a drag, and from which a drag switches the height.
 */
const DRAG_PX = 6,
  MEANT_PX = 44;
/** The sheet closes if it is dragged down to less than this fraction of the window's height. */
const CLOSES_AT = 0.3;
/** The height of the raised sheet: nearly the whole window, leaving the name of the open run visible above it. */
const HIGH = "calc(100dvh - 92px)";

/**
 * Makes the side panel behave as a bottom sheet when the page is narrow.
 * @param {HTMLElement} host
 * @param {() => void} close
 * @returns {{edge: HTMLButtonElement, lower(): void}} what stands above its head, and what takes it back to half
 */
export function createSheet(host, close) {
  const edge = h("button", { type: "button", class: "sheet-edge", "aria-pressed": "false" });
  /** The place where a finger went down, and the height of the sheet then. @type {{y: number, height: number} | null} */
  let from = null;
  let isDragged = false;

  const isHigh = () => edge.getAttribute("aria-pressed") === "true";
  const raise = (/** @type {boolean} */ wanted) => {
    edge.setAttribute("aria-pressed", String(wanted));
    host.style.setProperty("--sheet", wanted ? HIGH : "");
  };
  const drop = () => {
    from = null;
    host.style.transition = "";
    raise(isHigh());
  };

  host.addEventListener("pointerdown", (event) => {
    const isEdge = /** @type {Element} */ (event.target).closest(".sheet-edge, .side-head");
    isDragged = false;
    if (isEdge && event.button === 0 && edge.offsetHeight > 0)
      from = { y: event.clientY, height: host.getBoundingClientRect().height };
  });
  host.addEventListener("pointermove", (event) => {
    if (!from) return;
    const moved = from.y - event.clientY;
    if (!isDragged && Math.abs(moved) < DRAG_PX) return;
    if (!isDragged) host.setPointerCapture(event.pointerId);
    isDragged = true;
    host.style.transition = "none";
    host.style.setProperty("--sheet", `${Math.round(from.height + moved)}px`);
  });
  host.addEventListener("pointerup", (event) => {
    if (!from) return;
    const moved = from.y - event.clientY;
    const height = from.height + moved;
    drop();
    if (!isDragged) return;
    // A mouse sends a click after a drag and a finger does not, so the flag is cleared by a timer.
    setTimeout(() => (isDragged = false));
    if (height < CLOSES_AT * innerHeight) close();
    else if (Math.abs(moved) > MEANT_PX) raise(moved > 0);
  });
  host.addEventListener("pointercancel", drop);
  // The click that ends a drag must not press anything.
  host.addEventListener("click", (event) => isDragged && event.stopPropagation(), { capture: true });
  edge.addEventListener("click", () => raise(!isHigh()));
  return { edge, lower: () => raise(false) };
}
