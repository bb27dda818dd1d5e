// The names of a comparison's sides, and the notes on them.

import { clockMs, replicasIn } from "../../../drawing/layouts/bands/grid.js";
import { plain } from "../../../core/names.js";
import { lookUp } from "../../../i18n/i18n.js";

/**
 * @import { Side } from "../../../../crates/web/types/compare.js"
 * @typedef {Pick<import("./comparison.js").ComparisonPage, "figure" | "language" | "t" | "translators">} Page
 */

/** @param {Page} page @param {Side} side @param {string} text of the side's protocol */
export const said = (page, { protocol }, text) => page.translators[protocol]?.translated(text) ?? text;

/** The name of a setting, rule or invariant. @param {Page} page @param {Side} side @param {string} id */
export const nameOf = (page, { protocol }, id) => plain(id, { names: page.translators[protocol]?.names });

/** @param {Page} page @param {Side} side */
export const titleOf = (page, side) =>
  lookUp(page.language, `compare.name.${side.subject}`) ?? said(page, side, side.title);

/** @param {Page} page @param {Side} side */
const changesOf = (page, side) => [
  ...side.settings.filter(({ isDefault }) => !isDefault).map(({ id, value }) => `${nameOf(page, side, id)} = ${value}`),
  ...side.rules
    .filter(({ isOn }) => !isOn)
    .map(({ id }) => page.t("compare.without", { rule: nameOf(page, side, id) })),
];

/** Names that tell the sides apart, even with one protocol on both. @param {Page} page */
export function sideNames(page) {
  const { panels } = page.figure;
  const titles = panels.map((side) => titleOf(page, side));
  if (titles[0] !== titles[1]) return titles;
  const changes = panels.map((side) => changesOf(page, side));
  const own = changes.map((list, index) => list.filter((change) => !changes[1 - index].includes(change)));
  const isBrief = own.flat().length > 0 && own.every((list) => list.length <= 1);
  const details = isBrief ? own.map(([change]) => change) : [page.t("compare.above"), page.t("compare.below")];
  return titles.map((name, index) =>
    details[index] ? page.t("compare.variant", { name, detail: details[index] }) : name,
  );
}

/** A range such as "150–300", or its one number. @param {[number, number]} span */
export const spanText = ([least, most]) => (least === most ? String(most) : `${least}–${most}`);

/**
 * Returns the name of the role of a side's helper node, or a generic name if the protocol gives none.
 * @param {Page} page @param {Side} side
 */
const helperOf = (page, side) => (side.helper?.role ? said(page, side, side.helper.role) : page.t("compare.helper"));

/**
 * Describes one side's setup: its changed settings and its leaders.
 * @param {Page} page @param {Side} side
 */
export function setupOf(page, side) {
  const all = side.elections.map(([, node]) => replicasIn(page.figure, side)[node]);
  const [first, ...later] = all.filter((node, index) => node !== all[index - 1]);
  const isSuccession = first && new Set(side.elections.map(([ms]) => ms)).size === all.length;
  const leaders = page.t(later.length > 0 ? "compare.leaders" : "compare.leader", { first, later: later.join(", ") });
  const helper = side.helper?.isExtra ? [page.t("compare.plus", { helper: helperOf(page, side) })] : [];
  return [...changesOf(page, side), ...(isSuccession ? [leaders] : []), ...helper].join(",\n");
}

/** @param {Side} side */
const hasStaleRead = ({ operations }) => operations.some(({ staleAtMs }) => staleAtMs !== null);

/** @param {Page} page @param {Side} side */
export function gistOf(page, side) {
  if (side.isNeverStale) return page.t("bands.strong.gist");
  return hasStaleRead(side) ? page.t("compare.mayBeStale") : "";
}

/** The timeouts of both sides, unless they are the same. @param {Page} page @param {string[]} names */
function timeoutsOf(page, names) {
  const lists = page.figure.panels.map((side) =>
    side.timeouts
      .map(({ name, ms }) => `${timerName(page, side, name)} ${page.t("bar.ms", { ms: spanText(ms) })}`)
      .join(page.t("page.and")),
  );
  if (lists[0] === lists[1]) return [];
  return lists.flatMap((list, index) => (list ? [page.t("compare.note.of", { name: names[index], list })] : []));
}

