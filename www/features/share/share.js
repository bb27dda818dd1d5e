// The share panel: the run as a link, a QR code, markup for documents, pictures, a replay and data. Each holds the whole
// run; nothing is stored on a server.

import { whyOf } from "../../core/errors.js";
import { shortLink } from "../../core/short-link.js";
import { nameOf, referenceIn } from "../../core/user-modules.js";
import { altText } from "../../drawing/framing.js";
import { siteVersion } from "../../lib/build.js";
import { SITE, pageAddress } from "../../lib/root.js";
import { canCopyPictures, copyPng, copyText } from "../../lib/save.js";
import { throttle } from "../../lib/throttle.js";
import { button, buttons, heading, icon, link as linkButton, quiet } from "../../ui/components.js";
import { html, render } from "../../ui/html.js";
import { ANIMATION_LIMITS } from "./animation.js";
import { makers, pngOf, reportNotMade, saveExport, svgOf } from "./exports.js";
import { elementMarkup, frameMarkup, learnSandbox, markdownLink, markdownPicture } from "./markup.js";
import { stretch } from "./motion.js";
import { EASY_SIDE, qrCode, qrSvg } from "./qr.js";
import { REPLAY_STEPS_MAX } from "./replay.js";

/** @typedef {import("../../ui/html.js").Content} Content */

/** Some chats and mail programs cut off links beyond the first length; nearly all do beyond the second. */
const LONG = 2000;
const TOO_LONG = 4000;
/** Up to this many characters make a QR code that a phone reads with ease. */
const FITS_QR = 300;
/** The panel is updated at most this often while a run plays, and less often where that takes long. */
const UPDATE_EVERY_MS = 600;
const COST_FACTOR = 10;
const PROGRESS_EVERY_MS = 200;
const THEMES = /** @type {const} */ (["light", "dark"]);
const VIEWS = /** @type {const} */ (["figure", "circle", "lanes"]);
const SVG_TYPE = "image/svg+xml";
/** A task's gap with the teacher's lines, and one that a student has filled. */
const SOLUTION = /^\s*#:\s*solution\b/m;
const ANSWER = /^ *#: *answer *\n(?!\s*(pass\s*)?#: *end)/m;

/** @param {string} svg */
const dataAddress = (svg) => `data:${SVG_TYPE},${encodeURIComponent(svg)}`;

/** @param {string} text @param {string} type */
const textFile = (text, type) => new Blob([text], { type: `${type};charset=utf-8` });

/**
 * The address of a built-in run. On the site that is the run's own page, whose title and picture a chat shows.
 * @param {string} id @param {string} language @param {string[]} parameters
 */
function namedAddress(id, language, parameters) {
  const [site] = siteVersion() ?? [];
  const query = [site ? "" : `scenario=${id}`, ...parameters].filter(Boolean).join("&");
  const page = site ? `${site}${language === "zh" ? "zh/" : ""}s/${id}/` : pageAddress();
  return query ? `${page}?${query}` : page;
}

