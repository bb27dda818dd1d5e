// The notice when a comparison cannot be opened or the core went down: what is wrong, and a way
// on. Nothing else is opened in its place in silence.

import { isCoreError, isLost, retry } from "../../core/errors.js";
import { fill, h, icon } from "../../lib/dom.js";

/** @typedef {import("./comparison.js").Comparison} Comparison */

/**
 * @param {HTMLElement} host
 * @param {Comparison} page
 * @param {() => Promise<void>} openDefault
 */
export function createErrorDialog(host, page, openDefault) {
  const hide = () => {
    host.hidden = true;
    fill(host);
  };
  /** @param {unknown} error */
  const show = (error) => {
    if (isLost(error)) return showLost(error);
    const isOurs = isCoreError(error);
    const said = isOurs
      ? page.say(error.message)
      : (panicMessage() ?? (error instanceof Error ? error.message : String(error)));
    const openIt = h(
      "button",
      {
        type: "button",
        class: "primary",
        onclick: () => {
          history.replaceState(null, "", location.pathname);
          openDefault().catch(show);
        },
      },
      page.t("compare.openDefault"),
    );
    const stay =
      page.runs().length > 0 && isOurs
        ? h("button", { type: "button", class: "edge", onclick: hide }, page.t("trouble.stay"))
        : null;
    fill(
      host,
      h(
        "div",
        { class: "trouble-card" },
        h("h2", null, icon("warning", 20), page.t(isOurs ? "compare.cannotOpen" : "trouble.panic")),
        isOurs
          ? h("p", null, `${said.slice(0, 1).toUpperCase()}${said.slice(1)}`)
          : [h("p", null, page.t("compare.panicWhat")), h("pre", { class: "panic", lang: "en" }, said)],
        isOurs ? h("p", { class: "soft" }, page.t("trouble.nothingOpened")) : null,
        h("div", { class: "buttons" }, openIt, stay),
      ),
    );
    host.hidden = false;
    openIt.focus({ preventScroll: true });
  };
  const showLost = (/** @type {unknown} */ lost) => {
    const again = h(
      "button",
      {
        type: "button",
        class: "primary",
        onclick: async () => {
          hide();
          try {
            await retry(lost);
          } catch (error) {
            show(error);
          }
        },
      },
      page.t("trouble.again"),
    );
    fill(
      host,
      h(
        "div",
        { class: "trouble-card" },
        h("h2", null, icon("warning", 20), page.t("trouble.lost")),
        h("p", null, page.t("trouble.lostWhat")),
        h("div", { class: "buttons" }, again),
      ),
    );
    host.hidden = false;
    again.focus({ preventScroll: true });
  };
  const panicMessage = () => {
    try {
      return page.engine.lastPanic();
    } catch {
      return undefined;
    }
  };
  return { show, hide };
}
