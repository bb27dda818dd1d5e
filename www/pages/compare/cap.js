// The cost of a partition, made visible: a slider cuts nodes off, and two meters per protocol show
// how many answers clients still get and how many of the answers are consistent.

import { withValue } from "../../ui/components.js";
import { html, live, render } from "../../ui/html.js";

/**
 * @typedef {import("./comparison.js").Comparison} Comparison
 * @typedef {import("../../core/types.js").Tradeoff} Tradeoff
 * @typedef {{name: string, costs: Tradeoff} | {name: string, error: string}} Result
 */

/** While the slider moves nothing is computed; a run takes some milliseconds. */
const WAIT_MS = 90;
/** The opening panel is drawn first. */
const OPENING_MS = 250;

/**
 * @param {HTMLElement} host
 * @param {Comparison} page
 */
export function createCap(host, page) {
  /** The results for the open runs, by cut and side. @type {(Tradeoff | string)[][]} */
  let cache = [];
  let cut = 0;
  /** The last complete results; they stay while the next are computed. @type {{cut: number, results: Result[]} | null} */
  let shown = null;
  let timer = 0;

  /** The experiment reads and writes a register. */
  const measurable = () => page.runs().filter((run) => run.hasRegister);

  /** Computes one run at a time, so that a frame can be drawn between them. */
  function compute() {
    const runs = measurable();
    const known = (cache[cut] ??= []);
    if (known.length < runs.length) {
      try {
        known.push(runs[known.length].playground.tradeoff(cut));
      } catch (error) {
        known.push(String(/** @type {{message?: string}} */ (error)?.message ?? error));
      }
      timer = window.setTimeout(compute);
    } else show();
  }

  /** @param {number} wanted @param {number} waitMs */
  function setCut(wanted, waitMs) {
    page.setCut((cut = wanted));
    window.clearTimeout(timer);
    timer = window.setTimeout(compute, waitMs);
    show();
  }

  function show() {
    const nodes = page.columns[0].about?.nodes ?? 0;
    const runs = measurable();
    host.hidden = runs.length === 0;
    if (cache[cut]?.length === runs.length) {
      const results = cache[cut].map((costs, side) => {
        const name = runs[side].sheet.title;
        return typeof costs === "string" ? { name, error: costs } : { name, costs };
      });
      shown = { cut, results };
      host.dataset.cut = String(cut);
    }
    const count = page.t("compare.capCount", { cut, nodes });
    const view = html`
      <h2 id="cap-heading">${page.t("compare.cap")}</h2>
      <p class="soft">${page.t("compare.capIntro")}</p>
      <div class="cap-slider">
        <label for="cap-cut">${page.t("compare.capSlider")}</label>
        <input type="range" id="cap-cut" min="0" max=${Math.max(0, nodes - 1)} step="1" aria-describedby="cap-seen"
          aria-valuetext=${count} ?disabled=${nodes < 2} .value=${live(String(cut))}
          @input=${withValue((value) => setCut(Number(value), WAIT_MS))}>
        <output class="num" for="cap-cut">${count}</output>
      </div>
      <div class="cap-meters">${shown?.results.map((result) => card(page, result))}</div>
      <p id="cap-seen" class="cap-seen" role="status">${shown && sentence(page, shown.cut, nodes, shown.results)}</p>`;
    render(view, host);
  }

  page.on("open", () => {
    const { nodes } = page.columns[0].about;
    cache = [];
    // By default a minority is cut off: there the protocols begin to differ.
    setCut(Math.min(nodes - 1, page.cut ?? Math.max(1, Math.floor((nodes - 1) / 2))), OPENING_MS);
  });
  page.on("language", show);
  show();
}

/** @param {Comparison} page @param {Result} result */
function card(page, result) {
  const content =
    "error" in result
      ? html`<p class="soft">${page.say(result.error)}${page.language === "zh" ? "。" : "."}</p>`
      : [
          meter(page, result.name, "available", result.costs.answered, result.costs.asked),
          meter(page, result.name, "consistent", result.costs.fresh, result.costs.reads),
        ];
  return html`<div class="cap-card"><h3>${result.name}</h3>${content}</div>`;
}

/**
 * @param {Comparison} page
 * @param {string} name
 * @param {"available"|"consistent"} what
 * @param {number} part
 * @param {number} whole
 */
function meter(page, name, what, part, whole) {
  const percent = whole > 0 ? Math.floor((100 * part) / whole) : 0;
  const words = page.t(`compare.${what}`);
  const value = whole > 0 ? page.t(`compare.${what}Of`, { part, whole }) : page.t("compare.noReads");
  return html`
    <div class="cap-meter ${what}${whole > 0 && part === whole ? " full" : ""}">
      <span class="cap-name">${words}</span>
      <div class="cap-bar" role="meter" aria-label="${name}: ${words}" aria-valuemin="0" aria-valuemax="100"
        aria-valuenow=${percent} aria-valuetext="${percent} %, ${value}" data-what=${what} data-percent=${percent}>
        <i .style=${`width: ${percent}%`}></i>
      </div>
      <b class="num">${whole > 0 ? `${percent} %` : "–"}</b>
      <small class="soft">${value}</small>
    </div>`;
}

/**
 * One sentence about all sides: what each gave up.
 * @param {Comparison} page
 * @param {number} cut
 * @param {number} nodes
 * @param {Result[]} results
 */
function sentence(page, cut, nodes, results) {
  const clauses = results.flatMap((result) => {
    const { name } = result;
    if ("error" in result) return [];
    const { asked, answered, reads, fresh } = result.costs;
    const key = `${answered === asked ? "all" : answered === 0 ? "nothing" : "some"}${answered === 0 ? "" : fresh === reads ? "Fresh" : "Stale"}`;
    return page.t(`compare.seen.${key}`, { name, unanswered: asked - answered, asked, stale: reads - fresh, reads });
  });
  if (clauses.length === 0) return "";
  const start = page.t(cut === 0 ? "compare.seen.whole" : "compare.seen.cut", { cut, nodes });
  return start + clauses.join(page.t("compare.seen.and")) + page.t("compare.seen.end");
}