/** @param {HTMLElement} host @param {import("../../run/app.js").App} app */
export function create(host, app) {
  const make = makers(app);
  let isWhole = true;
  let theme = make.theme();
  /** `svg` is null if the link is too long for a code. @type {{url: string, svg: string | null, side: number} | null} */
  let qr = null;
  let wantsQr = false;
  /** From 0 to 1 for each file that is being recorded, by the end of its name. @type {Map<string, number>} */
  const progress = new Map();
  /** The run, view and language for which the preview's code has been fetched. @type {unknown[]} */
  let prepared = [];
  let costMs = 0;
  const number = (/** @type {number} */ count) => count.toLocaleString(app.language);
  const stepEnding = (/** @type {string} */ extension) => `-step-${app.run.frame.cursor.index}.${extension}`;
  void learnSandbox().then(show);

  function show() {
    if (!app.run.frame) return;
    const startMs = performance.now();
    let link = "";
    let problem = "";
    try {
      link = app.run.playground.link(isWhole).replace(/^#/, "");
    } catch (error) {
      problem = whyOf(app, error);
    }
    const shown = new URLSearchParams({
      ...(["circle", "lanes"].includes(app.run.view) && { view: app.run.view }),
      // A part of the run may end before its violation.
      ...(app.panels.why && isWhole && { why: app.panels.why.property }),
    }).toString();
    const addressOf = (/** @type {string} */ fragment) =>
      fragment && `${pageAddress()}${shown && `?${shown}`}#${fragment}`;
    const encoded = addressOf(link);
    // Others cannot open a page that was read from a disk.
    const isPublic = pageAddress() !== "";
    // An unchanged built-in scenario has a short name, which stands for the whole run.
    const id = app.run.isModified || !isWhole ? null : app.run.scenarioId;
    // A copy of the page may have other scenarios than the site that its links lead to.
    const isNamed = id !== null && SITE?.origin === location.origin;
    const short = isNamed ? link : shortLink(link, show);
    const { index } = app.run.frame.cursor;
    const name = nameOf(referenceIn(app.run.recoveryText));
    const source = {
      scenario: id ?? short,
      at: id === null ? null : index,
      view: app.run.view === "protocol" ? "figure" : app.run.view,
      module: name && `${name}.wasm`,
    };
    const step = index > 0 || app.run.about.openAt > 0 ? `at=${index}` : "";
    const url = isNamed ? namedAddress(id, app.language, [step, shown]) : addressOf(short);
    const isLinked = isPublic && link !== "";
    const view = html`
      <div class="panel share">
        ${heading(app.t("share.link"))}
        ${app.savedRuns.hasDraft && html`<p class="warn">${app.t("share.draft")}</p>`}
        ${taskNote()}
        ${name && html`<p class="warn">${app.t("share.module", { name })}</p>`}
        ${url ? [field("link", app.t("share.link"), url), lengthNote(url.length)] : html`<p class="warn">${problem}</p>`}
        ${isLinked && qrSection(url)}
        ${isLinked && heading(app.t("share.embed"), app.t("share.embedHint"))}
        ${isLinked && field("element", app.t("share.element"), elementMarkup(source))}
        ${fold("links", [extentChoice(), quiet(app.t("share.hint")), url !== encoded && encodedLink(encoded), !isNamed && isPublic && readableLink()])}
        ${isLinked && fold("documents", documents(source, url))}
        ${fold("picture", pictures())}
        ${fold("slides", slides())}
        ${fold("animation", animation())}
        ${fold("replay", replay(encoded))}
        ${fold("data", data(link || null))}
      </div>`;
    render(view, host);
    costMs = performance.now() - startMs;
  }

  // ---- links

  /** Says so if links and files give away the lines that students are to write. */
  function taskNote() {
    const source = app.run.playground.program() ?? "";
    if (SOLUTION.test(source))
      return html`<p class="warn">${app.t("share.solution")} ${linkButton(app.t("share.toStudents"), () => app.panels.show("protocol"))}</p>`;
    return ANSWER.test(source) && html`<p class="warn">${app.t("share.answer")}</p>`;
  }

  function extentChoice() {
    const [index, length] = [app.run.frame.cursor.index, app.run.frame.cursor.length].map(number);
    const choices = [
      { value: "whole", words: app.t("share.whole", { index, length }) },
      { value: "here", words: app.t("share.here", { index }) },
    ];
    return radios("part", choices, isWhole ? "whole" : "here", (value) => (isWhole = value === "whole"));
  }

  /** @param {number} length of the link */
  function lengthNote(length) {
    const grade = length <= FITS_QR ? "short" : length <= LONG ? "middling" : length <= TOO_LONG ? "long" : "tooLong";
    const words = app.t(`share.${grade}`, { limit: number(grade === "long" ? LONG : TOO_LONG) });
    return html`
      <p class=${length > LONG ? "warn" : "quiet verdict"}>${app.t("share.length", { count: number(length) })} · ${words}</p>`;
  }

  /** @param {string} address which holds the run itself, and needs none of the built-in scenarios */
  function encodedLink(address) {
    const label = app.t("share.encoded");
    return address && [heading(label, app.t("share.encodedHint")), field("encoded", label, address)];
  }

  function readableLink() {
    const query = app.run.playground.query();
    const address = query && `${pageAddress()}?${query.replace(/^\?/, "")}`;
    return (
      address && [
        heading(app.t("share.query"), app.t("share.queryHint")),
        field("query", app.t("share.query"), address),
      ]
    );
  }

  /** @param {string} url */
  function qrSection(url) {
    if (wantsQr && qr?.url !== url) void makeQr(url);
    const toggle = () => {
      wantsQr = !wantsQr;
      show();
    };
    // It is rejected when the user cancels.
    const send = () => navigator.share({ title: make.title(), url }).catch(() => {});
    return html`
      <div class="buttons">
        <button type="button" class="edge" aria-expanded=${String(wantsQr)} @click=${toggle}>
          ${app.t(wantsQr ? "share.qrHide" : "share.qr")}
        </button>
        ${"share" in navigator && button([icon("share", 14), app.t("share.send")], send)}
      </div>
      ${wantsQr && qr?.url === url && qrFigure(qr)}`;
  }

  /** @param {NonNullable<typeof qr>} code */
  function qrFigure({ svg, side }) {
    if (svg === null) return html`<p class="warn">${app.t("share.qrNone")}</p>`;
    return html`
      <figure class="qr">
        <img src=${dataAddress(svg)} alt=${app.t("share.qrAlt")}>
        <figcaption class="quiet">
          ${app.t(side <= EASY_SIDE ? "share.qrEasy" : "share.qrDense", { side })} ${saveButton("SVG", "-qr.svg", SVG_TYPE, () => svg)}
        </figcaption>
      </figure>`;
  }

  /** @param {string} url */
  async function makeQr(url) {
    qr = { url, svg: null, side: 0 };
    try {
      const code = await qrCode(url);
      if (qr?.url !== url) return;
      const words = { title: make.title(), description: url, language: app.language };
      if (code) qr = { url, svg: qrSvg(code, words), side: code.side };
    } catch (error) {
      [qr, wantsQr] = [null, false];
      app.reportNotFetched(error);
    }
    show();
  }

  /** @param {Parameters<typeof frameMarkup>[0]} source @param {string} url */
  function documents(source, url) {
    const [title, file] = [make.title(), make.name() + stepEnding("svg")];
    /** @param {"markdown" | "markdownPicture" | "frame"} name @param {string} value @param {string} [hint] */
    const row = (name, value, hint) => html`
      <p class="what">${app.t(`share.${name}`)}${hint && html`<small class="quiet"> ${hint}</small>`}</p>
      ${field(name, app.t(`share.${name}`), value)}`;
    return [
      row("markdown", markdownLink(title, url)),
      row("markdownPicture", markdownPicture(title, file, url), app.t("share.markdownPictureHint", { file })),
      row("frame", frameMarkup(source, title)),
    ];
  }

  // ---- files

  function pictures() {
    // Drawing the preview is most of this panel's work, so it waits until it is unfolded.
    const isOpen = host.querySelector("[data-key=fold-picture][open]") !== null;
    const views = VIEWS.map((value) => ({ value, words: app.t(`share.view.${value}`) }));
    const themes = THEMES.map((value) => ({ value, words: app.t(`theme.${value}`) }));
    const picture = () => make.prepare().then(make.picture);
    const png = async () => pngOf((await picture()).scene, theme);
    const copy = async () => {
      await copyPng(png());
      app.toast(app.t("share.copiedWhat", { what: "PNG" }));
    };
    return [
      radios("view", views, app.run.view, (view) => app.run.setView(view)),
      isOpen && preview(),
      radios("theme", themes, theme, (value) => (theme = value === "dark" ? "dark" : "light")),
      buttons(
        exportButton("download", app.t("share.save", { what: "SVG" }), async () =>
          save(stepEnding("svg"), textFile(svgOf(await picture(), theme), SVG_TYPE)),
        ),
        exportButton("download", app.t("share.save", { what: "PNG" }), async () =>
          save(stepEnding("png"), await png()),
        ),
        canCopyPictures() && exportButton("copy", app.t("share.copyPng"), copy),
      ),
    ];
  }

  function preview() {
    const wanted = [app.run.playground, app.run.view, app.language];
    if (wanted.some((part, index) => part !== prepared[index])) {
      const onReady = () => {
        prepared = wanted;
        show();
      };
      make.prepare().then(onReady, (error) => app.reportNotFetched(error));
      return null;
    }
    const picture = make.picture();
    return html`<img class="preview" src=${dataAddress(svgOf(picture, theme))} alt=${altText(picture)}>`;
  }

  function slides() {
    const count = app.run.playground.notes().length;
    const run = async () => (await import("./slides-export.js")).exportSlides(app, theme);
    return [
      quiet(count > 0 ? app.t("share.slidesOfNotes", { count }) : app.t("share.slidesOfSteps")),
      buttons(exportButton("download", app.t("share.saveSlides"), run)),
    ];
  }

  function animation() {
    const { steps, bytes } = ANIMATION_LIMITS;
    const isEmpty = app.run.frame.cursor.length === 0;
    return [
      quiet(isEmpty ? app.t("share.replayNothing") : app.t("share.animationLimits", { steps, size: bytes / 1000 })),
      recordButton(app.t("share.saveAnimation"), "-animated.svg", SVG_TYPE, (report) => make.animation(theme, report)),
    ];
  }

  /** @param {string} url */
  function replay(url) {
    const { index, length } = app.run.frame.cursor;
    const { from, to } = stretch(length, index, REPLAY_STEPS_MAX);
    const extent = length === 0 ? "Nothing" : to - from < length ? "Part" : "All";
    return [
      quiet(app.t(`share.replay${extent}`, { from: number(from), to: number(to), length: number(length) })),
      recordButton(app.t("share.save", { what: "HTML" }), ".html", "text/html", (report) => make.replay(url, report)),
    ];
  }

  /**
   * A button that saves a recording of the run, and shows the progress.
   * @param {string} words
   * @param {string} ending
   * @param {string} type
   * @param {(report: (fraction: number) => void) => Promise<{text: string, from: number, to: number, length: number}>} record
   */
  function recordButton(words, ending, type, record) {
    const run = async () => {
      const showSoon = throttle(show, () => PROGRESS_EVERY_MS);
      const report = (/** @type {number} */ part) => {
        progress.set(ending, part);
        showSoon();
      };
      try {
        report(0);
        const { text, from, to, length } = await record(report);
        const cut = app.t("share.replayCut", { from: number(from), to: number(to), length: number(length) });
        save(ending, textFile(text, type), to - from < length ? ` ${cut}` : "");
      } finally {
        progress.delete(ending);
        show();
      }
    };
    const fraction = progress.get(ending);
    const label = fraction === undefined ? words : app.t("share.filming", { percent: Math.floor(fraction * 100) });
    const disabled = fraction !== undefined || app.run.frame.cursor.length === 0;
    return buttons(exportButton("download", label, run, { disabled }));
  }

  /** @param {string | null} link */
  function data(link) {
    /** @param {string} name @param {string} hint @param {string} copyWords @param {string} ending @param {string} type @param {() => string | Promise<string>} text */
    const format = (name, hint, copyWords, ending, type, text) => [
      heading(name, hint),
      buttons(copyButton(copyWords, name, text), saveButton(ending, ending, type, text)),
    ];
    return [
      format(app.t("share.text"), app.t("share.textHint"), app.t("share.copyText"), ".txt", "text/plain", () =>
        app.run.playground.text(),
      ),
      format(
        "Mermaid",
        app.t("share.mermaidHint"),
        app.t("share.copyWhat", { what: "Mermaid" }),
        ".mmd",
        "text/plain",
        make.mermaid,
      ),
      format("JSON", app.t("share.jsonHint"), app.t("share.copyJson"), ".json", "application/json", () =>
        make.json(link),
      ),
    ];
  }

  /** @param {string} ending of the file's name @param {Blob} content @param {string} [remark] */
  const save = (ending, content, remark) => saveExport(app, make.name() + ending, content, remark);

  // ---- components

  /** @param {"links" | "documents" | "picture" | "slides" | "animation" | "replay" | "data"} name @param {Content} content */
  const fold = (name, content) => html`
    <details class="fold" data-key="fold-${name}" @toggle=${show}>
      <summary>${icon("chevron", 14)}${heading(app.t(`share.${name}`), app.t(`share.${name}Hint`))}</summary>
      <div>${content}</div>
    </details>`;

  /** A text with a button that copies it. @param {string} name @param {string} label @param {string} value */
  function field(name, label, value) {
    const select = (/** @type {Event} */ { target }) => /** @type {HTMLInputElement} */ (target).select();
    const options = { look: name === "link" ? "edge strong" : "edge", label: app.t("share.copyWhat", { what: label }) };
    return html`
      <div class="copy-field" data-key=${name}>
        <input type="text" readonly aria-label=${label} .value=${value} @focus=${select}>
        ${copyButton(app.t("share.copy"), label, () => value, options)}
      </div>`;
  }

  /** @param {"part" | "view" | "theme"} name @param {{value: string, words: string}[]} choices @param {string} chosen @param {(value: string) => void} choose */
  function radios(name, choices, chosen, choose) {
    const radio = (/** @type {typeof choices[number]} */ { value, words }) => {
      const onchange = () => {
        choose(value);
        show();
      };
      return html`
        <label><input type="radio" name="share-${name}" value=${value} .checked=${value === chosen} @change=${onchange}> ${words}</label>`;
    };
    return html`
      <fieldset class="choice" data-key=${name}>
        <legend class="unseen">${app.t(`share.${name}`)}</legend>${choices.map(radio)}
      </fieldset>`;
  }

  /**
   * A button whose failure is reported.
   * @param {string} iconName
   * @param {string} words
   * @param {(event: Event) => Promise<unknown>} run
   * @param {import("../../ui/components.js").ButtonOptions} [options]
   */
  const exportButton = (iconName, words, run, options) =>
    button([icon(iconName, 14), words], (event) => run(event).catch((error) => reportNotMade(app, error)), options);

  /** @param {string} words @param {string} what is copied @param {() => string | Promise<string>} text @param {import("../../ui/components.js").ButtonOptions} [options] */
  function copyButton(words, what, text, options) {
    const copy = async (/** @type {Event} */ { target }) => {
      const input = /** @type {Element} */ (target).closest(".copy-field")?.querySelector("input") ?? null;
      if (await copyText(await text(), input)) app.toast(app.t("share.copiedWhat", { what }));
      else app.toast(app.t("share.notCopied"), "bad");
    };
    return exportButton("copy", words, copy, options);
  }

  /** @param {string} what @param {string} ending @param {string} type @param {() => string | Promise<string>} text */
  const saveButton = (what, ending, type, text) =>
    exportButton("download", app.t("share.save", { what }), async () => save(ending, textFile(await text(), type)));

  return { update: throttle(show, () => Math.max(app.playback.playing ? UPDATE_EVERY_MS : 0, costMs * COST_FACTOR)) };
}
