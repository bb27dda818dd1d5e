// A table of designs in the page's language, for the table component and for pictures.

import { addWords } from "../../i18n/i18n.js";
import { textOf } from "../../lib/files.js";
import english from "../../locale/en.designs.js";

/**
 * @import { CellView, HeadingView, TableView } from "../../../crates/web/types/design-table.js"
 * @import { Entry } from "../../ui/verdict-table.js"
 * @typedef {import("../../run/run-page.js").RunPage} RunPage
 */

addWords(english, async () => {
  const { addFallback, tableOf } = await import("../../i18n/messages.js");
  const [chinese, table] = await Promise.all([import("../../locale/zh.designs.js"), tableOf("table", textOf)]);
  addFallback(table);
  return chinese;
});

/** @type {Record<CellView["state"], Pick<Entry, "mood" | "icon">>} */
const LOOKS = {
  waiting: {},
  searching: {},
  holds: { mood: "good", icon: "check" },
  violated: { mood: "bad", icon: "cross" },
  undecided: { mood: "mixed", icon: "help" },
};

/**
 * @param {RunPage} page
 * @param {TableView} view
 * @param {{open?: (cell: number) => unknown, shown?: string}} [runs] `shown` is the English title of the open run
 */
export function contentOf(page, { table, designs, circumstances, cells, notes, isNarrowed, isDone }, runs = {}) {
  const own = (/** @type {HeadingView["title"]} */ words) => words[page.language];
  const heading = (/** @type {HeadingView} */ { title, about }) => ({
    text: own(title),
    details: [own(about)].filter(Boolean),
  });
  const { open, shown } = runs;
  /** @param {CellView} cell @param {number} index @returns {Entry} */
  const entry = ({ state, text, failure, details, title }, index) => ({
    ...LOOKS[state],
    text: state === "violated" ? (failure ? own(failure) : page.translated(text)) : page.t(`designs.${state}`),
    details: details.map((detail) => page.translated(detail)),
    ...(state === "violated" && open && { open: () => open(index), isCurrent: title === shown }),
  });
  const [entries, width] = [cells.map(entry), circumstances.length];
  const named = [...designs, ...circumstances].map(({ title, lines }) => [own(title), lines]);
  return {
    label: own(table.title) || page.t("designs.title"),
    about: own(table.about),
    headings: [{ text: page.t("designs.design") }, ...circumstances.map(heading)],
    /** @type {Entry[][]} */
    rows: designs.map((design, row) => [heading(design), ...entries.slice(row * width, (row + 1) * width)]),
    notes: notes.map((note) => page.translated(note)).join(page.language === "zh" ? "" : " "),
    /** The header lines and options of the table, each row and each column, with their names. */
    lines: [[page.t("designs.all"), table.lines], ...named].filter(([, lines]) => lines),
    isNarrowed,
    isBusy: !isDone,
  };
}
