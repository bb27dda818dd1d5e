// Reads the user's files. Nothing is guessed: a byte-order mark decides, valid UTF-8 is UTF-8, and any other file has
// the encoding that the user chose. crates/files/src/decode.rs has the same rules, and decode/cases.txt beside it tests both.

/**
 * @typedef {"marked" | "binary" | "unknown" | "chosen"} Cause the file has a byte-order mark; has NUL bytes; needs an
 *   encoding; or is not in the chosen one
 * @typedef {object} Decoded
 * @property {string} text with U+FFFD for invalid bytes
 * @property {string} encoding a label for `TextDecoder`
 * @property {boolean} isAmbiguous true if the file was read as UTF-8, but the chosen encoding would give another text
 * @property {{line: number, column: number, cause: Cause} | null} damage the first invalid byte
 */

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

/**
 * The name of the encoding that has this label.
 * @param {string} label
 * @throws {RangeError} for an unknown label
 */
export function encodingOf(label) {
  const { encoding } = new TextDecoder(label);
  // The Encoding Standard gives GBK and GB18030 the same decoder, but Node.js does not.
  return encoding === "gbk" ? "gb18030" : encoding;
}

/**
 * @param {Uint8Array} bytes
 * @param {{chosen?: string, mayBeCut?: boolean}} [options] `chosen` is a result of `encodingOf`; `mayBeCut` leaves out
 *   half a character at the end
 * @returns {Decoded}
 */
export function decode(bytes, { chosen, mayBeCut = false } = {}) {
  const marked = markedEncoding(bytes);
  const utf8 = marked || !mayBeUtf8(bytes, chosen) ? null : strictly(bytes, "utf-8", mayBeCut);
  if (utf8 !== null) {
    const isAmbiguous = Boolean(chosen) && chosen !== "utf-8" && !isAscii(bytes);
    return { text: utf8, encoding: "utf-8", isAmbiguous, damage: null };
  }
  const encoding = marked ?? chosen;
  if (!encoding) {
    const nul = bytes.indexOf(0);
    const position = firstDamage(nul < 0 ? bytes : bytes.subarray(0, nul), "utf-8");
    return damaged(bytes, "utf-8", { ...position, cause: nul < 0 ? "unknown" : "binary" });
  }
  const text = strictly(bytes, encoding, mayBeCut);
  if (text !== null) return { text, encoding, isAmbiguous: false, damage: null };
  return damaged(bytes, encoding, { ...firstDamage(bytes, encoding), cause: marked ? "marked" : "chosen" });
}

/** @type {(bytes: Uint8Array, encoding: string, damage: Decoded["damage"]) => Decoded} */
const damaged = (bytes, encoding, damage) => ({
  text: decodeAs(bytes, encoding),
  encoding,
  isAmbiguous: false,
  damage,
});

/** @param {Uint8Array} bytes */
const isAscii = (bytes) => bytes.every((byte) => byte < 0x80);

/** Text in UTF-16 or ISO-2022-JP is often valid UTF-8 too. @param {Uint8Array} bytes @param {string} [chosen] */
function mayBeUtf8(bytes, chosen) {
  if (chosen === "iso-2022-jp") return !isAscii(bytes);
  return Boolean(chosen && !chosen.startsWith("utf-16")) || !bytes.includes(0);
}

/**
 * Decodes as a stream, because Node.js otherwise takes windows-1252 for Latin-1.
 * @param {Uint8Array} bytes @param {string} encoding @param {{fatal?: boolean, mayBeCut?: boolean}} [options]
 */
function decodeAs(bytes, encoding, { fatal = false, mayBeCut = false } = {}) {
  const decoder = new TextDecoder(encoding, { fatal });
  return decoder.decode(bytes, { stream: true }) + (mayBeCut ? "" : decoder.decode());
}

/**
 * Decodes bytes, or returns null if they are not valid in this encoding.
 * @param {Uint8Array} bytes @param {string} encoding
 */
function strictly(bytes, encoding, mayBeCut = false) {
  try {
    return decodeAs(bytes, encoding, { fatal: true, mayBeCut });
  } catch (error) {
    if (error instanceof TypeError) return null;
    throw error;
  }
}

/** @param {Uint8Array} bytes */
function markedEncoding([first, second, third]) {
  if (first === 0xff && second === 0xfe) return "utf-16le";
  if (first === 0xfe && second === 0xff) return "utf-16be";
  return first === 0xef && second === 0xbb && third === 0xbf ? "utf-8" : null;
}

/**
 * Finds the first invalid bytes by bisection. A search for U+FFFD would not do, because a valid text may contain it.
 * @param {Uint8Array} bytes @param {string} encoding
 */
function firstDamage(bytes, encoding) {
  let [good, bad, before] = [0, bytes.length + 1, ""];
  while (bad - good > 1) {
    const middle = Math.floor((good + bad) / 2);
    const text = strictly(bytes.subarray(0, middle), encoding, true);
    if (text === null) bad = middle;
    else [good, before] = [middle, text];
  }
  const lines = before.split(before.includes("\n") ? "\n" : "\r");
  return { line: lines.length, column: Array.from(lines.at(-1) ?? "").length + 1 };
}
