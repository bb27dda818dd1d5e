// The circle of dependencies that breaks a level of isolation: each transaction with the reason why the next
// one comes after it.

import { h } from "../../lib/dom.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../../crates/consistency/src/types.js").AnomalyView} Anomaly */
/** @typedef {import("../../../crates/consistency/src/types.js").DependencyView} Dependency */

/**
 * @param {App} app
 * @param {Anomaly} anomaly
 * @param {(one: Dependency) => HTMLElement} operation a transaction as a button that goes there
 * @returns {HTMLElement[]}
 */
export function circleOf(app, { name, also, excludes, circle, more }, operation) {
  const names = also ? app.t("consistency.alsoCalled", { name, also: app.say(also) }) : name;
  const levels = h(
    "p",
    { class: "quiet", "data-key": "excludes" },
    app.t("consistency.excludes", { name: names, list: excludes.join(", ") }),
  );
  if (!circle.length) return [levels];
  const why = (/** @type {Dependency} */ one) => [app.say(one.why), " ", h("small", null, app.say(one.kind))];
  const last = circle.length - 1;
  const rows = circle.map((one, place) =>
    h("li", null, h("div", null, operation(one)), place < last ? h("p", null, why(one)) : null),
  );
  if (more) rows.splice(last, 0, h("li", null, h("div", null, app.t("consistency.more", { count: more })), h("p")));
  return [
    h("p", { class: "quiet", "data-key": "circle-title" }, app.t("consistency.circle")),
    h(
      "div",
      { class: "circle", "data-key": "circle" },
      h("ol", null, rows),
      h("p", { class: "back" }, why(circle[last])),
    ),
    levels,
  ];
}
