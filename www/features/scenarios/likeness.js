// Words as the search compares them: without their endings, in either language, and with a slip of the finger.

/** Stems of so many letters may hold one slip, and of so many two. */
const SLIPS = [3, 8];
/** The words of a question that say nothing of its subject. "Or" is none: there is the OR-set. */
const EMPTY = new Set(
  (
    "a an the is are was were be do does did can could will would how why what when where which who i me my it its " +
    "to of in on at for with and if about happen happens work works show explain example algorithm protocol"
  ).split(" "),
);
const EMPTY_CHINESE = /为什么|什么是|是什么|什么|怎么样|怎么办|怎么|怎样|如何|算法|协议|原理|[的了吗呢会]/g;
/** @type {Record<string, string>} */
const IRREGULAR = { lost: "lose", loss: "lose", wrote: "write", written: "write", chosen: "choose", broken: "break" };
const CHINESE = /\p{Script=Han}/u;

/** "blocks", "blocked" and "blocking" are one word. @param {string} word */
const stemOf = (word) =>
  (Object.hasOwn(IRREGULAR, word) ? IRREGULAR[word] : word).replace(/(?<=.{3})(ing|ed|es|e|(?<!s)s)$/, "");

/** The stems of a text's words. A stretch of Chinese counts as one word. @param {string} text */
export function wordsOf(text) {
  const plain = text
    .normalize("NFKC")
    .toLowerCase()
    .replace(/['’]s\b/g, "")
    .replace(EMPTY_CHINESE, " ");
  const words = plain.match(/\p{Script=Han}+|(?:(?!\p{Script=Han})[\p{L}\p{N}])+/gu) ?? [];
  const telling = words.filter((word) => !EMPTY.has(word));
  return (telling.length > 0 ? telling : words).map(stemOf);
}

/**
 * Chinese has no blanks between words: a stretch is cut into the longest pieces that occur in the known text.
 * @param {string} word
 * @param {string} known
 */
export function piecesOf(word, known) {
  if (!CHINESE.test(word) || known.includes(word)) return [word];
  const pieces = [];
  for (let from = 0; from < word.length;) {
    let to = from + 1;
    while (to < word.length && known.includes(word.slice(from, to + 1))) to++;
    if (to - from > 1) pieces.push(word.slice(from, to));
    from = to;
  }
  return pieces.length > 0 ? pieces : [word];
}

/**
 * From 0, nothing to do with each other, to 1, the same.
 * @param {string} query
 * @param {string} word
 * @param {boolean} maySlip false for a word that is known as it was typed: "fencing" is no slip for "fetching"
 */
export function likeness(query, word, maySlip) {
  if (query === word) return 1;
  if (CHINESE.test(query)) return word.includes(query) ? 0.5 + (0.4 * query.length) / word.length : 0;
  // Unfinished input may be the beginning of a word, or go beyond its stem.
  if (word.startsWith(query)) return maySlip ? 0.9 : query.length > 3 ? 0.6 : 0;
  if (!maySlip) return 0;
  if (word.length > 3 && query.startsWith(word) && query.length <= word.length + 2) return 0.8;
  if (query.length > 3 && word.includes(query)) return 0.6;
  const slips = SLIPS.filter((letters) => query.length >= letters).length;
  const begun = word.slice(0, query.length + 1);
  return slips > 0 && Math.min(distance(query, word, slips), distance(query, begun, slips)) <= slips ? 0.5 : 0;
}

/**
 * The edit distance: letters left out, put in, replaced or swapped; more than `most` is only said to be more.
 * @param {string} one
 * @param {string} other
 * @param {number} most
 */
function distance(one, other, most) {
  if (Math.abs(one.length - other.length) > most) return most + 1;
  let before = /** @type {number[]} */ ([]),
    row = Array.from({ length: other.length + 1 }, (_, at) => at);
  for (let i = 1; i <= one.length; i++) {
    const next = [i];
    for (let j = 1; j <= other.length; j++) {
      const isSame = one[i - 1] === other[j - 1];
      next[j] = Math.min(row[j] + 1, next[j - 1] + 1, row[j - 1] + (isSame ? 0 : 1));
      if (i > 1 && j > 1 && one[i - 1] === other[j - 2] && one[i - 2] === other[j - 1])
        next[j] = Math.min(next[j], before[j - 2] + 1);
    }
    [before, row] = [row, next];
  }
  return row[other.length];
}
