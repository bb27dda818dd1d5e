// Small native popovers: menus of actions with the impossible ones greyed in place, and panels with
// a little content. They stand beside what they are about and never cover the whole picture.
//
// Embedded runs open these, too, so nothing here uses lit-html: a host page's `trusted-types` may forbid its policy.

import { activeBeside, fill, h, icon, stopShortcuts } from "../lib/dom.js";
import { afterClick } from "../lib/press.js";
import "./more-icons.js";

/**
 * @typedef {{left: number, top: number, right: number, bottom: number}} Anchor in viewport px
 * @typedef {{label: string, icon?: string, hint?: string, reason?: string | null, run: () => void,
 *   checked?: boolean}} MenuRow
 * @typedef {MenuRow | {heading: string} | {content: Node}} MenuItem
 * @typedef {import("../lib/dom.js").Child} Child
 */

/** @type {{panel: HTMLElement, opener: Element | null, close: () => void} | null} */
let open = null;
/** @type {HTMLElement | ShadowRoot} */
let ground = document.body;
/**
 * The playback that is paused while a popover is open.
 * @type {import("../run/playback.js").Playback | null}
 */
let playback = null;
/** True while a press outside the open popover is closing it. The click of that press is still to come. */
let isPressed = false;

/**
 * Sets the element or shadow root in which popovers open from now on. An embed needs this, because styles and focus do
 * not cross the boundary of a shadow root.
 * @param {HTMLElement | ShadowRoot} other
 * @param {import("../run/playback.js").Playback} held paused meanwhile
 */
export function standIn(other, held) {
  ground = other;
  ground.addEventListener("keydown", closeOnEscape, { capture: true });
  playback = held;
}

export function closePopover() {
  open?.close();
}

/**
 * Plays or pauses from a clicked control. An open menu closes, but a form or a dialog keeps its keys.
 * @param {Element} control
 * @param {import("../run/playback.js").Playback} toggled
 * @returns {boolean} whether it did
 */
export function toggleFrom(control, toggled) {
  if (control.closest("dialog") || open?.panel.querySelector("input, select, textarea")) return false;
  closePopover();
  toggled.toggle();
  return true;
}

/** True if a menu or panel stands open. */
export function popoverIsOpen() {
  return open !== null;
}

// The browser's own light dismissal would close a menu that a long press has just opened, as soon
// as the finger is lifted; so popovers are `manual` and are closed here.
document.addEventListener(
  "pointerdown",
  (event) => {
    const [target] = event.composedPath();
    if (!open || !(target instanceof Node) || open.panel.contains(target)) return;
    const { opener } = open;
    isPressed = true;
    open.close();
    isPressed = false;
    // A click on the button that opened the popover only closes it, and must not open it again.
    if (!opener?.contains(target)) return;
    const swallow = (/** @type {Event} */ click) => {
      click.stopPropagation();
      click.preventDefault();
    };
    opener.addEventListener("click", swallow, { capture: true, once: true });
    window.setTimeout(() => opener.removeEventListener("click", swallow, { capture: true }), 600);
  },
  { capture: true },
);
document.addEventListener("keydown", closeOnEscape, { capture: true });

/** @param {Event} event */
function closeOnEscape(event) {
  if (/** @type {KeyboardEvent} */ (event).key !== "Escape" || !open) return;
  event.preventDefault();
  event.stopPropagation();
  open.close();
}

/**
 * A click listener that submits the form whose button was pressed, directly or by Enter in a field. No form here goes
 * to a server, and a sandbox without `allow-forms` would silently ignore a native submission.
 * @param {MouseEvent} event
 */
export function submits(event) {
  const [target] = event.composedPath();
  const button = target instanceof Element ? target.closest("button") : null;
  if (!button?.form || button.type !== "submit" || event.defaultPrevented) return;
  event.preventDefault();
  if (button.form.reportValidity())
    button.form.dispatchEvent(new SubmitEvent("submit", { bubbles: true, cancelable: true, submitter: button }));
}

