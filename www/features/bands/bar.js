// The bar: playback, and the buttons that add to the script.

import { button, icon } from "../../ui/components.js";
import { html, render } from "../../ui/html.js";
import { anchorOf, standBelow } from "../../ui/popover.js";
import { openPartitionMenu } from "./editing.js";

/** @param {HTMLElement} host @param {import("./page.js").FigurePage} page */
export function createBar(host, page) {
  const { playback } = page;

  /** The first client writes and the last one reads, as in the first script. @param {boolean} isWrite */
  function add(isWrite) {
    const { clients, calls } = page.figure;
    if (!page.setCall(null, { client: isWrite ? 0 : clients.length - 1, isWrite })) return;
    /** @type {HTMLElement | null} */ (host.parentElement?.querySelector(`[data-handle="${calls.length}"]`))?.focus();
  }

  /** @param {MouseEvent} click */
  function cut(click) {
    const opener = /** @type {HTMLElement} */ (click.currentTarget);
    standBelow(openPartitionMenu(page, anchorOf(opener)), opener);
  }

  /** @type {(name: string, words: string, run: () => void, options?: {look?: string, disabled?: boolean}) => unknown} */
  const square = (name, words, run, { look = "", disabled } = {}) =>
    button(icon(name), run, { look: `edge square ${look}`, label: words, title: words, disabled });

  /** @param {boolean} isWrite */
  function addButton(isWrite) {
    const hint = page.t(isWrite ? "bands.addWriteHint" : "bands.addReadHint");
    const content = [icon("plus", 12), page.t(isWrite ? "bands.addWrite" : "bands.addRead")];
    return button(content, () => add(isWrite), { look: "edge with-icon", label: hint, title: hint });
  }

  page.on("change", () => {
    const playWords = page.t(playback.playing ? "bar.pause" : "bar.play");
    const alone = page.t("bands.openAlone");
    const own = page.isEmbedded && page.linkTo("consistency.html", page.figure.script);
    const view = html`
      <div class="bar-group">
        ${square("step-back", page.t("bar.back"), () => playback.step(-1), { look: "roomy" })}
        <button type="button" class="play" aria-label=${playWords} title=${page.t("bar.playHint")}
          @click=${() => playback.toggle()}>
          ${icon(playback.playing ? "pause" : "play", 15)}<span class="wide-only">${playWords}</span>
        </button>
        ${square("step-forward", page.t("bar.forward"), () => playback.step(1), { look: "roomy" })}
        <span class="num position">${page.t("bar.ms", { ms: Math.floor(playback.simMs) })}</span>
      </div>
      <div class="bar-group end">
        ${addButton(false)}${addButton(true)}
        <button type="button" class="edge" aria-haspopup="menu" @click=${cut}>${page.t("bar.cut")}</button>
        ${square("restart", page.t("bands.reset"), () => page.reset(), { disabled: page.figure.isFirst })}
        ${own && html`<a class="plain square" href=${own} target="_blank" aria-label=${alone} title=${alone}>${icon("share")}</a>`}
      </div>`;
    render(view, host);
  });
}
