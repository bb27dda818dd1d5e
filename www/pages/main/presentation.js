// Presentation mode: nothing but the figure, its caption, and the keys that step.

import { h } from "../../lib/dom.js";
import { viewHistory } from "../../ui/view-history.js";

/**
 * The function that ends presentation mode; null while the mode is off.
 * @type {(() => void) | null}
 */
let end = null;

/** @param {import("../../run/app.js").App} app */
export function togglePresentation(app) {
  if (end) return end();
  const listeners = new AbortController();
  const button = h("button", { type: "button", id: "end-presentation", class: "edge" }, app.t("view.endPresentation"));
  const stop = () => {
    end = null;
    leave();
    listeners.abort();
    button.remove();
    document.body.classList.remove("presenting");
    document.getElementById("bar")?.focus();
  };
  const leave = viewHistory(app).enter("presentation", stop);
  end = stop;
  button.addEventListener("click", stop);
  addEventListener(
    "keydown",
    ({ key, defaultPrevented }) => key === "Escape" && !defaultPrevented && stop(),
    listeners,
  );
  document.body.classList.add("presenting");
  document.getElementById("main")?.append(button);
  document.getElementById("bar")?.focus();
}
