// The control bar of an embedded run: rewind, step and play buttons, a slider over the recorded steps, and the speed.

import { fill, h, icon } from "../lib/dom.js";
import { SPEEDS } from "../run/run-playback.js";
import "../ui/return-icons.js";
import { addRunMarks } from "../ui/run-marks.js";
import { createRunScrubber } from "../ui/run-scrubber.js";

/**
 * @param {HTMLElement} host
 * @param {import("./embedded.js").Embedded} app
 * @param {() => void} playWhenOpen
 */
export function createBar(host, app, playWhenOpen) {
  const ready = (/** @type {() => void} */ run) => () => {
    if (app.run.playground) run();
  };
  const button = (/** @type {string} */ name, /** @type {() => void} */ run) =>
    h("button", { type: "button", class: name, part: "button", disabled: true, onclick: ready(run) }, icon(name));
  const start = button("start", () => app.playback.seek(app.run.frame.cursor.branch, 0));
  const back = button("step-back", () => app.playback.step(-1));
  const play = button("play", () => app.togglePlay());
  play.disabled = false;
  play.addEventListener("click", () => app.run.playground || playWhenOpen());
  const forward = button("step-forward", () => app.step(1));
  const scrubber = createRunScrubber(app);
  addRunMarks(app, scrubber);
  const scrub = scrubber.input;
  scrub.part.add("slider");
  scrub.disabled = true;
  // A host page colours the slider with `accent-color`, which browsers apply only to their own track and thumb.
  const copyAccent = () => {
    const { accentColor } = getComputedStyle(scrub);
    scrub.style.setProperty("--slider", accentColor === "auto" ? "" : accentColor);
  };
  scrub.addEventListener("transitionend", copyAccent);
  app.on(["open", "theme"], copyAccent);
  const position = h("span", { class: "position", part: "position" });
  const speed = h("select", { part: "speed", onchange: () => app.playback.setSpeed(Number(speed.value)) });
  fill(host, start, back, play, forward, scrub, position, speed);

  const showSpeed = () => {
    // An attribute may set a speed that is not among the standard ones.
    const speeds = [...new Set([...SPEEDS, app.playback.speed])].sort((a, b) => a - b);
    if (speed.options.length !== speeds.length)
      fill(
        speed,
        speeds.map((one) => h("option", { value: String(one) }, `${one}×`)),
      );
    speed.value = String(app.playback.speed);
  };
  const showPlaying = () => {
    fill(play, icon(app.playback.playing ? "pause" : "play"));
    play.setAttribute("aria-label", app.t(app.playback.playing ? "bar.pause" : "bar.play"));
    showSpeed();
  };
  const showPosition = () => {
    const { index, length } = app.run.frame.cursor;
    const max = String(Math.max(index, length));
    const words = `${app.t("bar.ms", { ms: Math.floor(app.playback.viewMs).toLocaleString("en") })} · ${index}/${max}`;
    if (position.textContent === words) return;
    position.textContent = words;
    scrub.setAttribute("aria-valuetext", words);
    // A disabled button would lose the focus, and the next key would go to the host page.
    if (index === 0 && [start, back].some((one) => one.matches(":focus"))) play.focus({ preventScroll: true });
    start.disabled = back.disabled = index === 0;
    forward.ariaDisabled = app.isAtLimit ? "true" : null;
  };
  const name = () => {
    for (const [element, key] of /** @type {const} */ ([
      [start, "embed.start"],
      [back, "embed.back"],
      [forward, "embed.forward"],
      [scrub, "embed.moment"],
      [speed, "bar.speed"],
    ])) {
      element.setAttribute("aria-label", app.t(key));
      element.title = app.t(key);
    }
    showPlaying();
  };
  const relabel = () => {
    name();
    for (const element of [start, back, forward, scrub]) element.disabled = false;
    position.textContent = "";
    showPosition();
  };
  app.on("open", relabel);
  app.on("language", relabel);
  app.on("play", showPlaying);
  app.on("tick", showPosition);
  name();
}
