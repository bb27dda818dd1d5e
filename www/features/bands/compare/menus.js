// The menus of a comparison: its questions, a new fault, and the subject of a fault.

import { sharedNames } from "../../../drawing/layouts/bands/grid.js";
import { faultNames } from "../../../drawing/layouts/bands/faults.js";
import { openMenu } from "../../../ui/popover.js";
import { spanAround } from "../editing.js";

/**
 * @import { FaultView as Fault } from "../../../../crates/web/types/compare.js"
 * @import { Anchor } from "../../../ui/popover.js"
 * @import { ComparisonPage } from "./comparison.js"
 */

const LOSS_PERCENTS = ["5", "10", "20", "30", "50", "100"];
const ROLES = /** @type {const} */ (["leader", "follower"]);
const ICONS = { partition: "cut", crash: "cross", fail: "warning", loss: "minus" };

/** @param {ComparisonPage} page @param {Anchor} anchor */
export function openQuestions(page, anchor) {
  const { questions, script } = page.figure;
  const rows = questions.map((id) => ({
    label: page.t(`compare.question.${id}`),
    hint: page.t(`compare.pair.${id}`),
    checked: id === script,
    run: () => page.replace(id, "", questions.includes(script) ? "" : page.t("compare.replaced")),
  }));
  const menu = openMenu(anchor, { title: page.t("compare.questions") }, rows);
  menu.classList.add("questions");
  return menu;
}

/** @param {ComparisonPage} page */
const hasLeader = (page) => page.figure.panels.some(({ elections }) => elections.length > 0);

/** @param {ComparisonPage} page @param {Anchor} anchor */
export function openNewFaultMenu(page, anchor) {
  const { replicas, sites, endMs, clients, takesRequests } = page.figure;
  /** @param {Fault["kind"]} kind @param {string} subject */
  const fault = (kind, subject, name = sharedNames(page.t.bind(page), page.figure, [subject])) => ({
    label: page.t(`compare.add.${kind}`, { subject: name }),
    icon: ICONS[kind],
    run: () => page.setFault(null, { kind, subjects: [subject], ...spanAround(endMs) }),
  });
  /** @param {boolean} isWrite */
  const request = (isWrite) => ({
    label: page.t(isWrite ? "bands.addWriteHint" : "bands.addReadHint"),
    icon: isWrite ? "pen" : "search",
    run: () => page.setCall(null, { client: isWrite ? 0 : clients.length - 1, isWrite, atMs: spanAround(endMs).toMs }),
  });
  const separable = sites
    .filter(({ nodes }) => nodes.length > 0 && nodes.length < replicas.length)
    .map(({ name }) => name);
  return openMenu(anchor, { title: page.t("compare.onBoth") }, [
    ...(separable.length > 0 ? separable : replicas.slice(1)).slice(-1).map((name) => fault("partition", name)),
    ...(hasLeader(page) ? [fault("crash", ROLES[0], page.t("compare.role.leader"))] : []),
    fault("crash", replicas[0]),
    fault("loss", LOSS_PERCENTS[2]),
    ...sites.map(({ name }) => fault("fail", name)),
    // Requests are also in this menu, because keyboard users cannot add one by clicking a client's row.
    ...(takesRequests && clients.length > 0
      ? [{ heading: page.t("compare.requests") }, request(false), request(true)]
      : []),
  ]);
}

/** @param {ComparisonPage} page @param {Anchor} anchor @param {number} index */
export function openFaultMenu(page, anchor, index) {
  const { faults, replicas, sites } = page.figure;
  const fault = faults[index];
  const { kind } = fault;
  const nodes = fault.role ? [] : fault.nodes;
  /** @type {(subject: string, subjects?: string[], checked?: boolean) => import("../../../ui/popover.js").MenuRow} */
  const row = (subject, subjects = [subject], checked = fault.subjects.includes(subject)) => ({
    label: page.t(`compare.add.${kind}`, { subject: sharedNames(page.t.bind(page), page.figure, [subject]) }),
    icon: ICONS[kind],
    checked,
    run: () => page.setFault(index, subjects.length > 0 ? { ...fault, subjects } : null),
  });
  const siteNames = sites.map(({ name }) => name);
  const choices = { partition: siteNames, fail: siteNames, crash: replicas, loss: LOSS_PERCENTS }[kind];
  const roles = (kind === "crash" || kind === "partition") && (fault.role || hasLeader(page)) ? ROLES : [];
  // A partition of three nodes always isolates exactly one, so choosing a node replaces the selection.
  const toggled = (/** @type {number} */ node) =>
    replicas.filter((_, other) => (replicas.length > 3 && nodes.includes(other)) !== (other === node));
  return openMenu(anchor, { title: faultNames(page.t.bind(page), page.figure, fault)[0] }, [
    ...roles.map((role) => row(page.t(`compare.role.${role}`), [role], fault.role === role)),
    ...choices.map((subject) => row(subject)),
    ...(kind === "partition" ? replicas.map((name, node) => row(name, toggled(node), nodes.includes(node))) : []),
    { label: page.t("bands.remove"), icon: "cross", run: () => page.setFault(index, null) },
  ]);
}
