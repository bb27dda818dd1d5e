// Turns dragging, keys and menus into edits of the figure's script, the list of requests and faults that all runs
// share.

import { centreOf, clamp } from "../../drawing/geometry.js";
import { clockMs, faultsIn } from "../../drawing/layouts/bands/grid.js";
import { anchorOf, openMenu } from "../../ui/popover.js";
import { callName, clientName } from "./words.js";

/** @typedef {import("./page.js").BandsPage} BandsPage */
/** @typedef {BandsPage["figure"]} Figure */
/** @typedef {import("../../ui/popover.js").Anchor} Anchor */
/** @typedef {import("../../drawing/geometry.js").Rect} Rect */
/** @typedef {import("../../drawing/layouts/bands/grid.js").Grid & {view: import("../../drawing/backends/svg-view.js").SvgView}} Layout */
/** What can be moved: a call by its index, a fault, or one of its ends. @typedef {number | {fault: number, run?: number, end?: "from" | "to"}} Handle */

/** The distance in pixels that a pressed pointer must move to count as a drag rather than a click. */
const DRAG_FROM = 4;
/** The fraction of the figure's time span that a new fault covers. */
const NEW_FAULT = 0.4;
/** The factor by which Shift multiplies the distance that an arrow key moves. */
const STRIDE = 5;
const SNAP_MS = 10;

/** @param {Layout} layout @param {number} pixels */
const durationOf = ({ msPerPixel }, pixels) => Math.round((pixels * msPerPixel) / SNAP_MS) * SNAP_MS;

/** @param {Layout} layout @param {MouseEvent} event */
export const timeAt = (layout, event) => durationOf(layout, layout.view.pointOf(event).x - layout.x(0));

/** @param {Rect[]} rows @param {number} y */
function nearestRow(rows, y) {
  const distances = rows.map((row) => Math.abs(centreOf(row).y - y));
  return distances.indexOf(Math.min(...distances));
}

/**
 * Moves a request or fault by `byMs`, relative to its position in the figure `from`.
 * @param {BandsPage} page
 * @param {Figure} from
 * @param {Handle} handle
 * @param {number} byMs
 * @param {number} [row] its new client, replica or gap
 */
function move(page, from, handle, byMs, row) {
  const { calls, panels, endMs, callMsMax, faultMsMin } = from;
  if (typeof handle === "number") {
    const call = calls[handle];
    page.setCall(handle, { ...call, client: row ?? call.client, atMs: clamp(call.atMs + byMs, 0, callMsMax) });
    return;
  }
  const [{ end }, fault] = [handle, faultsIn(from, panels[handle.run ?? 0])[handle.fault]];
  const { fromMs, toMs } = fault;
  const slack = Math.max(0, toMs - fromMs - faultMsMin);
  const by = clamp(byMs, end === "to" ? -slack : -fromMs, end === "from" ? slack : endMs - toMs);
  const { taken, subjects } = page.placesOf(fault);
  page.setFault(handle.fault, {
    kind: fault.kind,
    subjects: row === undefined || taken.includes(row) ? fault.subjects : subjects[row],
    fromMs: end === "to" ? fromMs : fromMs + by,
    toMs: end === "from" ? toMs : toMs + by,
  });
}

/** The next row up or down; undefined if there is none. @param {BandsPage} page @param {Handle} handle @param {number} by */
function nextRow(page, handle, by) {
  const { calls, clients, faults } = page.figure;
  const { taken, subjects } =
    typeof handle === "number"
      ? { taken: [calls[handle].client], subjects: clients }
      : page.placesOf(faults[handle.fault]);
  const row = (by > 0 ? Math.max(...taken) : Math.min(...taken)) + by;
  return row in subjects ? row : undefined;
}

/**
 * Follows a press on a handle: a drag moves it, a click opens its menu.
 * @param {BandsPage} page
 * @param {PointerEvent} press
 * @param {Handle} handle
 * @param {Layout} layout
 * @param {Rect[]} [rows] those that it may be dragged between
 */
