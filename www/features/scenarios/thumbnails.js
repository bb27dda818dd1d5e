// The pictures on the gallery's tiles. Those of subjects are real steps of runs, drawn by the build (xtask/gallery.mjs).

import { thumbnailTable } from "../../core/json-files.js";

/** The size in which every picture is drawn, so that all have lines of one width. */
export const EMBLEM = { width: 144, height: 70 };

/** @type {(x: number, y: number, width: number, height: number, fill: string) => string} */
const box = (x, y, width, height, fill) =>
  `<rect x="${x}" y="${y}" width="${width}" height="${height}" rx="3.5" fill="var(--${fill})" stroke="var(--ink)" stroke-width="1.5"/>`;

/** @type {(path: string, ink: string, width: number) => string} */
const line = (path, ink, width) =>
  `<path d="${path}" fill="none" stroke="var(--${ink})" stroke-width="${width}" stroke-linecap="round" stroke-linejoin="round"/>`;

/**
 * The pictures for the gallery tiles that are not subjects, drawn in the same style as the subjects' pictures.
 * @type {Record<string, string>}
 */
const SIGNS = {
  // Three rows of replicas, which adopt a new value at once, only in part, and late.
  consistency: ["12222", "12121", "11112"]
    .flatMap((row, y) => [...row].map((value, x) => box(9 + x * 26, 7 + y * 20.5, 22, 15, `t${value}`)))
    .join(""),
  // Three stair steps, of which two are ticked off.
  course:
    line("M40 53H72V44M72 35V17H104", "ink", 2) +
    ["t3", "t3", "t1"].map((fill, step) => box(10 + step * 46, 43 - step * 18, 32, 20, fill)).join("") +
    line("M20 53l4 4 8-8M66 35l4 4 8-8", "ink", 2.5) +
    line("M115 13l7 4-7 4z", "ink", 2.5),
  // Lines of code, of which one is running.
  own:
    box(8, 27, 128, 16, "t1") +
    line("M16 9H66", "append", 5) +
    line("M28 20H102M40 50H116M28 61H78", "soft", 5) +
    line("M40 35H98", "ink", 5) +
    line("M17 32l5 3-5 3z", "ink", 2.5),
};

/**
 * Fills the empty `<svg data-picture>` elements below a host.
 * Without the file the tiles keep their names, and the next call asks again.
 * @param {HTMLElement} host
 */
export async function showThumbnails(host) {
  const drawn = await thumbnailTable().catch(() => ({}));
  /** @type {Record<string, string>} */
  const pictures = { ...drawn, ...SIGNS };
  const empty = [...host.querySelectorAll("svg")].filter((svg) => svg.dataset.picture && !svg.firstChild);
  for (const svg of empty) {
    const picture = pictures[svg.dataset.picture ?? ""];
    if (!picture) continue;
    svg.setAttribute("viewBox", `0 0 ${EMBLEM.width} ${EMBLEM.height}`);
    svg.innerHTML = picture;
  }
}
