// The main page's lazy entry to node modules. The comparison shares the feature, so the bundle cannot make the feature
// itself depend on the main page (`LATER` in xtask/bundle.mjs).

export { openModule, requestModule } from "../../features/modules/modules.js";
