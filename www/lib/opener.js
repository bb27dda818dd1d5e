// The page that has opened the playground. A link only names it, as `from=NAME`, and the way back is made of that name.
// So no link can make it lead to another site.

/** The name of a figure on somebody else's page, which stays open in its own tab. */
export const EMBED = "embed";

/** @type {string | undefined} */
let name;

/** `q/NAME`, `compare`, `consistency` or `embed`; otherwise empty. After a reload, the history's entry has it. */
export function openerName() {
  name ??= new URLSearchParams(location.search).get("from") ?? history.state?.from;
  return /^(q\/[a-z\d-]+|compare|consistency|embed)$/.exec(name ?? "")?.[0] ?? "";
}
