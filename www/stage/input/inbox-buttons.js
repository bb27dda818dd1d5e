// The inbox of each receiver in a paused run. A count appears on hover, and opens a list of undelivered messages and
// armed timers. The items are HTML buttons, so they work with keyboards and screen readers.

import { endpointName } from "../../run/names.js";
import { activeBeside, h, icon, ICON_PATHS } from "../../lib/dom.js";
import { CLIENT_BASE } from "../../core/types.js";
import { inboxes, takeItem } from "./inbox.js";
import { centreOf } from "../../drawing/geometry.js";
import { homeBox } from "../../drawing/layouts/context.js";

/** @typedef {import("./inbox.js").InboxItem} InboxItem */

Object.assign(ICON_PATHS, { inbox: "M2 9.5h3.4L6.6 11h2.8l1.2-1.5H14M2 9.5 4 3h8l2 6.5V13H2z" });

const CHIP = { w: 40, h: 22 };
/** With more nodes than this, the counts are hidden. */
const NODES_MAX = 24;

export default class Inboxes {
  /** The count button of each receiver, reused between steps. @type {Map<number, HTMLElement>} */
  #chips = new Map();

  /**
   * @param {import("./controls.js").StageControls} controls
   * @param {HTMLElement} host lies over the canvas
   */
  constructor({ app, stage, overlays }, host) {
    this.app = app;
    this.stage = stage;
    this.overlays = overlays;
    this.host = host;
  }

