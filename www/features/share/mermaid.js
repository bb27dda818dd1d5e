// A run as a Mermaid sequence diagram, as `run --mermaid` prints it; a walk compares the two.

/** Limits as in crates/traces/src/mermaid.rs. */
const MOST = { rows: 500, bytes: 40_000, chars: 100 };
/** Messages of clients, as scenarios name them. */
const KINDS = new Map([
  ["request", "Request"],
  ["reply", "Reply"],
]);

/** A label without the characters that Mermaid reads as notation. @param {string} text */
function label(text) {
  const chars = [...text.trim()];
  const short = chars.slice(0, MOST.chars).join("") + (chars.length > MOST.chars ? "…" : "");
  return short.replace(/[#;<>%$&]/g, (char) => `#${char.charCodeAt(0)};`).replace(/\p{Cc}/gu, " ");
}

/**
 * @param {{nodes: string[], actions: {action: string | null, text: string, from?: string | null, to?: string | null,
 *   kind?: string | null}[]}} run as run-json.js makes it
 */
export function mermaid({ nodes, actions }) {
  const names = [...nodes];
  const id = (/** @type {string} */ name) => `p${names.includes(name) ? names.indexOf(name) : names.push(name) - 1}`;
  const note = (/** @type {string} */ text) => `Note over p0,p${names.length - 1}: ${label(text)}`;
  const shown = actions.filter(({ action }) => action !== "wait");
  const rows = [];
  let bytes = 0;
  for (const { action, from, to, kind, text } of shown.slice(0, MOST.rows)) {
    const arrow = action === "deliver" ? "->>" : action === "drop" ? "--x" : null;
    const row =
      arrow && from && to && kind ? `${id(from)}${arrow}${id(to)}: ${label(KINDS.get(kind) ?? kind)}` : note(text);
    rows.push(row);
    bytes += row.length;
    if (bytes >= MOST.bytes) break;
  }
  if (rows.length < shown.length) rows.push(note(`… and ${shown.length - rows.length} more`));
  const participants = names.map((name) => `participant ${id(name)} as ${label(name)}`);
  return `${["sequenceDiagram", ...participants, ...rows].join("\n    ")}\n`;
}
