// The pictures on the gallery's tiles. Those of subjects are real steps of runs, drawn by the build (xtask/gallery.mjs).

import { jsonOf } from "../../core/search-terms.js";

/** The margin around a picture, as a part of its width. */
const MARGIN = 0.025;

/** @type {(x: number, y: number, width: number, height: number, fill: string) => string} */
const box = (x, y, width, height, fill) =>
  `<rect x="${x}" y="${y}" width="${width}" height="${height}" rx="4" fill="var(--${fill})"/>`;

/** The signs of the tiles that are no subject. @type {Record<string, string>} */
const SIGNS = {
  // Three rows of copies, which take a new value at once, only in part, and late.
  consistency:
    [36, 36, 96]
      .map(
        (late, row) => box(0, row * 22, late - 2, 16, "t1") + box(late, row * 22, 130 - late, row === 1 ? 7 : 16, "t2"),
      )
      .join("") + box(36, 31, 94, 7, "t1"),
  course:
    '<path d="M12 54H50V32H88V10H120" fill="none" stroke="var(--ink)" stroke-width="1.5"/>' +
    ["t3", "t3", "t1"].map((fill, step) => box(step * 46, 44 - step * 22, 34, 20, fill)).join(""),
  own:
    box(-8, 20, 138, 18, "mark") +
    [0, 14, 28, 14, 0]
      .map((left, row) => box(left, row * 13, 70 + ((row * 17) % 30), 6, row ? "soft" : "append"))
      .join(""),
};

/** @type {Promise<Record<string, string>> | null} */
let coming = null;

/**
 * Fills the empty `<svg data-picture>` elements below a host that is shown, and crops each to what is drawn in it.
 * Without the file the tiles keep their names, and the next call asks again.
 * @param {HTMLElement} host
 */
export async function showThumbnails(host) {
  coming ??= jsonOf("pkg/thumbnails.json");
  const drawn = await coming.catch(() => ((coming = null), {}));
  /** @type {Record<string, string>} */
  const pictures = { ...drawn, ...SIGNS };
  const empty = [...host.querySelectorAll("svg")].filter((svg) => svg.dataset.picture && !svg.firstChild);
  for (const svg of empty) svg.innerHTML = pictures[svg.dataset.picture ?? ""] ?? "";
  // All are measured before any is changed, which takes one layout.
  const boxes = empty.map((svg) => svg.getBBox());
  boxes.forEach(({ x, y, width, height }, place) => {
    const margin = width * MARGIN;
    if (width > 0)
      empty[place].setAttribute("viewBox", [x - margin, y - margin, width + 2 * margin, height + 2 * margin].join(" "));
  });
}
