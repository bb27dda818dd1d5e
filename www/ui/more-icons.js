// Adds the icons that only menus and panels show.

import { ICON_PATHS } from "../lib/dom.js";

Object.assign(ICON_PATHS, {
  sun: "M8 5.2a2.8 2.8 0 1 1 0 5.6a2.8 2.8 0 1 1 0-5.6M8 1v1.6M8 13.4V15M1 8h1.6M13.4 8H15M3 3l1.1 1.1M11.9 11.9 13 13M13 3l-1.1 1.1M4.1 11.9 3 13",
  moon: "M13 9.6A5.6 5.6 0 1 1 6.4 3a4.5 4.5 0 0 0 6.6 6.6z",
  auto: "M8 2.2a5.8 5.8 0 1 1 0 11.6a5.8 5.8 0 1 1 0-11.6M8 2.2v11.6M10 3v10M12 4.2v7.6",
  help: "M5.6 6a2.4 2.4 0 1 1 3.4 2.2c-.7.3-1 .8-1 1.5M8 12.4v.2",
  download: "M8 2.5V10M5 7l3 3 3-3M3 13.5h10",
  columns: "M2.5 3.5h4v9h-4zM9.5 3.5h4v9h-4z",
  steps: "M2.5 13.5h3v-3.5h3.5V6.5h3.5V3h1.5",
  search: "M7 2.8a4.2 4.2 0 1 1 0 8.4a4.2 4.2 0 1 1 0-8.4M10.2 10.2 13.5 13.5",
  crown: "M2.5 12.5 1.8 4.6 5.4 7.6 8 3l2.6 4.6 3.6-3-.7 7.9z",
  chevron: "M6 4l4 4-4 4",
  check: "M3 8.5l3.2 3.2L13 4.8",
  copy: "M5.5 5.5h8v8h-8zM10.5 5.5v-3h-8v8h3",
  link: "M6.6 9.4l2.8-2.8M7.4 4.6l1.6-1.6a2.8 2.8 0 0 1 4 4l-1.6 1.6M8.6 11.4 7 13a2.8 2.8 0 0 1-4-4l1.6-1.6",
  command: "M3 4.5 6.5 8 3 11.5M8 12h5",
});
