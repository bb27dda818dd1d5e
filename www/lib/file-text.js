// Reads the user's files as programs and editors save them. The rules are those of crates/files/src/decode.rs, which
// also knows more legacy encodings; crates/files/src/decode/cases.txt tests both.

/**
 * @typedef {{line: number, column: number, isBinary: boolean}} Damage
 * @typedef {object} Decoded
 * @property {string} text with U+FFFD for damaged bytes
 * @property {string} encoding a label for `TextDecoder`
 * @property {string | null} guess the encoding's name, if it is not Unicode
 * @property {Damage | null} damage the first place that is no text
 */

/** The names of the encodings that are guessed. */
export const LEGACY_ENCODINGS = { gb18030: "GBK", shift_jis: "Shift_JIS", "windows-1252": "windows-1252" };
/** The part of a file, from its first non-ASCII byte, that decides the encoding. */
const SAMPLE_BYTES = 1 << 18;
/** Matches a two-byte character. It includes a preceding ASCII letter, which hints at Western text. */
const PAIR = /[A-Za-z]?[\x80-\xff][^]?/g;
/** The characters of GB 2312. */
const COMMON_CHINESE = /[\xa1-\xa9\xb0-\xf7][\xa1-\xfe]/;
/** Kana and common kanji. After a letter, the same bytes are more often Western, as in “it’s”. */
const COMMON_JAPANESE = /^[\x81-\x83\x88-\x98][\x40-\xfc]/;
/** A run of non-ASCII bytes, and the ASCII letters beside it. */
const RUN = /[A-Za-z]?[\x80-\xff]+(?=([A-Za-z]?))/g;
const WESTERN_RUN =
  /^([A-Za-z]?[\xc0-\xff]\w?|[A-Za-z].\w?|[A-Za-z][\xc0-\xff][\xdf-\xff]\w?|[\xc0-\xff][\xdf-\xff]\w)$/;
/** @type {Record<string, RegExp>} */
const CHARACTER = {
  gb18030: /\x80|[\x81-\xff](?:\d[^]{2}|[^])/g,
  shift_jis: /[\x81-\x9f\xe0-\xfc][^]|[\x80-\xff]/g,
};

/**
 * The content of a gzipped file, or any other file itself. Unpacking stops soon after `bytesMax` bytes.
 * @param {File} file
 * @param {number} bytesMax
 */
export async function unpacked(file, bytesMax) {
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  if (first !== 0x1f || second !== 0x8b) return file;
  const reader = file.stream().pipeThrough(new DecompressionStream("gzip")).getReader();
  const parts = [];
  for (let size = 0; size <= bytesMax;) {
    const { value } = await reader.read();
    if (!value) break;
    parts.push(value);
    size += value.length;
  }
  await reader.cancel();
  return new File(parts, file.name.replace(/\.gz$/i, ""));
}

/** @param {Uint8Array} bytes @param {{mayBeCut?: boolean}} [options] @returns {Decoded} */
export function decode(bytes, { mayBeCut = false } = {}) {
  const encoding = unicodeOf(bytes);
  const unicode = strictly(bytes, encoding, mayBeCut);
  if (unicode !== null) return { text: unicode, encoding, guess: null, damage: null };
  const isUtf8 = encoding === "utf-8";
  const isBinary = isUtf8 && bytes.some((byte) => byte <= 6 || (byte >= 0x0e && byte <= 0x19));
  const legacy = isUtf8 && !isBinary ? decodeLegacy(bytes) : null;
  if (legacy) return legacy;
  const damage = { ...firstDamage(bytes, encoding), isBinary };
  return { text: decodeAs(bytes, encoding), encoding, guess: null, damage };
}

/**
 * Decodes as a stream, because Node.js otherwise takes windows-1252 for Latin-1.
 * @param {Uint8Array} bytes @param {string} encoding @param {{fatal?: boolean, mayBeCut?: boolean}} [options]
 */
export function decodeAs(bytes, encoding, { fatal = false, mayBeCut = false } = {}) {
  const decoder = new TextDecoder(encoding, { fatal });
  return decoder.decode(bytes, { stream: true }) + (mayBeCut ? "" : decoder.decode());
}

/** Null if the bytes are not in this encoding. @param {Uint8Array} bytes @param {string} encoding */
function strictly(bytes, encoding, mayBeCut = false) {
  try {
    return decodeAs(bytes, encoding, { fatal: true, mayBeCut });
  } catch (error) {
    if (error instanceof TypeError) return null;
    throw error;
  }
}

