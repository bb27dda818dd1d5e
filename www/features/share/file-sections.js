// The parts of the share panel that save files: a picture, slides, an animation, a replay and data.

import { altText } from "../../drawing/framing.js";
import { canCopyPictures, copyPng } from "../../lib/save.js";
import { throttle } from "../../lib/throttle.js";
import { buttons, heading, quiet } from "../../ui/components.js";
import { html } from "../../ui/html.js";
import { ANIMATION_LIMITS } from "./animation.js";
import {
  SVG_TYPE,
  copyButton,
  dataAddress,
  exportButton,
  radios,
  saveButton,
  saveText,
  stepEnding,
} from "./controls.js";
import { baseName, pngOf, saveExport, svgOf } from "./exports.js";
import { stretch } from "./motion.js";
import { REPLAY_STEPS_MAX } from "./replay.js";

/**
 * @typedef {{from: number, to: number, length: number}} Extent the steps that a recording has, of all
 * @typedef {object} Recording a file that takes long to make
 * @property {string} ending of its name
 * @property {string} type
 * @property {(report: (fraction: number) => void) => Promise<Extent & {text: string}>} record
 */

const PROGRESS_EVERY_MS = 200;
const THEMES = /** @type {const} */ (["light", "dark"]);
const VIEWS = /** @type {const} */ (["figure", "circle", "lanes"]);

export class FileSections {
  #theme;
  /** From 0 to 1 for each file that is being recorded, by the end of its name. @type {Map<string, number>} */
  #progress = new Map();
  /** The run, view and language for which the preview's code has been fetched. @type {unknown[]} */
  #prepared = [];

  /**
   * @param {import("../../run/app.js").App} app
   * @param {ReturnType<typeof import("./exports.js").makers>} make
   * @param {() => void} onChange
   */
  constructor(app, make, onChange) {
    this.app = app;
    this.make = make;
    this.onChange = onChange;
    this.#theme = make.theme();
  }

