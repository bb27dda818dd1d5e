// The comparison, as compare.html loads it.

import "./pages/compare/main.js";
