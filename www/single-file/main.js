// The entry script of the single-file build. The site's pages are templates in the one HTML file, and the URL parameter
// `view` selects one. Links between the pages name files that do not exist here, so they are redirected.

import { isSupported } from "../lib/browser.js";

const VIEW = "view";
/** The main page has no name in the address. */
const MAIN = { name: null, file: "./", template: "page", load: () => import("../main.js") };
const VIEWS = [
  MAIN,
  {
    name: "compare",
    file: "compare.html",
    template: "comparison",
    load: () => import("../pages/consistency/compare.js"),
  },
  {
    name: "consistency",
    file: "consistency.html",
    template: "figure",
    load: () => import("../pages/consistency/main.js"),
  },
];

const shown = VIEWS.find(({ name }) => name === new URLSearchParams(location.search).get(VIEW)) ?? MAIN;
show(shown.template);
document.addEventListener("click", follow);
for (const name of /** @type {const} */ (["pushState", "replaceState"])) {
  const change = history[name].bind(history);
  // The pages write URLs without the parameter `view`, so it is added here.
  history[name] = (state, unused, address) =>
    change(state, unused, address == null ? address : inView(address, shown.name));
}
if (isSupported()) void shown.load();

/** @param {string} id of a template */
function show(id) {
  const template = /** @type {HTMLTemplateElement} */ (document.getElementById(id));
  document.body.className = template.className;
  document.body.prepend(template.content);
  for (const style of document.head.querySelectorAll("style[data-view]")) {
    if (/** @type {HTMLElement} */ (style).dataset.view?.includes(id) === false) style.remove();
  }
}

/** @param {MouseEvent} event on a link, perhaps, whose own listeners have had their turn */
function follow(event) {
  const link = /** @type {Element | null} */ (event.target)?.closest("a[href]");
  const address = link?.getAttribute("href") ?? "";
  if (event.defaultPrevented || event.button !== 0) return;
  const view = VIEWS.find(({ file }) => address.startsWith(file));
  if (!view) return;
  event.preventDefault();
  const target = inView(address.replace(/^[^?#]*/, location.pathname), view.name);
  if (event.ctrlKey || event.metaKey || event.shiftKey) open(target);
  else if (target.href.split("#")[0] === location.href.split("#")[0]) location.hash = target.hash;
  else location.assign(target);
}

/**
 * @param {string | URL} address
 * @param {string | null} name
 */
function inView(address, name) {
  const target = new URL(address, location.href);
  if (name) target.searchParams.set(VIEW, name);
  else target.searchParams.delete(VIEW);
  return target;
}