export function drag(page, press, handle, layout, rows) {
  if (press.button !== 0 || !press.isPrimary) return;
  const element = /** @type {HTMLElement} */ (press.currentTarget);
  const start = layout.view.pointOf(press);
  const from = page.figure;
  const ended = new AbortController();
  const { signal } = ended;
  let isDragged = false;
  let last = "";
  const follow = (/** @type {PointerEvent} */ { clientX, clientY }) => {
    const [dx, dy] = [clientX - press.clientX, clientY - press.clientY];
    isDragged ||= Math.hypot(dx, dy) >= DRAG_FROM;
    const { x, y } = layout.view.pointOf({ clientX, clientY });
    const [byMs, row] = [durationOf(layout, x - start.x), rows && nearestRow(rows, y)];
    if (!isDragged || last === `${byMs} ${row}`) return;
    last = `${byMs} ${row}`;
    move(page, from, handle, byMs, row);
  };
  element.setPointerCapture(press.pointerId);
  element.addEventListener("pointermove", follow, { signal });
  // Otherwise the browser would treat a quick drag as a fling, and swallow the next tap to stop the fling.
  element.addEventListener("touchmove", (touch) => isDragged && touch.preventDefault(), { signal, passive: false });
  element.addEventListener("lostpointercapture", () => ended.abort(), { signal });
  // Open the menu on click, not on pointer release: the click that follows a touch would land in the menu.
  element.onclick = (click) => void (isDragged || openMenuOf(page, handle, pointOf(click)));
}

/** @param {MouseEvent} event @returns {Anchor} */
const pointOf = ({ clientX: x, clientY: y }) => ({ left: x, right: x, top: y, bottom: y });

/** @param {BandsPage} page @param {KeyboardEvent} event @param {Handle} handle */
export function onKey(page, event, handle) {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  const { figure } = page;
  const element = /** @type {HTMLElement} */ (event.currentTarget);
  const step = SNAP_MS * (event.shiftKey ? STRIDE : 1);
  const byMs = { ArrowLeft: -step, ArrowRight: step, Home: -figure.endMs, End: figure.endMs }[event.key];
  const byRows = { ArrowUp: -1, ArrowDown: 1 }[event.key];
  if (byMs) move(page, figure, handle, byMs);
  else if (byRows) move(page, figure, handle, 0, nextRow(page, handle, byRows));
  else if (event.key === "Delete" || event.key === "Backspace") remove(page, handle);
  else if (event.key === "Enter" || event.key === " ") openMenuOf(page, handle, anchorOf(element));
  else return;
  event.preventDefault();
}

/** @param {BandsPage} page @param {Handle} handle */
function remove(page, handle) {
  if (typeof handle === "number") page.setCall(handle, null);
  else page.setFault(handle.fault, null);
}

/** @param {BandsPage} page @param {Handle} handle @param {Anchor} anchor */
function openMenuOf(page, handle, anchor) {
  if (typeof handle !== "number") return void page.openFaultMenu(anchor, handle.fault);
  const call = page.figure.calls[handle];
  const { client, atMs, isWrite } = call;
  const others = [...page.figure.clients.keys()].filter((other) => other !== client);
  const title = callName(page, call);
  openMenu(anchor, { title }, [
    {
      label: page.t(isWrite ? "bands.makeRead" : "bands.makeWrite"),
      icon: isWrite ? "search" : "pen",
      run: () => page.setCall(handle, { client, atMs, isWrite: !isWrite }),
    },
    ...others.map((other) => ({
      label: page.t("bands.moveTo", { client: page.figure.clients[other][0] }),
      icon: "person",
      run: () => page.setCall(handle, { ...call, client: other }),
    })),
    { label: page.t("bands.remove"), icon: "cross", run: () => remove(page, handle) },
  ]);
}

/**
 * Adds a partition that isolates the last replica.
 * @param {BandsPage} page @param {number} aroundMs
 */
export function addPartition(page, aroundMs) {
  const { replicas, endMs } = page.figure;
  page.setFault(null, { kind: "partition", subjects: replicas.slice(-1), ...spanAround(endMs, aroundMs) });
}

/**
 * Returns the start and end time of a new fault around a given time.
 * @param {number} endMs
 */
export function spanAround(endMs, aroundMs = endMs / 2) {
  const length = Math.round(endMs * NEW_FAULT);
  const fromMs = clamp(Math.round(aroundMs - length / 2), 0, endMs - length);
  return { fromMs, toMs: fromMs + length };
}

/** Offers a read or a write where a client's row was clicked. @param {BandsPage} page @param {MouseEvent} click @param {number} client @param {number} ms */
export function offerCall(page, click, client, ms) {
  const atMs = clamp(ms, 0, page.figure.callMsMax);
  const title = `${clientName(page, client)} · ${page.t("bar.ms", { ms: clockMs(page.figure, atMs) })}`;
  openMenu(pointOf(click), { title }, [
    {
      label: page.t("bands.addReadHint"),
      icon: "search",
      run: () => page.setCall(null, { client, isWrite: false, atMs }),
    },
    {
      label: page.t("bands.addWriteHint"),
      icon: "pen",
      run: () => page.setCall(null, { client, isWrite: true, atMs }),
    },
  ]);
}
