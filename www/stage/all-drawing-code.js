// Importing this loads all drawing code at once, for pictures that cannot wait for it.

import { loadedCode } from "./drawing-code.js";
import * as parts from "./parts.js";
import * as rows from "./rows.js";
import * as tiers from "./tiers.js";

Object.assign(loadedCode, { parts, rows, tiers });
