// The limits of the simulator that the run has reached. They stand above every verdict on the run.

import { html } from "./html.js";

/** @param {import("../run/app.js").App} app */
export const limitWarnings = (app) =>
  app.run.playground.bounds().map((/** @type {string} */ text) => html`<p class="warn">${text}</p>`);
