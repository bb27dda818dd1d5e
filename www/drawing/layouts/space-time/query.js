// Reads the diagram of the steps around the present one from the core.

import { fetchPart } from "../../../core/engine.js";
import { withNames } from "../../../core/node-names.js";
import { fetchWords } from "../../../i18n/i18n.js";

/**
 * @import { SpaceTime, Update } from "../../../../crates/web/types/space-time.js"
 * @import { Query } from "../context.js"
 */

/** The number of steps in a page, the part of a run that is shown at once. `chosen` applies if the reader selects lanes. */
const PAGE = { figure: 64, crowded: 24, phone: 14, phases: 256, chosen: 512 };
/**
 * The number of steps shown at once in free play. It grows with the cluster, because a broadcast takes one step per
 * node.
 */
const LIVE_PAGE = { wide: { base: 20, perNode: 2 }, narrow: { base: 8, perNode: 2 } };
/**
 * The number of steps shown at once in free play with clock uncertainty intervals. These need an axis to scale, on
 * which old steps cannot be compressed.
 */
const SCALED_PAGE = { wide: 16, narrow: 12 };
/** If the visible steps have more stamps (state labels) than this, fewer steps are shown at once. */
const STAMPS_MAX = 48;
/** A phone shows a run of up to this many steps whole. */
const PHONE_WHOLE = 24;
/** The number of steps shown at the start of a long run, if the reader has selected the lanes view. */
const FIRST_PAGE = 16;

/** The core's last diagram for each playground. @type {WeakMap<object, {run: string, revision: number, diagram: SpaceTime, hasPhases: boolean, isCrowded: boolean, hasIntervals: boolean}>} */
const answers = new WeakMap();

/** @type {(shape: "wide" | "narrow", count: number, hasIntervals?: boolean) => number} */
const livePageSize = (shape, count, hasIntervals) =>
  hasIntervals ? SCALED_PAGE[shape] : LIVE_PAGE[shape].base + LIVE_PAGE[shape].perNode * count;

/**
 * Returns the number of steps to show at once if the reader has selected the lanes view.
 * @param {Query["frame"]} frame
 */
function chosenPageSize({ cursor, figure }) {
  if (figure?.arrangement === "lanes" || cursor.length <= 2 * FIRST_PAGE) return PAGE.chosen;
  // The page doubles as the run goes on, so that future steps do not squeeze the beginning into a corner.
  return Math.min(PAGE.chosen, 2 ** Math.ceil(Math.log2(Math.max(FIRST_PAGE, cursor.index))));
}

/** @param {Query} query */
function pageSize({ playground, frame, view, isNarrow }) {
  if (view === "lanes") return chosenPageSize(frame);
  const { cursor, nodes } = frame;
  const last = answers.get(playground);
  if (last?.hasPhases) return PAGE.phases;
  // A snapshot's cut stays in view while its markers arrive.
  if (last?.diagram.sum) return isNarrow ? PHONE_WHOLE : PAGE.figure;
  if (Object(playground).hasPlay() && !last?.diagram.cycle)
    return livePageSize(isNarrow ? "narrow" : "wide", nodes.length, last?.hasIntervals);
  if (cursor.length <= PHONE_WHOLE || last?.diagram.cycle) return PAGE.figure;
  if (isNarrow) return PAGE.phone;
  return last?.isCrowded ? PAGE.crowded : PAGE.figure;
}

/** @param {Query} query @returns {SpaceTime & {isLive: boolean} | null} null until the core's code for lanes has arrived */
export function querySpaceTime(query) {
  const { playground, frame, language, focus = -1 } = query;
  const run = `${frame.cursor.branch} ${language} ${Boolean(playground.translator)} ${frame.figure.names}`;
  const [last, size] = [answers.get(playground), pageSize(query)];
  /** @type {Update} */
  let update;
  try {
    update = Object(playground).spaceTime(size, focus, last?.run === run ? last.revision : 0);
  } catch (error) {
    if (Object(error).kind !== "part") throw error;
    const fetchTexts = () => fetchWords(/** @type {"en"} */ (language)).catch(() => {});
    query.fetchCode?.("spaceTime", () => Promise.all([fetchPart("lanes"), fetchTexts()]));
    return null;
  }
  const { revision, keptSteps, keptMessages, diagram } = withNames(playground, update);
  if (last) {
    diagram.steps = last.diagram.steps.slice(0, keptSteps).concat(diagram.steps);
    diagram.messages = last.diagram.messages.slice(0, keptMessages).concat(diagram.messages);
  }
  const isCrowded = last?.isCrowded || (size === PAGE.figure && diagram.stamps.length > STAMPS_MAX);
  const hasIntervals = last?.hasIntervals || diagram.stamps.some(({ content }) => content.kind === "interval");
  answers.set(playground, {
    run,
    revision,
    diagram,
    isCrowded,
    hasIntervals,
    hasPhases: Boolean(last?.hasPhases || diagram.phases),
  });
  const isLive = Object(playground).hasPlay() && !diagram.cycle;
  return pageSize(query) === size ? { ...diagram, isLive } : querySpaceTime(query);
}
