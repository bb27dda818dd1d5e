// The toolbar of the bands figure: playback controls, and the buttons that add requests and faults.

import { clockMs } from "../../drawing/layouts/bands/grid.js";
import { button, icon } from "../../ui/components.js";
import { html, render } from "../../ui/html.js";
import { anchorOf, standBelow } from "../../ui/popover.js";

/**
 * A button that opens a menu or a form next to itself.
 * @param {unknown} content @param {(anchor: import("../../ui/popover.js").Anchor) => HTMLElement} open
 */
export function menuButton(content, open, { look = "edge", popup = "menu" } = {}) {
  const onclick = (/** @type {Event} */ click) => {
    const opener = /** @type {HTMLElement} */ (click.currentTarget);
    standBelow(open(anchorOf(opener)), opener);
  };
  return html`<button type="button" class=${look} aria-haspopup=${popup} @click=${onclick}>${content}</button>`;
}

/** @param {HTMLElement} host @param {import("./page.js").BandsPage} page */
export function createBar(host, page) {
  const { playback } = page;

  /** @type {(name: string, words: string, direction: 1 | -1) => unknown} */
  const step = (name, words, direction) =>
    button(icon(name), () => playback.step(direction), { look: "edge square roomy", label: words, title: words });

  page.on("change", () => {
    const ms = page.isEmpty ? 0 : clockMs(page.figure, Math.floor(playback.simMs));
    const playWords = page.t(playback.playing ? "bar.pause" : "bar.play");
    const alone = page.t("bands.openAlone");
    const own = page.isEmbedded && page.linkTo(`${page.kind}.html`, page.figure.script);
    const view = html`
      <div class="bar-group">
        ${step("step-back", page.t("bar.back"), -1)}
        <button type="button" class="play" aria-label=${playWords} title=${page.t("bar.playHint")}
          @click=${() => playback.toggle()}>
          ${icon(playback.playing ? "pause" : "play", 15)}<span class="wide-only">${playWords}</span>
        </button>
        ${step("step-forward", page.t("bar.forward"), 1)}
        <span class="num position">${page.t("bar.ms", { ms })}</span>
      </div>
      <div class="bar-group end">
        ${page.buttons()}
        ${own && html`<a class="plain square" href=${own} target="_blank" aria-label=${alone} title=${alone}>${icon("share")}</a>`}
      </div>`;
    render(view, host);
  });
}
