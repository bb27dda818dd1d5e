// The picture that an element shows until its run is drawn, and above the error if the run cannot be opened.

/**
 * The picture of the attribute `poster`, or else a copy of the first image between the element's tags.
 * @param {HTMLElement} element
 * @param {import("./attributes.js").EmbedOptions} options
 * @returns {HTMLElement[]} at most one
 */
export function posterOf(element, { poster }) {
  const child = element.querySelector("picture:has(img), img");
  if (!poster && !child) return [];
  const box = document.createElement("span");
  box.className = "poster";
  if (child && !poster) box.append(child.cloneNode(true));
  else box.append(Object.assign(new Image(), { src: poster, alt: element.querySelector("img")?.alt ?? "" }));
  return [box];
}

/**
 * Puts a player's parts into the frame. A poster covers them until the returned function is called.
 * @param {HTMLElement} frame
 * @param {HTMLElement[]} parts
 */
export function fillBehindPoster(frame, parts) {
  const offer = frame.querySelector(".offer");
  let hadFocus = offer?.matches(":focus");
  for (const child of frame.querySelectorAll(":scope > :not(.offer:has(img))")) child.remove();
  offer?.classList.add("gone");
  frame.append(...parts);
  return () => {
    offer?.remove();
    if (hadFocus && document.activeElement === document.body)
      /** @type {HTMLElement | null} */ (frame.querySelector(".play"))?.focus({ preventScroll: true });
    hadFocus = false;
  };
}
