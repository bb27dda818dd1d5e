// The sentences for what the core has found: the headline, and what a screen reader is told of the picture.

import { clockMs, replicasIn, sharedNames } from "../../drawing/layouts/bands/grid.js";
import { inEnglish } from "../../i18n/phrase.js";
import { cellsOf, groupName } from "../../drawing/layouts/bands/measures.js";
import { namesOf } from "../../drawing/layouts/bands/operations.js";
import { lookUp } from "../../i18n/i18n.js";

/**
 * @import { Bands } from "../../../crates/web/types/types.js"
 * @import { Call, Panel } from "../../drawing/layouts/bands/grid.js"
 * @import { Language } from "../../i18n/i18n.js"
 * @import { FigurePage } from "./page.js"
 */

/**
 * Looks up the translation of a key that is built from the core's data, falling back to the key itself.
 * @param {Language} language @param {string} key @param {Record<string, string | number>} [values]
 */
export const wordsOf = (language, key, values) => lookUp(language, `bands.${key}`, values) ?? key;

/** The headline of "Strong, weak, eventual". @param {Language} language @param {Pick<Bands, "headline" | "clients">} figure */
export function headline(language, { headline: claims, clients }) {
  const sentences = claims.map((claim) => {
    const variant = "too" in claim ? `${claim.too ? ".too" : ""}${claim.until ? ".until" : ""}` : "";
    const values = { client: "client" in claim ? clients[claim.client][0] : "", ms: "ms" in claim ? claim.ms : "" };
    return wordsOf(language, `claim.${claim.claim}${variant}`, values);
  });
  return sentences.join(language === "zh" ? "" : " ");
}

/** The names of each value, longest first. @param {FigurePage} page */
export function valueNamesOf(page) {
  const { values, measured, panels } = page.figure;
  const translated = (/** @type {import("../../i18n/phrase.js").Phrase} */ phrase) =>
    panels
      .map(({ protocol = "" }) => page.translators[protocol]?.translated(phrase))
      .find((it) => it && it !== inEnglish(phrase)) ?? inEnglish(phrase);
  return values.map((value) => {
    if (value.kind === "down") return [page.t("compare.down")];
    if (value.kind === "data") return [(!measured && lookUp(page.language, `bands.value.${value.text}`)) || value.text];
    // A field name with a space comes from the protocol and is translated; any other is a client's key.
    const fields = value.fields.map(
      ({ name, value: held }) => `${inEnglish(name).includes(" ") ? translated(name) : inEnglish(name)} = ${held}`,
    );
    const parts = [translated(value.role), ...fields].filter(Boolean);
    return parts.length === 0 ? [""] : parts.map((_, dropped) => parts.slice(0, parts.length - dropped).join(" · "));
  });
}

/**
 * Returns a client's name with its home replica, such as "B at n3".
 * @param {FigurePage} page @param {number} client
 */
export function clientName(page, client) {
  const [name, replica] = page.figure.clients[client];
  const home = sharedNames(page.t.bind(page), page.figure, [page.figure.replicas[replica]]);
  return page.t("bands.client", { client: name, replica: home });
}

/**
 * Returns the name of a request, such as "B at n3, read".
 * @param {FigurePage} page @param {Call} call
 */
export function callName(page, { client, isWrite, label }) {
  const operation = label ?? page.t(isWrite ? "bands.write" : "bands.read");
  return page.t("bands.say.call", { client: clientName(page, client), operation });
}

/** When a call is made, and what becomes of it in one run. @param {FigurePage} page @param {Panel} panel @param {number} index @param {string[][]} valueNames */
export function outcome(page, panel, index, valueNames) {
  const operation = { ...page.figure.calls[index], ...panel.operations[index] };
  const { atMs, sentMs, answeredMs, staleAtMs } = operation;
  const { name } = namesOf({ t: page.t.bind(page), valueNames }, operation);
  const parts = [page.t("bands.say.at", { ms: clockMs(page.figure, atMs) })];
  if (sentMs === null) parts.push(page.t(page.figure.measured ? "compare.say.unsent" : "bands.say.unsent"));
  else {
    if (sentMs > atMs)
      parts.push(
        page.t(page.figure.measured ? "compare.say.delayed" : "bands.say.delayed", {
          ms: clockMs(page.figure, sentMs),
        }),
      );
    if (answeredMs === null) parts.push(page.t("bands.unanswered"));
    else if (operation.awaitsEnd)
      parts.push(
        name,
        page.t("compare.waitsUntil", { until: page.t(`compare.until.${page.figure.measured?.period ?? "faults"}`) }),
      );
    else parts.push(name, page.t("bands.say.answered", { ms: answeredMs - sentMs }));
    if (staleAtMs !== null) parts.push(page.t("bands.staleRead"));
  }
  return parts.join(page.t("page.and"));
}

/** The replicas of one run, a sentence each, and its ending or measures. @param {FigurePage} page @param {Panel} panel @param {string[][]} valueNames */
export function runSummary(page, panel, valueNames) {
  const { bands, ending = "unchanged", agreements = [], measures = [] } = panel;
  const { clients, endMs, measured } = page.figure;
  const replicas = replicasIn(page.figure, panel);
  const sentences = bands.map((band, replica) => {
    const held = band.map(({ value, fromMs }) =>
      page.t("bands.say.held", { value: valueNames[value][0], ms: clockMs(page.figure, fromMs) }),
    );
    return page.t("bands.say.band", { replica: replicas[replica], values: held.join(page.t("page.and")) });
  });
  if (ending === "converged") sentences.push(page.t("bands.say.converged", { ms: agreements.at(-1) ?? 0 }));
  else if (ending !== "unchanged") sentences.push(wordsOf(page.language, `ending.${ending}`, { ms: endMs }));
  const [t, period] = [page.t.bind(page), measured?.period ?? "whole"];
  for (const [index, group] of measured?.groups.entries() ?? []) {
    const cells = cellsOf(t, measures[index], period).map(({ name, text }) => `${name} ${text}`);
    const parts = [t(`compare.period.${period}`), groupName(t, clients, group), ...cells];
    sentences.push(parts.join(t("page.and")) + t("compare.say.stop"));
  }
  return sentences.join(" ");
}
