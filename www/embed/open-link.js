// The link from an embedded run to the same step in the full playground.

import { isMoreThere } from "../core/engine.js";
import { h } from "../lib/dom.js";
import { EMBED } from "../lib/opener.js";
import { SITE } from "../lib/root.js";

/**
 * @param {import("./embedded.js").Embedded} app
 * @param {string | undefined} answer the name of the answer whose page has the run. That page is part of the site, so
 *   the link stays in its tab, and can name a built-in run.
 */
export function createOpenLink(app, answer) {
  const target = answer ? "_self" : "_blank";
  const link = h("a", { class: "open", part: "link", href: SITE?.href, hidden: !SITE, target, rel: "noopener" });
  const isNamed = () => Boolean(answer) && app.run.scenarioId !== null;

  /** @param {Record<string, string>} run the parameters that name it @param {string} [fragment] */
  function pointAt(run, fragment = "") {
    const { view } = app.run;
    const own = answer ? { ...(view === "lanes" && { view }), lang: app.language } : {};
    const query = new URLSearchParams({ ...run, ...own, from: answer ? `q/${answer}` : EMBED });
    if (SITE) link.href = new URL(`.?${String(query).replaceAll("%2F", "/")}${fragment}`, SITE).href;
  }

  async function pointAtStep() {
    const { scenarioId, frame } = app.run;
    if (isNamed()) return pointAt({ scenario: String(scenarioId), at: String(frame.cursor.index) });
    try {
      const moment = SITE && (await app.momentLink());
      if (moment) pointAt({}, `#${moment}`);
    } catch {
      // The link is too long or cannot be made now. The previous address stays, which opens the run at its start.
    }
  }

  const update = () => void pointAtStep();
  app.on(["open", "language"], () => pointAt(app.run.scenarioId === null ? {} : { scenario: app.run.scenarioId }));
  app.on("line", update);
  app.on("refresh", ({ kind }) => kind === "act" && update());
  for (const sign of ["pointerenter", "focus"]) link.addEventListener(sign, update);
  link.addEventListener("click", (event) => {
    if (isNamed()) update();
    if (isNamed() || isMoreThere()) return;
    // A tap has no hover before it, so the module that makes the link has not been fetched yet.
    event.preventDefault();
    void pointAtStep().then(() => window.open(link.href, target, "noopener"));
  });
  return link;
}
