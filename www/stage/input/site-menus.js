// The menus and forms of sites: their faults, and the edits that start the run anew.

import { addWords } from "../../i18n/i18n.js";
import { h } from "../../lib/dom.js";
import words from "../../locale/en.boxes.js";
import { changeSetup } from "../../run/change-setup.js";
import { endpointId, endpointName } from "../../run/names.js";
import { closePopover, closing, note, openMenu, openPanel, popTitle } from "../../ui/popover.js";

/**
 * @import { SitesView } from "../../../crates/web/types/sites.js"
 * @import { RunPage } from "../../run/run-page.js"
 * @import { Anchor, MenuRow } from "../../ui/popover.js"
 */

addWords(words, () => import("../../locale/zh.boxes.js"));

/** Applies an edit of `Session::with_sites`; a refusal is a toast. @type {(app: RunPage, edit: string, value?: string | number) => Promise<void>} */
export async function editSites(app, edit, value = "") {
  const problem = await changeSetup(app, `site.${edit}`, String(value));
  if (problem) app.toast(problem, "bad");
}

/** @type {(app: RunPage, member: number, site: number) => void} */
export const moveMember = (app, member, site) => void editSites(app, "move", `${endpointId(app.run, member)} ${site}`);

/** Cuts or heals both directions, as one change to undo. @type {(app: RunPage, type: string, one: number[], other: number[]) => void} */
export function actBothWays({ run }, type, one, other) {
  const both = [
    { type, from: one, to: other },
    { type, from: other, to: one },
  ];
  const possible = both.filter((action) => run.refusal(action) === null);
  const actions = possible.length > 0 ? possible : both;
  run.act(actions[0], () => actions.forEach((action) => run.playground.act(action)));
}

/** @type {(app: RunPage, view: SitesView, site: number) => Record<string, MenuRow>} */
function faultRows(app, view, site) {
  const { name, members, reconnectsTo } = view.sites[site];
  const acting = (/** @type {import("../../core/types.js").Action} */ action) => ({
    reason: app.run.refusal(action),
    run: () => void app.run.act(action),
  });
  return {
    fail: {
      label: app.t("site.fail", { name }),
      icon: "cross",
      hint: app.t("site.failHint"),
      ...acting({ type: "fail", argument: site }),
    },
    recover: {
      label: app.t("site.recover", { name }),
      icon: "restart",
      ...acting({ type: "recover", argument: site }),
    },
    cutOff: { label: app.t("site.cutOff", { name }), icon: "cut", ...acting({ type: "partition", side: members }) },
    reconnect: {
      label: app.t("site.reconnect", { name }),
      icon: "link",
      run: () => actBothWays(app, "heal", members, reconnectsTo),
    },
  };
}

/**
 * Handles a click on a site's name, on a round trip, or on a button below the sites.
 * @param {import("./controls.js").StageControls} controls
 * @param {import("../../drawing/scene.js").Target} target
 */
export function activateSite({ app, stage }, { key, command, site, other }) {
  const control = stage.layout?.context.scene.controls.find((it) => it.key === key);
  if (!control) return;
  const [view, anchor] = [app.run.playground.sites(), stage.surface.toViewport(control.bounds)];
  if (command === "add") void editSites(app, "add");
  else if (command) faultRows(app, view, site)[command].run();
  else if (other === undefined) openSiteMenu(app, view, site, anchor);
  else linkRows(app, view, site, anchor)[other - 1].run();
}

/** A row for each other site, in order. @type {(app: RunPage, view: SitesView, site: number, anchor: Anchor) => MenuRow[]} */
function linkRows(app, view, site, anchor) {
  return view.links
    .filter(({ sites }) => sites.includes(site))
    .map(({ sites, roundTripMs, isCut }) => {
      const [one, other] = sites.map((index) => view.sites[index]);
      const title = app.t("site.roundTripBetween", { one: one.name, other: other.name });
      const onclick = closing(() => actBothWays(app, isCut ? "heal" : "cut", one.members, other.members));
      const extra = h(
        "button",
        { type: "button", class: "edge", onclick },
        app.t(isCut ? "site.healLink" : "site.cutLink"),
      );
      const form = { title, label: app.t("site.milliseconds"), edit: "rtt", sites, value: roundTripMs, extra };
      return {
        label: `${title}…`,
        hint: `${roundTripMs} ms`,
        icon: "clock",
        run: () => openEditForm(app, anchor, form),
      };
    });
}

