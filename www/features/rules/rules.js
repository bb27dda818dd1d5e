// The protocol's promises, whether they hold, and the rules that keep them, as switches: what each says, when it
// would have applied, and the run that it prevents.

import { h, icon } from "../../lib/dom.js";
import { formatMs } from "../../diagram/labels.js";
import { addStyles } from "../../lib/workers.js";
import { heading, paced, plain } from "../../ui/parts.js";
import { Doer, patch } from "../../ui/patch.js";

/** @import { Key } from "../../locale/keys.js" */

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../core/types.js").Sheet} Sheet */
/** @typedef {Sheet["rules"][number]} Rule */

addStyles("pages/main/forms.css");

/** With more nodes than this a rule is switched for all of them alone. */
const NODES_MAX = 9;

/**
 * @param {HTMLElement} host
 * @param {App} app
 * @returns {{ update(): void, destroy(): void }}
 */
export function create(host, app) {
  const root = h("div", { class: "panel rules" });
  host.append(root);
  const doer = new Doer(root);
  /** The rules off and promises broken at the last unfolding, since the reader may fold them again. */
  let unfolded = "";

  const render = () => {
    if (!app.run.frame) return;
    doer.begin();
    const { rules, checks } = app.run.frame;
    const { sheet } = app.run;
    const off = rules.filter(({ on }) => !on).length;
    const changed = new Set(rules.filter(({ on, offAt }) => !on || offAt.length > 0).map(({ id }) => id));
    const broken = new Map(checks.flatMap(({ id, violated }) => (violated ? [[id, violated]] : [])));
    const key = [sheet.id, ...changed, ...broken.keys()].join(" ");
    const isNew = key !== unfolded;
    unfolded = key;
    /** @type {Map<string, {count: number, at: number[]}>} */
    const missed = new Map(
      app.run.playground
        .missed()
        .map((/** @type {{rule: string, count: number, at: number[]}} */ one) => [one.rule, one]),
    );
    // Each rule stands with the promise that it is there for first.
    const rowsOf = (/** @type {string | undefined} */ promise) =>
      sheet.rules.filter(({ protects }) => protects[0] === promise).map((rule) => ruleRow(rule, missed.get(rule.id)));
    const promises = sheet.invariants
      .map((invariant, place) => {
        const own = sheet.rules.filter(({ protects }) => protects[0] === invariant.id);
        const isOpen = place === 0 || broken.has(invariant.id) || own.some(({ id }) => changed.has(id));
        return promiseRow(invariant, broken.get(invariant.id), rowsOf(invariant.id), isNew && isOpen);
      })
      // Broken promises come first.
      .sort((one, other) => Number(other.matches(".bad")) - Number(one.matches(".bad")));
    const others = rowsOf(undefined);
    patch(root, [
      heading(
        app.t("rules.heading", { title: sheet.title }),
        off > 0 ? app.t("rules.off", { count: off }) : app.t("rules.allOn"),
      ),
      ...promises,
      others.length > 0
        ? h(
            "details",
            {
              class: "promise",
              "data-key": "others",
              open:
                isNew &&
                (app.run.hasSource || sheet.rules.some(({ id, protects }) => protects.length === 0 && changed.has(id))),
            },
            h(
              "summary",
              null,
              icon("steps", 15),
              h("span", null, app.t(app.run.hasSource ? "rules.ofText" : "rules.others")),
            ),
            h("ul", { class: "rule-list" }, others),
          )
        : null,
      h(
        "div",
        { class: "promise-ways", "data-key": "ways" },
        wayTo("explore", "search", "rules.another"),
        wayTo("consistency", "check", "rules.consistency"),
      ),
    ]);
  };

  /** @param {string} tab @param {string} sign @param {Key} words */
  function wayTo(tab, sign, words) {
    doer.add(`to-${tab}`, () => app.panels.show(tab));
    return h(
      "button",
      { type: "button", class: "edge with-icon", "data-do": `to-${tab}` },
      icon(sign, 15),
      app.t(words),
    );
  }

  /**
   * @param {Sheet["invariants"][number]} invariant
   * @param {import("../../core/types.js").Check["violated"] | undefined} violated
   * @param {HTMLElement[]} rows
   * @param {boolean} isOpen
   */
  function promiseRow({ id, text }, violated, rows, isOpen) {
    const also = app.run.sheet.rules.filter(({ protects }) => protects.indexOf(id) > 0);
    if (violated) doer.add(`go-${id}`, () => app.playback.seek(app.run.frame.cursor.branch, violated.index));
    return h(
      "details",
      { class: `promise${violated ? " bad" : ""}`, "data-key": `promise-${id}`, open: isOpen },
      h(
        "summary",
        null,
        icon(violated ? "cross" : "check", 15),
        h("span", null, text, h("span", { class: "unseen" }, app.t(violated ? "timeline.violated" : "checks.holds"))),
      ),
      violated
        ? h(
            "p",
            { class: "promise-why", "data-key": "why" },
            violated.why,
            " ",
            h(
              "button",
              { type: "button", class: "link", "data-do": `go-${id}` },
              app.t("checks.violated", { index: violated.index, ms: formatMs(violated.atMs) }),
            ),
          )
        : null,
      h("ul", { class: "rule-list", "data-key": "rules" }, rows),
      also.length > 0
        ? h(
            "p",
            { class: "quiet promise-also", "data-key": "also" },
            app.t(rows.length > 0 ? "rules.also" : "rules.keptBy", {
              names: also.map((rule) => plain(rule.id, app.run.sheet)).join(app.t("page.and")),
            }),
          )
        : null,
    );
  }

  /**
   * @param {Rule} rule
   * @param {{count: number, at: number[]} | undefined} wouldApply
   */
  function ruleRow(rule, wouldApply) {
    const { rules, last } = app.run.frame;
    const { on, offAt } = rules.find(({ id }) => id === rule.id) ?? { on: true, offAt: [] };
    const [applied, missed] = [last.applied.includes(rule.id), last.missed.includes(rule.id)];
    const key = `rule-${rule.id}`;
    doer.add(key, () => app.run.act({ type: "rule", rule: rule.id, on: !on }));
    const id = `rule-text-${rule.id}`;
    return h(
      "li",
      { class: `rule${applied ? " lit" : ""}${missed ? " missed" : ""}${on ? "" : " off"}`, "data-key": key },
      h(
        "button",
        {
          type: "button",
          role: "switch",
          class: "switch",
          "aria-checked": String(on),
          "aria-labelledby": id,
          "data-do": key,
          title: app.t(on ? "rules.switchOff" : "rules.switchOn"),
        },
        h("span", { "aria-hidden": "true" }),
      ),
      h(
        "div",
        { class: "rule-body" },
        applied ? h("span", { class: "tag lit", "data-key": "applied" }, app.t("rules.applied")) : null,
        missed ? h("span", { class: "tag missed", "data-key": "missed" }, app.t("rules.missed")) : null,
        !on ? h("span", { class: "tag off", "data-key": "off" }, app.t("rules.isOff")) : null,
        offAt.length > 0
          ? h("span", { class: "tag off", "data-key": "off-at" }, app.t("rules.offAt", { nodes: names(offAt) }))
          : null,
        h("p", { id, "data-key": "text" }, rule.text),
        wouldApply ? h("p", { class: "rule-when", "data-key": "when" }, momentsOf(rule.id, wouldApply)) : null,
        h(
          "details",
          { "data-key": "more" },
          h(
            "summary",
            null,
            rule.source,
            rule.protects.length > 0
              ? h(
                  "span",
                  null,
                  ` · ${app.t("rules.protects", { what: rule.protects.map((id) => plain(id, app.run.sheet)).join(app.t("page.and")) })}`,
                )
              : null,
          ),
          h("p", null, h("b", null, app.t("rules.without")), rule.without),
          nodeSwitches(rule.id, on, offAt),
          rule.protects.map((invariant) =>
            h(
              "p",
              { class: "quiet", "data-key": invariant },
              h("b", null, plain(invariant, app.run.sheet)),
              app.t("page.colon"),
              app.run.sheet.invariants.find(({ id: other }) => other === invariant)?.text ?? "",
            ),
          ),
        ),
      ),
      findButton(rule.id, on),
    );
  }

  /**
   * When a rule would have applied, each moment a way to it.
   * @param {string} rule
   * @param {{count: number, at: number[]}} wouldApply
   */
  function momentsOf(rule, { count, at }) {
    const ways = at.flatMap((index, place) => {
      const name = `missed-${rule}-${place}`;
      doer.add(name, () => app.playback.seek(app.run.frame.cursor.branch, index));
      return [
        place > 0 ? app.t("page.and") : "",
        h("button", { type: "button", class: "link", "data-do": name, "data-key": name }, String(index)),
      ];
    });
    return [app.t(count > at.length ? "rules.wouldLast" : "rules.would", { count }), ...ways];
  }

  /** @param {number[]} places */
  const names = (places) => places.map((place) => app.run.frame?.nodes[place]?.name ?? "").join(" ");

  /**
   * The rule at each node, as while a cluster is upgraded.
   * @param {string} rule
   * @param {boolean} on
   * @param {number[]} offAt
   */
  function nodeSwitches(rule, on, offAt) {
    const nodes = app.run.frame?.nodes ?? [];
    if (nodes.length > NODES_MAX) return null;
    return h(
      "p",
      { class: "rule-nodes", "data-key": "nodes" },
      h("b", null, app.t("rules.keptAt")),
      nodes.map(({ name }, node) => {
        const [key, keeps] = [`rule-${rule}-${node}`, on && !offAt.includes(node)];
        doer.add(key, () => app.run.act({ type: "rule", rule, on: !keeps, node }));
        return h(
          "button",
          {
            type: "button",
            class: "edge",
            "aria-pressed": String(keeps),
            "data-key": key,
            "data-do": key,
            title: app.t(keeps ? "rules.switchOff" : "rules.switchOn"),
          },
          name,
        );
      }),
    );
  }

  /** @param {string} rule @param {boolean} on */
  function findButton(rule, on) {
    const key = `find-${rule}`;
    doer.add(key, () => {
      app.panels.show("explore", { without: rule });
    });
    const words = app.t("rules.explore");
    return h(
      "button",
      {
        type: "button",
        class: on ? "plain square find" : "edge find",
        "data-key": key,
        "data-do": key,
        title: words,
        "aria-label": on ? words : null,
      },
      on ? icon("search") : words,
    );
  }

  return { update: paced(app, render), destroy: () => root.remove() };
}
