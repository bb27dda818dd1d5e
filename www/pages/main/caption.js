// The caption above the stage.

import { fill, h } from "../../lib/dom.js";
import { fitCaption } from "../../ui/fit-caption.js";
import { DEFAULT_SCENARIO } from "./url.js";

/**
 * @param {HTMLElement} host
 * @param {import("../../run/app.js").App} app
 * @param {() => ReturnType<typeof import("./caption-details.js").loadDetails>} loadDetails
 */
export function createCaption(host, app, loadDetails) {
  const body = h("span");
  const caption = h("p", { class: "sentence-words" }, body);
  fill(host, caption);
  const fit = () => fitCaption(caption, host);
  let omitted = "";
  let shown = "";
  /** @type {Awaited<ReturnType<typeof loadDetails>> | undefined} */
  let nodesOf;
  app.caption.setViewLoader(async () => (nodesOf ??= await loadDetails()));
  const update = () => {
    const content = app.caption.read();
    if (app.run.headline?.aside) content.aside += omitted;
    else content.text += omitted;
    const key = JSON.stringify(content);
    if (key === shown) return;
    shown = key;
    fill(body, nodesOf?.(content) ?? content.text);
    caption.className = `sentence-words ${content.mood ?? ""}`;
    fit();
  };
  // On the landing run the figure has priority, so the code for step captions is not loaded at the first layout.
  const isLanding = () => app.run.scenarioId === DEFAULT_SCENARIO;
  app.on("layout", () => isLanding() || app.caption.load());
  app.on("open", () => document.getElementById("stage")?.classList.toggle("is-landing", isLanding()));
  app.on(["change", "headline"], update);
  app.on("omitted", (text) => {
    omitted = text;
    update();
  });
  new ResizeObserver(fit).observe(host);
  // Toasts stand below the headline, which may have two lines.
  new ResizeObserver(() => {
    document.getElementById("toasts")?.style.setProperty("--headline-height", `${caption.offsetHeight}px`);
  }).observe(caption);
  // A style sheet that comes later may make the letters bold, and so wider.
  document.addEventListener("load", fit, true);
}
