// Fetches the node module that the attribute `module` names.

import { addModuleFile } from "../core/user-modules.js";

/** @param {import("../run/page.js").Page} page @param {string} address */
export async function fetchModule(page, address) {
  const answer = await fetch(address).catch(() => null);
  if (!answer?.ok) throw { kind: "link", code: "no-module", message: page.t("embed.moduleNotFetched", { address }) };
  await addModuleFile(await answer.blob());
}
