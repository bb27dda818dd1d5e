// Updates an element's text without disturbing screen readers or a click in progress.

/**
 * Writes a text only if it differs: a live region would repeat it, and a button under the pointer could lose a click.
 * @param {HTMLElement} element
 * @param {string} text
 */
export function setText(element, text) {
  if (element.textContent !== text) element.textContent = text;
}
