// Bundles the command `render` for Node.js: `node xtask/render-bundle.mjs GLUE OUT [SITE]`, as xtask/bundle.mjs does
// the pages.

import { cpSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { glue, licensed, linksTo, replacing, root, shared } from "./replace.mjs";

const [gluePath, out, site = ""] = process.argv.slice(2);
const bundle = await build({
  ...shared,
  entryPoints: ["npm/render/render.js"],
  platform: "node",
  format: "esm",
  loader: { ".css": "text" },
  plugins: [
    replacing({
      ...glue(gluePath),
      "www/lib/files.js": "npm/render/files.js",
      "www/lib/root.js": () => linksTo(site),
    }),
  ],
});
rmSync(out, { recursive: true, force: true });
mkdirSync(out, { recursive: true });
for (const [name, text] of licensed(bundle)) writeFileSync(join(out, name), text);
cpSync(join(root, "npm/render/main.js"), join(out, "main.js"));
