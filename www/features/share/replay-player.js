// The player inside a saved replay. The file contains these functions as text, so each uses only its arguments.

/** @import { Replay } from "./replay.js" */

/**
 * Returns the markup of each group, interpolated between a keyframe and the next keyframe of the same step.
 * @param {import("./keyframes.js").Recording} recording
 * @param {number} keyframe
 * @param {number} t from 0 to 1
 * @param {typeof import("../../drawing/interpolation.js").mix} mix
 */
export function markupAt({ templates, elements, groups, keyframes }, keyframe, t, mix) {
  const [, step, shown] = keyframes[keyframe];
  const next = t > 0 && keyframes[keyframe + 1]?.[1] === step ? keyframes[keyframe + 1][2] : [];
  const targets = new Map(next.map((group) => [groups[group][0], groups[group].slice(1)]));
  return shown.map((group) => {
    const [key, ...members] = groups[group];
    const lines = members.map((element, index) => {
      const [from, to] = [elements[element], elements[targets.get(key)?.[index] ?? element]];
      const [template, ...values] = from[0] === to[0] ? mix(from, to, t) : from;
      return String.raw({ raw: templates[template] }, ...values);
    });
    return lines.join("\n");
  });
}

/**
 * Returns the function that shows a moment.
 * @param {Replay} replay
 * @param {Record<string, string>} labels
 * @param {(keyframe: number, t: number) => string[]} markupOf
 */
export function replayView({ keyframes, steps }, labels, markupOf) {
  const [svg, slider, caption, position] = ["svg", "#at", "#words", "#where"].map(
    (selector) => /** @type {HTMLInputElement} */ (document.querySelector(selector)),
  );
  /** @type {string[]} */
  let shown = [];
  let shownStep = -1;
  return (/** @type {number} */ keyframe, /** @type {number} */ t) => {
    const groups = markupOf(keyframe, t);
    groups.forEach((markup, index) => {
      const node = svg.children[index] ?? svg.appendChild(document.createElementNS(svg.namespaceURI, "g"));
      if (markup !== shown[index]) node.innerHTML = markup;
    });
    while (svg.children.length > groups.length) svg.lastChild?.remove();
    shown = groups;
    if (keyframes[keyframe][1] === shownStep) return;
    shownStep = keyframes[keyframe][1];
    const step = steps[shownStep];
    slider.value = String(shownStep);
    slider.setAttribute("aria-valuetext", `${step.position}: ${step.caption}`);
    position.textContent = step.position;
    if (caption.textContent !== step.caption) caption.textContent = step.caption;
    caption.className = step.violated ? "bad" : "";
    svg.ariaLabel = `${labels.picture} ${step.caption}`;
  };
}

/**
 * @param {Replay} replay
 * @param {Record<string, string>} labels
 * @param {ReturnType<typeof replayView>} show
 */
export function replayPlayer({ keyframes, steps }, labels, show) {
  const find = (/** @type {string} */ id) => /** @type {HTMLInputElement} */ (document.getElementById(id));
  const isStill = matchMedia("(prefers-reduced-motion: reduce)").matches;
  const last = keyframes.length - 1;
  let [keyframe, elapsedMs, previousMs, frameRequest] = [0, 0, 0, 0];

  /** @param {number} wallMs */
  function tick(wallMs) {
    // A hidden tab gets no frames, and continues where it stopped.
    elapsedMs += Math.min(100, wallMs - previousMs);
    previousMs = wallMs;
    while (keyframe < last && elapsedMs >= keyframes[keyframe][0]) elapsedMs -= keyframes[keyframe++][0];
    show(keyframe, isStill ? 0 : elapsedMs / keyframes[keyframe][0]);
    if (keyframe === last) pause();
    else frameRequest = requestAnimationFrame(tick);
  }

  function pause() {
    cancelAnimationFrame(frameRequest);
    frameRequest = 0;
    find("play").textContent = labels.play;
  }

  function toggle() {
    if (frameRequest) return pause();
    if (keyframe === last) seek(0);
    find("play").textContent = labels.pause;
    previousMs = performance.now();
    frameRequest = requestAnimationFrame(tick);
  }

  /** @param {number} step */
  function seek(step) {
    pause();
    keyframe = steps[Math.max(0, Math.min(steps.length - 1, step))].keyframe;
    elapsedMs = 0;
    show(keyframe, 0);
  }

  const move = (/** @type {number} */ distance) => seek(keyframes[keyframe][1] + distance);
  find("play").addEventListener("click", toggle);
  find("back").addEventListener("click", () => move(-1));
  find("on").addEventListener("click", () => move(1));
  find("at").addEventListener("input", () => seek(find("at").valueAsNumber));
  // After a click, Space plays or pauses instead of pressing the button again.
  document.addEventListener(
    "click",
    ({ detail, target }) => detail && /** @type {Element} */ (target).closest("button")?.blur(),
  );
  document.addEventListener("keydown", (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const distance = { ArrowLeft: -1, ArrowRight: 1, Home: -Infinity, End: Infinity }[event.key];
    if (distance) move(distance);
    else if (event.key === " " && !(/** @type {Element} */ (event.target).closest("button, a"))) toggle();
    else return;
    event.preventDefault();
  });
  seek(0);
  if (!isStill) toggle();
}
