// Turns dragging, keys and menus into edits of the script.

import { centreOf, clamp } from "../../drawing/geometry.js";
import { anchorOf, openMenu } from "../../ui/popover.js";
import { clientName, operationName } from "./words.js";

/** @typedef {import("./page.js").FigurePage} FigurePage */
/** @typedef {import("./page.js").Bands} Bands */
/** @typedef {import("../../ui/popover.js").Anchor} Anchor */
/** @typedef {import("../../drawing/geometry.js").Rect} Rect */
/** @typedef {import("../../drawing/layouts/bands/grid.js").Grid & {view: import("../../drawing/backends/svg-view.js").SvgView}} Layout */
/** What can be moved: a call by its index, the partition, or one of its ends. @typedef {number | "partition" | "from" | "to"} Handle */

/** A press that moves less is a click, in pixels. */
const DRAG_FROM = 4;
/** The part of the figure that a new partition covers. */
const NEW_PARTITION = 0.4;
/** With Shift, an arrow key moves so many times as far. */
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
 * Moves something from where a figure has it.
 * @param {FigurePage} page
 * @param {Bands} from
 * @param {Handle} handle
 * @param {number} byMs
 * @param {number} [row] its new client or replica
 */
function move(page, { calls, partition, endMs, callMsMax, partitionMsMin }, handle, byMs, row) {
  /** @type {(one: object, other: object | null) => boolean} */
  const differ = (one, other) => JSON.stringify(one) !== JSON.stringify(other);
  if (typeof handle === "number") {
    const call = calls[handle];
    const moved = { ...call, client: row ?? call.client, atMs: clamp(call.atMs + byMs, 0, callMsMax) };
    if (differ(moved, page.figure.calls[handle])) page.setCall(handle, moved);
  } else if (partition) {
    const { fromMs, toMs, replica } = partition;
    const least = handle === "to" ? fromMs + partitionMsMin - toMs : -fromMs;
    const most = handle === "from" ? toMs - partitionMsMin - fromMs : endMs - toMs;
    const by = clamp(byMs, least, most);
    const moved = {
      replica: row ?? replica,
      fromMs: handle === "to" ? fromMs : fromMs + by,
      toMs: handle === "from" ? toMs : toMs + by,
    };
    if (differ(moved, page.figure.partition)) page.setPartition(moved);
  }
}

/**
 * Follows a press on a handle: a drag moves it, a click opens its menu.
 * @param {FigurePage} page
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
  const follow = (/** @type {PointerEvent} */ { clientX, clientY }) => {
    const [dx, dy] = [clientX - press.clientX, clientY - press.clientY];
    isDragged ||= Math.hypot(dx, dy) >= DRAG_FROM;
    const { x, y } = layout.view.pointOf({ clientX, clientY });
    if (isDragged) move(page, from, handle, durationOf(layout, x - start.x), rows && nearestRow(rows, y));
  };
  element.setPointerCapture(press.pointerId);
  element.addEventListener("pointermove", follow, { signal });
  // The browser would take a quick drag for a fling, and the next tap for its end.
  element.addEventListener("touchmove", (touch) => isDragged && touch.preventDefault(), { signal, passive: false });
  element.addEventListener("lostpointercapture", () => ended.abort(), { signal });
  // A menu that opened at the release would get a finger's click.
  element.onclick = (click) => void (isDragged || openMenuOf(page, handle, pointOf(click)));
}

/** @param {MouseEvent} event @returns {Anchor} */
const pointOf = ({ clientX: x, clientY: y }) => ({ left: x, right: x, top: y, bottom: y });

/** @param {FigurePage} page @param {KeyboardEvent} event @param {Handle} handle */
export function onKey(page, event, handle) {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  const { figure } = page;
  const element = /** @type {HTMLElement} */ (event.currentTarget);
  const step = SNAP_MS * (event.shiftKey ? STRIDE : 1);
  const byMs = { ArrowLeft: -step, ArrowRight: step, Home: -figure.endMs, End: figure.endMs }[event.key];
  const byRows = { ArrowUp: -1, ArrowDown: 1 }[event.key];
  if (byMs) move(page, figure, handle, byMs);
  else if (byRows) {
    const [row, rows] =
      typeof handle === "number"
        ? [figure.calls[handle].client, figure.clients]
        : [figure.partition?.replica ?? 0, figure.replicas];
    move(page, figure, handle, 0, clamp(row + byRows, 0, rows.length - 1));
  } else if (event.key === "Delete" || event.key === "Backspace") remove(page, handle);
  else if (event.key === "Enter" || event.key === " ") openMenuOf(page, handle, anchorOf(element));
  else return;
  event.preventDefault();
}

/** @param {FigurePage} page @param {Handle} handle */
function remove(page, handle) {
  if (typeof handle === "number") page.removeCall(handle);
  else page.setPartition(null);
}

/** @param {FigurePage} page @param {Handle} handle @param {Anchor} anchor */
function openMenuOf(page, handle, anchor) {
  if (typeof handle !== "number") return void openPartitionMenu(page, anchor);
  const call = page.figure.calls[handle];
  const { client, isWrite } = call;
  const others = [...page.figure.clients.keys()].filter((other) => other !== client);
  const title = page.t("bands.say.call", {
    client: clientName(page, client),
    operation: operationName(page, isWrite, null),
  });
  openMenu(anchor, { title }, [
    {
      label: page.t(isWrite ? "bands.makeRead" : "bands.makeWrite"),
      icon: isWrite ? "search" : "pen",
      run: () => page.setCall(handle, { ...call, isWrite: !isWrite }),
    },
    ...others.map((other) => ({
      label: page.t("bands.moveTo", { client: page.figure.clients[other][0] }),
      icon: "person",
      run: () => page.setCall(handle, { ...call, client: other }),
    })),
    { label: page.t("bands.remove"), icon: "cross", run: () => remove(page, handle) },
  ]);
}

/** @param {FigurePage} page @param {Anchor} anchor */
export function openPartitionMenu(page, anchor) {
  const { partition, replicas, endMs } = page.figure;
  const cuts = replicas.map((name, replica) => ({
    label: page.t("bands.cut", { replica: name }),
    icon: "cut",
    checked: partition?.replica === replica,
    run: () => page.setPartition({ ...(partition ?? spanAround(page, endMs / 2)), replica }),
  }));
  const none = {
    label: page.t("bands.noPartition"),
    icon: "link",
    checked: !partition,
    run: () => remove(page, "partition"),
  };
  return openMenu(anchor, { title: page.t("bands.partitionMenu") }, [...cuts, none]);
}

/** Cuts off the last replica. @param {FigurePage} page @param {number} aroundMs */
export function addPartition(page, aroundMs) {
  page.setPartition({ replica: page.figure.replicas.length - 1, ...spanAround(page, aroundMs) });
}

/** @param {FigurePage} page @param {number} aroundMs */
function spanAround({ figure: { endMs } }, aroundMs) {
  const length = endMs * NEW_PARTITION;
  const fromMs = clamp(aroundMs - length / 2, 0, endMs - length);
  return { fromMs, toMs: fromMs + length };
}

/** Offers a read or a write where a client's row was clicked. @param {FigurePage} page @param {MouseEvent} click @param {number} client @param {number} ms */
export function offerCall(page, click, client, ms) {
  const atMs = clamp(ms, 0, page.figure.callMsMax);
  const title = `${clientName(page, client)} · ${page.t("bar.ms", { ms: atMs })}`;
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
