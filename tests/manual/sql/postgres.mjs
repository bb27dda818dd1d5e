// PostgreSQL for the recorder.
import { startPostgres } from "../servers/postgres.mjs";

const ERRORS = {
  "40P01": "deadlock",
  40001: "serialization",
  23505: "duplicate",
  "55P03": "nowait",
  "25P02": "aborted",
};
/** The model's usual plan has an index wherever the condition has one. */
const PLANS = { enable_seqscan: "off", enable_bitmapscan: "off", enable_indexonlyscan: "off" };
/** The driver gives 64-bit integers as strings. */
const numbers = (rows) => rows.map((row) => row.map((value) => value && Number(value)));

/** A free server chooses its own plans. */
export async function openPostgres(context, { isFree = false } = {}) {
  const settings = { ...(isFree ? {} : PLANS), jit: "off", deadlock_timeout: "2ms" };
  const { client: observer, connect } = await startPostgres(context, settings);
  const sessions = [await connect(), await connect(), await connect(), await connect()];
  const ids = sessions.map((session) => session.processID);
  const rows = async (text) => numbers((await observer.query({ text, rowMode: "array" })).rows);
  return {
    rows,
    async reset({ level, setup, tables, isSkewed }) {
      for (const session of sessions) await session.query(`SET default_transaction_isolation = '${level}'`);
      await observer.query("DROP TABLE IF EXISTS t, s");
      for (const sql of setup) await observer.query(sql);
      if (isSkewed) await observer.query(`ANALYZE ${tables}`);
    },
    async send(connection, text) {
      try {
        const result = await sessions[connection].query({ text, rowMode: "array" });
        if (text === "COMMIT" && result.command === "ROLLBACK") return { error: "aborted" };
        if (result.fields.length > 0) return { rows: numbers(result.rows) };
        return result.rowCount === null ? {} : { affected: result.rowCount };
      } catch (error) {
        return { error: ERRORS[error.code] ?? { 21000: "cardinality" }[error.code] ?? error.message };
      }
    },
    async waits() {
      const pairs = await rows(`SELECT id, unnest(pg_blocking_pids(id)) FROM unnest(ARRAY[${ids}]) AS id`);
      return pairs.map((pair) => pair.map((id) => ids.indexOf(id)));
    },
  };
}
