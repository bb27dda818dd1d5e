// The share panel: the run as a link, a QR code, markup for documents, pictures, a replay and data. Each holds the whole
// run; nothing is stored on a server.

import { throttle } from "../../lib/throttle.js";
import { heading, icon, quiet } from "../../ui/components.js";
import { html, render } from "../../ui/html.js";
import { addressesOf } from "./addresses.js";
import { radios } from "./controls.js";
import { makers } from "./exports.js";
import { FileSections } from "./file-sections.js";
import { documentLinks, firstEmbed, mainLink, otherLinks } from "./link-sections.js";
import { learnServer } from "./markup.js";
import { QrSection } from "./qr-section.js";

/** @import { App } from "../../run/app.js" */

/** The panel is updated at most this often while a run plays, and less often where that takes long. */
const UPDATE_EVERY_MS = 600;
const COST_FACTOR = 10;

/** @param {HTMLElement} host @param {App} app */
export const create = (host, app) => new SharePanel(host, app);

class SharePanel {
  /** False if links end at the present step. */
  #isWhole = true;
  /** How long the last update took. */
  #costMs = 0;
  /** The embed codes wait for the server's headers, so that nobody copies one that will not work. */
  #knowsServer = false;
  #make;
  #qr;
  #files;

  /** @param {HTMLElement} host @param {App} app */
  constructor(host, app) {
    this.host = host;
    this.app = app;
    this.#make = makers(app);
    this.#qr = new QrSection(app, this.#make.title, this.#show);
    this.#files = new FileSections(app, this.#make, this.#show);
    this.update = throttle(this.#show, () =>
      Math.max(app.playback.playing ? UPDATE_EVERY_MS : 0, this.#costMs * COST_FACTOR),
    );
    void learnServer().then(() => {
      this.#knowsServer = true;
      this.#show();
    });
  }

  #show = () => {
    if (!this.app.run.frame) return;
    const startMs = performance.now();
    render(this.#view(), this.host);
    this.#costMs = performance.now() - startMs;
  };

  #view() {
    const { app } = this;
    const addresses = addressesOf(app, this.#isWhole, this.#show);
    const isLinked = addresses.isPublic && addresses.link !== "";
    const canEmbed = isLinked && this.#knowsServer;
    // Drawing the preview is most of this panel's work, so it waits until it is unfolded.
    const hasPreview = this.host.querySelector("[data-key=fold-picture][open]") !== null;
    return html`
      <div class="panel share">
        ${heading(app.t("share.link"))}
        ${mainLink(app, addresses)}
        ${isLinked && this.#qr.view(addresses.url)}
        ${canEmbed && firstEmbed(app, addresses, this.#make.title())}
        ${this.#fold("links", [this.#extentChoice(), quiet(app.t("share.hint")), otherLinks(app, addresses)])}
        ${canEmbed && this.#fold("documents", documentLinks(app, addresses, this.#make.title()))}
        ${this.#fold("picture", this.#files.picture(hasPreview))}
        ${this.#fold("slides", this.#files.slides())}
        ${this.#fold("animation", this.#files.animation())}
        ${this.#fold("replay", this.#files.replay(addresses.encoded))}
        ${this.#fold("data", this.#files.data(addresses.link || null))}
      </div>`;
  }

  #extentChoice() {
    const { app } = this;
    const { cursor } = app.run.frame;
    const [index, length] = [cursor.index, cursor.length].map((count) => count.toLocaleString(app.language));
    const choices = [
      { value: "whole", words: app.t("share.whole", { index, length }) },
      { value: "here", words: app.t("share.here", { index }) },
    ];
    return radios(app, "part", choices, this.#isWhole ? "whole" : "here", (value) => {
      this.#isWhole = value === "whole";
      this.#show();
    });
  }

  /**
   * @param {"links" | "documents" | "picture" | "slides" | "animation" | "replay" | "data"} name
   * @param {import("../../ui/html.js").Content} content
   */
  #fold(name, content) {
    const { app } = this;
    return html`
      <details class="fold" data-key="fold-${name}" @toggle=${this.#show}>
        <summary>${icon("chevron", 14)}${heading(app.t(`share.${name}`), app.t(`share.${name}Hint`))}</summary>
        <div>${content}</div>
      </details>`;
  }
}
