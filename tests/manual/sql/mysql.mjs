// MySQL for the recorder.
import { startMysql } from "../servers/mysql.mjs";

const ERRORS = { 1213: "deadlock", 1062: "duplicate", 3572: "nowait" };
const EXTENTS = [
  ["INSERT_INTENTION", "insert-intention"],
  ["REC_NOT_GAP", "record"],
  ["GAP", "gap"],
  ["", "next-key"],
];
const LOCKS = `SELECT engine_transaction_id, thread_id, lock_type, object_name, index_name, lock_mode, lock_status,
  lock_data FROM performance_schema.data_locks`;
const WAITS = `SELECT requesting_engine_transaction_id, blocking_engine_transaction_id
  FROM performance_schema.data_lock_waits ORDER BY 1, 2`;
/** The driver gives decimals as strings. */
const numbers = (rows) => rows.map((row) => row.map((value) => value && Number(value)));
const asSet = (locks) => [...new Set(locks.map((parts) => parts.join(" ")))].sort();

/** The model's locks in the recorder's form. `data_locks` omits implicit locks. */
export const explicitLocks = (locks) =>
  asSet(
    locks
      .filter(({ status }) => status !== "implicit")
      .map(({ connection, table, index, mode, extent, status, key }) => {
        const record = key?.map((value) => value ?? "NULL").join(", ") ?? "supremum pseudo-record";
        return [connection, table, index, mode, extent, status, record];
      }),
  );

/** Makes the server use the index that the model has assumed. A one-table DELETE takes no FORCE INDEX. */
export function hinted(sql, { index }) {
  const [target, table] = /(?:FROM|^UPDATE) (\w+)/.exec(sql);
  if (index && !sql.startsWith("DELETE")) return sql.replace(target, `${target} FORCE INDEX (\`${index}\`)`);
  return sql.replace(" ", ` /*+ ${index ? `INDEX(${table} \`${index}\`)` : `NO_INDEX(${table})`} */ `);
}

/** A free server keeps its own statistics, and purges when it likes. */
export async function openMysql(context, { isFree = false } = {}) {
  const { connect } = await startMysql(context, isFree ? [] : ["--innodb-stats-auto-recalc=OFF"]);
  const [observer, oldReader, ...sessions] = await Promise.all(Array.from({ length: 6 }, () => connect()));
  const query = async (client, sql) => (await client.query({ sql, rowsAsArray: true }))[0];
  const threads = [];
  for (const session of sessions) threads.push((await query(session, "SELECT ps_current_thread_id()"))[0][0]);
  // A record lock may name the thread that has made it explicit. A table lock always names its owner.
  const ownersIn = (locks) =>
    new Map(locks.filter(([, , type]) => type === "TABLE").map(([id, thread]) => [id, threads.indexOf(thread)]));
  return {
    rows: async (sql) => numbers(await query(observer, sql)),
    async reset({ level, setup, tables, isSkewed }) {
      for (const session of sessions) await session.query(`SET SESSION TRANSACTION ISOLATION LEVEL ${level}`);
      for (const sql of ["DROP TABLE IF EXISTS t, s", ...setup]) await observer.query(sql);
      if (isSkewed) await observer.query(`ANALYZE TABLE ${tables}`);
      if (isFree) return;
      // Even with FORCE INDEX, MySQL would scan the whole index of a table that it knows to be tiny.
      await observer.query("UPDATE mysql.innodb_table_stats SET n_rows = 10000, clustered_index_size = 100");
      await observer.query("UPDATE mysql.innodb_index_stats SET stat_value = 10000 WHERE stat_name LIKE 'n_diff%'");
      await observer.query(`FLUSH TABLES ${tables}`);
      // An old snapshot holds purge back.
      await oldReader.query("START TRANSACTION WITH CONSISTENT SNAPSHOT");
    },
    async send(connection, sql) {
      try {
        const result = await query(sessions[connection], sql);
        if (Array.isArray(result)) return { rows: numbers(result) };
        return /^(INSERT|UPDATE|DELETE)/.test(sql) ? { affected: result.affectedRows } : {};
      } catch (error) {
        return { error: ERRORS[error.errno] ?? error.message };
      }
    },
    async waits() {
      const owners = ownersIn(await query(observer, LOCKS));
      return (await query(observer, WAITS)).map((pair) => pair.map((id) => owners.get(id)));
    },
    async locks() {
      if (isFree) return undefined;
      const all = await query(observer, LOCKS);
      const owners = ownersIn(all);
      const described = ([id, , , table, index, flags, status, record]) => {
        const [, extent] = EXTENTS.find(([flag]) => flags.includes(flag));
        const mode = flags.startsWith("S") ? "shared" : "exclusive";
        return [`T${owners.get(id) + 1}`, table, index, mode, extent, status.toLowerCase(), record];
      };
      return asSet(all.filter(([id, , type]) => type === "RECORD" && owners.get(id) >= 0).map(described));
    },
  };
}
