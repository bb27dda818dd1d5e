// The notice that an element shows when its player or the core cannot be loaded. It cannot use the message catalogues,
// which have not loaded either.

import { BuildChangedError, DownloadError, reload } from "../lib/build.js";

const WORDS = {
  en: {
    failed: "The playground could not be loaded: ",
    lost: (/** @type {string} */ text) => `a download failed (${text}).`,
    updated: "there is a new version.",
    policy: "A Content-Security-Policy must allow 'wasm-unsafe-eval' in script-src. ",
    again: "Try again",
    reload: "Reload the page",
  },
  zh: {
    failed: "演练场未能载入：",
    lost: (/** @type {string} */ text) => `下载失败（${text}）。`,
    updated: "有新版本。",
    policy: "Content-Security-Policy 的 script-src 须允许 'wasm-unsafe-eval'。 ",
    again: "重试",
    reload: "刷新页面",
  },
};

/** @param {unknown} error @param {"en" | "zh"} language @param {() => unknown} retry */
export function failureNotice(error, language, retry) {
  const words = WORDS[language];
  const text = error instanceof Error ? error.message : String(error);
  const isUpdated = error instanceof BuildChangedError;
  // A script that does not arrive is a TypeError.
  const isLost = error instanceof DownloadError || error instanceof TypeError;
  const isForbidden = error instanceof WebAssembly.CompileError || /Security-Policy|unsafe-eval/i.test(text);
  const message = isUpdated ? words.updated : isLost ? words.lost(text) : text;

  const button = document.createElement("button");
  button.type = "button";
  button.textContent = isUpdated ? words.reload : words.again;
  button.addEventListener("click", isUpdated ? () => reload().catch(retry) : retry);
  const notice = noticeOf(language, `${words.failed}${message} ${isForbidden ? words.policy : ""}`, button);
  return { notice, message };
}

/** @param {"en" | "zh"} language @param {(string | Node)[]} content */
export function noticeOf(language, ...content) {
  const notice = document.createElement("p");
  notice.className = "failed";
  notice.setAttribute("role", "alert");
  notice.lang = language === "zh" ? "zh-Hans" : "en";
  notice.append(...content);
  return notice;
}
