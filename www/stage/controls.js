// Lets the user act on a stage: gestures, inboxes, and the menus of nodes, clients and messages.

import { h } from "../lib/dom.js";
import { createButtons } from "./buttons.js";
import { drawingCode } from "./drawing-code.js";
import { Gestures } from "./gestures.js";

/** @typedef {import("../ui/overlay-loader.js").OverlayLoader<typeof import("./menus-and-forms.js")>} StageOverlays */

export class StageControls {
  /** Made when the run first stands still. @type {import("./inbox-buttons.js").default | undefined} */
  inboxes;

  /**
   * @param {import("./stage.js").Stage} stage
   * @param {import("../run/run-page.js").RunPage} app
   * @param {Pick<StageOverlays, "open" | "close" | "load">} overlays
   * @param {() => boolean} [hasInboxes]
   */
  constructor(stage, app, overlays, hasInboxes = () => true) {
    this.stage = stage;
    this.app = app;
    this.overlays = overlays;
    const host = h("div", { class: "stage-inboxes" });
    stage.area.append(host);
    this.gestures = new Gestures(this);
    app.on("selection", () => this.inboxes?.show(stage.hoveredNode));
    /** True once the row of designs is asked for; or the run for which it could not be fetched. @type {unknown} */
    let asked;
    app.on("change", () => {
      const { frame, playground } = app.run;
      if (frame.figure?.isDesign && asked !== true && asked !== playground) {
        asked = true;
        overlays
          .load()
          .then(({ addDesignBar }) => addDesignBar(this))
          .catch((error) => {
            asked = playground;
            app.reportNotFetched(error);
          });
      }
      const isShown = !stage.watched && hasInboxes() && (!app.playback.playing || app.run.byHand);
      const Inboxes = isShown && drawingCode("inboxes");
      if (Inboxes) this.inboxes ??= new Inboxes(this, host);
      this.inboxes?.update(stage.layout, isShown);
    });
    app.on("draw", () => this.gestures.drawStroke(stage.context, stage.colours));
    createButtons(stage, app);
  }

  /**
   * Opens a message's menu. The run is paused meanwhile, or the message would be gone before it is read.
   * @param {import("./place.js").Placed} message
   */
  openMessage({ id, x, y }) {
    const { app } = this;
    const { run, playback } = app;
    const wasPlaying = playback.playing;
    playback.pause();
    run.select({ type: "message", id });
    const anchor = this.#anchor(x, y + 6, 6, 6);
    const resume = () => wasPlaying && run.frame.last.violated.length === 0 && playback.play();
    if (run.label(id)) this.overlays.open(({ openMessageMenu }) => openMessageMenu(app, id, anchor, resume), resume);
  }

  /** @param {number} node */
  openNode(node) {
    this.app.run.select({ type: "node", node });
    this.overlays.open(({ openNodeMenu }) => openNodeMenu(this.app, node, this.anchorOfNode(node)));
  }

  /** @param {number} node */
  anchorOfNode(node) {
    const { x, y, w, h: height } = this.stage.layout.nodes[node];
    return this.#anchor(x, y, w / 2, height / 2);
  }

  /** @param {number} client */
  openClient(client) {
    this.app.run.select({ type: "client", client });
    this.overlays.open(({ openClientForm }) => {
      const { x, y, r } = this.stage.layout.clients[client];
      const anchor = this.#anchor(x, y, r, r);
      const panel = openClientForm(this.app, client, anchor);
      // Below the client it covers less of the picture than beside it, where there is room.
      const below = anchor.bottom + 10;
      if (below + panel.getBoundingClientRect().height > window.innerHeight - 8) return;
      const left = Math.min(anchor.left - 40, window.innerWidth - panel.getBoundingClientRect().width - 8);
      panel.style.left = `${Math.max(this.stage.area.getBoundingClientRect().left + 8, left)}px`;
      panel.style.top = `${below}px`;
    });
  }

  /** A box of the stage, in the viewport. @param {number} x @param {number} y @param {number} halfW @param {number} halfH */
  #anchor(x, y, halfW, halfH) {
    const { left, top } = this.stage.area.getBoundingClientRect();
    return { left: left + x - halfW, right: left + x + halfW, top: top + y - halfH, bottom: top + y + halfH };
  }
}
