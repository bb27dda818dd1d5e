// One row for each node, with the logs aligned by index, as in the figures of the Raft paper.

import { addWords } from "../../../i18n/i18n.js";
import words from "../../../locale/en.rows.js";
import { addCard } from "../../parts/card.js";
import { addClients } from "../../parts/clients.js";
import { addCuts } from "../../parts/cuts.js";
import { createNetwork } from "../../parts/network.js";
import { isOfPresentStep } from "../../parts/focus.js";
import { addTraces, visibleTraces } from "../../parts/traces.js";
import { CARD, CELL, TEXT } from "../../sizes.js";
import { ROWS_COLUMN, ROWS_RESULT } from "../../sizes/rows.js";
import { createContext } from "../context.js";
import { addDetail } from "./arcs.js";
import { logColumns } from "./columns.js";
import { contentOf, isPresent } from "./content.js";
import { addLogs } from "./logs.js";
import { addBands, addGroupNames, addInstanceBoxes } from "./groups.js";
import { addHeadings } from "./headings.js";
import { addRowMessages } from "./messages.js";
import { addRowCallouts, noteConstraints, partitionLines, partitionPlacement } from "./notes.js";
import { addPanel } from "./panel.js";
import { facingRouter, gutterRouter } from "./routes.js";
import { addRows } from "./row.js";
import { addOpenTally } from "./tally.js";
import { chooseGeometry } from "./variants.js";

/**
 * @typedef {import("../context.js").Context & import("./content.js").Content & import("./variants.js").Geometry} Arranged
 * @typedef {Arranged & ReturnType<typeof columnsOf>} RowsContext
 */

addWords(words, () => import("../../../locale/zh.rows.js"));

/** @param {import("../context.js").Space} space */
function layout(space) {
  const content = contentOf(space);
  const geometry = content.rows.length > 0 && chooseGeometry({ ...space, ...content });
  if (!geometry) return null;
  const arranged = { ...content, ...geometry, ...createContext(space, geometry) };
  const context = { ...arranged, ...columnsOf(arranged) };
  const { variant, controller, tiles } = context;

  if (controller) addCard(context, controller, tiles[controller.node]);
  addClients(context);
  addRows(context);
  addInstanceBoxes(context);
  addBands(context);
  addLogs(context);
  addHeadings(context);
  const brace = variant === "detail" ? addDetail(context) : undefined;
  addOpenTally(context);
  const router =
    variant === "panel" ? addPanel(context) : (variant === "facing" ? facingRouter : gutterRouter)(context);
  const network = createNetwork(context, router);
  const active = network.active.filter(({ lost }) => !lost || variant === "facing");
  const wanted = context.figure.traces.filter(
    (trace) => isOfPresentStep(trace) || variant !== "panel" || active.length === 0,
  );
  const traces = visibleTraces(context, { ...network, active }, wanted);

  const constraints = noteConstraints(context, router);
  addRowCallouts(context, constraints, brace);
  addGroupNames(context, constraints);
  const barriers = addCuts(context, network, {
    linesOf: (sides) => partitionLines(context, sides),
    placementOf: ([start]) => partitionPlacement(context, start, constraints),
  });
  addRowMessages(context, network, barriers);
  addTraces(context, traces, barriers);
  return context;
}

/** @param {Arranged} context */
function columnsOf(context) {
  const { rows, marks, groups, block, headerWidth, hasResults, measurer, small: size, em, isNarrow } = context;
  const { padding, minEm, narrowMinEm, goodEm, valueEm, foldEm, goodFoldScale, maxEm } = ROWS_COLUMN;
  const logs = rows.map(({ entries }) => entries);
  const isBeside = hasResults && block.w >= ROWS_RESULT.besideFromEm * em;
  const resultWidth = isBeside ? Math.min(ROWS_RESULT.widthEm * em, ROWS_RESULT.share * block.w) : 0;
  const digits = measurer.width(String(Math.max(...logs.map((log) => log.at(-1)?.last ?? 0))), { size });
  // Columns are wide enough for the values of the latest entries, even if more entries must then be folded.
  const values = logs
    .flatMap((log) => log.slice(-ROWS_COLUMN.measuredEntries).filter(isPresent))
    .map(({ text, shorter }) => measurer.width(shorter.at(-1) ?? text, { size, weight: 700 }) * TEXT.minScale)
    .filter((width) => width <= valueEm * size);
  const single = Math.max(
    (isNarrow ? narrowMinEm : minEm) * size,
    digits + CELL.gap,
    Math.max(...values) + 2 * CELL.compactPadding,
  );
  const fold = Math.max(foldEm * size, 2 * digits + size + padding);
  const area = {
    x: block.x + headerWidth + padding,
    w: block.w - headerWidth - 2 * padding - resultWidth - (isNarrow || hasResults ? 0 : CARD.radius),
    min: { single, fold },
    good: { single: Math.max(goodEm * size, single + padding), fold: goodFoldScale * fold },
    max: context.isStill ? block.w : maxEm * em,
    isStill: context.isStill,
  };
  const boundaries = [
    ...marks.map(({ index }) => index),
    ...groups.flatMap(({ index }) => (index ? [index - 1, index] : [])),
  ];
  return { resultWidth, columns: logColumns(logs, boundaries, area, context.state?.unfolded) };
}

export default { layout };
