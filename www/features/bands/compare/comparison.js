// The Compare page: the bands figure for any two protocols under any faults, with measurements.

// @ts-expect-error The package does not declare the functions that only the page uses.
import { comparisonOf, linkOfSide, trialsOf } from "../../../../pkg/consensus_playground.js";
import { callCore } from "../../../core/engine.js";
import { isTorn } from "../../../drawing/layouts/bands/grid.js";
import { addWords, attachTranslator } from "../../../i18n/i18n.js";
import english from "../../../locale/en.compare.js";
import { DONE, inSlices } from "../../../run/slices.js";
import { details, icon, link } from "../../../ui/components.js";
import { html, live } from "../../../ui/html.js";
import { menuButton } from "../bar.js";
import { figureOfComparison } from "../figures.js";
import { FigurePage } from "../page.js";
import { openClusterForm, openSideForm } from "./forms.js";
import { headlineOf } from "./headline.js";
import { openFaultMenu, openNewFaultMenu } from "./menus.js";
import { gistOf, notesOf, setupOf, sideNames, titleOf } from "./words.js";

/** @import { Variant } from "../page.js" */

addWords(english, () => import("../../../locale/zh.compare.js"));

/** The maximum length of a protocol's name in the normal font. Longer names get a smaller font. */
const SHORT_NAME_MAX = 8;
/** The maximum length of a note that is shown expanded. Longer notes are collapsed. */
const OPEN_NOTE_MAX = 200;
/** The comparison is repeated with other seeds once a drag has paused for this many milliseconds. */
const REST_MS = 150;

/** @extends {FigurePage<ReturnType<typeof figureOfComparison>>} @implements {Variant} */
export class ComparisonPage extends FigurePage {
  kind = /** @type {const} */ ("compare");
  part = "compare";
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #resting;

  /** @param {(page: ComparisonPage, missing: import("../../../core/types.js").CoreError) => Promise<void>} [requestModule] */
  constructor(requestModule) {
    super((script, edit) => figureOfComparison(comparisonOf(script, edit, "")));
    this.requestModule = requestModule?.bind(null, this);
    this.on("language", () => this.isEmpty || this.prepare(this.figure).then(() => this.emit("translated")));
    this.on("translated", () => this.changed());
    this.on("edit", () => {
      clearTimeout(this.#resting);
      this.#resting = setTimeout(() => this.#trySeeds().catch((error) => this.reportError(error)), REST_MS);
    });
  }

  /** Shows the figure at once, and resolves when its headline is final. @param {string} script */
  async open(script) {
    await super.open(script);
    if (!this.isEmpty) await this.#trySeeds();
  }

  /**
   * Repeats the comparison with the other seeds, one at a time, and then updates the headline. Stops early if another
   * figure is shown.
   */
  async #trySeeds() {
    const { figure } = this;
    const { script, otherSeeds } = figure;
    /** @type {string[]} */
    const trials = [];
    const next = () => {
      trials.push(callCore(() => trialsOf(script, trials.length)));
      return (DONE * trials.length) / otherSeeds;
    };
    if (otherSeeds === 0 || !(await inSlices(null, next, () => this.figure !== figure))) return;
    figure.headline = callCore(() => comparisonOf(script, "", trials.join(""))).headline;
    this.changed();
  }

  /** @param {ComparisonPage["figure"]} figure */
  async prepare({ panels }) {
    const translating = panels.map(async ({ protocol }) => {
      const holder = { translator: null };
      await attachTranslator(this, holder, protocol);
      this.translators[protocol] = holder.translator;
    });
    await Promise.all(translating);
  }

  get texts() {
    return {
      name: this.isEmpty ? this.t("compare.title") : sideNames(this).join(" · "),
      link: this.t("compare.link"),
      invitation: [this.t("compare.invitation"), this.t("compare.invitationMore")],
      cannotOpen: this.t("compare.cannotOpen"),
      openFirst: this.t("compare.openFirst"),
    };
  }

  /** @type {Variant["headline"]} */
  headline = () => headlineOf(this);

