// A panel on a narrow page is a sheet from below. It opens at half the height, so that the picture stays in sight;
// its upper edge is tapped or dragged for nearly all of the height, and back, and dragged down it closes.

import { h } from "../lib/dom.js";

/** A finger that moves so far drags, and one that has moved so far means the other height. */
const DRAG_PX = 6,
  MEANT_PX = 44;
/** Dragged down to this part of the page's height, it closes. */
const CLOSES_AT = 0.3;
/** Nearly all of the page: what is open is still named above. */
const HIGH = "calc(100dvh - 92px)";

/**
 * Makes a side a sheet, where the page is narrow.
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
    // A mouse clicks after that, a finger does not.
    setTimeout(() => (isDragged = false));
    if (height < CLOSES_AT * innerHeight) close();
    else if (Math.abs(moved) > MEANT_PX) raise(moved > 0);
  });
  host.addEventListener("pointercancel", drop);
  // A drag is no press.
  host.addEventListener("click", (event) => isDragged && event.stopPropagation(), { capture: true });
  edge.addEventListener("click", () => raise(!isHigh()));
  return { edge, lower: () => raise(false) };
}