  /**
   * @param {InboxItem} item
   * @param {Element} opener
   */
  #openMenu(item, opener) {
    // The button may have been replaced before the menu opens.
    const anchor = opener.getBoundingClientRect();
    this.overlays.open(({ openMessageMenu, openTimerMenu }) => {
      if (item.type === "message") openMessageMenu(this.app, item.id, anchor);
      else openTimerMenu(this.app, item.node, item.timer, anchor);
    });
  }

  /**
   * @param {import("../../drawing/layouts/context.js").Context} layout
   * @param {boolean} visible
   */
  update(layout, visible) {
    const active = activeBeside(this.host);
    const focused = active instanceof HTMLElement && this.host.contains(active) ? active : null;
    const shown = visible && layout.count <= NODES_MAX ? [...inboxes(this.app)].sort(([a], [b]) => a - b) : [];
    const chips = shown.flatMap(([receiver, items]) => this.#chip(layout, receiver, items.length) ?? []);
    const { children } = this.host;
    for (const chip of this.#chips.values()) if (!chips.includes(chip)) chip.remove();
    chips.forEach((chip, at) => children[at] === chip || this.host.insertBefore(chip, children[at] ?? null));
    if (visible && focused && !focused.isConnected) {
      const owner = this.stage.overlay.querySelector(`[data-endpoint="${focused.dataset.receiver}"]`);
      /** @type {HTMLElement | null} */ (owner)?.focus({ preventScroll: true });
    }
    const inFocus = [layout.hover, layout.selection].map((target) =>
      target?.type === "node" ? target.node : target?.type === "client" && CLIENT_BASE + target.client,
    );
    for (const [receiver, chip] of this.#chips) chip.classList.toggle("near", inFocus.includes(receiver));
  }

  /**
   * The count of waiting messages, on the outer edge of the card; the list comes on a click.
   * @param {import("../../drawing/layouts/context.js").Context} layout
   * @param {number} receiver
   * @param {number} count
   */
  #chip(layout, receiver, count) {
    const box = homeBox(layout, receiver);
    if (!box) return null;
    // A site has its state above its first card.
    const isAbove = !layout.figure.hasSites && receiver < CLIENT_BASE && centreOf(box).y < centreOf(layout.bounds).y;
    const x = Math.min(box.x + box.w - CHIP.w / 2 - 8, layout.width - CHIP.w - 2);
    const y = isAbove ? Math.max(0, box.y - CHIP.h + 7) : box.y + box.h - 7;
    const chip = this.#chips.get(receiver) ?? this.#newChip(receiver);
    const label = this.app.t("inbox.chip", { name: endpointName(this.app.run, receiver), count });
    if (chip.getAttribute("aria-label") !== label) {
      chip.setAttribute("aria-label", label);
      /** @type {Text} */ (chip.lastChild).data = String(count);
    }
    chip.style.left = `${x}px`;
    chip.style.top = `${Math.min(y, layout.height - CHIP.h)}px`;
    return chip;
  }

  /** @param {number} receiver */
  #newChip(receiver) {
    const data = { receiver: String(receiver) };
    const chip = h("button", { type: "button", class: "inbox-chip", data }, icon("inbox", 13), "0");
    chip.addEventListener("click", () => this.#openAll(receiver, chip));
    this.#chips.set(receiver, chip);
    return chip;
  }

  /**
   * @param {number} receiver
   * @param {Element} opener
   */
  #openAll(receiver, opener) {
    const items = inboxes(this.app).get(receiver) ?? [];
    const anchor = opener.getBoundingClientRect();
    this.overlays.open(({ openPanel, moveFocus }) => {
      const title = this.app.t("inbox.of", { name: endpointName(this.app.run, receiver) });
      const list = h(
        "div",
        { class: "inbox-all" },
        items.slice(0, 200).map((item) => {
          const button = this.#button(receiver, item);
          // The list closes first, because the item may open the menu of a choice.
          button.addEventListener("click", () => this.overlays.close(), { capture: true });
          return button;
        }),
      );
      list.addEventListener("keydown", (event) => moveFocus(event, list, "button"));
      const head = [h("div", { class: "pop-title" }, title), h("p", { class: "pop-note" }, this.app.t("inbox.how"))];
      openPanel(anchor, { title }, [...head, list]);
    });
  }

  /**
   * @param {number} receiver
   * @param {InboxItem} item
   */
  #button(receiver, item) {
    const { app } = this;
    const isMessage = item.type === "message";
    const from = isMessage ? endpointName(app.run, item.from) : "";
    const words = isMessage ? (this.stage.labelOf(item.id)?.short ?? "") : item.name;
    const due = app.run.byHand ? "" : app.t("inbox.due", { ms: Math.round(item.dueMs) });
    const accessible = isMessage
      ? app.t("inbox.deliver", { name: endpointName(app.run, receiver), from, what: words })
      : app.t("inbox.fire", { name: endpointName(app.run, receiver), what: words });
    const classes = isMessage
      ? [
          `tone-${item.tone}`,
          item.reply && "reply",
          item.dead && "dead",
          app.playback.beat?.message === item.id && "flying",
        ]
      : ["timer"];
    const hover = isMessage ? { type: "message", id: item.id } : null;
    let held = 0;
    const button = h(
      "button",
      {
        type: "button",
        class: ["inbox-item", ...classes].filter(Boolean).join(" "),
        title: due ? `${accessible} · ${due}` : accessible,
        data: { receiver: String(receiver) },
        onclick: () => takeItem(app, item),
        oncontextmenu: (/** @type {MouseEvent} */ event) => {
          event.preventDefault();
          this.#openMenu(item, button);
        },
        // A long press opens the menu; Chromium sends contextmenu by itself, Safari does not.
        ontouchstart: () => {
          held = window.setTimeout(() => this.#openMenu(item, button), 550);
        },
        ontouchend: () => window.clearTimeout(held),
        ontouchmove: () => window.clearTimeout(held),
        onpointerenter: () => this.stage.setFocus({ hover }),
        onpointerleave: () => this.stage.setFocus({ hover: null }),
        onfocus: () => this.stage.setFocus({ hover }),
        onblur: () => this.stage.setFocus({ hover: null }),
      },
      h("span", { class: "unseen" }, accessible),
      isMessage ? h("span", { class: "inbox-from", "aria-hidden": "true" }, from) : icon("timer", 13),
      h("span", { class: "inbox-words", "aria-hidden": "true" }, words),
      app.run.byHand
        ? null
        : h(
            "span",
            { class: "inbox-due", "aria-hidden": "true" },
            app.t("inbox.in", { ms: Math.max(0, Math.round(item.dueMs - app.playback.viewMs)) }),
          ),
    );
    return button;
  }
}