  notes() {
    const { steps, omitted, panels } = this.figure;
    const line = (/** @type {{title: string, text: string}} */ { title, text }) =>
      html`<p>${title}${this.t("page.colon")}${text}</p>`;
    const all = notesOf(this);
    const conditions = all.filter(({ isCondition }) => isCondition).map(line);
    // A phone has room for only one line, so the conditions also have a collapsed form.
    const notes = [
      conditions.length > 0 &&
        html`<div class="conditions">${conditions}</div>
          <div class="folded-conditions">${details(this.t("compare.note.conditions"), conditions)}</div>`,
      all
        .filter(({ isCondition }) => !isCondition)
        .map((note) => (note.text.length > OPEN_NOTE_MAX ? details(note.title, note.text) : line(note))),
    ];
    const forget = () => this.replace(this.figure.script, "forget-steps", this.t("compare.forgotten"));
    const [first, second] = panels.map(({ helper }) => helper?.isExtra === false);
    const equalise = () => this.replace(this.figure.script, "equal-replicas", this.t("compare.equalised"));
    return html`${notes}${first !== second && link(this.t("compare.equalise"), equalise)}${steps.length + omitted.length > 0 && link(this.t("compare.forget"), forget)}`;
  }

  /** @type {Variant["footnotes"]} */
  footnotes = () => notesOf(this).map(({ title, text }) => title + this.t("page.colon") + text);

  /** @type {Variant["headingTexts"]} */
  headingTexts = (run) => [titleOf, setupOf, gistOf].map((textOf) => textOf(this, this.figure.panels[run]));

  /** @type {Variant["heading"]} */
  heading(run) {
    const [title, setup, gist] = this.headingTexts(run);
    // Building the link requires replaying the run, so it is built only when the user is about to follow it.
    const aim = (/** @type {Event} */ event) => {
      const fragment = this.guard(() => callCore(() => linkOfSide(this.figure.script, run, this.playback.simMs)));
      if (fragment)
        /** @type {HTMLAnchorElement} */ (event.currentTarget).setAttribute("href", this.linkTo("", fragment) ?? "");
      else event.preventDefault();
    };
    const home = this.linkTo("", "");
    const chooser = menuButton(
      [html`<span>${title}</span>`, icon("down", 14)],
      (anchor) => openSideForm(this, anchor, run),
      {
        look: "side-name",
        popup: "dialog",
      },
    );
    const content = html`
      <h2 class=${title.length > SHORT_NAME_MAX && "long"}>${chooser}</h2>
      <p class="side-setup" title=${setup}>${setup}</p>
      <p class="side-gist">${gist}</p>
      ${
        home &&
        html`
        <a class="open-side" href=${live(home)} target=${this.isEmbedded && "_blank"} @pointerdown=${aim} @contextmenu=${aim}
          @click=${aim}>${this.t("compare.openSide")}${icon("chevron", 13)}</a>`
      }`;
    return { name: sideNames(this)[run], content };
  }

  buttons() {
    return [
      menuButton(this.t("compare.cluster"), (anchor) => openClusterForm(this, anchor), { popup: "dialog" }),
      menuButton([icon("plus", 12), this.t("compare.fault")], (anchor) => openNewFaultMenu(this, anchor), {
        look: "edge with-icon",
      }),
    ];
  }

  /** @type {Variant["setCall"]} */
  setCall(index, call) {
    const text = call?.text ?? (call?.isWrite ? "write" : "read");
    return this.#set("request", index, call && `${call.atMs} ${this.figure.clients[call.client][0]} ${text}`);
  }

  /** @type {Variant["setFault"]} */
  setFault(index, fault) {
    return this.#set("fault", index, fault && [fault.fromMs, fault.toMs, fault.kind, ...fault.subjects].join(" "));
  }

  /** @param {string} keyword @param {number | null} index @param {string | null} words */
  #set(keyword, index, words) {
    if (words === null) return this.edit(`remove ${index} ${keyword}`);
    return this.edit(`${index === null ? "" : `replace ${index} `}${keyword} ${words}`);
  }

  /** @type {Variant["placesOf"]} */
  placesOf(fault) {
    const { replicas, sites } = this.figure;
    if (fault.kind === "partition") {
      const subjects = replicas.slice(1).map((_, gap) => replicas.slice(gap + 1));
      return { rows: "gaps", taken: [...subjects.keys()].filter((gap) => isTorn(fault, gap)), subjects };
    }
    const siteOf = (/** @type {number} */ node) => sites.find(({ nodes }) => nodes.includes(node))?.name ?? "";
    const subjects = replicas.map((name, node) => [fault.kind === "fail" ? siteOf(node) : name]);
    return { rows: "replicas", taken: fault.nodes, subjects };
  }

  /** @type {Variant["openFaultMenu"]} */
  openFaultMenu = (anchor, index) => openFaultMenu(this, anchor, index);
}
