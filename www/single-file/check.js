// A script of its own in the single file, because an old browser may not even parse the main one.

import { startLanguage } from "../i18n/start-language.js";
import { isSupported } from "../lib/browser.js";
import { showUnsupported } from "../lib/unsupported.js";

if (!isSupported()) showUnsupported(startLanguage());
