// The gallery as the page's first picture. It needs neither the core nor the other overlays.

import "../../ui/overlay-words.js";
import { fetchWords } from "../../i18n/i18n.js";
import { gallery } from "./dialogs.js";

/**
 * @param {import("../../run/app.js").App} app
 * @param {import("./dialogs.js").OnError} onError
 * @param {Promise<unknown>} booted
 */
export default async function openFirstGallery(app, onError, booted) {
  await fetchWords(app.language).catch(() => {});
  await gallery(app, null, onError, { booted });
}
