// The page of people's own programs, as programs.html loads it.

import "./pages/programs/main.js";
