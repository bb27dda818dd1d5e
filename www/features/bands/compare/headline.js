// Puts the headline of a comparison into words. The core decides what it claims (crates/web/src/compare/headline.rs).

import { clockMs } from "../../../drawing/layouts/bands/grid.js";
import { lookUp } from "../../../i18n/i18n.js";
import { nameOf, sideNames, spanText } from "./words.js";

/**
 * @import { Claim, Finding, Flaw, Share, Side, Verdict } from "../../../../crates/web/types/compare.js"
 * @import { Piece } from "../page.js"
 * @import { Page } from "./words.js"
 */

/** A placeholder for the emphasised words while a sentence's template is filled in. No name contains this character. */
const STRESS = "\0";

/** @param {string} sentence @param {string} text @param {Piece["tone"]} tone @returns {Piece[]} */
function stressed(sentence, text, tone) {
  const [before, after] = sentence.split(STRESS);
  return [{ text: before }, { text, tone }, { text: after }];
}

/**
 * Adds to a claim the number of seeds for which it holds, unless it holds for all seeds.
 * @param {Page} page @param {string} what @param {number} seeds
 */
function qualified(page, what, seeds) {
  const all = page.figure.headline?.seeds ?? seeds;
  return seeds < all ? page.t("compare.say.withSeeds", { what, seeds, all }) : what;
}

/** @param {Share} share */
const numbersOf = ({ count, of }) => ({ count: spanText(count), of });

/** The end of the fault at `index`, or of any fault. @param {Page} page @param {number | null} index */
function untilOf(page, index) {
  const { figure } = page;
  if (index === null) return page.t(`compare.until.${figure.period}`);
  const { kind, toMs } = figure.faults[index];
  const until = page.t(`compare.until.${kind}`);
  const isAmbiguous = figure.faults.filter((fault) => fault.kind === kind).length > 1;
  return isAmbiguous ? page.t("compare.untilAt", { until, ms: clockMs(figure, toMs) }) : until;
}

/** @param {Page} page @param {string} name @param {Claim["service"]} service @param {boolean} onlyReads @returns {Piece[]} */
function serviceOf(page, name, service, onlyReads) {
  /** @type {(frame: "clients" | "does", what: string) => Piece[]} */
  const say = (frame, what) => stressed(page.t(`compare.say.${frame}`, { name, what: STRESS }), what, "ink");
  if ("ms" in service) {
    const ms = spanText(service.ms);
    const reads = onlyReads ? "Reads" : "";
    if (service.kind === "answers") return [{ text: page.t(`compare.say.answers${reads}`, { name, ms }) }];
    if (service.kind === "answersAtFirst") return say("does", page.t(`compare.say.answersAtFirst${reads}`, { ms }));
    if (service.kind === "waits") return say("clients", page.t("compare.say.waits", { ms }));
    const lasts = page.t(`compare.lasts.${page.figure.faults[0].kind}`);
    return say("clients", page.t("compare.say.waitsIfLasting", { ms, lasts }));
  }
  const { share } = service;
  const values = { ...numbersOf(share), until: untilOf(page, "fault" in service ? service.fault : null) };
  const isTotal = service.kind === "blocked" && share.count[0] === share.of;
  const what = page.t(isTotal ? "compare.say.allBlocked" : `compare.say.${service.kind}`, values);
  return say(isTotal ? "clients" : "does", qualified(page, what, share.seeds));
}

/** @param {Page} page @param {Side} side @param {Flaw} flaw */
function flawOf(page, side, flaw) {
  if (flaw.kind === "violated")
    return qualified(
      page,
      page.t("compare.say.violated", { invariant: nameOf(page, side, flaw.invariant) }),
      flaw.seeds,
    );
  const { kind, share } = flaw;
  return qualified(
    page,
    page.t(`compare.say.${kind}${share.count[1] === 1 ? "Once" : ""}`, numbersOf(share)),
    share.seeds,
  );
}

/** A sentence for each claim. @param {Page} page @param {string[]} names @param {Finding} finding @returns {Piece[][]} */
function sentencesOf(page, names, { group, claims }) {
  const { panels, groups, period } = page.figure;
  const { location, onlyReads } = groups[group];
  const isLocal = groups.length > 1 || location === "cutOff" || location === "failedSite";
  const scope = lookUp(page.language, `compare.scope.${isLocal ? location : period}`) ?? "";
  const both = page.t(scope ? "compare.say.each" : "compare.say.eachFirst");
  return claims.map(({ service, flaw }, index) => {
    const joint = page.t(service.kind === "answers" ? "compare.say.but" : "compare.say.and", { what: STRESS });
    return [
      { text: index === 0 ? scope : "" },
      ...serviceOf(page, claims.length > 1 ? names[index] : both, service, onlyReads),
      ...(flaw ? stressed(joint, flawOf(page, panels[index], flaw), "bad") : []),
      { text: page.t("compare.say.stop") },
    ];
  });
}

/** @param {Page} page @param {string[]} names @param {Verdict} verdict @param {number} seeds */
function verdictOf(page, names, verdict, seeds) {
  const [first, second] = "replicas" in verdict ? verdict.replicas : "ms" in verdict ? verdict.ms : [0, 0];
  const name = "side" in verdict ? names[verdict.side] : "";
  return page.t(`compare.verdict.${verdict.kind}`, { name, seeds, first, second });
}

/** @param {Page} page @param {string[]} names @returns {Piece[]} */
function headlineWithoutRequests(page, names) {
  const { panels, takesRequests, clients } = page.figure;
  const violations = panels.flatMap((side, index) => {
    if (!side.violation) return [];
    const [id, ms] = [side.violation[0], clockMs(page.figure, side.violation[1])];
    const what = page.t("compare.say.violation", { invariant: nameOf(page, side, id) });
    return stressed(page.t("compare.say.violates", { name: names[index], what: STRESS, ms }), what, "bad");
  });
  if (violations.length > 0) return violations;
  const advice = clients.length > 0 ? "compare.noRequests" : "compare.noClients";
  return [{ text: page.t(takesRequests ? advice : "compare.nothingInCommon", { first: names[0], second: names[1] }) }];
}

/** @param {Page} page @returns {Piece[]} */
export function headlineOf(page) {
  const [{ headline }, names] = [page.figure, sideNames(page)];
  if (headline === null) return headlineWithoutRequests(page, names);
  const { findings, verdict, seeds } = headline;
  const [lead, ...others] = findings.map((finding) => sentencesOf(page, names, finding));
  const conclusion = verdict ? [[{ text: verdictOf(page, names, verdict, seeds) }]] : [];
  const space = { text: page.language === "en" ? " " : "" };
  return [...lead, ...conclusion, ...others.flat()].flatMap((pieces, index) =>
    index > 0 ? [space, ...pieces] : pieces,
  );
}
