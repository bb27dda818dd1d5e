// The fields of results that core.d.ts declares. The core's own views have more, and change with the page.

/**
 * Says which fields of a result to keep: `true` keeps a field as it is, and a nested shape filters it in turn.
 * @typedef {{[field: string]: true | Shape}} Shape
 */

/** @param {string} names separated by spaces @param {Shape} [nested] @returns {Shape} */
const fields = (names, nested) => ({ ...Object.fromEntries(names.split(" ").map((name) => [name, true])), ...nested });

const FIELD = fields("name value");
const REASON = fields("kind text");
const VERDICT = fields("state why more", { culprits: fields("client text line"), anomaly: fields("name also") });

export const SHAPES = {
  error: fields("kind code message line column"),
  cursor: fields("branch index length nowMs branches"),
  node: fields("name status diskHeld clockMs clockRate", {
    timers: fields("timer name spanMs dueMs"),
    view: fields("role period", {
      durable: FIELD,
      volatile: FIELD,
      data: FIELD,
      logs: fields("title durable skipped", { cells: fields("index period text committed") }),
    }),
  }),
  client: fields("name contact", { open: fields("id text"), last: fields("text outcome") }),
  check: fields("id", { violated: fields("index atMs why") }),
  expectation: fields("index text ok why"),
  progress: fields("progress distinct generated depth frontier budget search property why"),
  report: fields("assumptions notTried unreachedLines isSampled", {
    properties: fields("name kind text line verdict"),
    handlers: fields("name line count"),
  }),
  story: fields("text link lines"),
  judgedFile: fields("format object operations clients holds why culprits"),
  facts: fields("format object operations clients models"),
  standing: fields("judged of model", { verdict: VERDICT }),
  level: fields("id implies", { verdict: VERDICT }),
  conclusion: fields("verdict summary checked", { reasons: REASON, omitted: REASON }),
};

/**
 * A value, or each item of an array, with only the fields of a shape.
 * @param {unknown} value
 * @param {true | Shape} shape
 * @returns {unknown}
 */
export function shaped(value, shape) {
  if (shape === true || value === null || typeof value !== "object") return value;
  if (Array.isArray(value)) return value.map((item) => shaped(item, shape));
  const declared = Object.entries(value).filter(([name]) => Object.hasOwn(shape, name));
  return Object.fromEntries(declared.map(([name, field]) => [name, shaped(field, shape[name])]));
}
