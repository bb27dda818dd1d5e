// Marks our PNG and PDF files, so that the command can tell them from the user's other files.

export const CREATOR = "Consensus Playground";
/** A PNG chunk: length, type and content, and their CRC-32. */
const SOFTWARE = Buffer.concat([
  Buffer.from("0000001d", "hex"),
  Buffer.from("tEXtSoftware\0Consensus Playground"),
  Buffer.from("91f621d5", "hex"),
]);
const PNG_HEADER_BYTES = 33;

/** @param {Buffer} png */
export const signedPng = (png) =>
  Buffer.concat([png.subarray(0, PNG_HEADER_BYTES), SOFTWARE, png.subarray(PNG_HEADER_BYTES)]);

/** @param {Buffer} file */
export function isSigned(file) {
  if (file.indexOf(SOFTWARE) === PNG_HEADER_BYTES) return true;
  // Only the first object counts, because a paper that includes our figure repeats the mark further on.
  return file.subarray(0, file.indexOf("\nendobj") + 1).includes(`/Creator (${CREATOR})`);
}
