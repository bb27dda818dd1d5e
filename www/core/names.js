// The core's ids as people read them.

/**
 * An id of the core, for people: what it is called in the page's language. In English ids are words with
 * hyphens; in another language one without a name stays as it is written.
 * @param {string} id
 * @param {Pick<import("./types.js").Descriptor, "names">} descriptor
 */
export function plain(id, { names }) {
  return names ? (names[id] ?? id) : id.replaceAll("-", " ");
}
