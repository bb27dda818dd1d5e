// Seeded random scripts. Few distinct keys make the connections meet often.

const LEVELS = ["read committed", "repeatable read", "serializable"];
const KEYS = [5, 10, 12, 15, 20, 25, 30, 35, 40, 45];

/** Mulberry32, whose early values differ even for neighbouring seeds. */
function randomBelow(seed) {
  return (bound) => {
    seed = (seed + 0x6d2b79f5) | 0;
    let mixed = Math.imul(seed ^ (seed >>> 15), seed | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) % bound;
  };
}

class Generator {
  constructor(seed, isMysql, { isSkewed = false, hasRivalIndexes = false }) {
    Object.assign(this, { isSkewed, hasRivalIndexes });
    this.below = randomBelow(seed);
    this.isMysql = isMysql;
    this.tables = this.oneIn(5) ? ["t", "s"] : ["t"];
    this.hasPair = this.oneIn(3);
    this.hasUnique = this.oneIn(2);
    this.generatesIds = this.oneIn(4);
  }

  oneIn = (count) => this.below(count) === 0;
  pick = (...options) => options[this.below(options.length)];
  call = (...options) => this.pick(...options)();
  key = () => (this.oneIn(2) ? this.pick(10, 20, 30) : this.pick(...KEYS));
  keyOrNull = () => (this.oneIn(10) ? "NULL" : this.key());

  setup(table) {
    const generated = this.isMysql ? "INT AUTO_INCREMENT" : "SERIAL";
    const rows = [10, 20, 30, 40].slice(0, 2 + this.below(3));
    const values = rows.map((id) => `(${id}, ${this.key()}, ${this.below(3)}, ${50 - id}, ${this.below(3)})`);
    // Most of the further rows have the same `a`, so that its index is of little use for that value.
    const common = this.isSkewed && this.pick(10, 20, 30);
    for (let id = this.isSkewed ? 110 + this.below(30) : 0; id > 100; id--)
      values.push(`(${id}, ${this.oneIn(6) ? this.key() : common}, ${this.below(3)}, ${id}, ${this.below(3)})`);
    return [
      `CREATE TABLE ${table} (id ${this.generatesIds ? generated : "INT"} PRIMARY KEY, a INT, b INT, u INT, v INT)`,
      `CREATE INDEX ${table}_a ON ${table} (${this.hasPair ? "a, b" : "a"})`,
      ...(this.hasUnique ? [`CREATE UNIQUE INDEX ${table}_u ON ${table} (u)`] : []),
      `INSERT INTO ${table} VALUES ${values.join(", ")}`,
    ];
  }

  /** A condition, and the column by which its index is sorted. */
  condition() {
    const column = this.pick("id", "id", "a", "a", "u");
    const [low, high] = [this.key(), this.key()].sort((one, other) => one - other);
    const onColumn = this.call(
      () => `${column} = ${this.key()}`,
      () => `${column} = ${this.key()}`,
      () => `${column} = ${this.key()}${column === "a" ? ` AND b ${this.pick("=", ">", "<=")} ${this.below(3)}` : ""}`,
      () => `${column} ${this.pick("<", "<=", ">", ">=")} ${this.key()}`,
      () => `${column} ${this.pick(">", ">=")} ${low} AND ${column} ${this.pick("<", "<=")} ${high + 5}`,
      () => `${column} IN (${low}, ${high})`,
    );
    const onValue = `v ${this.pick("=", ">", "<>")} ${this.below(3)}`;
    if (this.oneIn(10)) return [onValue, "id"];
    if (this.hasRivalIndexes && this.oneIn(4)) {
      const other = this.pick(...["id", "a", "u"].filter((it) => it !== column));
      return [`${onColumn} AND ${other} ${this.pick("=", "=", ">=", "<")} ${this.key()}`, column];
    }
    return [this.oneIn(5) ? `${onColumn} AND ${onValue}` : onColumn, column];
  }

  /** Only a total order makes the result of LIMIT definite. */
  order(column) {
    const direction = this.pick("", "", " DESC");
    const columns = this.oneIn(4) ? ["v", "id"] : [...new Set([column, "id"])];
    return ` ORDER BY ${columns.map((it) => it + direction).join(", ")}${this.pick("", " LIMIT 1", " LIMIT 2")}`;
  }