  /** @param {boolean} hasPreview */
  picture(hasPreview) {
    const { app } = this;
    const views = VIEWS.map((value) => ({ value, words: app.t(`share.view.${value}`) }));
    const themes = THEMES.map((value) => ({ value, words: app.t(`theme.${value}`) }));
    const chooseView = (/** @type {string} */ view) => {
      app.run.setView(view);
      this.onChange();
    };
    const chooseTheme = (/** @type {string} */ value) => {
      this.#theme = value === "dark" ? "dark" : "light";
      this.onChange();
    };
    return [
      radios(app, "view", views, app.run.view, chooseView),
      hasPreview && this.#preview(),
      radios(app, "theme", themes, this.#theme, chooseTheme),
      this.#pictureButtons(),
    ];
  }

  #pictureButtons() {
    const { app, make } = this;
    const picture = () => make.prepare().then(make.picture);
    const png = async () => pngOf((await picture()).scene, this.#theme);
    const saveSvg = async () => saveText(app, stepEnding(app, "svg"), SVG_TYPE, svgOf(await picture(), this.#theme));
    const savePng = async () => saveExport(app, baseName(app) + stepEnding(app, "png"), await png());
    const copy = async () => {
      await copyPng(png());
      app.toast(app.t("share.copiedWhat", { what: "PNG" }));
    };
    return buttons(
      exportButton(app, "download", app.t("share.save", { what: "SVG" }), saveSvg),
      exportButton(app, "download", app.t("share.save", { what: "PNG" }), savePng),
      canCopyPictures() && exportButton(app, "copy", app.t("share.copyPng"), copy),
    );
  }

  #preview() {
    const { app, make } = this;
    const wanted = [app.run.playground, app.run.view, app.language];
    if (wanted.some((part, index) => part !== this.#prepared[index])) {
      const onReady = () => {
        this.#prepared = wanted;
        this.onChange();
      };
      make.prepare().then(onReady, (error) => app.reportNotFetched(error));
      return null;
    }
    const picture = make.picture();
    return html`<img class="preview" src=${dataAddress(svgOf(picture, this.#theme))} alt=${altText(picture)}>`;
  }

  slides() {
    const { app } = this;
    const count = app.run.playground.notes().length;
    const run = async () => (await import("./slides-export.js")).exportSlides(app, this.#theme);
    return [
      quiet(count > 0 ? app.t("share.slidesOfNotes", { count }) : app.t("share.slidesOfSteps")),
      buttons(exportButton(app, "download", app.t("share.saveSlides"), run)),
    ];
  }

  animation() {
    const { app } = this;
    const { steps, bytes } = ANIMATION_LIMITS;
    const isEmpty = app.run.frame.cursor.length === 0;
    return [
      quiet(isEmpty ? app.t("share.replayNothing") : app.t("share.animationLimits", { steps, size: bytes / 1000 })),
      this.#recordButton(app.t("share.saveAnimation"), {
        ending: "-animated.svg",
        type: SVG_TYPE,
        record: (report) => this.make.animation(this.#theme, report),
      }),
    ];
  }

  /** @param {string} url */
  replay(url) {
    const { app } = this;
    const { index, length } = app.run.frame.cursor;
    const { from, to } = stretch(length, index, REPLAY_STEPS_MAX);
    const extent = length === 0 ? "Nothing" : to - from < length ? "Part" : "All";
    return [
      quiet(app.t(`share.replay${extent}`, this.#numbers({ from, to, length }))),
      this.#recordButton(app.t("share.save", { what: "HTML" }), {
        ending: ".html",
        type: "text/html",
        record: (report) => this.make.replay(url, report),
      }),
    ];
  }

  /** @param {Extent} extent */
  #numbers({ from, to, length }) {
    const number = (/** @type {number} */ count) => count.toLocaleString(this.app.language);
    return { from: number(from), to: number(to), length: number(length) };
  }

  /** A button that shows the progress of its recording. @param {string} words @param {Recording} recording */
  #recordButton(words, recording) {
    const { app } = this;
    const fraction = this.#progress.get(recording.ending);
    const label = fraction === undefined ? words : app.t("share.filming", { percent: Math.floor(fraction * 100) });
    const disabled = fraction !== undefined || app.run.frame.cursor.length === 0;
    return buttons(exportButton(app, "download", label, () => this.#save(recording), { disabled }));
  }

  /** @param {Recording} recording */
  async #save({ ending, type, record }) {
    const showSoon = throttle(this.onChange, () => PROGRESS_EVERY_MS);
    const report = (/** @type {number} */ fraction) => {
      this.#progress.set(ending, fraction);
      showSoon();
    };
    try {
      report(0);
      const made = await record(report);
      const isCut = made.to - made.from < made.length;
      saveText(
        this.app,
        ending,
        type,
        made.text,
        isCut ? ` ${this.app.t("share.replayCut", this.#numbers(made))}` : "",
      );
    } finally {
      this.#progress.delete(ending);
      this.onChange();
    }
  }

  /** @param {string | null} link */
  data(link) {
    const { app, make } = this;
    const formats = [
      {
        name: app.t("share.text"),
        hint: app.t("share.textHint"),
        copy: app.t("share.copyText"),
        ending: ".txt",
        text: () => app.run.playground.text(),
      },
      {
        name: "Mermaid",
        hint: app.t("share.mermaidHint"),
        copy: app.t("share.copyWhat", { what: "Mermaid" }),
        ending: ".mmd",
        text: make.mermaid,
      },
      {
        name: "JSON",
        hint: app.t("share.jsonHint"),
        copy: app.t("share.copyJson"),
        ending: ".json",
        type: "application/json",
        text: () => make.json(link),
      },
    ];
    return formats.map(({ name, hint, copy, ending, type = "text/plain", text }) => [
      heading(name, hint),
      buttons(copyButton(app, copy, name, text), saveButton(app, ending, ending, type, text)),
    ]);
  }
}
