// The order in which a page's elements load. On a slow line, elements that load together all come late.

/** The time after which an element that is still loading stops delaying the other elements. */
const TURN_MS_MAX = 20_000;

/** @type {Map<HTMLElement, () => Promise<unknown>>} */
const waiting = new Map();
let isBusy = false;
/** @type {{element: HTMLElement, end: (value?: unknown) => void} | undefined} */
let turn;

/** Calls `load` once the elements that are nearer to the reader have loaded. @param {HTMLElement} element @param {() => Promise<unknown>} load */
export function loadInTurn(element, load) {
  waiting.set(element, load);
  // If the reader has scrolled away from the element that is loading, a visible one need not wait for it.
  if (turn && isVisible(element) && !isVisible(turn.element)) turn.end();
  if (isBusy) return;
  isBusy = true;
  // Elements that come into view together are reported one by one.
  setTimeout(serve);
}

async function serve() {
  while (waiting.size > 0) {
    const [[element, load]] = [...waiting].toSorted(([one], [other]) => rankOf(one) - rankOf(other));
    waiting.delete(element);
    await new Promise((resolve) => {
      turn = { element, end: resolve };
      const timer = setTimeout(resolve, TURN_MS_MAX);
      void load()
        .then(resolve, resolve)
        .then(() => clearTimeout(timer));
    });
  }
  isBusy = false;
}

/** @param {HTMLElement} element */
const isVisible = (element) => rankOf(element) < innerHeight;

/** Visible elements come first, from the top, and then the others by their distance. @param {HTMLElement} element */
function rankOf(element) {
  const { top, bottom, height } = element.getBoundingClientRect();
  if (height === 0) return Number.MAX_VALUE;
  return bottom > 0 ? Math.max(0, top) : innerHeight - bottom;
}
