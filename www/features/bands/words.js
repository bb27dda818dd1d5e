// The sentences for what the core has found: the headline, and what a screen reader is told of the picture.

import { lookUp } from "../../i18n/i18n.js";

/** @typedef {import("./page.js").FigurePage} FigurePage */
/** @typedef {import("../../../src/page/types.js").BandsPanel} Panel */

/** The words of a key that is made from the core's data. @param {FigurePage} page @param {string} key @param {Record<string, string | number>} [values] */
export const wordsOf = (page, key, values) => lookUp(page.language, `bands.${key}`, values) ?? key;

/** @param {FigurePage} page */
export function headline(page) {
  const { headline: claims, clients } = page.figure;
  const sentences = claims.map((claim) => {
    const variant = "too" in claim ? `${claim.too ? ".too" : ""}${claim.until ? ".until" : ""}` : "";
    const values = { client: "client" in claim ? clients[claim.client][0] : "", ms: "ms" in claim ? claim.ms : "" };
    return wordsOf(page, `claim.${claim.claim}${variant}`, values);
  });
  return sentences.join(page.language === "zh" ? "" : " ");
}

/** @param {FigurePage} page @param {number} value */
export function valueName(page, value) {
  const name = page.figure.values[value];
  return lookUp(page.language, `bands.value.${name}`) ?? name;
}

/** "B at n3". @param {FigurePage} page @param {number} client */
export function clientName(page, client) {
  const [name, replica] = page.figure.clients[client];
  return page.t("bands.client", { client: name, replica: page.figure.replicas[replica] });
}

/** "write new"; "read" while its value is unknown. @param {FigurePage} page @param {boolean} isWrite @param {number | null} value */
export function operationName(page, isWrite, value) {
  if (value === null) return page.t(isWrite ? "bands.write" : "bands.read");
  return page.t(isWrite ? "bands.writeValue" : "bands.readValue", { value: valueName(page, value) });
}

/** When a call is made, and what becomes of it in one run. @param {FigurePage} page @param {Panel} panel @param {number} index */
export function outcome(page, panel, index) {
  const { atMs, isWrite } = page.figure.calls[index];
  const { sentMs, answeredMs, value, staleAtMs } = panel.operations[index];
  const parts = [page.t("bands.say.at", { ms: atMs })];
  if (sentMs === null) parts.push(page.t("bands.say.unsent"));
  else {
    if (sentMs > atMs) parts.push(page.t("bands.say.delayed", { ms: sentMs }));
    if (answeredMs === null) parts.push(page.t("bands.unanswered"));
    else parts.push(operationName(page, isWrite, value), page.t("bands.say.answered", { ms: answeredMs - sentMs }));
    if (staleAtMs !== null) parts.push(page.t("bands.staleRead"));
  }
  return parts.join(page.t("page.and"));
}

/** The replicas of one run, a sentence each, and how they end. @param {FigurePage} page @param {Panel} panel */
export function replicasSummary(page, { bands, ending, agreements }) {
  const { replicas, endMs } = page.figure;
  const sentences = bands.map((band, replica) => {
    const held = band.map(({ value, fromMs }) =>
      page.t("bands.say.held", { value: valueName(page, value), ms: fromMs }),
    );
    return page.t("bands.say.band", { replica: replicas[replica], values: held.join(page.t("page.and")) });
  });
  if (ending === "converged") sentences.push(page.t("bands.say.converged", { ms: agreements.at(-1) ?? 0 }));
  else if (ending !== "unchanged") sentences.push(wordsOf(page, `ending.${ending}`, { ms: endMs }));
  return sentences.join(" ");
}
