// The Code panel of the main page.

import { CodeViewer } from "./viewer.js";

/** @param {HTMLElement} host @param {import("../../run/app.js").App} app */
export function create(host, app) {
  const viewer = new CodeViewer(app, { edit: (line) => app.panels.show("protocol", { line, focus: true }) });
  host.append(viewer.element);
  return {
    /** @param {import("../../run/panels.js").PanelRequest} [request] */
    update(request) {
      viewer.update(request?.at);
      if (request?.focus || request?.at) viewer.focus();
    },
  };
}
