// Prints the types, bounds and generics of rustdoc's JSON as Rust.

import { tagged } from "./items.mjs";

/** @import { Crate, Items, Json } from "./items.mjs" */

/** Stands for a type that no public path reaches. Inside a function the compiler infers it. */
export const UNNAMED = "/* unnamed */ _";

const PRELUDE = new Set(
  `AsRef Box Clone Copy Default DoubleEndedIterator Eq ExactSizeIterator Extend Fn FnMut FnOnce From FromIterator
   Into IntoIterator Iterator Option Ord PartialEq PartialOrd Send Sized String Sync TryFrom Unpin Vec`.split(/\s+/),
);

/** A public path of an item outside the workspace. rustdoc gives its definition's, often in a private module. */
function foreignPath(/** @type {string[]} */ path) {
  const [crate, module, inner] = path;
  const name = /** @type {string} */ (path.at(-1));
  if (["core", "alloc", "std"].includes(crate)) {
    if (PRELUDE.has(name) || module === "result") return [name];
    return ["atomic", "mpsc"].includes(inner) ? ["std", module, inner, name] : ["std", module, name];
  }
  if (crate === "serde_core") return ["serde", module, name];
  if (crate === "serde_json") return name === "RawValue" ? [crate, "value", name] : [crate, name];
  if (crate === "clap_builder") return ["clap", name];
  return [crate, name];
}

/** The imports of one generated module. Of two items with one name, the second is written with its path. */
export class Imports {
  /** @type {Map<string, string>} */
  #paths = new Map();

  name(/** @type {string[]} */ path) {
    const [name, whole] = [/** @type {string} */ (path.at(-1)), path.join("::")];
    if (path.length === 1 || PRELUDE.has(name) || name === "Result") return whole;
    if (!this.#paths.has(name)) this.#paths.set(name, whole);
    return this.#paths.get(name) === whole ? name : whole;
  }

  lines() {
    return useLines([...this.#paths.values()].map((path) => path.split("::")));
  }
}

/** One `use` for each module of these paths, sorted. */
export function useLines(/** @type {string[][]} */ paths) {
  const modules = new Map();
  for (const path of paths) {
    const module = path.slice(0, -1).join("::");
    modules.set(module, (modules.get(module) ?? new Set()).add(path.at(-1)));
  }
  return [...modules].map(([module, names]) => `use ${module}::{${[...names].sort().join(", ")}};`).sort();
}

export const angled = (/** @type {string[]} */ parts) => (parts.length ? `<${parts.join(", ")}>` : "");

export class Syntax {
  /** What is printed for `Self`. */
  self = "Self";
  /** What is printed for an elided lifetime. */
  elided = "'_";

  /** @param {Items} items @param {Crate} crate @param {Imports} imports */
  constructor(items, crate, imports) {
    this.items = items;
    this.crate = crate;
    this.imports = imports;
  }

  /** A copy with other values of `self` or `elided`. @returns {Syntax} */
  with(/** @type {{self?: string, elided?: string}} */ changes) {
    return Object.assign(new Syntax(this.items, this.crate, this.imports), this, changes);
  }

  /** A type or trait with its arguments; `more` are constraints to add. @returns {string} */
  path(/** @type {Json} */ { id, args }, /** @type {string[]} */ more = []) {
    const definition = this.items.definition(this.crate, id);
    const path = definition ? this.items.homes.get(definition.item)?.path : foreignPath(this.crate.paths[id].path);
    return path ? this.imports.name(path) + this.#arguments(args, more) : UNNAMED;
  }

  #lifetime(/** @type {string | null} */ name) {
    return !name || name === "'_" ? this.elided : name;
  }

  /** @returns {string} */
  #arguments(/** @type {Json} */ args, /** @type {string[]} */ more = []) {
    if (args?.parenthesized) return this.#call(args.parenthesized.inputs, args.parenthesized.output);
    const { args: given = [], constraints = [] } = args?.angle_bracketed ?? {};
    const printed = given.map((/** @type {Json} */ argument) =>
      argument.type ? this.type(argument.type) : (argument.const?.expr ?? this.#lifetime(argument.lifetime)),
    );
    const bound = constraints.map((/** @type {Json} */ { name, binding }) =>
      binding.equality
        ? `${name} = ${this.type(binding.equality.type)}`
        : `${name}: ${this.bounds(binding.constraint)}`,
    );
    return angled([...printed, ...bound, ...more]);
  }

  /** The signature of a closure or function pointer, which elides lifetimes by itself. @returns {string} */
  #call(/** @type {Json[]} */ inputs, /** @type {Json} */ output) {
    const inner = this.with({ elided: "'_" });
    return `(${inputs.map((input) => inner.type(input)).join(", ")})${output ? ` -> ${inner.type(output)}` : ""}`;
  }

  #binder(/** @type {Json[]} */ params) {
    return params.length ? `for${angled(params.map((param) => param.name))} ` : "";
  }

