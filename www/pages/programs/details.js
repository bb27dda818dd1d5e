// The details beside the picture: all that is known of a node, a client or a message, with buttons for what can be
// done to it; and a list of all of them, for those who use no mouse.

import { fill, h } from "../../lib/dom.js";
import { afterClick } from "../../lib/press.js";
import { saveText } from "./recorded-files.js";
import { parseExactly } from "./recording.js";
import { inShort, outcome } from "./run.js";

/** @typedef {import("./run.js").OwnRun} OwnRun */
/** @typedef {{type: "node"|"client", name: string} | {type: "message", id: number} | {type: "differences"} | null} Chosen */

/** The messages that are listed; the picture has the others. */
const LISTED_MAX = 12;

/**
 * @param {HTMLElement} host
 * @param {OwnRun} run
 */
export function createDetails(host, run) {
  /** @type {Chosen} */
  let chosen = null;
  let shown = "";
  let presses = 0;
  const t = (/** @type {string} */ key, /** @type {Record<string, string>} */ values = {}) =>
    run.t(`programs.${key}`, values);
  const button = (/** @type {string} */ words, /** @type {() => unknown} */ onclick) =>
    h("button", { type: "button", class: "edge", onclick }, words);

  const choose = (/** @type {Chosen} */ next) => {
    chosen = next;
    const { recording } = run;
    run.selection =
      next?.type === "node"
        ? { type: "node", node: recording.nodes.indexOf(next.name) }
        : next?.type === "client"
          ? { type: "client", client: [...recording.now.clients.keys()].indexOf(next.name) }
          : next?.type === "message"
            ? next
            : null;
    run.invalidate();
    update(true);
    host.querySelector("h2")?.focus();
  };

  /** @param {string} title @param {...(Node | Node[] | null)} rest */
  const titled = (title, ...rest) => [
    h(
      "div",
      { class: "details-head" },
      h("h2", { tabindex: -1 }, title),
      chosen && button(t("all"), () => choose(null)),
    ),
    ...rest.flat(),
  ];

  /** The messages in which a replay differs from the earlier run. */
  const differences = () => {
    const { recording } = run;
    const side = (/** @type {string} */ key, /** @type {unknown} */ body) =>
      h("pre", null, t(key, { body: JSON.stringify(body) ?? t("noMessages") }));
    const rows = recording.differences.map((index) => {
      const { node, to, was, body } = recording.events[index - 1];
      return h(
        "li",
        null,
        button(`${node} → ${to}`, () => run.seek(index)),
        side("was", was),
        side("is", body),
      );
    });
    return titled(t("differences"), h("ul", { class: "rows differences" }, rows));
  };

  const overview = () => {
    const { recording, state } = run;
    const listed = [...state.flights.values()].slice(0, LISTED_MAX);
    return titled(
      t("who"),
      run.earlier || recording.differences.length > 0
        ? h(
            "div",
            { class: "ways" },
            recording.differences.length > 0 && button(t("differences"), () => choose({ type: "differences" })),
            run.earlier && button(t("saveEarlier"), () => saveText("earlier-run.jsonl", run.earlier?.text ?? "")),
          )
        : null,
      h(
        "ul",
        { class: "rows" },
        recording.nodes.map((name) => {
          const { card, status } = run.frame.nodes[recording.nodes.indexOf(name)];
          const words = status === "up" ? card.activity : run.t(`node.${status}`);
          return h(
            "li",
            null,
            button(name, () => choose({ type: "node", name })),
            h("span", null, words),
          );
        }),
        [...state.clients].map(([name, { open, last }]) =>
          h(
            "li",
            null,
            button(name, () => choose({ type: "client", name })),
            h("span", null, open ? run.t("client.waiting", { what: inShort(open.body) }) : outcome(last?.told)),
          ),
        ),
      ),
      h("h3", null, t("messages")),
      listed.length === 0 ? h("p", { class: "soft" }, t("noMessages")) : null,
      h(
        "ul",
        { class: "rows" },
        listed.map(({ id, from, to, body, dueMs }) =>
          h(
            "li",
            // The id tells two messages of equal words apart, so that buttons do not keep the earlier one.
            { "data-message": id },
            button(`${from} → ${to}`, () => choose({ type: "message", id })),
            h("span", null, inShort(body)),
            run.isPresent &&
              (dueMs === null || state.pace === 0) &&
              button(t("deliver"), () => run.order({ do: "deliver", msg: id })),
          ),
        ),
      ),
    );
  };

  /** @param {string} name */
  const node = (name) => {
    const { status, view, lines, why } = run.state.nodes.get(name) ?? {
      status: "down",
      view: null,
      lines: [],
      why: null,
    };
    const others = run.recording.header?.nodes ?? [];
    const isOwn = others.includes(name);
    const can = (/** @type {string} */ step) => button(t(step), () => run.step(`${step} ${name}`));
    const ways = status === "down" ? [can("restart"), can("lose-disk")] : [can("crash")];
    if (status === "up") ways.push(can("pause"));
    if (status === "paused") ways.push(can("resume"));
    if (others.length > 1) ways.push(button(t("isolate"), () => run.step(`partition ${name}`)));
    return titled(
      name,
      h("p", null, status === "up" ? t("up") : run.t(`node.${status}`)),
      why ? h("pre", { class: "bad", lang: "en" }, why) : null,
      run.isPresent && isOwn ? h("div", { class: "ways" }, ways) : null,
      view ? h("h3", null, t("says")) : null,
      view ? h("pre", { lang: "en" }, JSON.stringify(view, null, 1)) : null,
      isOwn ? h("h3", null, t("log")) : null,
      isOwn ? h("pre", { lang: "en" }, lines.join("\n") || t("noLog")) : null,
    );
  };

  /** @param {number} id */
  const message = (id) => {
    const said = run.bodyOf(id);
    const isOnWay = run.state.flights.has(id);
    const order = (/** @type {string} */ deed, /** @type {unknown} */ body = undefined) =>
      run.order({ do: deed, msg: id, body });
    const text = h("textarea", {
      rows: 9,
      spellcheck: "false",
      "aria-label": t("body"),
      readonly: !isOnWay || !run.isPresent,
    });
    text.value = JSON.stringify(said?.body, null, 1) ?? "";
    const edit = () => {
      try {
        void order("edit", parseExactly(text.value));
      } catch (error) {
        run.toast(t("noJson", { why: error instanceof Error ? error.message : String(error) }), "bad");
      }
    };
    return titled(
      said ? `${said.from} → ${said.to}` : t("messages"),
      run.isPresent && isOnWay
        ? h(
            "div",
            { class: "ways" },
            button(t("deliver"), () => order("deliver")),
            button(t("drop-message"), () => order("drop")),
            button(t("copy"), () => order("copy")),
            button(t("edit"), edit),
          )
        : isOnWay
          ? null
          : h("p", { class: "soft" }, t("arrived")),
      text,
    );
  };

  /** @param {string} name */
  const client = (name) => {
    const { open, last } = run.state.clients.get(name) ?? { open: null, last: null };
    return titled(
      name,
      open ? h("p", null, run.t("client.waiting", { what: inShort(open.body) })) : null,
      last
        ? h("p", null, `${inShort(last.body)} → ${last.told ? outcome(last.told) : run.t("client.noAnswer")}`)
        : null,
      run.isPresent ? asking(name) : null,
    );
  };

  /** A form with which a client asks. @param {string} name */
  const asking = (name) => {
    const { requests = [], nodes = [] } = run.recording.header ?? {};
    const kind = h(
      "select",
      { class: "edge", onchange: () => fields() },
      requests.map(([one]) => h("option", null, one)),
    );
    const to = h(
      "select",
      { class: "edge" },
      nodes.map((one) => h("option", null, one)),
    );
    const inputs = h("div", { class: "fields" });
    const fields = () =>
      fill(
        inputs,
        (requests[kind.selectedIndex] ?? [])
          .slice(1)
          .map((field) => h("label", null, field, h("input", { name: field }))),
      );
    fields();
    return h(
      "form",
      {
        class: "asking",
        onsubmit: (/** @type {SubmitEvent} */ event) => {
          event.preventDefault();
          /** @type {Record<string, unknown>} */
          const body = { type: kind.value };
          for (const input of inputs.querySelectorAll("input")) body[input.name] = valueOf(input.value);
          void run.step(`invoke ${name} ${JSON.stringify(body)} to ${to.value}`);
        },
      },
      h("label", null, t("request"), kind),
      inputs,
      h("label", null, t("to"), to),
      h("button", { type: "submit", class: "primary" }, t("askNow")),
    );
  };

  /** @param {boolean} [anew] whether even what somebody writes in is replaced */
  const update = (anew = false) => {
    host.hidden = !run.recording.header;
    if (host.hidden || !run.frame) return;
    // A button that is replaced between press and release gets no click.
    if (presses > 0 && !anew) return;
    // A field is not taken away while somebody writes in it.
    if (!anew && host.contains(document.activeElement) && document.activeElement?.matches("input, select, textarea"))
      return;
    const children =
      chosen?.type === "node"
        ? node(chosen.name)
        : chosen?.type === "message"
          ? message(chosen.id)
          : chosen?.type === "client"
            ? client(chosen.name)
            : chosen
              ? differences()
              : overview();
    const next = h("div", null, ...children);
    // A button that is about to be pressed stays the same one.
    if (next.innerHTML === shown && !anew) return;
    shown = next.innerHTML;
    const focused = document.activeElement instanceof HTMLButtonElement && host.contains(document.activeElement);
    const words = focused ? document.activeElement?.textContent : null;
    host.replaceChildren(...next.childNodes);
    if (words) [...host.querySelectorAll("button")].find(({ textContent }) => textContent === words)?.focus();
  };
  run.on(["open", "language", "play"], () => update(true));
  run.on(["moment", "heard"], () => update(false));
  host.addEventListener("pointerdown", () => {
    presses++;
    afterClick(() => {
      presses--;
      update();
    });
  });
  run.on("replayed", () => run.recording.differences.length > 0 && choose({ type: "differences" }));
  return { choose };
}

/** A value as somebody wrote it: JSON where it is some, and else a text. @param {string} text */
function valueOf(text) {
  try {
    return parseExactly(text);
  } catch {
    return text;
  }
}