/** @type {(app: RunPage, view: SitesView, site: number, anchor: Anchor) => void} */
function openSiteMenu(app, view, site, anchor) {
  const { name, state, members, reconnectsTo } = view.sites[site];
  const { fail, recover, cutOff, reconnect } = faultRows(app, view, site);
  const renaming = { title: name, label: app.t("site.name"), edit: "rename", sites: [site], value: name };
  const hint = members.length > 0 && view.sites.length > 1 ? app.t("site.removeHint") : undefined;
  openMenu(anchor, { title: name }, [
    state === "failed" ? recover : fail,
    ...(cutOff.reason === null ? [cutOff] : []),
    ...(reconnectsTo.length > 0 ? [reconnect] : []),
    { heading: app.t("site.edits") },
    { label: app.t("site.rename"), icon: "pen", run: () => openEditForm(app, anchor, renaming) },
    { label: app.t("site.addNode"), icon: "plus", run: () => void editSites(app, "addNode", site) },
    { label: app.t("site.addClient"), icon: "person", run: () => void editSites(app, "addClient", site) },
    ...linkRows(app, view, site, anchor),
    { label: app.t("site.remove", { name }), icon: "minus", hint, run: () => void editSites(app, "remove", site) },
  ]);
}

/**
 * @param {RunPage} app
 * @param {Anchor} anchor
 * @param {{title: string, label: string, edit: string, sites: number[], value: string | number, extra?: HTMLElement}} form
 */
function openEditForm(app, anchor, { title, label, edit, sites, value, extra }) {
  const inputmode = typeof value === "number" ? "numeric" : "text";
  const input = h("input", { id: "site-value", type: "text", value: String(value), inputmode, autocomplete: "off" });
  const problem = h("p", { class: "problem", role: "alert" });
  const onsubmit = async (/** @type {Event} */ event) => {
    event.preventDefault();
    const isSame = input.value.trim() === String(value);
    const reason = isSame ? null : await changeSetup(app, `site.${edit}`, [...sites, input.value].join(" "));
    if (reason === null) closePopover();
    else problem.textContent = reason;
  };
  const field = h("div", { class: "field" }, h("label", { for: input.id }, label), input);
  const buttons = h(
    "div",
    { class: "buttons" },
    h("button", { type: "submit", class: "primary" }, app.t("site.apply")),
    extra,
  );
  const form = h("form", { class: "form", onsubmit }, field, note(app.t("site.startsAnew")), problem, buttons);
  openPanel(anchor, { title, className: "pop-form" }, [popTitle(title), form]);
  input.select();
}

/** The row that opens the edits of a node or client; none while its site is not drawn. @type {(app: RunPage, member: number, anchor: Anchor) => MenuRow[]} */
export function memberRows(app, member, anchor) {
  if (!app.run.frame.figure.hasSites || app.run.view !== "figure") return [];
  const name = endpointName(app.run, member);
  const run = () =>
    openMenu(anchor, { title: name, detail: note(app.t("site.startsAnew")) }, [
      ...app.run.playground.sites().sites.flatMap((site, index) =>
        site.members.includes(member)
          ? []
          : {
              label: app.t("site.moveTo", { name: site.name }),
              icon: "chevron",
              run: () => moveMember(app, member, index),
            },
      ),
      {
        label: app.t("site.remove", { name }),
        icon: "minus",
        run: () => void editSites(app, "removeMember", endpointId(app.run, member)),
      },
    ]);
  return [{ label: app.t("site.moveOrRemove"), icon: "columns", run }];
}
