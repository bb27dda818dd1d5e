// The styles of an embedded run's code, as text; see styles.js.

import { textOfStyles } from "./styles.js";

export const codeStyles = () => textOfStyles(["../features/code/viewer.css", "code.css"]);
