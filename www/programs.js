// The entry script of programs.html, the page for the user's own node programs.

import "./pages/programs/main.js";