/** @param {Uint8Array} bytes */
function unicodeOf([first, second]) {
  if ((first === 0xff && second === 0xfe) || (first && second === 0)) return "utf-16le";
  if ((first === 0xfe && second === 0xff) || (first === 0 && second)) return "utf-16be";
  return "utf-8";
}

/** Bisects, because a valid text may hold U+FFFD itself. @param {Uint8Array} bytes @param {string} encoding */
function firstDamage(bytes, encoding) {
  let [good, bad, before] = [0, bytes.length + 1, ""];
  while (bad - good > 1) {
    const middle = Math.floor((good + bad) / 2);
    const text = strictly(bytes.subarray(0, middle), encoding, true);
    if (text === null) bad = middle;
    else [good, before] = [middle, text];
  }
  const lines = before.split("\n");
  return { line: lines.length, column: Array.from(lines.at(-1) ?? "").length + 1 };
}

/** @param {Uint8Array} bytes @returns {Decoded | null} */
function decodeLegacy(bytes) {
  const raw = oneCharacterPerByte(bytes);
  if (isDamagedUtf8(bytes, raw)) return null;
  const start = Math.max(0, raw.search(/[\x80-\xff]/) - 1);
  for (const encoding of candidates(raw.slice(start, start + SAMPLE_BYTES))) {
    const text = strictly(bytes, encoding);
    // The bytes that a code page leaves undefined become these control characters.
    if (text !== null && !/[\x80-\x9f]/.test(text) && keepsCharactersApart(raw, encoding))
      return { text, encoding, guess: LEGACY_ENCODINGS[encoding], damage: null };
  }
  return null;
}

/** @param {Uint8Array} bytes */
function oneCharacterPerByte(bytes) {
  return new TextDecoder("utf-16le").decode(new Uint16Array(bytes));
}

/** True for UTF-8 that was cut off, has stray bytes, or was joined with other text. @param {Uint8Array} bytes @param {string} raw */
function isDamagedUtf8(bytes, raw) {
  if (raw.startsWith("\xef\xbb\xbf") || !/[\x80-\xfd]/.test(raw) || strictly(bytes, "utf-8", true) !== null)
    return true;
  const text = decodeAs(bytes, "utf-8");
  const count = (/** @type {RegExp} */ characters) => text.length - text.replace(characters, "").length;
  const written = raw.split("\xef\xbf\xbd").length - 1;
  if (count(/[\u0080-\ufffc]+/g) + written < count(/\ufffd+/g) - written) return false;
  // Many Chinese and Japanese characters are valid UTF-8 by chance.
  return [COMMON_CHINESE, COMMON_JAPANESE].every((common) => {
    for (const [pair] of raw.matchAll(PAIR)) if (!common.test(pair)) return true;
    return false;
  });
}

/**
 * The encoding whose common characters make up most of the non-ASCII bytes, then the one that takes any byte.
 * @param {string} raw
 * @returns {(keyof typeof LEGACY_ENCODINGS)[]}
 */
function candidates(raw) {
  const isMost = (/** @type {string[]} */ all, /** @type {RegExp} */ common) =>
    2 * all.filter((one) => common.test(one)).length > all.length;
  const runs = Array.from(raw.matchAll(RUN), ([run, after]) => run + after);
  const pairs = raw.match(PAIR) ?? [];
  if (isMost(pairs, COMMON_JAPANESE)) return ["shift_jis", "windows-1252"];
  if (isMost(runs, WESTERN_RUN)) return ["windows-1252"];
  if (isMost(pairs, COMMON_CHINESE)) return ["gb18030", "windows-1252"];
  // Rare characters, or half-width katakana.
  return /[\x80-\xff]{2}/.test(raw) ? ["gb18030", "shift_jis", "windows-1252"] : ["windows-1252"];
}

/** False if one character is spelt in two ways: a checker would take two values for equal. @param {string} raw @param {string} encoding */
function keepsCharactersApart(raw, encoding) {
  if (!CHARACTER[encoding]) return true;
  const spellings = new Set();
  for (const [spelling] of raw.matchAll(CHARACTER[encoding])) spellings.add(spelling);
  const bytesOf = (/** @type {string} */ spelling) => Uint8Array.from(spelling, (byte) => byte.charCodeAt(0));
  return new Set(Array.from(spellings, (spelling) => decodeAs(bytesOf(spelling), encoding))).size === spellings.size;
}
