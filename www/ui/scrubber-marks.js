// The marks of a scrubber. They are background layers, so the slider is a single element.

/** @typedef {Partial<Record<typeof MARK_KINDS[number], number[]>>} Marks the steps that have each kind of mark */

/** The kinds of mark, in stacking order from front to back. */
const MARK_KINDS = /** @type {const} */ (["violation", "note", "fault"]);
/** The track is divided into slots, and each slot shows at most one mark of a kind. */
const MARK_SLOTS = 50;
/** A press within this distance of a violation, or half this distance of a note, goes to that step. */
const SNAP_PX = 8;

/** Marks beyond the slider's end are left out. @param {import("./scrubber.js").Scrubber} scrubber @param {Marks} marks */
export function setMarks(scrubber, marks) {
  const { input } = scrubber;
  const length = Number(input.max);
  const visible = (/** @type {number[]} */ steps = []) => steps.filter((step) => step <= length);
  scrubber.setSnap((index) =>
    snapped(input, { violation: visible(marks.violation), note: visible(marks.note) }, index),
  );
  const layers = MARK_KINDS.flatMap((kind) => {
    const fractions = visible(marks[kind]).map((step) => step / Math.max(1, length));
    const slots = new Map(fractions.map((fraction) => [Math.round(fraction * MARK_SLOTS), fraction]));
    return [...slots.values()].map((fraction) => `${(100 * fraction).toFixed(1)}% 50% / var(--${kind}-mark)`);
  });
  input.style.setProperty("--marks", layers.join());
}

/** @param {HTMLInputElement} input @param {Marks} marks @param {number} index */
function snapped(input, marks, index) {
  const range = (SNAP_PX / input.clientWidth) * Number(input.max);
  const distance = (/** @type {number} */ step) => Math.abs(step - index);
  /** @type {(steps: number[] | undefined, max: number) => number | undefined} */
  const nearest = (steps, max) =>
    steps?.filter((step) => distance(step) <= max).sort((a, b) => distance(a) - distance(b))[0];
  return nearest(marks.violation, range) ?? nearest(marks.note, range / 2) ?? index;
}
