// The bar: commands that concern the whole run. Its messages are held, one goes back in it, ends it, keeps it.

import { fill, h, icon } from "../../lib/dom.js";
import { saveMermaid, saveText } from "./recorded-files.js";

/** @typedef {import("./run.js").OwnRun} OwnRun */

/** Paces of the host's clock. */
const USUAL_PACE = 0.04;
const PACES = [0, 0.01, USUAL_PACE, 0.2, 1];

/**
 * @param {HTMLElement} host
 * @param {OwnRun} run
 */
export function createBar(host, run) {
  let asks = true;
  const button = (/** @type {() => void} */ onclick, primary = false) =>
    h("button", { type: "button", class: `${primary ? "primary" : "edge"} with-icon`, onclick });
  const play = button(() => run.playback.toggle());
  const back = h("button", { type: "button", class: "edge square", onclick: () => run.seek(run.index - 1) });
  const on = h("button", { type: "button", class: "edge square", onclick: () => run.seek(run.index + 1) });
  const slider = h("input", {
    type: "range",
    min: 0,
    class: "moment",
    oninput: () => run.seek(Number(slider.value)),
  });
  const position = h("span", { class: "num soft" });
  const follow = button(() => run.follow(), true);
  const hold = button(() => void run.order({ do: run.state.holds ? "release" : "hold" }));
  const ask = button(async () => {
    if (await run.order({ do: asks ? "rest" : "ask" })) asks = !asks;
    update();
  });
  const pace = h("select", {
    class: "edge",
    onchange: () => void run.order({ do: "pace", times: Number(pace.value) }),
  });
  const heal = button(() => void run.step("heal"));
  const end = button(() => void run.order({ do: "end" }));
  const save = button(() => saveText("run.jsonl", run.recording.text));
  const steps = button(() => saveText("steps.txt", run.recording.steps));
  const mermaid = button(() => void saveMermaid(run));
  const otherwise = button(() => void run.order({ do: "replay", events: run.index }));
  const proceed = button(() => void run.order({ do: "pace", times: USUAL_PACE }), true);
  const past = h("div", { class: "bar-group" }, follow, otherwise);
  const live = h("div", { class: "bar-group" }, proceed, hold, ask, pace, heal);
  fill(
    host,
    h("div", { class: "bar-group moments" }, back, play, on, slider, position),
    past,
    live,
    h("div", { class: "bar-group end" }, steps, save, mermaid, end),
  );

  const update = () => {
    const { recording, state, isLive, moment } = run;
    const { t } = { t: (/** @type {string} */ key) => run.t(`programs.${key}`) };
    const isPast = moment !== null;
    host.hidden = !recording.header;
    fill(play, icon(run.playback.playing ? "pause" : "play", 15), t(run.playback.playing ? "pause" : "play"));
    play.hidden = !isPast;
    fill(back, icon("step-back", 15));
    fill(on, icon("step-forward", 15));
    for (const [element, key] of /** @type {const} */ ([
      [back, "back"],
      [on, "on"],
      [slider, "moment"],
      [pace, "pace"],
    ]))
      element.setAttribute("aria-label", t(key));
    on.disabled = !isPast;
    slider.max = String(recording.events.length);
    slider.value = String(run.index);
    position.textContent = recording.header?.untimed
      ? `${run.index} / ${recording.events.length}`
      : `${(state.nowMs / 1000).toFixed(2)} s`;
    past.hidden = !isLive || !isPast;
    fill(follow, t("follow"));
    fill(otherwise, t("otherwise"));
    otherwise.title = t("otherwiseHint");
    otherwise.disabled = recording.isReplaying;
    live.hidden = !run.isPresent;
    end.hidden = !isLive;
    fill(proceed, t("proceed"));
    proceed.hidden = state.pace !== 0;
    fill(mermaid, icon("download", 15), "Mermaid");
    mermaid.title = t("mermaidHint");
    fill(hold, icon(state.holds ? "play" : "pause", 15), t(state.holds ? "release" : "hold"));
    fill(ask, t(asks ? "rest" : "ask"));
    fill(heal, t("heal"));
    heal.hidden = recording.now.cuts.size === 0;
    pace.hidden = recording.now.pace === null;
    if (!pace.hidden && document.activeElement !== pace) {
      const words = (/** @type {number} */ times) => (times === 0 ? t("still") : run.t("programs.times", { times }));
      fill(
        pace,
        PACES.map((times) => h("option", { value: times, selected: times === recording.now.pace }, words(times))),
      );
    }
    fill(steps, icon("download", 15), t("steps"));
    steps.hidden = recording.steps === "";
    fill(save, icon("download", 15), t("save"));
    fill(end, t("end"));
  };
  run.on(["open", "play", "moment", "heard", "language"], update);
  update();
}
