// The styles of an embedded run as text, for a constructed style sheet, which a Content-Security-Policy does not block.
// A bundle has the styles inlined, and replaces the function that fetches them (xtask/bundle.mjs).

const FILES = [
  "../ui/palette.css",
  "../ui/print.css",
  "../stage/stage.css",
  "../ui/scrubber.css",
  "host.css",
  "embed.css",
];

export const embedStyles = () => textOfStyles(FILES);

/** @param {string[]} files as seen from this folder */
export async function textOfStyles(files) {
  const texts = await Promise.all(files.map(async (file) => (await fetch(new URL(file, import.meta.url))).text()));
  return texts.join("\n");
}
