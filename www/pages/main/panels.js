// The lazily loaded panels. They are fetched together with their messages when the first of them is opened.

import { addWords } from "../../i18n/i18n.js";
import { create as consistency } from "../../features/history/history.js";
import english from "../../locale/en.more.js";
import { create as checks } from "../../features/rules/invariants.js";
import { create as rules } from "../../features/rules/rules.js";
import { create as settings } from "../../features/setup/settings.js";

addWords(english, () => import("../../locale/zh.more.js"));

export const panels = { checks, consistency, rules, settings };
