// The script that the native program gives to Node.js. An old version must get as far as the message.

if (Number(process.versions.node.split(".")[0]) < 20) {
  console.error(`error: \`render\` needs Node.js 20 or later, found ${process.version}`);
  process.exit(2);
}
import("./render.js").then(({ run }) => run(process.argv.slice(2)));
