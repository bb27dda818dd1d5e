// Parts of the page's address.

/** The part of the query that concerns the page, whichever run is open: language and theme. */
export function pageSettings() {
  const query = new URLSearchParams(location.search);
  const kept = new URLSearchParams();
  for (const name of ["lang", "theme"]) {
    const value = query.get(name);
    if (value) kept.set(name, value);
  }
  return kept.size > 0 ? `?${kept}` : "";
}

/** The fragment, decoded: chat programs encode what they pass on, sometimes more than once. */
export function decodeHash() {
  let hash = location.hash;
  for (let round = 0; round < 3 && hash.includes("%"); round++) {
    try {
      hash = decodeURIComponent(hash);
    } catch {
      return hash;
    }
  }
  return hash;
}
