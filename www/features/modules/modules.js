// Gets the user's node modules into a page: a file that is opened, and one that a scenario names.

import { isCoreError, phraseOf, whyOf } from "../../core/errors.js";
import { termTable } from "../../core/search-terms.js";
import { addModuleFile, nameOf, satisfies } from "../../core/user-modules.js";
import { addWords, attachTranslator, fetchWords } from "../../i18n/i18n.js";
import english from "../../locale/en.modules.js";
import { manualOffer } from "../../ui/manual-offer.js";
import { askForFile } from "./dialog.js";
import { storeFile, storedFile } from "./store.js";

/** @typedef {import("../../run/page.js").Page} Page */

addWords(english, () => import("../../locale/zh.modules.js"));

/**
 * Opens a new run of the module in a file.
 * @param {import("../../run/app.js").App} app
 * @param {File} file
 */
export async function openModule(app, file) {
  await fetchWords(app.language).catch(() => {});
  const hadWork = app.run.isModified;
  try {
    const module = await addModuleFile(file);
    await storeFile(module);
    if ((await app.run.openText(module.text)) && hadWork) app.savedRuns.offerLatest();
  } catch (error) {
    app.toast(await refusal(app, file, error), "bad", manualOffer(app, "modules"));
  }
}

/**
 * Adds the module that the core misses, from storage or from the user. Throws if the user cancels.
 * @param {Page} page
 * @param {import("../../core/types.js").CoreError} missing
 */
export async function requestModule(page, { kind, code: wanted }) {
  const stored = await storedFile(wanted);
  if (stored && (await accept(page, wanted, new File([stored], wanted))) === "") return;
  await fetchWords(page.language).catch(() => {});
  if (!(await askForFile(page, wanted, (file) => accept(page, wanted, file))))
    throw { kind, code: wanted, message: page.t("module.missing", { name: nameOf(wanted) }) };
}

/**
 * @param {Page} page
 * @param {string} wanted
 * @param {File} file
 * @returns {Promise<string>} why the file is not that module; empty if it is, and has been added
 */
async function accept(page, wanted, file) {
  try {
    const module = await addModuleFile(file);
    const [name, hash] = module.reference.split("@");
    if (!satisfies(module.reference, wanted))
      return page.t(name === nameOf(wanted) ? "module.otherBuild" : "module.other", { file: file.name, name, hash });
    await storeFile(module);
    return "";
  } catch (error) {
    return refusal(page, file, error);
  }
}

/** @param {Page} page @param {File} file @param {unknown} error */
async function refusal(page, file, error) {
  if (!isCoreError(error)) return page.t("module.refused", { file: file.name, why: whyOf(page, error) });
  // The open run may use another protocol, whose translations lack these error messages.
  /** @type {Pick<Page, "translator">} */
  const own = { translator: null };
  const table = await termTable().catch(() => null);
  await attachTranslator(page, own, table?.modules.protocol);
  return page.t("module.refused", {
    file: file.name,
    why: own.translator?.translated(phraseOf(error)) ?? error.message,
  });
}
