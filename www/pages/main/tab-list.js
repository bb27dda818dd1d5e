// The panels of the side, and what each needs before it can be made. Those of one group are tabs beside each other.

import { fetchMore, fetchPart } from "../../core/engine.js";
import { create as inspector } from "../../features/inspector/inspector.js";
import { addStyles } from "../../lib/workers.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {{update(request?: import("../../run/panels.js").PanelRequest): void}} Panel */
/** @typedef {{id: string, group: string, load: () => Promise<(host: HTMLElement, app: App) => Panel>}} TabModule */

const more = async () => (await Promise.all([import("./panels.js"), fetchMore()]))[0].panels;

/** @type {TabModule["load"]} */
async function steps() {
  const [{ StepsPanel }] = await Promise.all([
    import("../../features/steps/steps.js"),
    import("../../run/sentences.js"),
    addStyles("features/steps/steps.css"),
    ...["steps", "sentence", "more"].map(fetchPart),
  ]);
  return (host, app) =>
    new StepsPanel(host, app, () =>
      import("../../features/share/slides-export.js").then(
        ({ exportSlides }) => exportSlides(app),
        (error) => app.reportNotFetched(error),
      ),
    );
}

/** @type {TabModule[]} */
export const TABS = [
  { id: "inspector", group: "node", load: async () => inspector },
  {
    id: "code",
    group: "code",
    load: async () =>
      (
        await Promise.all([
          import("../../features/code/code.js"),
          fetchPart("code"),
          addStyles("features/code/code.css"),
        ])
      )[0].create,
  },
  {
    id: "protocol",
    group: "run",
    load: async () => (await Promise.all([import("../../features/editor/editor.js"), more()]))[0].create,
  },
  {
    id: "script",
    group: "script",
    async load() {
      const [{ SqlPanel }] = await Promise.all([import("../../features/editor/sql-panel.js"), more()]);
      return (host, app) => new SqlPanel(host, app);
    },
  },
  { id: "steps", group: "steps", load: steps },
  {
    id: "designs",
    group: "designs",
    load: async () =>
      (
        await Promise.all([
          import("../../features/design-table/designs-panel.js"),
          fetchMore(),
          addStyles("features/design-table/design-table.css"),
        ])
      )[0].create,
  },
  { id: "settings", group: "run", load: async () => (await more()).settings },
  { id: "rules", group: "rules", load: async () => (await more()).rules },
  { id: "checks", group: "rules", load: async () => (await more()).checks },
  { id: "consistency", group: "rules", load: async () => (await more()).consistency },
  {
    id: "explore",
    group: "rules",
    load: async () =>
      (await Promise.all([import("../../features/explore/explore.js"), more(), fetchPart("explore")]))[0].create,
  },
  {
    id: "scenario",
    group: "run",
    load: async () => (await Promise.all([import("../../features/scenarios/scenario.js"), more()]))[0].create,
  },
  {
    id: "share",
    group: "share",
    load: async () => (await Promise.all([import("../../features/share/share.js"), fetchMore()]))[0].create,
  },
];
