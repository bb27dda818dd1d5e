// Adds the words of menus, forms and the gallery.

import { addWords } from "../i18n/i18n.js";
import english from "../locale/en.overlays.js";

addWords(english, () => import("../locale/zh.overlays.js"));
