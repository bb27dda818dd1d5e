// The panel of protocols that are written as text. Fetched, with its words, its sheet and the editor, when it is first
// shown.

import { addWords } from "../../i18n/i18n.js";
import english from "../../locale/en.editor.js";
import { addStyles } from "../../lib/workers.js";

addWords(english, () => import("../../locale/zh.editor.js"));
addStyles("features/editor/editor.css");

export { create } from "./panel.js";
