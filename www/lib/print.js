// Printing of figures that mix a drawing with positioned HTML, and so cannot reflow to the paper's width.

/** Prints an element in its screen layout, scaled down as a whole (see ui/print.css). @param {HTMLElement} element */
export function printScaled(element) {
  element.classList.add("print-scaled");
  new ResizeObserver(() => {
    if (matchMedia("print").matches) return;
    element.style.setProperty("--screen-width", String(element.offsetWidth));
    element.style.setProperty("--screen-height", String(element.offsetHeight));
  }).observe(element);
}
