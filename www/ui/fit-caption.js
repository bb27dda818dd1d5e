// A caption's room has a fixed height, so that the stage stays in place. The line below a long headline gives
// way. Only an embed, whose host decides its size, goes on to a smaller font.

/** The number of `data-fit` levels in the style sheets. */
const LEVELS = 5;

/** @param {HTMLElement} caption @param {HTMLElement} room */
export function fitCaption(caption, room) {
  for (let level = 0; level < LEVELS; level++) {
    caption.dataset.fit = String(level);
    if (caption.offsetHeight <= room.clientHeight) return;
  }
}
