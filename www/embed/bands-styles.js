// The styles of the embedded figure "Strong, weak, eventual", as text; see styles.js.

import { textOfStyles } from "./styles.js";

const FILES = [
  ...["palette", "print", "style", "controls", "popover"].map((name) => `../ui/${name}.css`),
  "../features/bands/bands.css",
  "host.css",
  "overlays.css",
  "bands.css",
];

export const bandsStyles = () => textOfStyles(FILES);
