// Adds the icons for going back in a run. Embeds show them at once, and the main page only in menus.

import { ICON_PATHS } from "../lib/dom.js";

Object.assign(ICON_PATHS, {
  start: "M4 3.5v9M12.5 3.8v8.4L6.5 8z",
  history: "M3 8a5 5 0 1 0 1.6-3.7M3 2v3h3M8 5.2V8l2 1.4",
});