  /** @returns {string} */
  bounds(/** @type {Json[]} */ bounds) {
    const printed = bounds.map(({ trait_bound: bound, outlives, use }) => {
      if (use) return `use<${use.map((/** @type {Json} */ captured) => tagged(captured)[1]).join(", ")}>`;
      if (outlives) return this.#lifetime(outlives);
      return this.#binder(bound.generic_params) + (bound.modifier === "maybe" ? "?" : "") + this.path(bound.trait);
    });
    return printed.join(" + ");
  }

  /** @returns {string} */
  type(/** @type {Json} */ type) {
    const [kind, inner] = tagged(type);
    switch (kind) {
      case "resolved_path":
        return this.path(inner);
      case "primitive":
        return inner === "never" ? "!" : inner;
      case "generic":
        return inner === "Self" ? this.self : inner;
      case "tuple":
        return `(${inner.map((/** @type {Json} */ part) => this.type(part)).join(", ")}${inner.length === 1 ? "," : ""})`;
      case "slice":
        return `[${this.type(inner)}]`;
      case "array":
        return `[${this.type(inner.type)}; ${inner.len}]`;
      case "impl_trait":
        return `impl ${this.bounds(inner)}`;
      case "borrowed_ref": {
        const [lifetime, target] = [this.#lifetime(inner.lifetime), this.type(inner.type)];
        const isSum = (inner.type.dyn_trait || inner.type.impl_trait) && target.includes(" + ");
        return `&${lifetime === "'_" ? "" : `${lifetime} `}${inner.is_mutable ? "mut " : ""}${isSum ? `(${target})` : target}`;
      }
      case "raw_pointer":
        return `*${inner.is_mutable ? "mut" : "const"} ${this.type(inner.type)}`;
      case "dyn_trait": {
        const traits = inner.traits.map(
          (/** @type {Json} */ one) => this.#binder(one.generic_params) + this.path(one.trait),
        );
        return `dyn ${[...traits, ...(inner.lifetime ? [this.#lifetime(inner.lifetime)] : [])].join(" + ")}`;
      }
      case "function_pointer": {
        const inputs = inner.sig.inputs.map((/** @type {Json} */ [, input]) => input);
        return `${this.#binder(inner.generic_params)}fn${this.#call(inputs, inner.sig.output)}`;
      }
      case "qualified_path": {
        const owner = this.type(inner.self_type);
        return inner.trait?.path ? `<${owner} as ${this.path(inner.trait)}>::${inner.name}` : `${owner}::${inner.name}`;
      }
      default:
        throw new Error(`${this.crate.name}: cannot print a type of the kind ${kind}`);
    }
  }

  /** Generics as they are declared, as they are passed on, and the predicates of their `where`. */
  generics(/** @type {Json[]} */ ...all) {
    /** @type {Json[]} */
    const params = all.flatMap((generics) => generics.params).filter(({ kind }) => !kind.type?.is_synthetic);
    params.sort((one, other) => Number(!one.kind.lifetime) - Number(!other.kind.lifetime));
    const declared = params.map(({ name, kind }) => {
      if (kind.const) return `const ${name}: ${this.type(kind.const.type)}`;
      const bounds = kind.lifetime ? kind.lifetime.outlives.join(" + ") : this.bounds(kind.type.bounds);
      return bounds ? `${name}: ${bounds}` : name;
    });
    const predicates = all
      .flatMap((generics) => generics.where_predicates)
      .map(({ bound_predicate: bound, lifetime_predicate: lifetime }) =>
        bound
          ? `${this.#binder(bound.generic_params)}${this.type(bound.type)}: ${this.bounds(bound.bounds)}`
          : `${lifetime.lifetime}: ${lifetime.outlives.join(" + ")}`,
      );
    return { declared, names: params.map(({ name }) => /** @type {string} */ (name)), predicates };
  }
}
