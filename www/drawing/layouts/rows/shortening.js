// Shortens a text of a row by leaving out its start.

/**
 * Returns an ellipsis and at most the last `length` characters. The cut is at a space if possible, because the end of a
 * number would read as another number.
 * @type {(characters: string[], length: number) => string}
 */
export const keepEnd = (characters, length) =>
  `…${characters.slice(Math.max(0, characters.slice(-length - 1, -1).indexOf(" ")) - length).join("")}`;
