// Plays a run or a comparison in the place of a figure's picture. The player is fetched when the reader shows
// interest in a figure.

/**
 * The documented interface of the element, as far as this page uses it.
 * @typedef {HTMLElement & {play(): void, step(direction: number): void, seek(index: number): void,
 *   state: {index: number, length: number, playing: boolean} | null}} Player
 */

/** The URL of the embed element's script, which is at the same relative path on every host. */
const ELEMENT = new URL("../pkg/embed/element.js", document.baseURI).href;
/** The last caption stays this long before the figure returns to its decisive step. */
const ENDING_DELAY_MS = 1500;
/** A run needs this height for its caption and its other steps, even if its picture is low. */
const HEIGHT_MIN = 380;
/** In a low window, the controls of a comparison would be out of sight at its usual height. */
const COMPARISON_HEIGHT = { usual: 760, low: 660 };
/** @type {Record<string, number | undefined>} */
const STEP_KEYS = { ArrowLeft: -1, ArrowRight: 1 };

/** The figures whose files have been asked for. @type {WeakSet<HTMLElement>} */
const prepared = new WeakSet();

/**
 * @param {HTMLElement} figure
 * @param {Record<string, string | undefined>} attributes of the element
 */
async function createPlayer(figure, attributes) {
  const height = Math.max(HEIGHT_MIN, figure.clientHeight);
  prepared.add(figure);
  const { define, NAME } = await import(ELEMENT);
  define();
  const player = /** @type {Player} */ (document.createElement(NAME));
  const look = attributes.scenario
    ? { controls: "watch", "data-bare": "", "data-answer": document.querySelector("main")?.dataset.answer }
    : { height: innerHeight < COMPARISON_HEIGHT.usual ? String(COMPARISON_HEIGHT.low) : undefined };
  for (const [name, value] of Object.entries({ ...attributes, ...look, loading: "eager" }))
    if (value !== undefined) player.setAttribute(name, value);
  player.style.setProperty("--least-height", `${height}px`);
  return player;
}

/**
 * Fetches what a figure needs to play. Only a player knows which files those are, so an unseen one opens the run, and
 * leaves them to the next.
 * @param {HTMLElement} figure
 */
export async function prepare(figure) {
  if (prepared.has(figure)) return;
  const { point: _, ...attributes } = figure.dataset;
  const player = await createPlayer(figure, attributes);
  if (figure.ariaBusy) return;
  player.className = "ahead";
  for (const type of ["consensus-ready", "consensus-error"]) player.addEventListener(type, () => player.remove());
  figure.append(player);
}

/**
 * The picture stays until the player has drawn its first step.
 * @param {HTMLElement} figure
 * @param {Record<string, string | undefined>} attributes of the element, and the decisive step as `point`
 */
export async function play(figure, { point, ...attributes }) {
  showStill(figure);
  figure.ariaBusy = "true";
  const player = await createPlayer(figure, attributes).catch((error) => {
    figure.ariaBusy = null;
    throw error;
  });
  const reveal = () => {
    figure.ariaBusy = null;
    figure.classList.add("live");
    /** @type {HTMLElement | null | undefined} */ (player.shadowRoot?.querySelector(".play"))?.focus({
      preventScroll: true,
    });
    figure.scrollIntoView({ block: "nearest" });
  };
  // After an error, the player has its own message and a button to try again.
  for (const type of ["consensus-ready", "consensus-error"]) player.addEventListener(type, reveal, { once: true });
  const begin = () => {
    if (point) returnAfterEnd(player, Number(point));
    // A cell's run opens at its violation.
    player.seek(0);
    player.play();
  };
  player.addEventListener("consensus-ready", begin, { once: true });
  // A comparison has its own keys.
  if (attributes.scenario) player.addEventListener("keydown", (event) => stepOnArrow(player, event));
  figure.querySelector("consensus-playground")?.remove();
  figure.append(player);
}

/** @param {HTMLElement} figure */
export function showStill(figure) {
  figure.querySelector("consensus-playground")?.remove();
  figure.classList.remove("live");
  figure.ariaBusy = null;
}

/**
 * A run that has played to its end returns to its decisive step.
 * @param {Player} player
 * @param {number} point
 */
function returnAfterEnd(player, point) {
  const length = player.state?.length ?? 0;
  let [timer, wasPlaying] = [0, false];
  player.addEventListener("consensus-change", () => {
    const { index = 0, playing = false } = player.state ?? {};
    if (index < length) clearTimeout(timer);
    else if (wasPlaying && !playing) timer = setTimeout(() => player.seek(point), ENDING_DELAY_MS);
    wasPlaying = playing;
  });
}

/** @param {Player} player @param {KeyboardEvent} event */
function stepOnArrow(player, event) {
  const direction = STEP_KEYS[event.key];
  if (!direction || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  player.step(direction);
}