  select(table) {
    const [condition, column] = this.condition();
    const lock = this.pick("", "", " FOR UPDATE", " FOR UPDATE", " FOR SHARE");
    if (this.oneIn(6) && (this.isMysql || !lock))
      return `SELECT ${this.pick("COUNT(*)", "SUM(v)", "MAX(v)")} FROM ${table} WHERE ${condition}${lock}`;
    const contention = lock && this.oneIn(5) ? this.pick(" NOWAIT", " SKIP LOCKED") : "";
    const order = this.oneIn(5) ? this.order(column) : "";
    return `SELECT ${this.pick("*", "*", "id", "id, v")} FROM ${table} WHERE ${condition}${order}${lock}${contention}`;
  }

  where() {
    const [condition, column] = this.condition();
    return `WHERE ${condition}${this.isMysql && this.oneIn(8) ? this.order(column) : ""}`;
  }

  update(table) {
    const keyChange = () =>
      this.pick(`a = ${this.keyOrNull()}`, "a = a + 5", `u = ${this.key()}`, `id = ${this.key()}`);
    const change = this.oneIn(3) ? keyChange() : this.pick("v = v + 1", "v = v + 1", `v = ${this.below(3)}`);
    return `UPDATE ${table} SET ${change} ${this.where()}`;
  }

  insert(table) {
    const hasId = !this.generatesIds || this.oneIn(3);
    const others = () => [this.keyOrNull(), this.below(3), this.keyOrNull(), this.below(3)];
    const row = () => `(${[...(hasId ? [this.pick(...KEYS)] : []), ...others()].join(", ")})`;
    const rest = `INTO ${table} (${hasId ? "id, " : ""}a, b, u, v) VALUES ${row()}${this.oneIn(6) ? `, ${row()}` : ""}`;
    if (!this.oneIn(3)) return `INSERT ${rest}`;
    if (this.isMysql) return this.pick(`INSERT IGNORE ${rest}`, `INSERT ${rest} ON DUPLICATE KEY UPDATE v = v + 1`);
    const update = `(${this.hasUnique ? this.pick("id", "u") : "id"}) DO UPDATE SET v = ${table}.v + 1`;
    return `INSERT ${rest} ON CONFLICT ${this.pick("DO NOTHING", update)}`;
  }

  statement() {
    const table = this.pick(...this.tables);
    const verb = this.pick("select", "select", "select", "update", "update", "insert", "insert", "delete");
    return verb === "delete" ? `DELETE FROM ${table} ${this.where()}` : this[verb](table);
  }

  connection() {
    const level = this.pick(...LEVELS, "read uncommitted").toUpperCase();
    const setting = this.isMysql ? "SET SESSION TRANSACTION" : "SET SESSION CHARACTERISTICS AS TRANSACTION";
    const body = Array.from({ length: 2 + this.below(3) }, () => this.statement());
    return [
      ...(this.oneIn(8) ? [`${setting} ISOLATION LEVEL ${level}`] : []),
      ...(this.oneIn(8) ? body : ["BEGIN", ...body, this.oneIn(5) ? "ROLLBACK" : "COMMIT"]),
      ...(this.oneIn(6) ? [this.statement()] : []),
    ];
  }
}

/** A level, the statements of the setup, and the interleaved `statements`, each with `connection` and `sql`. */
export function randomSchedule(seed, database, options = {}) {
  const generator = new Generator(seed, database === "mysql", options);
  const setup = generator.tables.flatMap((table) => generator.setup(table));
  const scripts = Array.from({ length: generator.pick(2, 2, 2, 3, 3, 4) }, () => generator.connection());
  const statements = [];
  while (scripts.some((script) => script.length > 0)) {
    // Weighted by the remaining statements, so that the transactions overlap.
    const connection = generator.pick(...scripts.flatMap((script, index) => script.map(() => index)));
    statements.push({ connection, sql: scripts[connection].shift() });
  }
  return { level: LEVELS[seed % LEVELS.length], tables: generator.tables, setup, statements, ...options };
}

/** The schedule as a user would paste it. */
export const textOf = ({ setup, statements }) =>
  [...setup, ...statements.map(({ connection, sql }) => `T${connection + 1}: ${sql}`)].map((it) => `${it};\n`).join("");
