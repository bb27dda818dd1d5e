// Reads and writes the few pieces of WebAssembly's binary format that the build changes by itself.

export const SECTION = { custom: 0, import: 2, code: 10 };

/** The unsigned LEB128 of a number. @param {number} value @returns {number[]} */
export const leb = (value) => (value < 128 ? [value] : [(value & 127) | 128, ...leb(value >>> 7)]);
/** @param {number[]} bytes */
export const sized = (bytes) => [...leb(bytes.length), ...bytes];
/** @param {string} words */
export const text = (words) => sized([...Buffer.from(words)]);

/**
 * The entries of a section, and the range of its bytes after its id.
 * @template Entry
 * @param {Uint8Array} module
 * @param {number} wanted the section's id
 * @param {(reader: {number(): number, bytes(): Uint8Array}) => Entry} readEntry
 */
export function sectionOf(module, wanted, readEntry) {
  let at = 8;
  const number = () => {
    let value = 0;
    for (let shift = 0, byte = 128; byte & 128; shift += 7) value |= ((byte = module[at++]) & 127) << shift;
    return value;
  };
  const bytes = () => {
    const length = number();
    return module.subarray(at, (at += length));
  };
  while (at < module.length) {
    const [id, start, size] = [module[at++], at, number()];
    const end = at + size;
    if (id === wanted)
      return { start, end, entries: Array.from({ length: number() }, () => readEntry({ number, bytes })) };
    at = end;
  }
  return undefined;
}
