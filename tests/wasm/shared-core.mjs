// Runs the test files that PLAYGROUND_FILES lists in one process. In a process of its own, a file of the short tier
// spends much of its time on compiling the core and the layouts.
import { delimiter } from "node:path";
import { pathToFileURL } from "node:url";

// One module with static imports, so that the order of loading does not depend on the disk's speed.
const imports = process.env.PLAYGROUND_FILES.split(delimiter).map(
  (file) => `import ${JSON.stringify(pathToFileURL(file))};`,
);
await import(`data:text/javascript,${encodeURIComponent(imports.join(""))}`);
