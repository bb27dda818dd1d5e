// What a browser that cannot run the playground is told. The catalogues need a newer one, so the words are here.

import { isRecent } from "./browser.js";

const WORDS = {
  en: {
    old: "This browser is too old to play runs. They need Chrome 110, Safari 16.4, Firefox 115 or a later version.",
    off: "Runs need WebAssembly, which is switched off in this browser. Allow it for this site, or use another browser.",
  },
  zh: {
    old: "此浏览器版本太旧，无法播放。需要 Chrome 110、Safari 16.4、Firefox 115 或更新的版本。",
    off: "播放需要 WebAssembly，但此浏览器已将其关闭。请为本站开启它，或换用其他浏览器。",
  },
};

/** @param {string} language a tag */
export const whyUnsupported = (language) => WORDS[language.startsWith("zh") ? "zh" : "en"][isRecent() ? "off" : "old"];

/** Names the cause at the foot of a page, in the place of the poster's Play button. @param {string} language */
export function showUnsupported(language) {
  const notice = document.createElement("p");
  notice.setAttribute("role", "alert");
  notice.lang = language === "zh" ? "zh-Hans" : "en";
  notice.textContent = whyUnsupported(language);
  // The page's own styles may be too new as well.
  notice.style.cssText =
    "position:fixed;left:0;right:0;bottom:0;z-index:99;margin:0;padding:16px;text-align:center;background:#fff3c4;color:#1b1c20";
  document.body.append(notice);
  document.querySelector(".poster-bar")?.setAttribute("hidden", "");
}
