// The controls below the picture: the choice of run, the buttons to the code, progress, the chart and the download.

import { isLost, phraseOf, whyOf } from "../../core/errors.js";
import { button, icon } from "../../ui/components.js";
import { html } from "../../ui/html.js";
import { analysisText } from "./words.js";

/** @typedef {import("./why.js").WhyView} WhyView */

/** @param {WhyView} view */
export function toolbar(view) {
  const { app, analysis, run } = view;
  const { state } = analysis;
  const isBad = state === "failed" || view.notice?.key === "why.noEscape";
  const download = app.t("why.download");
  return html`
    <div class="why-bar">
      ${runButtons(view)}${codeButtons(view)}
      <div class="why-end">
        <p role="status" class=${isBad && "bad"}>${status(view)}</p>
        ${
          (state === "running" || state === "stopped") &&
          button(
            app.t(state === "running" ? "why.stop" : "why.continue"),
            () => analysis.setRunning(state !== "running"),
            { name: "stop" },
          )
        }
        ${state === "failed" && button(app.t("error.again"), () => app.emit("why", { property: view.property }))}
        ${run && button(app.t("why.chart"), () => analysis.setChart(!analysis.hasChart), { name: "chart", pressed: analysis.hasChart })}
        ${run && button(icon("download"), () => view.download().catch(analysis.fail), { look: "plain square", name: "download", label: download, title: download })}
      </div>
    </div>`;
}

/** @param {WhyView} view */
function status({ app, analysis: { state, report, error, isExplained }, notice, hasEscape }) {
  if (state === "failed")
    return app.t("why.failed", { why: isLost(error) ? whyOf(app, error) : analysisText(app, phraseOf(error)) });
  if (notice) return app.t(notice.key, { step: notice.step });
  if (state === "stopped") return app.t("why.stopped");
  if (state === "done") return hasEscape ? app.t("why.phase.done") : "";
  if (report?.runs.length && !isExplained) return app.t("why.phase.explaining");
  return app.t(`why.phase.${report?.phase ?? "starting"}`, {
    count: report?.shortest.toLocaleString(app.language) ?? 0,
  });
}

/** @param {WhyView} view */
function runButtons(view) {
  const { app, analysis } = view;
  const choices = (analysis.report?.runs ?? []).map(({ isReduced, length }, index) => {
    const name = isReduced ? "reduced" : "original";
    const words = app.t(`why.${name}`, { count: length.toLocaleString(app.language) });
    return button(words, () => view.selectRun(index).catch(analysis.fail), { name, pressed: index === view.runIndex });
  });
  return (
    choices.length > 1 && html`<div class="why-runs" role="group" aria-label=${app.t("why.runs")}>${choices}</div>`
  );
}

/** The suspect step first, then other suspects, missing rules and the chart's jumps, and the violation. @param {WhyView} view */
function codeButtons(view) {
  const { app, run } = view;
  if (!run) return null;
  const jumps = view.analysis.hasChart ? run.jumps : [];
  const texts = new Map([...run.missingRules, ...jumps].map(({ step, text }) => [step, analysisText(app, text)]));
  const steps = new Set([...texts.keys(), ...(view.diagram?.suspects ?? [])]);
  const others = [...steps].filter((step) => step !== run.suspect).sort((one, other) => one - other);
  // A consistency model is checked on the history, by no line of the source.
  const property = view.analysis.report?.property;
  const hasCode = property === "liveness" || app.run.descriptor.invariants.some(({ id }) => id === property);
  const key = view.hasSource ? "why.code" : "why.rules";
  const words = [icon("command", 14), app.t(key, { step: run.suspect })];
  return html`
    <div class="why-code">
      ${button(words, () => view.showCode(run.suspect), { look: "edge with-icon", name: "code", title: texts.get(run.suspect) })}
      ${others.map((step) => button(step, () => view.showCode(step), { label: app.t(key, { step }), title: texts.get(step) }))}
      ${view.hasSource && hasCode && button(app.t("why.violation"), () => view.showViolation(), { name: "violation" })}
    </div>`;
}
