// The bar: the clock that both runs share, and the faults that both suffer at the same moment.

import { icon, options, withValue } from "../../ui/components.js";
import { html, noChange, render } from "../../ui/html.js";
import { anchorOf, openMenu, standBelow } from "../../ui/popover.js";
import { SPEEDS } from "./playback.js";
import { faultsOf } from "./faults.js";

/** @typedef {import("./comparison.js").Comparison} Comparison */

const LOSSES = [0, 2, 5, 10, 20, 40];
/** From so many faults on only the last ones are listed. */
const LISTED_MAX = 12;
/** The most rows of a part of the partition menu. */
const ROWS_MAX = 8;

/**
 * @param {HTMLElement} host
 * @param {HTMLElement} list for the run's faults
 * @param {Comparison} page
 */
export function createTransport(host, list, page) {
  /** @type {{at: number, text: string}[]} */
  let faults = [];
  const time = (/** @type {number} */ ms) => page.t("bar.ms", { ms: ms.toLocaleString("en") });

  /** @param {string} iconName @param {string} words @param {(page: Comparison, button: HTMLElement) => void} open @param {boolean} [isHidden] */
  const menuButton = (iconName, words, open, isHidden) => html`
    <button type="button" class="edge with-icon" aria-haspopup="menu" title=${page.t("compare.faultHint")} ?hidden=${isHidden}
      @click=${(/** @type {Event} */ event) => open(page, /** @type {HTMLElement} */ (event.currentTarget))}>
      ${icon(iconName)}<span>${words}</span>
    </button>`;

  function lossOptions() {
    const present = Number(page.columns[0].setup?.loss ?? 0);
    const percents = [...new Set([...LOSSES, present])].sort((one, other) => one - other);
    return options(
      percents.map((value) => ({ value, words: page.t("compare.loss", { percent: value }) })),
      present,
    );
  }

  /** @param {boolean} withFields not on every frame: a field is ahead of the run while a change is applied */
  function show(withFields) {
    const { playback } = page;
    const [{ about, frame }] = page.columns;
    const isSingle = about?.nodes < 2;
    const isWhole = frame?.cuts.every((row) => row.length === 0) ?? true;
    const playWords = page.t(playback.playing ? "bar.pause" : "bar.play");
    const speeds = SPEEDS.map((value) => ({ value, words: `${value === 0.5 ? "½" : value}×` }));
    const bar = html`
      <div class="bar-group">
        <button type="button" class="edge square" aria-label=${page.t("compare.start")} title=${page.t("compare.start")}
          ?disabled=${playback.simMs === 0} @click=${() => page.toStart()}>${icon("start")}</button>
        <button type="button" class="play${playback.playing ? " playing" : ""}" aria-label=${playWords}
          title=${page.t("bar.playHint")} @click=${() => playback.toggle()}>
          <span class="play-icon">${icon(playback.playing ? "pause" : "play", 15)}</span>
          <span class="wide-only">${playWords}</span>
        </button>
        <select class="edge" aria-label=${page.t("bar.speed")} title=${page.t("bar.speed")}
          @change=${withValue((speed) => playback.setSpeed(Number(speed)))}>
          ${withFields ? options(speeds, playback.speed) : noChange}
        </select>
      </div>
      <div class="bar-group where"><span class="num position">${time(playback.wholeMs)}</span></div>
      <div class="bar-group end faults-group">
        ${menuButton("cross", page.t("compare.crash"), openNodes)}
        ${menuButton("cut", page.t("bar.partition"), openPartition, isSingle)}
        <button type="button" class="edge with-icon" title=${page.t("compare.faultHint")} ?hidden=${isSingle}
          aria-disabled=${String(isWhole)} @click=${() => page.act({ type: "heal-all" })}>
          ${icon("link")}<span>${page.t("partition.healAll")}</span>
        </button>
        <select class="edge" aria-label=${page.t("compare.lossHint")} title=${page.t("compare.lossHint")}
          @change=${withValue((percent) => page.change("loss", percent))}>
          ${withFields ? lossOptions() : noChange}
        </select>
      </div>`;
    render(bar, host);
    const items = faults.map(
      ({ at, text }) =>
        html`<li class=${at <= playback.wholeMs && "past"}><span class="num">${time(at)}</span> ${text}</li>`,
    );
    if (frame) render(items.length > 0 ? items : html`<li class="none past">${page.t("compare.noFaults")}</li>`, list);
  }

  page.on(["open", "unchanged", "language", "act"], () => {
    const [{ playground }] = page.columns;
    const latest = playground ? faultsOf(playground).slice(-LISTED_MAX) : [];
    faults = latest.map(({ at, index }) => ({ at, text: playground.describe(playground.cursor().branch, index) }));
    show(true);
  });
  page.on("play", () => show(true));
  page.on("change", () => show(false));
  show(true);
}

/**
 * @param {Comparison} page
 * @param {HTMLElement} button
 */
function openNodes(page, button) {
  const [{ frame }] = page.columns;
  const title = page.t("compare.crashTitle");
  standBelow(
    openMenu(
      anchorOf(button),
      { title },
      frame.nodes.map(({ name, status }, node) => {
        const type = status === "down" ? "restart" : "crash";
        const action = { type, node };
        return {
          label: `${page.t(`action.${type}`)} ${name}`,
          icon: type === "crash" ? "cross" : "restart",
          reason: page.refusal(action),
          run: () => page.act(action),
        };
      }),
    ),
    button,
  );
}

/**
 * The first nodes are cut off, as by the slider below, or one node alone.
 * @param {Comparison} page
 * @param {HTMLElement} button
 */
function openPartition(page, button) {
  const [{ frame }] = page.columns;
  const title = page.t("compare.partitionTitle");
  const names = frame.nodes.map(({ name }) => name);
  const item = (/** @type {number[]} */ side) => {
    const action = { type: "partition", side };
    const rest = names.filter((_, node) => !side.includes(node));
    const label = `${listed(side.map((node) => names[node]))} | ${listed(rest)}`;
    return { label, icon: "cut", reason: page.refusal(action), run: () => page.act(action) };
  };
  // Of a large cluster a few sizes and nodes are enough.
  const stride = Math.ceil((names.length - 1) / ROWS_MAX);
  const some = names
    .slice(1)
    .map((_, index) => index)
    .filter((index) => index % stride === 0);
  const firsts = some.map((index) => item(Array.from({ length: index + 1 }, (_, node) => node)));
  const singles = some.map((index) => item([index + 1]));
  standBelow(
    openMenu(anchorOf(button), { title }, [
      { heading: page.t("compare.partitionFirst") },
      ...firsts,
      { heading: page.t("compare.partitionOne") },
      ...singles,
    ]),
    button,
  );
}

/** @param {string[]} names */
function listed(names) {
  return names.length > 5 ? `${names[0]} … ${names[names.length - 1]}` : names.join(" ");
}
