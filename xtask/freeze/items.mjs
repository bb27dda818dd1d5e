// The public items of the workspace's libraries, read from rustdoc's JSON, with every path that reaches them.

/** The version of rustdoc's JSON that the pinned toolchain writes. The format is not stable. */
const FORMAT_VERSION = 57;

/**
 * @typedef {any} Json A value of rustdoc's JSON; the crate `rustdoc-types` describes them.
 * @typedef {{name: string, index: Json, paths: Json, root: number}} Crate
 * @typedef {{crate: Crate, item: Json}} Definition
 */

/** The only key of a tagged value, and what it holds. @returns {[string, Json]} */
export const tagged = (/** @type {Json} */ value) =>
  typeof value === "string" ? [value, null] : Object.entries(value)[0];

export class Items {
  /** Every public path, as its segments. @type {string[][]} */
  paths = [];
  /** For each path, the crate of its module and its item. @type {{path: string[], owner: Crate, member?: Definition}[]} */
  exports = [];
  /** The preferred public path of each item that has one. @type {Map<Json, {crate: Crate, path: string[]}>} */
  homes = new Map();
  /** Ids differ between crates, so items are matched by kind and path of definition. @type {Map<string, Definition>} */
  #definitions = new Map();

  /** @param {Map<string, Json>} documents rustdoc's output by the name of the library */
  constructor(documents) {
    this.crates = [...documents].map(([name, document]) => {
      if (document.format_version !== FORMAT_VERSION) {
        throw new Error(`${name}: rustdoc wrote format ${document.format_version}, expected ${FORMAT_VERSION}`);
      }
      return /** @type {Crate} */ ({ name, ...document });
    });
    for (const crate of this.crates) {
      for (const [id, summary] of Object.entries(crate.paths)) {
        const item = crate.index[id];
        if (item?.crate_id === 0) this.#definitions.set(key(summary), { crate, item });
      }
    }
    for (const crate of this.crates) this.#visit({ crate, item: crate.index[crate.root] }, [crate.name]);
  }

  /** The item that an id of `crate` stands for, unless it is outside the workspace. @returns {Definition | undefined} */
  definition(/** @type {Crate} */ crate, /** @type {number} */ id) {
    const item = crate.index[id];
    if (item?.crate_id === 0) return { crate, item };
    return crate.paths[id] && this.#definitions.get(key(crate.paths[id]));
  }

  /** The public names of a module, with globs expanded. @returns {[string, Definition | undefined][]} */
  #members(/** @type {Definition} */ { crate, item }) {
    const members = item.inner.module.items.map((/** @type {number} */ id) => crate.index[id]);
    return members
      .filter((/** @type {Json} */ member) => member.visibility === "public")
      .flatMap((/** @type {Json} */ member) => {
        const use = member.inner.use;
        if (!use) return [[member.name, { crate, item: member }]];
        const target = this.definition(crate, use.id);
        // Beside a re-exported function, rustdoc also lists a private module of the same name.
        const isPrivateModule = target?.item.inner.module && target.item.visibility !== "public";
        if (!use.is_glob) return isPrivateModule ? [] : [[use.name, target]];
        if (!target?.item.inner.module) throw new Error(`${crate.name}: cannot expand ${use.source}::*`);
        return this.#members(target);
      });
  }

  #visit(/** @type {Definition} */ module, /** @type {string[]} */ at) {
    for (const [name, member] of this.#members(module)) {
      const path = [...at, name];
      this.paths.push(path);
      this.exports.push({ path, owner: module.crate, member });
      if (!member) continue;
      const { crate, item } = member;
      if (item.inner.module) {
        this.#visit(member, path);
        continue;
      }
      // The path that shares most with the definition's is the one that a reader knows.
      const defined = crate.paths[item.id]?.path ?? [crate.name];
      const shared = (/** @type {string[]} */ other) => [...other, ""].findIndex((part, i) => part !== defined[i]);
      const known = this.homes.get(item);
      if (!known || shared(path) > shared(known.path)) this.homes.set(item, { crate, path });
    }
  }
}

const key = (/** @type {Json} */ summary) => `${summary.kind} ${summary.path.join("::")}`;
