// The panel of protocols that are written as text. Fetched, with its words, its sheet and the editor, when it is first
// shown.

import { addWords } from "../../i18n/i18n.js";
import english from "../../locale/en.protocol.js";
import { addStyles } from "../../lib/workers.js";

// Reached by the same ways as the other panels, this one does not cut what the page loads at first into more files.
import "../../pages/main/panels.js";

addWords(english, () => import("../../locale/zh.protocol.js"));
addStyles("features/editor/editor.css");

export { create } from "./panel.js";
