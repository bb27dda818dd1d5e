// The menus that open in an embedded run when somebody touches its picture: menus and the client's form. A
// bundle of it puts this module in the place of ../opened.js, which holds the whole page's.

import { addWords } from "../i18n/i18n.js";
import english from "../locale/en.opened.js";

addWords(english, () => import("../locale/zh.opened.js"));

export { anchorAt, closePopover, openPanel, popoverIsOpen, standIn } from "../ui/popover.js";
export { openClientForm } from "./forms.js";
export { openMessageMenu, openNodeMenu, openTimerMenu } from "./menus.js";
