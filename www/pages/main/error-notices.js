// The dialog for a link that cannot be opened, a lost connection or a panic of the core: what happened, and what the
// user can do. It covers the stage; nothing else is opened silently.

import { fill, h, icon } from "../../lib/dom.js";
import { isCoreError, isLost, retry } from "../../core/errors.js";
import { fetchMore } from "../../core/engine.js";
import { pageAddress } from "../../lib/root.js";
import { DEFAULT_SCENARIO } from "./url.js";

/** @typedef {import("../../run/app.js").App} App */

/**
 * @param {HTMLElement} host
 * @param {App} app
 * @returns {{showRefusal(error: import("../../core/types.js").CoreError): void, showPanic(error: unknown): Promise<void>, hide(): void}}
 */
export function createErrorDialog(host, app) {
  const hide = () => {
    host.hidden = true;
    fill(host);
  };
  const show = (/** @type {(Node | null)[]} */ ...content) => {
    fill(host, h("div", { class: "trouble-card" }, ...content));
    host.hidden = false;
    const first = host.querySelector("button");
    if (first instanceof HTMLElement) first.focus({ preventScroll: true });
  };
  const button = (/** @type {string} */ words, /** @type {() => unknown} */ run, primary = false) =>
    h(
      "button",
      {
        type: "button",
        class: primary ? "primary" : "edge",
        onclick: async () => {
          hide();
          try {
            await run();
          } catch (error) {
            if (isCoreError(error)) showRefusal(error);
            else showPanic(error);
          }
        },
      },
      words,
    );
  const title = (/** @type {string} */ words) => h("h2", null, icon("warning", 20), words);

  /** @param {import("../../core/types.js").CoreError} error */
  const showRefusal = (error) => {
    const place = error.line ? app.t("trouble.place", { line: error.line, column: error.column ?? 1 }) : null;
    const message = app.say(error.message);
    const said = message.slice(0, 1).toUpperCase() + message.slice(1);
    show(
      title(app.t(error.kind === "text" ? "trouble.text" : "trouble.link")),
      h("p", null, said, place ? ` (${place})` : ""),
      h("p", { class: "soft" }, app.t("trouble.nothingOpened")),
      h(
        "div",
        { class: "buttons" },
        button(
          app.t("trouble.openDefault"),
          () => {
            history.replaceState(null, "", location.pathname);
            return app.run.openScenario(DEFAULT_SCENARIO);
          },
          true,
        ),
        app.savedRuns.list().length > 0 ? button(app.t("trouble.restore"), () => app.savedRuns.restore()) : null,
        app.run.playground ? button(app.t("trouble.stay"), () => {}) : null,
      ),
    );
  };

  const panicMessage = () => {
    try {
      return app.engine.lastPanic();
    } catch {
      // The core has not even been loaded.
      return undefined;
    }
  };
  /** @param {unknown} error */
  const showPanic = async (error) => {
    if (isLost(error)) {
      show(
        title(app.t("trouble.lost")),
        h("p", null, app.t("trouble.lostWhat")),
        h(
          "div",
          { class: "buttons" },
          button(app.t("trouble.again"), () => retry(error), true),
          app.run.playground ? button(app.t("trouble.stay"), () => {}) : null,
        ),
      );
      return;
    }
    await fetchMore().catch(() => {});
    const message = panicMessage() ?? (error instanceof Error ? error.message : String(error));
    const { recoveryText } = app.run;
    /** @type {any} */
    let recovered = null;
    let link = app.run.recoveryLink;
    try {
      recovered = app.run.recover();
      link = recovered.link(true);
    } catch (again) {
      // It goes down again on the way: what was kept safe must do.
      console.error(again);
    }
    const box = (/** @type {string} */ label, /** @type {string} */ text) =>
      h(
        "label",
        { class: "copy-box" },
        label,
        h(
          "textarea",
          {
            readonly: true,
            rows: "3",
            onfocus: (/** @type {Event} */ event) => /** @type {HTMLTextAreaElement} */ (event.target).select(),
          },
          text,
        ),
      );
    show(
      title(app.t("trouble.panic")),
      h("p", null, app.t("trouble.panicWhat")),
      h("pre", { class: "panic", lang: "en" }, message),
      link ? box(app.t("trouble.momentBefore"), linkAddress(link)) : null,
      recoveryText ? box(app.t("trouble.text2"), recoveryText) : null,
      h(
        "div",
        { class: "buttons" },
        recovered
          ? button(app.t("trouble.goOn"), () => app.run.resume(recovered), true)
          : link
            ? button(app.t("trouble.goOn"), () => app.run.openLink(link), true)
            : recoveryText
              ? button(app.t("trouble.goOn"), () => app.run.openText(recoveryText), true)
              : null,
        button(app.t("trouble.openDefault"), () => app.run.openScenario(DEFAULT_SCENARIO)),
      ),
    );
  };
  return { showRefusal, showPanic, hide };
}

/** @param {string} link */
function linkAddress(link) {
  return `${pageAddress()}#${link.replace(/^#/, "")}`;
}
