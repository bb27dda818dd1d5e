// Registers the translated texts of the history checker, once for both its panel and its page.

import { addWords } from "../../i18n/i18n.js";
import english from "../../locale/en.history.js";

addWords(english, () => import("../../locale/zh.history.js"));
