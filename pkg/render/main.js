// The script that the native program runs with Node.js. It imports the rest dynamically, so that an old Node.js version
// can still print the error below.

if (Number(process.versions.node.split(".")[0]) < 20) {
  console.error(`error: \`render\` needs Node.js 20 or later, found ${process.version}`);
  process.exit(2);
}
import("./render.js").then(({ run }) => run(process.argv.slice(2)));
