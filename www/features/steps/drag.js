// Drags a row to another place: with a mouse anywhere on its sentence, with a finger by its number.

const THRESHOLD = 6;
/** The list scrolls while the pointer is this near to its edge. */
const EDGE = 28;
const SCROLL_PER_FRAME = 8;

/**
 * @param {import("./window.js").RowWindow} list
 * @param {(step: number, after: number) => void} move
 */
export function enableDragging(list, move) {
  const { scroller } = list;
  /** @type {{step: number, startY: number, y: number, after?: number} | null} */
  let drag = null;

  function mark() {
    for (const row of list.rows()) {
      row.toggleAttribute("data-dragged", Number(row.dataset.index) === drag?.step);
      row.toggleAttribute("data-drop", Number(row.dataset.index) === drag?.after);
    }
  }

  /** @param {number} y */
  function stepAbove(y) {
    const isAbove = (/** @type {Element} */ row) => {
      const { top, height } = (row.querySelector(".talk-step") ?? row).getBoundingClientRect();
      return top + height / 2 < y;
    };
    return Number((list.rows().findLast(isAbove) ?? list.rows()[0]).dataset.index);
  }

  function follow() {
    if (!drag) return;
    const { top, bottom } = scroller.getBoundingClientRect();
    scroller.scrollTop += SCROLL_PER_FRAME * (Number(drag.y > bottom - EDGE) - Number(drag.y < top + EDGE));
    drag.after = stepAbove(drag.y);
    mark();
    requestAnimationFrame(follow);
  }

  function end() {
    drag = null;
    mark();
  }

  scroller.addEventListener("pointerdown", ({ target, pointerType, button, clientY }) => {
    const handle = /** @type {Element} */ (target).closest(pointerType === "mouse" ? ".talk-step" : ".talk-number");
    const step = Number(handle?.closest("li")?.dataset.index);
    drag = button === 0 && step > 0 ? { step, startY: clientY, y: clientY } : null;
  });
  scroller.addEventListener("pointermove", ({ clientY, pointerId, buttons }) => {
    if (!drag || buttons === 0) return;
    drag.y = clientY;
    if (drag.after !== undefined || Math.abs(clientY - drag.startY) < THRESHOLD) return;
    scroller.setPointerCapture(pointerId);
    follow();
  });
  scroller.addEventListener("pointerup", ({ clientY }) => {
    const dropped = drag;
    end();
    if (dropped?.after === undefined) return;
    const after = stepAbove(clientY);
    if (after !== dropped.step && after !== dropped.step - 1) move(dropped.step, after);
  });
  scroller.addEventListener("pointercancel", end);
  scroller.addEventListener("keydown", (event) => {
    if (event.key !== "Escape" || !drag) return;
    event.preventDefault();
    end();
  });
}
