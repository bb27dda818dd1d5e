// The part of the share panel that sends a link to a phone: a QR code, and the system's share dialog.

import { button, icon } from "../../ui/components.js";
import { html } from "../../ui/html.js";
import { SVG_TYPE, dataAddress, saveButton } from "./controls.js";
import { EASY_SIDE, qrCode, qrSvg } from "./qr.js";

/** @typedef {{url: string, svg: string | null, side: number}} Code `svg` is null if the link is too long for a code */

export class QrSection {
  #isWanted = false;
  /** @type {Code | null} */
  #code = null;

  /** @param {import("../../run/app.js").App} app @param {() => string} title of the run @param {() => void} onChange */
  constructor(app, title, onChange) {
    this.app = app;
    this.title = title;
    this.onChange = onChange;
  }

  /** @param {string} url */
  view(url) {
    const { app } = this;
    if (this.#isWanted && this.#code?.url !== url) void this.#make(url);
    const toggle = () => {
      this.#isWanted = !this.#isWanted;
      this.onChange();
    };
    // It is rejected when the user cancels.
    const send = () => navigator.share({ title: this.title(), url }).catch(() => {});
    return html`
      <div class="buttons">
        <button type="button" class="edge" aria-expanded=${String(this.#isWanted)} @click=${toggle}>
          ${app.t(this.#isWanted ? "share.qrHide" : "share.qr")}
        </button>
        ${"share" in navigator && button([icon("share", 14), app.t("share.send")], send)}
      </div>
      ${this.#isWanted && this.#code?.url === url && this.#figure(this.#code)}`;
  }

  /** @param {Code} code */
  #figure({ svg, side }) {
    const { app } = this;
    if (svg === null) return html`<p class="warn">${app.t("share.qrNone")}</p>`;
    return html`
      <figure class="qr">
        <img src=${dataAddress(svg)} alt=${app.t("share.qrAlt")}>
        <figcaption class="quiet">
          ${app.t(side <= EASY_SIDE ? "share.qrEasy" : "share.qrDense", { side })} ${saveButton(app, "SVG", "-qr.svg", SVG_TYPE, () => svg)}
        </figcaption>
      </figure>`;
  }

  /** @param {string} url */
  async #make(url) {
    this.#code = { url, svg: null, side: 0 };
    try {
      const code = await qrCode(url);
      if (this.#code?.url !== url) return;
      const words = { title: this.title(), description: url, language: this.app.language };
      if (code) this.#code = { url, svg: qrSvg(code, words), side: code.side };
    } catch (error) {
      [this.#code, this.#isWanted] = [null, false];
      this.app.reportNotFetched(error);
    }
    this.onChange();
  }
}
