// The main page until its run is live: the poster of what the address names, and a Play button that can wait. The
// HTML has the landing run's poster (xtask/landing.mjs), so this script must run before the first paint.

import { startLanguage } from "./i18n/start-language.js";
import { fetchPoster } from "./lib/poster-file.js";
import { applyTheme, startTheme } from "./lib/theme.js";
import { fitCaption } from "./ui/fit-caption.js";

/** The URL parameters that make the page show something other than a built-in run's figure. */
const OTHER_CONTENT = ["protocol", "lesson", "gallery", "view", "why"];

const language = startLanguage();
document.documentElement.lang = language === "zh" ? "zh-Hans" : "en";
applyTheme(startTheme());

const query = new URLSearchParams(location.search);
const [id, at] = [query.get("scenario"), query.get("at")];
const isBuiltIn = !location.hash && !history.state?.work && !OTHER_CONTENT.some((name) => query.has(name));
const step = at && /^\d{1,6}$/.test(at) ? Number(at) : undefined;
const isLanding = isBuiltIn && !id;
document.documentElement.classList.toggle("elsewhere", !isLanding);
const fetched = isBuiltIn && id ? fetchPoster({ id, language, place: "page", width: innerWidth, step }) : null;

async function show() {
  const root = document.getElementById("poster");
  if (!root) return;
  const [words, picture, bar] = /** @type {HTMLElement[]} */ ([...root.children]);
  const title = /** @type {HTMLElement} */ (document.querySelector(".poster-title"));
  const room = /** @type {HTMLElement} */ (words.firstElementChild);
  const [caption, play] = [/** @type {HTMLElement} */ (room.firstElementChild), bar.children[0]];
  // The button only records the click; www/pages/main/takeover.js reads its state once the run has loaded.
  play.addEventListener("click", () => play.setAttribute("aria-pressed", String(play.matches("[aria-pressed=false]"))));
  if (!isLanding) {
    for (const part of [title, caption, picture]) part.replaceChildren();
    document.documentElement.classList.remove("elsewhere");
    const poster = await fetched;
    if (!poster) return;
    title.append(poster.title);
    caption.append(poster.caption ?? "");
    picture.append(poster.picture ?? "");
  }
  fitCaption(caption, room);
  addEventListener("load", () => fitCaption(caption, room), true);
}

if (document.readyState === "loading") document.addEventListener("readystatechange", show, { once: true });
else void show();
