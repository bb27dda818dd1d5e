// The styles of an embedded run's menus and forms, as text; see styles.js.

const FILES = ["../ui/popover.css", "overlays.css"];

/** @returns {Promise<string>} */
export async function overlayStyles() {
  const texts = await Promise.all(FILES.map(async (file) => (await fetch(new URL(file, import.meta.url))).text()));
  return texts.join("\n");
}
