// The picture that an element shows until its run is drawn, and above the error if the run cannot be opened.

import { fetchPoster } from "../lib/poster-file.js";
import { hasLightDark, schemeOf } from "./host-theme.js";

/**
 * The picture of the attribute `poster`, or else a copy of the first image between the element's tags.
 * @param {HTMLElement} element
 * @param {import("./attributes.js").EmbedOptions} options
 * @returns {HTMLElement[]} at most one
 */
export function posterOf(element, { poster }) {
  const child = element.querySelector("picture img")?.closest("picture") ?? element.querySelector("img");
  if (!poster && !child) return [];
  const box = document.createElement("span");
  box.className = "poster";
  if (child && !poster) box.append(child.cloneNode(true));
  else box.append(Object.assign(new Image(), { src: poster, alt: element.querySelector("img")?.alt ?? "" }));
  return [box];
}

/**
 * The site's poster of a built-in run, with its title and caption; null if the site has none of this step and view.
 * @param {HTMLElement} element
 * @param {import("./attributes.js").EmbedOptions} options
 */
export async function builtInPoster(element, { source, at, view, language, theme }) {
  if (source?.kind !== "built-in" || view !== "figure" || (at && "ms" in at)) return null;
  const poster = await fetchPoster({
    id: source.id,
    language,
    place: "embed",
    width: element.clientWidth,
    step: at?.index,
  });
  if (!poster?.picture) return null;
  /** @type {(tag: string, textContent: string) => HTMLElement} */
  const text = (tag, textContent) => Object.assign(document.createElement(tag), { textContent });
  const box = Object.assign(text("span", ""), { className: "poster drawn" });
  const scheme = schemeOf(element, theme);
  // The player's style sheet, which has the palette, is still to come.
  box.style.cssText = hasLightDark()
    ? poster.colours
    : poster.colours.replace(/light-dark\((#\w+), ?(#\w+)\)/g, scheme === "dark" ? "$2" : "$1");
  box.style.colorScheme = scheme;
  box.append(text("b", poster.title), poster.picture, text("span", poster.caption ?? ""));
  return box;
}

/**
 * Puts a player's parts into the frame. A poster covers them until the returned function is called.
 * @param {HTMLElement} frame
 * @param {HTMLElement[]} parts
 */
export function fillBehindPoster(frame, parts) {
  const offer = () => frame.querySelector(".offer");
  let hadFocus = offer()?.matches(":focus");
  const kept = frame.querySelector(".offer > .poster")?.parentElement;
  for (const child of frame.querySelectorAll(":scope > *")) if (child !== kept) child.remove();
  offer()?.classList.add("gone");
  frame.append(...parts);
  return () => {
    hadFocus ||= offer()?.matches(":focus");
    offer()?.remove();
    if (hadFocus && document.activeElement === document.body)
      /** @type {HTMLElement | null} */ (frame.querySelector(".play"))?.focus({ preventScroll: true });
    hadFocus = false;
  };
}
