// The forms that open on their own: a new run, and the card of a violation. Fetched, with its words and its
// sheet, when it is first needed.

import { addWords } from "../../i18n/i18n.js";
import english from "../../locale/en.forms.js";
import { addStyles } from "../../lib/workers.js";

addWords(english, () => import("../../locale/zh.forms.js"));
addStyles("pages/main/forms.css");

export { ViolationCard } from "../../features/rules/violation-card.js";
export { openNewRun } from "../../features/setup/new-run.js";
