// The dialog for a run that cannot be opened, a lost connection or a panic of the core. It says what happened and what
// the user can do; the page never silently opens another run instead.

import { isCoreError, isLost, lostKeys, retry, whyOf } from "../core/errors.js";
import { isOutdated } from "../lib/build.js";
import { fill, h, icon } from "../lib/dom.js";
import { manualLink, topicOf } from "./manual.js";
import { reloadPage } from "./update-offer.js";

/** @typedef {import("../lib/dom.js").Child} Child */
/** @typedef {[words: string, run: () => unknown]} Choice */
/** @typedef {{title: string, content: Child[], choices: (Choice | false)[]}} Notice the first choice is the primary one */

/**
 * @param {HTMLElement} host
 * @param {import("../run/page.js").Page & {engine: Pick<import("../core/errors.js").Engine, "lastPanic">}} page
 * @param {object} notices what this kind of page says
 * @param {(error: import("../core/types.js").CoreError, message: string) => Notice} notices.refusal
 * @param {(message: HTMLElement) => Notice | Promise<Notice>} notices.panic
 * @returns {(error: unknown) => Promise<void>} shows an error
 */
export function createErrorDialog(host, page, notices) {
  const hide = () => {
    host.hidden = true;
    fill(host);
  };
  /** @param {unknown} error @returns {Promise<Notice>} */
  const noticeOf = async (error) => {
    /** @type {Choice | false} */
    const stay = !page.isEmpty && [page.t("error.stay"), () => {}];
    if (isLost(error)) {
      const [title, what, button] = lostKeys().map((key) => page.t(key));
      const goOn = isOutdated ? () => reloadPage(page) : () => retry(error);
      return { title, content: [h("p", null, what)], choices: [[button, goOn], stay] };
    }
    if (!isCoreError(error)) return notices.panic(h("pre", { class: "panic", lang: "en" }, panicMessage(error)));
    const message = whyOf(page, error);
    const { title, content, choices } = notices.refusal(error, message.slice(0, 1).toUpperCase() + message.slice(1));
    const nothingOpened = h(
      "p",
      { class: "soft" },
      page.t("error.nothingOpened"),
      " ",
      manualLink(page, topicOf(error)),
    );
    return { title, content: [...content, nothingOpened], choices: [...choices, stay] };
  };
  /** @param {unknown} error */
  const panicMessage = (error) => {
    const message = error instanceof Error ? error.message : String(error);
    try {
      return page.engine.lastPanic() ?? message;
    } catch {
      // The core has not even been loaded.
      return message;
    }
  };
  /** @param {() => unknown} run */
  const choose = async (run) => {
    hide();
    try {
      await run();
    } catch (error) {
      await show(error);
    }
  };
  /** @param {unknown} error */
  const show = async (error) => {
    const { title, content, choices } = await noticeOf(error);
    const buttons = choices
      .filter((choice) => choice !== false)
      .map(([words, run], index) =>
        h("button", { type: "button", class: index === 0 ? "primary" : "edge", onclick: () => choose(run) }, words),
      );
    const heading = h("h2", null, icon("warning", 20), title);
    fill(host, h("div", { class: "error-card" }, heading, content, h("div", { class: "buttons" }, buttons)));
    host.hidden = false;
    buttons[0].focus({ preventScroll: true });
  };
  page.on("open", hide);
  page.on("failure", (error) => {
    console.error(error);
    page.playback.pause();
    void show(error);
  });
  return show;
}
