// The button that cards and panels show beside a violation.

import { button, icon } from "./components.js";

/** @param {import("../run/app.js").App} app @param {string} property an invariant or a consistency model */
export const whyButton = (app, property) =>
  button([icon("steps"), app.t("why.ask")], () => app.emit("why", { property }), {
    look: "primary with-icon",
    name: "why",
  });
