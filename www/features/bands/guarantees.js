// The bands figure as "Strong, weak, eventual": three fixed runs, and at most one partition.

import { bandsOf } from "../../../pkg/consensus_playground.js";
import { button, icon } from "../../ui/components.js";
import { html } from "../../ui/html.js";
import { openMenu } from "../../ui/popover.js";
import { menuButton } from "./bar.js";
import { spanAround } from "./editing.js";
import { figureOfGuarantees } from "./figures.js";
import { FigurePage } from "./page.js";
import { headline, wordsOf } from "./words.js";

/** @import { Variant } from "./page.js" */

/** @extends {FigurePage<ReturnType<typeof figureOfGuarantees>>} @implements {Variant} */
export class GuaranteesPage extends FigurePage {
  kind = /** @type {const} */ ("consistency");
  part = "bands";

  constructor() {
    super((script, edit) => figureOfGuarantees(bandsOf(script, edit)));
  }

  get texts() {
    return {
      name: this.t("bands.name"),
      link: this.t("bands.link"),
      invitation: [this.t("bands.invitation"), this.t("bands.invitationMore")],
      cannotOpen: this.t("bands.cannotOpen"),
      openFirst: this.t("bands.openFirst"),
    };
  }

  headline = () => [{ text: headline(this.language, this.figure) }];
  notes = () => null;
  footnotes = () => [];

  /** @type {Variant["headingTexts"]} */
  headingTexts = (run) =>
    ["", ".gist", ".how"].map((part) => wordsOf(this.language, this.figure.panels[run].id + part));

  /** @type {Variant["heading"]} */
  heading(run) {
    const { link = "" } = this.figure.panels[run];
    const [name, gist, how] = this.headingTexts(run);
    const openRun = this.t("bands.openRun", { how });
    const content = html`
      <h2>${name}</h2>
      <p>${gist}</p>
      <a href=${this.linkTo("", link)} target=${this.isEmbedded && "_blank"} aria-label=${openRun}
        title=${openRun}><span>${how}</span>${icon("chevron", 13)}</a>`;
    return { name, content };
  }

  buttons() {
    const words = this.t("bands.reset");
    const reset = () => this.replace("", "", this.t("bands.wasReset"));
    return [
      this.#addButton(false),
      this.#addButton(true),
      menuButton(this.t("bar.cut"), (anchor) => this.openFaultMenu(anchor, 0)),
      button(icon("restart"), reset, {
        look: "edge square",
        label: words,
        title: words,
        disabled: this.figure.isFirst,
      }),
    ];
  }

  /**
   * Creates the button that adds a write or a read. The first client writes and the last one reads, as in the default
   * script.
   * @param {boolean} isWrite
   */
  #addButton(isWrite) {
    const add = (/** @type {Event} */ { currentTarget }) => {
      const { clients, calls } = this.figure;
      if (!this.edit(`add ${this.#callText(isWrite ? 0 : clients.length - 1, isWrite)}`)) return;
      const host = /** @type {HTMLElement} */ (currentTarget).closest(".bands");
      /** @type {HTMLElement | null} */ (host?.querySelector(`[data-handle="${calls.length}"]`))?.focus();
    };
    const hint = this.t(isWrite ? "bands.addWriteHint" : "bands.addReadHint");
    const content = [icon("plus", 12), this.t(isWrite ? "bands.addWrite" : "bands.addRead")];
    return button(content, add, { look: "edge with-icon", label: hint, title: hint });
  }

  /** @param {number} client @param {boolean} isWrite */
  #callText(client, isWrite) {
    return `${this.figure.clients[client][0]}-${isWrite ? "write" : "read"}`;
  }

  /** @type {Variant["setCall"]} */
  setCall(index, call) {
    if (!call) return this.edit(`remove ${index}`);
    return this.edit(
      `${index === null ? "add" : `set ${index}`} ${this.#callText(call.client, call.isWrite)}-${call.atMs}`,
    );
  }

  /** @type {Variant["setFault"]} */
  setFault(_, fault) {
    return this.edit(fault ? `set cut-${fault.subjects[0]}-${fault.fromMs}-${fault.toMs}` : "set no-cut");
  }

  /** @type {Variant["placesOf"]} */
  placesOf({ nodes }) {
    return { rows: "replicas", taken: nodes, subjects: this.figure.replicas.map((name) => [name]) };
  }

  /** @type {Variant["openFaultMenu"]} */
  openFaultMenu(anchor, index) {
    const { faults, replicas, endMs } = this.figure;
    const partition = faults.at(index);
    const cuts = replicas.map((name, replica) => ({
      label: this.t("bands.cut", { replica: name }),
      icon: "cut",
      checked: partition?.nodes[0] === replica,
      run: () => this.setFault(index, { ...(partition ?? spanAround(endMs)), kind: "partition", subjects: [name] }),
    }));
    const run = () => this.setFault(index, null);
    const none = { label: this.t("bands.noPartition"), icon: "link", checked: !partition, run };
    return openMenu(anchor, { title: this.t("bands.partitionMenu") }, [...cuts, none]);
  }
}
