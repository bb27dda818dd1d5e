// Shortens a row of a table. A name never stands without its value, which would read as empty.

/** A text such as "x = tea" has its value, so its note is a remark. */
const HAS_VALUE = /[=:：]/;
/** Three or more numbers or names of nodes. */
const LIST = /^n?\d+(?:,? n?\d+){2,}$/;
/** A word that is known by its first letters. */
const LONG_WORD = /^[a-z]{7,}$/;

/**
 * @param {{text: string, note: string}} row
 * @param {(text: string, note: string) => boolean} fits
 * @returns {{text: string, note: string}}
 */
export function fitRow({ text, note }, fits) {
  if (note === "" || fits(text, note)) return { text, note };
  if (HAS_VALUE.test(text)) return { text, note: "" };
  const items = LIST.test(note) ? note.split(" ") : [];
  for (let count = items.length - 1; count > 0; count--) {
    const counted = `${items.slice(0, count).join(" ")} +${items.length - count}`;
    if (fits(text, counted)) return { text, note: counted };
  }
  const names = LONG_WORD.test(text) ? [4, 3].map((length) => `${text.slice(0, length)}.`) : [text];
  const whole = [names.find((name) => fits(name, note)) ?? names[names.length - 1], note];
  // The longer of the two gives way.
  const kept = whole.map((words) => [...words]);
  const cut = (/** @type {number} */ at) => (kept[at].join("") === whole[at] ? whole[at] : `${kept[at].join("")}…`);
  while (kept.flat().length > 2 && !fits(cut(0), cut(1))) kept[kept[0].length > kept[1].length ? 0 : 1].pop();
  return { text: cut(0), note: cut(1) };
}
