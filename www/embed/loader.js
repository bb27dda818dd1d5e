// A classic script that loads auto.js from its own folder, for sites that cannot include ES modules.

import(/** @type {HTMLScriptElement} */ (document.currentScript).src.replace(/[^/]*$/, "auto.js"));
