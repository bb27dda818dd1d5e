// The panel for user-defined protocols. It is loaded, with its translations, its style sheet and the editor, when it is
// first shown.

import { addWords } from "../../i18n/i18n.js";
import english from "../../locale/en.editor.js";
import { addStyles } from "../../lib/workers.js";

addWords(english, () => import("../../locale/zh.editor.js"));
addStyles("features/editor/editor.css");

export { create } from "./panel.js";