/**
 * @param {Element} element
 * @returns {Anchor}
 */
export function anchorOf(element) {
  return element.getBoundingClientRect();
}

/**
 * Opens a panel and focuses its first field.
 * @param {Anchor} anchor
 * @param {{title: string, className?: string, onclose?: () => void}} options
 * @param {Child[] | ((panel: HTMLElement) => unknown)} content its elements, or a function that renders them
 * @returns {HTMLElement}
 */
export function openPanel(anchor, { title, className = "", onclose }, content) {
  closePopover();
  const opener = activeBeside(ground);
  const panel = h("div", { popover: "manual", role: "dialog", "aria-label": title, class: `pop ${className}` });
  if (Array.isArray(content)) fill(panel, content);
  else content(panel);
  const resume = playback?.hold();
  const close = () => {
    if (open?.panel !== panel) return;
    open = null;
    // Resuming waits for the click, so that a click on Play or Pause acts on the paused state that the user sees.
    if (isPressed) afterClick(() => resume?.());
    else resume?.();
    const hadFocus = panel.contains(activeBeside(panel)) || document.activeElement === document.body;
    panel.remove();
    if (hadFocus && opener instanceof HTMLElement && opener.isConnected) opener.focus({ preventScroll: true });
    onclose?.();
  };
  // The page's shortcuts must not act while the user types or moves through a menu.
  panel.addEventListener("keydown", stopShortcuts);
  panel.addEventListener("click", submits);
  ground.append(panel);
  // In an embed, the panel stands beside the frame that has the colour scheme.
  panel.style.colorScheme =
    /** @type {HTMLElement | null} */ (ground.querySelector("[part~=frame]"))?.style.colorScheme ?? "";
  // Without a top layer, only a fixed element escapes the ancestors that clip it.
  if (panel.showPopover) panel.showPopover();
  else Object.assign(panel.style, { position: "fixed", zIndex: "2147483647" });
  // Positions are in viewport pixels. The top layer escapes an ancestor's transform, but not its `zoom`.
  panel.style.zoom = String(1 / (panel.currentCSSZoom ?? 1));
  const isButton = opener instanceof HTMLElement && opener.matches("button:not([data-endpoint])");
  open = { panel, opener: isButton ? opener : null, close };
  standBeside(panel, anchor);
  const first = panel.querySelector("[data-first], input, select, [role=menuitem], button");
  if (first instanceof HTMLElement) first.focus({ preventScroll: true });
  return panel;
}

/** @param {string} text */
export const popTitle = (text) => h("div", { class: "pop-title" }, text);

/** @param {Child} text */
export const note = (text) => h("p", { class: "pop-note" }, text);

/** A listener that closes the popover and then acts. @param {() => unknown} run */
export const closing = (run) => () => {
  closePopover();
  run();
};

/**
 * @param {Anchor} anchor
 * @param {{title: string, detail?: Child, onclose?: () => void}} options
 * @param {MenuItem[]} items
 */
export function openMenu(anchor, { title, detail, onclose }, items) {
  const rows = items.map((item) => {
    if ("heading" in item) return h("div", { class: "menu-heading", role: "presentation" }, item.heading);
    return "content" in item ? item.content : menuRow(item);
  });
  const menu = h("div", { role: "menu", "aria-label": title, class: "menu", onkeydown: onMenuKey }, rows);
  return openPanel(anchor, { title, onclose }, [popTitle(title), detail, menu]);
}

/**
 * The attributes of a menu item. An item with a `reason` is disabled, but stays focusable.
 * @param {Pick<MenuRow, "reason" | "run">} row
 */
export function menuItem({ reason, run }) {
  const state = typeof reason === "string" ? { "aria-disabled": "true" } : { onclick: closing(run) };
  return { type: "button", role: "menuitem", tabindex: "-1", ...state };
}

