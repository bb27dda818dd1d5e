// The time strip's buttons to other branches, each where its branch leaves. The first load has no branches.

import { fill, h } from "../lib/dom.js";

const BRANCHES_NAMED = 3;

/**
 * @param {HTMLElement} host
 * @param {import("../run/run-page.js").RunPage} app
 * @param {(index: number) => number} x
 * @param {number} width
 */
export function showBranchButtons(host, app, x, width) {
  const present = app.run.frame.cursor.branch;
  const all = app.run.playground.branches();
  const others = all.filter(({ id }) => id !== present).slice(-BRANCHES_NAMED);
  const mine = all.find(({ id }) => id === present);
  const taken = { until: 0 };
  host.setAttribute("aria-label", app.t("timeline.branches"));
  fill(
    host,
    others
      .map((branch) => ({ id: branch.id, at: branch.parent === present || !mine?.at ? branch.at : mine.at }))
      .sort((one, other) => one.at - other.at)
      .map(({ id, at }) => {
        const left = Math.max(taken.until, Math.min(x(at), width - 90 * others.length));
        taken.until = left + 86;
        return h(
          "button",
          {
            type: "button",
            data: { branch: id },
            onclick: () => app.playback.seek(id, app.run.frame.cursor.index),
            style: { left: `${left}px` },
            "aria-label": app.t("timeline.branchGo", { branch: id + 1 }),
          },
          app.t("timeline.branch", { branch: id + 1 }),
        );
      }),
  );
}
