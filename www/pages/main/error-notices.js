// What the error dialog says on the main page. After a panic it offers the run as a link and as text, and to continue.

import { fetchMore } from "../../core/engine.js";
import { retry } from "../../core/errors.js";
import { h } from "../../lib/dom.js";
import { pageAddress } from "../../lib/root.js";
import { DEFAULT_SCENARIO } from "./url.js";

/**
 * @param {import("../../run/app.js").App} app
 * @returns {Parameters<typeof import("../../ui/error-dialog.js").createErrorDialog>[2]}
 */
export function errorNotices(app) {
  const { run, savedRuns } = app;
  const openDefault = () => run.openScenario(DEFAULT_SCENARIO);
  const leaveAddress = () => {
    history.replaceState(null, "", location.pathname);
    return openDefault();
  };
  return {
    refusal(error, message) {
      const { kind, line, column } = error;
      return {
        title: app.t(kind === "text" ? "error.text" : "error.link"),
        content: [h("p", null, message, line ? ` (${app.t("error.place", { line, column: column ?? 1 })})` : "")],
        choices: [
          kind === "module" && [app.t("error.again"), () => retry(error)],
          [app.t("error.openDefault"), leaveAddress],
          savedRuns.list().length > 0 && [app.t("error.restore"), () => savedRuns.restore()],
        ],
      };
    },
    async panic(message) {
      await fetchMore().catch(() => {});
      let { recoveryLink: link, recoveryText: text } = run;
      /** @type {() => unknown} */
      let resume = () => (link ? run.openLink(link) : run.openText(text));
      try {
        // The first run may have failed while it was opened.
        if (run.frame) {
          const recovered = await run.recover();
          resume = () => run.resume(recovered);
          link = recovered.link(true);
        }
      } catch (again) {
        // Replaying the run panicked again, so the saved recovery point is used instead.
        console.error(again);
      }
      return {
        title: app.t("error.panic"),
        content: [
          h("p", null, app.t("error.panicWhat")),
          message,
          link && copyBox(app.t("error.momentBefore"), `${pageAddress()}#${link.replace(/^#/, "")}`),
          text && copyBox(app.t("error.text2"), text),
        ],
        choices: [Boolean(link || text) && [app.t("error.goOn"), resume], [app.t("error.openDefault"), openDefault]],
      };
    },
  };
}

/** @param {string} label @param {string} text */
function copyBox(label, text) {
  const field = h("textarea", { readonly: true, rows: "3", onfocus: () => field.select() }, text);
  return h("label", { class: "copy-box" }, label, field);
}