/** @param {MenuRow} row */
function menuRow(row) {
  const remark = row.reason ?? row.hint;
  return h(
    "button",
    { ...menuItem(row), class: "menu-row" },
    row.icon ? icon(row.icon) : h("span", { class: "icon-room" }),
    h("span", { class: "menu-words" }, row.label, remark && h("small", null, remark)),
    row.checked && icon("check"),
  );
}

/** Arrows move through a menu and wrap around; Home and End go to its ends. @param {KeyboardEvent} event */
function onMenuKey(event) {
  const menu = /** @type {HTMLElement} */ (event.currentTarget);
  const rows = /** @type {HTMLElement[]} */ ([...menu.querySelectorAll("[role=menuitem]")]);
  const index = rows.indexOf(/** @type {HTMLElement} */ (event.target));
  const next = { ArrowDown: index + 1, ArrowUp: index - 1, Home: 0, End: -1 }[event.key];
  if (next === undefined || event.target instanceof HTMLInputElement) return;
  event.preventDefault();
  rows.at(next % rows.length)?.focus();
}

/** Arrows move through the visible items of a list. @param {KeyboardEvent} event @param {HTMLElement} list @param {string} selector */
export function moveFocus(event, list, selector) {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (!step) return;
  event.preventDefault();
  const items = /** @type {HTMLElement[]} */ ([...list.querySelectorAll(selector)]).filter((item) =>
    item.checkVisibility(),
  );
  const index = items.indexOf(/** @type {HTMLElement} */ (event.target));
  items[Math.max(0, Math.min(items.length - 1, index + step))]?.focus();
}

/**
 * Positions a popover beside its anchor if there is room, else below or above it, and always inside the window.
 * @param {HTMLElement} panel
 * @param {Anchor} anchor
 */
function standBeside(panel, anchor) {
  const gap = 8;
  const { width, height } = panel.getBoundingClientRect();
  const { innerWidth, innerHeight } = window;
  let left = anchor.right + gap;
  let top = anchor.top;
  if (left + width > innerWidth - gap) left = anchor.left - gap - width;
  if (left < gap) {
    left = Math.min(Math.max(gap, anchor.left), innerWidth - width - gap);
    top = anchor.bottom + gap;
    if (top + height > innerHeight - gap) top = anchor.top - gap - height;
  }
  panel.style.left = `${Math.max(gap, left)}px`;
  panel.style.top = `${Math.max(gap, Math.min(top, innerHeight - height - gap))}px`;
  // A popover follows its anchor when that scrolls.
  if (getComputedStyle(panel).position === "absolute")
    panel.style.translate = `${window.scrollX}px ${window.scrollY}px`;
  else if (!panel.showPopover && ground !== document.body) {
    // Outside the top layer, a transformed ancestor in the host page is the origin of a fixed element.
    const { x, y } = panel.getBoundingClientRect();
    panel.style.translate = `${parseFloat(panel.style.left) - x}px ${parseFloat(panel.style.top) - y}px`;
  }
}

/**
 * Positions a popover below a button of the header or the bar.
 * @param {HTMLElement} panel
 * @param {Element} button
 */
export function standBelow(panel, button) {
  const gap = 6;
  const anchor = button.getBoundingClientRect();
  const { width, height } = panel.getBoundingClientRect();
  const left = Math.max(gap, Math.min(anchor.left, window.innerWidth - width - gap));
  const below = anchor.bottom + gap;
  const roomBelow = window.innerHeight - gap - below;
  const above = height > roomBelow && anchor.top > roomBelow;
  // Content that is too long for the window scrolls, and its button stays in sight.
  panel.style.maxHeight = `${above ? anchor.top - 2 * gap : roomBelow}px`;
  const top = above ? Math.max(gap, anchor.top - gap - height) : below;
  panel.style.left = `${left}px`;
  panel.style.top = `${top}px`;
}
