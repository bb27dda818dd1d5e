// The core's ids as people read them.

/**
 * The display name of one of the core's ids, in the page's language. In English it is the id with spaces for hyphens;
 * in another language, an id without a translation is returned unchanged.
 * @param {string} id
 * @param {Pick<import("./types.js").Descriptor, "names">} descriptor
 */
export function plain(id, { names }) {
  return names ? (names[id] ?? id) : id.replaceAll("-", " ");
}
