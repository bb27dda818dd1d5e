// Adds to a bundled style sheet what the oldest supported browsers need and esbuild cannot lower. A current browser
// uses none of the additions.

import postcss from "postcss";
import selectorParser from "postcss-selector-parser";
import valueParser from "postcss-value-parser";
import { has } from "../www/lib/browser.js";

const WITHOUT = {
  "light-dark": "@supports not (color:light-dark(red,red))",
  "color-mix": "@supports not (color:color-mix(in srgb,red,red))",
};

/**
 * Two variables stand for the colour scheme. `var(--if-dark, X)` is X while the variable is `initial`, and nothing
 * while it is empty.
 * @param {string} scheme
 */
function switches(scheme, important = "") {
  const [on, off] = scheme === "dark" ? ["dark", "light"] : ["light", "dark"];
  return `--if-${on}:initial${important};--if-${off}: ${important}`;
}

/** Scripts choose a scheme with `style.colorScheme`. The second attribute makes these rules outweigh `:root`. */
const INLINE_SCHEMES = ["light", "dark"]
  .map((scheme) => `[style*="color-scheme: ${scheme};"][style]{${switches(scheme)}}`)
  .join("");

/** An esbuild plugin. */
export const olderStyles = {
  name: "older-styles",
  setup({ onEnd }) {
    onEnd(({ outputFiles = [] }) => {
      for (const file of outputFiles) if (file.path.endsWith(".css")) file.contents = Buffer.from(lowered(file.text));
    });
  },
};

/** @param {string} text a style sheet without nested rules */
export function lowered(text) {
  const sheet = postcss.parse(text);
  sheet.walkRules(/:has\(/, (rule) => void (rule.selector = withMarks(rule.selector)));
  sheet.walkDecls("color-scheme", followScheme);
  for (const rule of rulesWith(sheet, "light-dark")) {
    const values = replaced(rule, "light-dark", ([light, dark]) => `var(--if-light,${light}) var(--if-dark,${dark})`);
    // A variable is resolved where it is declared, so the palette is declared again wherever a scheme is chosen.
    const rules = rule.selectors.includes(":root")
      ? `:where(:root),:host,::backdrop{${switches("light")}}${INLINE_SCHEMES}` +
        `${rule.selector},[style*=color-scheme]{${values}}`
      : `${rule.selector}{${values}}`;
    rule.after(`${WITHOUT["light-dark"]}{${rules}}`);
  }
  for (const rule of rulesWith(sheet, "color-mix"))
    rule.after(`${WITHOUT["color-mix"]}{${rule.selector}{${replaced(rule, "color-mix", largerPart)}}}`);
  return sheet.toString();
}

/** @param {postcss.Declaration} declaration of `color-scheme` */
function followScheme({ parent, value, important }) {
  const rule = (scheme) => `${parent.selector}{${switches(scheme, important ? "!important" : "")}}`;
  const rules = value === "light dark" ? `@media (prefers-color-scheme:dark){${rule("dark")}}` : rule(value);
  parent.after(`${WITHOUT["light-dark"]}{${rules}}`);
}

/** @param {string[]} values those of `color-mix(in srgb, A 40%, B)` */
function largerPart([, first, second]) {
  const [, colour, percent] = /^(.*?) ?(\d+)%$/.exec(first);
  return Number(percent) > 50 ? colour : second;
}

/** @param {postcss.Root} sheet @param {string} name of a function */
function rulesWith(sheet, name) {
  const rules = new Set();
  sheet.walkDecls(({ value, parent }) => void (value.includes(`${name}(`) && rules.add(parent)));
  return rules;
}

/**
 * The declarations of a rule that call a function, with each call replaced.
 * @param {postcss.Rule} rule @param {string} name @param {(values: string[]) => string} replace
 */
function replaced(rule, name, replace) {
  const call = (node) =>
    node.type === "function" && node.value === name
      ? replace(postcss.list.comma(valueParser.stringify(node.nodes)))
      : undefined;
  return rule.nodes
    .filter(({ value }) => value?.includes(`${name}(`))
    .map((declaration) =>
      declaration.clone({ value: valueParser.stringify(valueParser(declaration.value).nodes, call) }),
    )
    .join(";");
}

/** Lets each `:has()` also match the elements that www/lib/has-marks.js marks. @param {string} selector */
function withMarks(selector) {
  const parsed = selectorParser().astSync(selector);
  const found = [];
  parsed.walkPseudos((pseudo) => void (pseudo.value === ":has" && found.push(pseudo)));
  for (const pseudo of found) {
    const relatives = pseudo.nodes.map((relative) => String(relative).trim());
    pseudo.replaceWith(selectorParser.string({ value: has(subjectOf(pseudo), ...relatives) }));
  }
  return String(parsed);
}

/** The tag, id and classes that an element must have for a pseudo-class to matter. */
function subjectOf(pseudo) {
  let subject = "";
  for (let node = pseudo.prev(); node && node.type !== "combinator"; node = node.prev())
    if (["tag", "id", "class"].includes(node.type)) subject = String(node).trim() + subject;
  const outer = pseudo.parent.parent;
  const isAlone = outer.value === ":not" && pseudo.parent.length === 1;
  return subject || (isAlone ? subjectOf(outer) : "*");
}
