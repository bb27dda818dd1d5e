// One's own runs, as they are listed where runs are chosen: by name, the last first.

import { h, icon } from "../../lib/dom.js";

/** The most that are in sight at once; the others are folded below them. */
const SHOWN = 3;

/**
 * @param {import("../../run/app.js").App} app
 * @param {(run: () => Promise<unknown>) => () => void} guarded
 * @returns {HTMLElement[]} nothing where nothing is kept
 */
export function ownRuns(app, guarded) {
  const saved = app.savedRuns.list();
  if (saved.length === 0) return [];
  const entries = saved.map((run) => {
    const when = new Date(run.savedAt).toLocaleString(app.language, { dateStyle: "medium", timeStyle: "short" });
    return h(
      "button",
      {
        type: "button",
        class: "scenario-entry own-run",
        "aria-current": app.savedRuns.name === run.name ? "true" : undefined,
        onclick: guarded(() => app.savedRuns.restore(run)),
      },
      h("b", null, icon("history", 14), app.words(run.title) || app.t("header.untitled")),
      h("span", null, when),
    );
  });
  const rest = entries.slice(SHOWN);
  return [
    h("div", { class: "menu-heading" }, app.t("header.yours")),
    ...entries.slice(0, SHOWN),
    ...(rest.length > 0
      ? [
          h(
            "details",
            { class: "chooser-group" },
            h("summary", null, icon("chevron", 12), app.t("header.yoursMore", { count: rest.length })),
            rest,
          ),
        ]
      : []),
  ];
}
