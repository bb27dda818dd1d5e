// The main page's header: the gallery, the course, the share panel, and an overflow menu of rarely used commands.

import { fill, h, icon } from "../../lib/dom.js";

/** @typedef {import("../../run/app.js").App} App */

/**
 * @param {HTMLElement} host
 * @param {App} app
 * @param {import("./overlays.js").Overlays} overlays
 * @param {(error: import("../../core/types.js").CoreError) => void} onError
 * @returns {{more: HTMLElement}} the button that the help opens at
 */
export function createHeader(host, app, overlays, onError) {
  /** @param {string} look @param {"gallery" | "openCourse" | "openOverflowMenu"} name */
  const opener = (look, name) => {
    const onclick = () => overlays.open((all) => all[name](app, button, onError));
    const button = h("button", { type: "button", class: look, "aria-haspopup": "dialog", onclick });
    return button;
  };
  const gallery = opener("plain", "gallery");
  gallery.id = "gallery";
  const course = opener("plain wide-only", "openCourse");
  const share = h("button", {
    type: "button",
    id: "share",
    class: "plain with-icon",
    onclick: () => app.panels.toggle("share"),
  });
  const language = h("button", {
    type: "button",
    class: "plain wide-only",
    onclick: () => app.setLanguage(app.language === "zh" ? "en" : "zh"),
  });
  const more = opener("plain square", "openOverflowMenu");
  fill(more, icon("more"));
  host.append(h("nav", { class: "header-end" }, gallery, course, share, language, more));

  const relabel = () => {
    fill(share, icon("share", 15), h("span", { class: "wide-only" }, app.t("header.share")));
    share.setAttribute("aria-label", app.t("header.share"));
    gallery.textContent = app.t("header.gallery");
    course.textContent = app.t("header.course");
    language.textContent = app.language === "zh" ? "English" : "中文";
    language.lang = app.language === "zh" ? "en" : "zh-Hans";
    language.title = app.t("header.language");
    more.setAttribute("aria-label", app.t("header.more"));
    more.title = app.t("header.more");
  };
  relabel();
  app.on("language", relabel);
  return { more };
}
