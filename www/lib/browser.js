// Tells whether a browser can run the playground, and supplies what the oldest supported ones lack. docs/limits.md
// names them, and xtask/older-styles.mjs does the same for style sheets.

/** The last additions to the oldest supported versions: the first to Chrome and Firefox, the second to Safari. */
export const isRecent = () => "toSorted" in Array.prototype && "DecompressionStream" in globalThis;

export const isSupported = () => isRecent() && typeof WebAssembly === "object";

/** The attributes that scripts set as properties. Firefox has those since version 119. */
const ARIA = "Busy Current Description Disabled Expanded Label Pressed ValueMax ValueNow ValueText";

/** @param {Document | ShadowRoot} root whose style sheets are ours */
export function supplyMissing(root) {
  const { prototype } = Element;
  for (const name of ARIA.split(" ")) if (!(`aria${name}` in prototype)) reflect(name);
  prototype.checkVisibility ??= function () {
    return this.getClientRects().length > 0 && !this.closest("details:not([open]) > :not(summary)");
  };
  // Without the marks the page still works, with a worse layout.
  if (!CSS.supports("selector(:has(a))"))
    import("./has-marks.js").then(({ keepMarks }) => keepMarks(root), console.error);
}

/** @param {string} name */
function reflect(name) {
  const attribute = `aria-${name.toLowerCase()}`;
  Object.defineProperty(Element.prototype, `aria${name}`, {
    configurable: true,
    get() {
      return this.getAttribute(attribute);
    },
    set(value) {
      if (value === null || value === undefined) this.removeAttribute(attribute);
      else this.setAttribute(attribute, value);
    },
  });
}

/**
 * `:has()` in a form that also matches the marks of has-marks.js. `:is()` skips what a browser does not know, and the
 * part that can never match keeps the specificity. The bundler calls this for every style sheet.
 * @param {string} subject a selector for the elements that may need the mark
 * @param {string[]} relatives the arguments of `:has()`
 */
export function has(subject, ...relatives) {
  const forms = relatives.map(
    (relative) =>
      `:has(${relative}),:not(*) ${relative},:where([data-has*=${JSON.stringify(`{${subject}|${relative}}`)}])`,
  );
  return `:is(${forms})`;
}