/** @param {Page} page @param {Side} side @param {string} name */
function timerName(page, side, name) {
  const translated = said(page, side, name);
  return translated === name ? nameOf(page, side, name) : translated;
}

/**
 * Returns notes on which nodes a fault hits when it targets a role that the protocol lacks, and on where the helper
 * node is.
 * @param {Page} page @param {Side} side
 */
function rolesOf(page, side) {
  const [{ faults }, replicas] = [page.figure, replicasIn(page.figure, side)];
  const { helper, elections, targets } = side;
  const standIns = faults.flatMap(({ role }, index) =>
    role && elections.length === 0 ? targets[index].map((node) => replicas[node]) : [],
  );
  const values = { helper: helperOf(page, side), site: helper?.site ?? "" };
  const place = helper?.isExtra
    ? helper.site
      ? "compare.note.helperAt"
      : "compare.note.helper"
    : "compare.note.helperFirst";
  return [
    ...(helper ? [page.t(place, values)] : []),
    ...(standIns.length > 0 ? [page.t("compare.note.noLeader", { nodes: [...new Set(standIns)].join(", ") })] : []),
  ];
}

/**
 * Returns the notes below a comparison: everything that affects the runs but is not drawn.
 * @param {Page} page
 */
export function notesOf(page) {
  const { panels, sites, steps, omitted, cluster, headline, seed, otherSeeds, differingSwitches } = page.figure;
  const names = sideNames(page);
  const ms = (/** @type {number} */ time) => page.t("bar.ms", { ms: time });
  /** @type {(title: string, items: string[], isCondition?: boolean) => {title: string, text: string, isCondition: boolean}} */
  const note = (title, items, isCondition = false) => ({ title, text: items.join(" · "), isCondition });
  const trips = sites.flatMap(({ name, roundTrips }) =>
    roundTrips.map((time, other) => `${sites[other].name}–${name} ${ms(time)}`),
  );
  // With all rules on, the violation is the stale reads that the figure already shows, so it needs no note.
  const isDrawn = (/** @type {Side} */ side) => hasStaleRead(side) && side.rules.every(({ isOn }) => isOn);
  const violationOf = (/** @type {Side} */ side) =>
    side.violation && !isDrawn(side)
      ? [
          `${page.t("compare.say.violated", { invariant: nameOf(page, side, side.violation[0]) })} (${ms(clockMs(page.figure, side.violation[1]))})`,
        ]
      : [];
  const readsOf = (/** @type {Side} */ { readsUnlike: product }) =>
    product ? [page.t("compare.note.readsUnlike", { product })] : [];
  return [
    note(
      page.t("compare.note.seeds"),
      headline ? [page.t("compare.note.seedsUsed", { count: otherSeeds + 1, seed })] : [],
      true,
    ),
    note(page.t("compare.note.timeouts"), timeoutsOf(page, names), true),
    note(
      page.t("compare.note.switches"),
      differingSwitches.map(([id, isOnFirst]) =>
        page.t("compare.note.onlyIn", { rule: nameOf(page, panels[0], id), name: names[isOnFirst ? 0 : 1] }),
      ),
    ),
    ...panels.map((side, index) =>
      note(names[index], [...violationOf(side), ...rolesOf(page, side), ...readsOf(side)]),
    ),
    note(page.t("compare.note.sites"), cluster.match(/(?<=^site ).*/gm) ?? []),
    note(page.t("compare.note.trips"), trips),
    note(page.t("compare.note.throughout"), cluster.match(/^(link|start-clock|network .*%).*/gm) ?? []),
    note(
      page.t("compare.note.steps", { count: steps.length }),
      steps.map(([time, step]) => `${step} (${ms(clockMs(page.figure, time))})`),
    ),
    ...panels.map(({ skipped }, index) =>
      note(page.t("compare.note.skipped", { name: names[index] }), [...new Set(skipped)]),
    ),
    note(page.t("compare.note.omitted", { count: omitted.length }), omitted),
  ].filter(({ text }) => text !== "");
}
