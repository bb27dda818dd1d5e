// Reads the user's files as programs and editors save them.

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

/** The text in UTF-8, UTF-16, or the code page of a Western or Chinese spreadsheet. @param {Blob} file */
export async function textOf(file) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  return new TextDecoder(encodingOf(bytes)).decode(bytes);
}

/** @param {Uint8Array} bytes */
export function encodingOf(bytes) {
  const decode = (/** @type {string} */ encoding) => new TextDecoder(encoding).decode(bytes);
  const [first, second] = bytes;
  if ((first === 0xff && second === 0xfe) || (first && second === 0)) return "utf-16le";
  if ((first === 0xfe && second === 0xff) || (first === 0 && second)) return "utf-16be";
  const text = decode("utf-8");
  if (!text.includes("\ufffd")) return "utf-8";
  // A few damaged bytes leave a text UTF-8.
  const count = (/** @type {RegExp} */ characters) => text.length - text.replace(characters, "").length;
  if (count(/\ufffd+/g) < count(/[\u0080-\ufffc]+/g)) return "utf-8";
  // Chinese takes two high bytes for a character; Western letters mostly stand alone.
  const [western, chinese] = [decode("windows-1252"), decode("gb18030")];
  return /[\u0080-\uffff]{2}/.test(western) && !chinese.includes("\ufffd") ? "gb18030" : "windows-1252";
}
