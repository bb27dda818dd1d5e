// What Compare and the figure of consistency showed when they were left. A comparison may hold source code, so it
// stays in the tab and not in the query of a link, which a server would see.

/** @param {string} kind the name of the page */
const keyOf = (kind) => `consensus-playground.left.${kind}`;

/** @param {string} kind */
export function rememberFigure(kind) {
  try {
    sessionStorage.setItem(keyOf(kind), location.search + location.hash);
  } catch {
    // A sandbox has no storage. The browser's Back still leads to the figure.
  }
}

/** The address of that figure; null if this tab has not shown it. @param {string} kind */
export function leftFigure(kind) {
  try {
    const place = sessionStorage.getItem(keyOf(kind));
    return place === null ? null : `${kind}.html${place}`;
  } catch {
    return null;
  }
}
