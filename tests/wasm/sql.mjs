// Random SQL transactions, and their runs in the example `sql-isolation`.
import { openText } from "../../xtask/picture.mjs";

export const PROTOCOL = "protocol written sql-isolation\nclients 0\npace manual";

/** Two or three transactions on the table t, which starts with (1, 10) and (2, 20). */
export function randomScripts(below) {
  const pick = (list) => list[below(list.length)];
  const number = () => pick([5, 10, 12, 20, 21, 30]);
  const where = () =>
    pick([
      ...[1, 1, 2, 2, 3].map((id) => `id = ${id}`),
      "value > 15",
      "value % 3 = 0",
      `value = ${number()}`,
      "",
    ]).replace(/^./, " WHERE $&");
  const statement = (_, index) =>
    pick([
      ...Array(index === 0 ? 8 : 2).fill(`SELECT * FROM t${where()}`),
      `SELECT * FROM t${where()} FOR UPDATE`,
      `UPDATE t SET value = ${number()}${where()}`,
      `UPDATE t SET value = value + ${pick([1, 10])}${where()}`,
      `INSERT INTO t VALUES (${pick([1, 3, 3, 4, 4])}, ${number()})`,
      `DELETE FROM t${where()}`,
    ]);
  const script = () => [...Array.from({ length: 1 + below(4) }, statement), below(8) ? "COMMIT" : "ROLLBACK"];
  return Array.from({ length: below(4) ? 3 : 2 }, script);
}

const setupOf = (level, scripts) =>
  `set level ${level}\nset example your-own\ndisk n1 scripts = ${JSON.stringify(scripts)}\n`;

export const openScripts = (level, scripts, header = "") =>
  openText(`${PROTOCOL}\n${header}\n${setupOf(level, scripts)}`);

const WITHOUT_LEVELS = openText(PROTOCOL)
  .program()
  .replace(/^show\(levels.*/m, "");

/** Faster than `openScripts`, because the figure does not replay each step at the other levels. */
export const openAtOneLevel = (level, scripts) =>
  openText(`protocol written\n${setupOf(level, scripts)}\nprogram\n${WITHOUT_LEVELS}`);

/** @param {number} session from 0 */
export const step = (playground, session) =>
  playground.act({ type: "command", node: 0, command: session, argument: 0 });

/** The figure's statements in short, such as "T2 wait" and "T1 (1, 10)". */
export const transcriptOf = (playground) =>
  playground
    .versions()
    .statements.map(
      ({ transaction, ending, result }) => `T${transaction} ${ending === "wait" ? ending : result || ending}`,
    );
