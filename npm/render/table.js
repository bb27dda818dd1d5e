// Searches a run's table of designs, and gives it the interface of a figure.

import { callCoreAsync } from "../../www/core/engine.js";
import { contentOf } from "../../www/features/design-table/content.js";
import { localSearcher } from "../../www/features/design-table/local-searcher.js";
import { tablePicture } from "../../www/features/design-table/picture.js";
import { TableSource } from "../../www/features/design-table/source.js";
import { InputError } from "./errors.js";

/** @import { Figure, Style } from "./figures.js" */

/** How long the search runs between pauses. This can be long, because there is no user interface to keep responsive. */
const SLICE_MS = 500;

/**
 * Searches the table of designs of the open run, and returns the `TableSource` with its view. The caller must end that
 * source.
 * @param {import("../../www/embed/embedded.js").Embedded} page with the open run
 */
export async function searchTable(page) {
  const source = new TableSource(localSearcher, SLICE_MS, () => {});
  await source.start(await callCoreAsync(() => page.run.playground.text()));
  if (!source.view) throw source.error;
  return { source, view: source.view };
}

/**
 * @param {import("../../www/embed/embedded.js").Embedded} page with the open run
 * @param {Pick<Style, "width" | "measurer" | "language">} style
 * @param {Pick<Figure, "address" | "unmet">} run
 * @returns {Promise<Figure>}
 */
export async function openTable(page, style, run) {
  const { source, view } = await searchTable(page);
  source.end();
  const still = () => tablePicture(contentOf(page, view), style);
  const surprises = view.cells.flatMap(({ surprise }) => (surprise ? [{ line: undefined, message: surprise }] : []));
  return {
    address: run.address,
    still,
    slides: () => [still()],
    animation: () => Promise.reject(new InputError("a table has no animation; --view figure draws its run")),
    unmet: async () => [...(await run.unmet()), ...surprises],
    close: () => page.close(),
  };
}
