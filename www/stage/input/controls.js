// Lets the user act on a stage: gestures, inboxes, and the menus of nodes, clients and messages.

import { SceneButtons } from "../../drawing/backends/buttons.js";
import { groupBounds } from "../../drawing/backends/hit-test.js";
import { centreOf, rectAround } from "../../drawing/geometry.js";
import { homeBox } from "../../drawing/layouts/context.js";
import { h } from "../../lib/dom.js";
import { fetchCode } from "../lazy-code.js";
import { nameEndpoints } from "./endpoint-names.js";
import { Gestures } from "./gestures.js";

/**
 * @import { Target } from "../../drawing/scene.js"
 * @typedef {import("../../ui/overlay-loader.js").OverlayLoader<typeof import("./menus-and-forms.js")>} StageOverlays
 */

/** @type {typeof import("./inbox-buttons.js").default | undefined} */
let Inboxes;

export class StageControls {
  /** Created when the run first pauses. @type {import("./inbox-buttons.js").default | undefined} */
  inboxes;
  /** For each row below the figure: true once it is requested, or else the run for which the request failed. @type {Record<string, unknown>} */
  #rowRequests = {};

  /**
   * @param {import("../stage.js").Stage} stage
   * @param {import("../../run/run-page.js").RunPage} app
   * @param {Pick<StageOverlays, "open" | "close" | "load">} overlays
   * @param {() => boolean} [hasInboxes]
   */
  constructor(stage, app, overlays, hasInboxes = () => true) {
    this.stage = stage;
    this.app = app;
    this.overlays = overlays;
    const inboxHost = stage.area.appendChild(h("div", { class: "stage-inboxes" }));
    this.buttons = new SceneButtons(stage.overlay.appendChild(h("div", { role: "group", class: "endpoints" })));
    this.gestures = new Gestures(this);
    nameEndpoints(this.buttons.host, app);
    app.on("change", () => {
      if (app.run.frame.figure.isDesign) this.#requestRow("addDesignBar");
      // The landing page fetches its row of moves together with the step captions, after the first note.
      const isEarly = stage.host.matches(".is-landing") && !app.caption.loading;
      if (!stage.watched && !isEarly && app.guard(app.run.playground.hasPlay)) this.#requestRow("addPlay");
    });
    app.on("layout", () => {
      if (!stage.layout) return;
      const { context } = stage.layout;
      this.buttons.update(context.scene.controls.filter(({ target }) => target.type !== "editor"));
      const isShown = !stage.watched && hasInboxes() && !context.isPlaying;
      if (isShown) fetchCode("inboxes", async () => (Inboxes = (await import("./inbox-buttons.js")).default));
      if (Inboxes) (this.inboxes ??= new Inboxes(this, inboxHost)).update(context, isShown);
    });
  }

  /** @param {"addDesignBar" | "addPlay"} name */
  #requestRow(name) {
    const { playground } = this.app.run;
    if (this.#rowRequests[name] === true || this.#rowRequests[name] === playground) return;
    this.#rowRequests[name] = true;
    this.overlays
      .load()
      .then((module) => module[name](this))
      .catch((error) => {
        this.#rowRequests[name] = playground;
        this.app.reportNotFetched(error);
      });
  }

  /** Handles a click. @param {Target | undefined} target */
  activate(target) {
    const { run } = this.app;
    if (run.editor?.takeClick(target)) return;
    if (!target) {
      this.overlays.close();
      if (run.selection) run.select(null);
    } else if (target.actions) {
      for (const action of target.actions) run.act(action);
    } else if (target.type === "level") {
      if (!target.isChosen) this.overlays.open(({ openLevel }) => openLevel(this.app, target.level));
    } else if (target.type === "steps") {
      this.overlays.open(({ openVariant }) => openVariant(this.app, "steps", target.run));
    } else if (target.type === "notice") {
      this.app.toast(target.text);
    } else if (target.type === "state") {
      this.stage.setFocus({ state: target.state });
    } else this.openMenu(target);
  }

  /** @param {Target} target */
  openMenu(target) {
    if (target.type === "node") this.openNode(target.node);
    else if (target.type === "client") this.openClient(target.client);
    else if (target.type === "message") this.#openMessage(target.id);
    else if (target.type === "site") this.overlays.open(({ activateSite }) => activateSite(this, target));
  }

  /** The run pauses while the menu is open, or the message would be gone before the menu is read. @param {number} id */
  #openMessage(id) {
    const { app } = this;
    const { run, playback } = app;
    const wasPlaying = playback.playing;
    const group = this.stage.surface.scene?.groups.findLast(
      ({ target }) => target?.type === "message" && target.id === id,
    );
    const anchor = this.anchorOf(group && rectAround(centreOf(groupBounds(group)), 12, 24));
    playback.pause();
    run.select({ type: "message", id });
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
    const { layout } = this.stage;
    return this.anchorOf(layout ? homeBox(layout.context, node) : undefined);
  }

  /** @param {number} client */
  openClient(client) {
    this.app.run.select({ type: "client", client });
    this.overlays.open(({ openClientForm }) => openClientForm(this, client));
  }

  /** @param {import("../../drawing/geometry.js").Rect} [rect] the stage's corner while no layout exists */
  anchorOf(rect = { x: 0, y: 0, w: 0, h: 0 }) {
    return this.stage.surface.toViewport(rect);
  }
}
