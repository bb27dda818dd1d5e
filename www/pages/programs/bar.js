// The bar: commands for the whole run. They hold its messages, move through it, end it and save it.

import { button, icon, options, withValue } from "../../ui/components.js";
import { html, noChange, render } from "../../ui/html.js";
import { Scrubber } from "../../ui/scrubber.js";
import { saveMermaid, saveText } from "./recorded-files.js";

/** @typedef {import("./run.js").OwnRun} OwnRun */

/** The default speed of the host's clock relative to real time, followed by the speeds that the user can choose. */
const USUAL_PACE = 0.04;
const PACES = [0, 0.01, USUAL_PACE, 0.2, 1];

/**
 * @param {HTMLElement} host
 * @param {OwnRun} run
 */
export function createBar(host, run) {
  let clientsSend = true;
  const scrubber = new Scrubber((index) => run.seek(index));

  async function toggleClients() {
    if (await run.order({ do: clientsSend ? "rest" : "ask" })) clientsSend = !clientsSend;
    show();
  }

  /** Ends the run. The End button then disappears, so the focus is moved to where the verdict will appear. */
  function end() {
    const told = /** @type {HTMLElement} */ (document.getElementById("told"));
    told.tabIndex = -1;
    told.focus();
    return run.order({ do: "end" });
  }

  /** @param {import("../../locale/keys.js").Key} key @param {() => unknown} onclick @param {string} [iconName] */
  const command = (key, onclick, iconName, look = "edge") =>
    button([iconName && icon(iconName, 15), run.t(key)], onclick, { look: `${look} with-icon` });
  const setPace = (/** @type {number} */ times) => run.order({ do: "pace", times });

  function show() {
    const { recording, state, isLive, index, playback } = run;
    const isPast = run.moment !== null;
    const { length } = recording.events;
    const paces = PACES.map((times) => ({
      value: times,
      words: times === 0 ? run.t("programs.still") : run.t("programs.times", { times }),
    }));
    // The run reports its new pace only after the user has chosen it.
    const isChoosing = document.activeElement === host.querySelector("select");
    const playing = playback.playing ? "pause" : "play";
    host.hidden = !recording.header;
    scrubber.setPosition(index, length);
    scrubber.input.ariaLabel = run.t("programs.moment");
    const view = html`
      <div class="bar-group moments">
        ${button(icon("step-back", 15), () => run.seek(run.index - 1), { look: "edge square", label: run.t("programs.back") })}
        ${isPast && command(`programs.${playing}`, () => playback.toggle(), playing)}
        <button type="button" class="edge square" aria-label=${run.t("programs.on")} ?disabled=${!isPast}
          @click=${() => run.seek(run.index + 1)}>${icon("step-forward", 15)}</button>
        ${scrubber.input}
        <span class="num soft">${recording.header?.untimed ? `${index} / ${length}` : `${(state.nowMs / 1000).toFixed(2)} s`}</span>
      </div>
      <div class="bar-group" ?hidden=${!isLive || !isPast}>
        ${command("programs.follow", () => run.follow(), "", "primary")}
        <button type="button" class="edge with-icon" title=${run.t("programs.otherwiseHint")} ?disabled=${recording.isReplaying}
          @click=${() => run.order({ do: "replay", events: run.index })}>${run.t("programs.otherwise")}</button>
      </div>
      <div class="bar-group" ?hidden=${!run.isPresent}>
        ${state.pace === 0 && command("programs.proceed", () => setPace(USUAL_PACE), "", "primary")}
        ${command(`programs.${state.holds ? "release" : "hold"}`, () => run.order({ do: run.state.holds ? "release" : "hold" }), state.holds ? "play" : "pause")}
        ${command(clientsSend ? "programs.rest" : "programs.ask", toggleClients)}
        <select class="edge" aria-label=${run.t("programs.pace")} ?hidden=${recording.now.pace === null}
          @change=${withValue((times) => setPace(Number(times)))}>
          ${isChoosing ? noChange : options(paces, recording.now.pace ?? 0)}
        </select>
        ${recording.now.cuts.size > 0 && command("programs.heal", () => run.step("heal"))}
      </div>
      <div class="bar-group end">
        ${recording.steps && command("programs.steps", () => saveText("steps.txt", run.recording.steps), "download")}
        ${command("programs.save", () => saveText("run.jsonl", run.recording.text), "download")}
        ${button([icon("download", 15), "Mermaid"], () => saveMermaid(run), { look: "edge with-icon", title: run.t("programs.mermaidHint") })}
        ${isLive && command("programs.end", end)}
      </div>`;
    render(view, host);
  }
  run.on(["open", "play", "moment", "heard", "language"], show);
  show();
}
