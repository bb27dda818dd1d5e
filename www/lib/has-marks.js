// `:has()` for Firefox before version 121. Each use in a style sheet also matches a mark in the attribute `data-has`
// (`has` in browser.js), and this module keeps the marks on the elements that `:has()` would match.

/** @typedef {Document | ShadowRoot} Root */

const ATTRIBUTE = "data-has";
/** These follow a loaded style sheet, and a change of `:checked` or of the focus. */
const EVENTS = ["load", "change", "focusin", "focusout"];

/** @type {WeakMap<CSSStyleSheet, string[]>} */
const marksBySheet = new WeakMap();

/** @param {Root} root */
export function keepMarks(root) {
  const observer = new MutationObserver((records) => {
    // An animation changes `style` in every frame, and no selector asks for it.
    if (records.some(({ attributeName }) => attributeName !== "style")) update();
  });
  const update = () => {
    mark(root);
    observer.takeRecords();
  };
  observer.observe(root, { subtree: true, childList: true, attributes: true });
  for (const type of EVENTS) root.addEventListener(type, update, true);
  update();
}

/** @param {Root} root */
function mark(root) {
  /** @type {Map<Element, string>} */
  const wanted = new Map();
  for (const text of new Set([...root.styleSheets, ...root.adoptedStyleSheets].flatMap(marksOf))) {
    const [subject, relative] = text.slice(1, -1).split("|");
    for (const element of root.querySelectorAll(subject))
      if (hasRelative(element, relative)) wanted.set(element, (wanted.get(element) ?? "") + text);
  }
  for (const element of root.querySelectorAll(`[${ATTRIBUTE}]`))
    if (!wanted.has(element)) element.removeAttribute(ATTRIBUTE);
  for (const [element, text] of wanted)
    if (element.getAttribute(ATTRIBUTE) !== text) element.setAttribute(ATTRIBUTE, text);
}

/** @param {Element} element @param {string} relative */
function hasRelative(element, relative) {
  if (!/^[+~]/.test(relative)) return element.querySelector(`:scope ${relative}`);
  const parent = /** @type {ParentNode} */ (element.parentNode);
  const place = [...parent.children].indexOf(element) + 1;
  return parent.querySelector(
    `${parent instanceof ShadowRoot ? ":host" : ":scope"} > :nth-child(${place}) ${relative}`,
  );
}

/** @param {CSSStyleSheet} sheet @returns {string[]} */
function marksOf(sheet) {
  try {
    const marks = marksBySheet.get(sheet) ?? marksIn(sheet.cssRules);
    marksBySheet.set(sheet, marks);
    return marks;
  } catch {
    // The sheet is still loading, or belongs to a browser extension.
    return [];
  }
}

/** @param {CSSRuleList} rules @returns {string[]} */
function marksIn(rules) {
  const text = [...rules].map(({ cssText }) => cssText).join("");
  return [...text.matchAll(/data-has\*=("(?:[^"\\]|\\.)*")/g)].map(([, quoted]) => JSON.parse(quoted));
}
