// For each kind of public item, Rust that stops compiling if the item changes in a way that breaks a program.

import { tagged } from "./items.mjs";
import { UNNAMED, angled } from "./syntax.mjs";

/** @import { Json } from "./items.mjs" */
/** @import { Syntax } from "./syntax.mjs" */
/** @typedef {{declared: string[], predicates: string[]}} Generics */

/** Traits that stable Rust cannot name in a bound, or that mean nothing there. */
const UNCHECKED_TRAITS = new Set(["Drop", "Freeze", "StructuralPartialEq", "TrivialClone", "UnsafeUnpin"]);
const KEYWORDS = new Set(["do", "fn", "for", "gen", "in", "loop", "match", "move", "ref", "type", "use", "where"]);

const identifier = (/** @type {string} */ name) => (KEYWORDS.has(name) ? `r#${name}` : name);
const where = (/** @type {string[]} */ predicates) => (predicates.length ? ` where ${predicates.join(", ")}` : "");
const isNonExhaustive = (/** @type {Json} */ item) => item.attrs.includes("non_exhaustive");
const itemsOf = (/** @type {Syntax} */ syntax, /** @type {number[]} */ ids) => ids.map((id) => syntax.crate.index[id]);

/** A function up to its body. */
function head(/** @type {string} */ name, /** @type {Generics} */ generics, inputs = "", output = "") {
  return `fn ${name}${angled(generics.declared)}(${inputs})${output && ` -> ${output}`}${where(generics.predicates)}`;
}

/** Calls a function with arguments of the released types, and returns its result as the released type. */
function call(
  /** @type {Syntax} */ syntax,
  /** @type {Json} */ item,
  /** @type {string} */ name,
  /** @type {string} */ path,
  /** @type {Json[]} */ outer = [],
) {
  const { sig, generics: own, header } = item.inner.function;
  const generics = syntax.generics(...outer, own);
  /** @type {string[]} */
  const inputs = sig.inputs.map((/** @type {Json} */ [, type]) => syntax.type(type));
  if (inputs.join().includes(UNNAMED)) return `${head(name, generics)} { let _ = ${path}; }`;
  let output = sig.output ? syntax.type(sig.output) : "";
  // A method's result borrows from `self`; in a free function that lifetime needs a name.
  const [first, receiver] = sig.inputs[0] ?? [];
  if (first === "self" && receiver.borrowed_ref && sig.output) {
    const lifetime = receiver.borrowed_ref.lifetime ?? "'this";
    const borrowed = syntax.with({ elided: lifetime }).type(sig.output);
    if (borrowed !== output && lifetime === "'this") {
      generics.declared.unshift(lifetime);
      inputs[0] = inputs[0].replace("&", `&${lifetime} `);
    }
    output = borrowed;
  }
  const types = syntax.generics(own).names.filter((param) => !param.startsWith("'"));
  const called = `${path}${types.length ? `::${angled(types)}` : ""}(${inputs.map((_, i) => `a${i}`).join(", ")})`;
  const parameters = inputs.map((type, i) => `a${i}: ${type}`).join(", ");
  const prefix = header.is_const ? "const " : "";
  if (!output.includes(UNNAMED)) return `${prefix}${head(name, generics, parameters, output)} { ${called} }`;
  return `${prefix}${head(name, generics, parameters)} { let _${output.includes("impl ") ? "" : `: ${output}`} = ${called}; }`;
}

/** Checks the type behind a reference. Of a type without a public path, the fields are what a program can use. @returns {string} */
function typed(/** @type {Syntax} */ syntax, /** @type {Json} */ type, /** @type {string} */ reference) {
  const check = `has_type::<${syntax.type(type)}>(${reference});`;
  if (!check.includes(UNNAMED) || !type.resolved_path) return check;
  const { id, args } = type.resolved_path;
  const wrapper = syntax.crate.paths[id].path.at(-1);
  if (wrapper === "Added") return `${check} ${typed(syntax, args.angle_bracketed.args[0].type, `&${reference}.0`)}`;
  if (["Option", "Vec"].includes(wrapper)) {
    return `${check} for part in ${reference} { ${typed(syntax, args.angle_bracketed.args[0].type, "part")} }`;
  }
  const fields = itemsOf(syntax, syntax.crate.index[id]?.inner.struct?.kind.plain?.fields ?? []);
  const visible = fields.filter((field) => field.visibility === "public");
  return [
    check,
    ...visible.map((field) => typed(syntax, field.inner.struct_field, `&(${reference}).${field.name}`)),
  ].join(" ");
}

/** The pattern of a struct or variant, with `..` only if programs need it too, and the checks of its fields' types. */
function destructure(/** @type {Syntax} */ syntax, /** @type {Json} */ item, /** @type {string} */ path) {
  const [shape, inner] = tagged((item.inner.struct ?? item.inner.variant).kind);
  if (!inner) return { pattern: isNonExhaustive(item) ? `${path} { .. }` : path, body: "" };
  const all = itemsOf(syntax, shape === "tuple" ? inner : inner.fields);
  const fields = all.filter((field) => item.inner.variant || field.visibility === "public");
  const isOpen = fields.length === all.length && !isNonExhaustive(item);
  const bound = fields.map((field) => (shape === "tuple" ? `f${field.name}` : identifier(field.name)));
  const body = fields.map((field, i) => typed(syntax, field.inner.struct_field, bound[i])).join(" ");
  if (shape === "tuple" && isOpen) return { pattern: `${path}(${bound.join(", ")})`, body };
  const parts = shape === "tuple" ? fields.map((field, i) => `${field.name}: ${bound[i]}`) : bound;
  return { pattern: `${path} { ${[...parts, ...(isOpen ? [] : [".."])].join(", ")} }`, body };
}

function shape(/** @type {Syntax} */ outer, /** @type {Json} */ item, /** @type {string} */ path) {
  const own = (item.inner.struct ?? item.inner.enum).generics;
  const syntax = outer.with({ self: path + angled(outer.generics(own).names) });
  const start = head(`${item.name}_shape`, syntax.generics(own), `value: &${syntax.self}`);
  if (item.inner.struct) {
    const { pattern, body } = destructure(syntax, item, path);
    return [`${start} { let ${pattern} = value; ${body && `${body} `}}`];
  }
  const variants = itemsOf(syntax, item.inner.enum.variants);
  const arms = variants.map((variant) => {
    const { pattern, body } = destructure(syntax, variant, `${path}::${variant.name}`);
    return `    ${pattern} => {${body && ` ${body} `}}`;
  });
  const lines = [`${start} { match value {`, ...arms, ...(isNonExhaustive(item) ? ["    _ => {}"] : []), "} }"];
  if (isNonExhaustive(item) || variants.some((variant) => variant.inner.variant.kind !== "plain")) return lines;
  // Programs may cast such an enum to a number.
  let next = 0n;
  const numbers = variants.map(({ name, inner }) => {
    next = BigInt(inner.variant.discriminant?.value ?? next);
    return `${path}::${name} as i128 == ${next++}`;
  });
  return [...lines, `const _: () = assert!(${numbers.join(" && ")});`];
}

/** The public methods and constants of a type. */
function members(/** @type {Syntax} */ outer, /** @type {string} */ owner, /** @type {Json[]} */ impls) {
  return impls.flatMap((impl) => {
    // The lifetime of `impl Search<'_>` needs a name where a free function returns the type.
    const syntax = outer.with({ self: outer.with({ elided: "'owner" }).type(impl.for) });
    const lifetimes = syntax.self.includes("'owner") ? [{ name: "'owner", kind: { lifetime: { outlives: [] } } }] : [];
    const generics = { ...impl.generics, params: [...lifetimes, ...impl.generics.params] };
    const visible = itemsOf(syntax, impl.items).filter((member) => member.visibility === "public");
    return visible.map((member) => {
      const [name, path] = [`${owner}_${member.name}`, `<${syntax.self}>::${identifier(member.name)}`];
      if (member.inner.function) return call(syntax, member, name, path, [generics]);
      return `${head(name, syntax.generics(generics))} { ${typed(syntax, member.inner.assoc_const.type, `&${path}`)} }`;
    });
  });
}

/** Trait implementations, derived and automatic ones too: one function for all that have the same generics. */
function implementations(
  /** @type {Syntax} */ outer,
  /** @type {string} */ owner,
  /** @type {Json[]} */ impls,
  /** @type {Json} */ own = null,
) {
  /** @type {Map<string, {generics: Generics, type: string, bounds: string[]}>} */
  const groups = new Map();
  for (const impl of impls) {
    if (impl.is_negative || impl.blanket_impl) continue;
    if (UNCHECKED_TRAITS.has(outer.crate.paths[impl.trait.id].path.at(-1))) continue;
    const type = outer.with({ elided: "'static" }).type(impl.for);
    const syntax = outer.with({ self: type, elided: "'static" });
    const associated = itemsOf(syntax, impl.items)
      .filter((member) => member.inner.assoc_type)
      .map((member) => `${member.name} = ${syntax.type(member.inner.assoc_type.type)}`)
      .filter((constraint) => !constraint.includes(UNNAMED));
    const bound = syntax.path(impl.trait, associated);
    if ((type + bound).includes(UNNAMED)) continue;
    const generics = syntax.generics(impl.generics);
    // rustdoc leaves the type's own bounds out of automatic implementations.
    if (impl.is_synthetic) generics.declared = syntax.generics(own).declared;
    const key = head("", generics, type);
    if (!groups.has(key)) groups.set(key, { generics, type, bounds: [] });
    groups.get(key)?.bounds.push(bound);
  }
  return [...groups.values()].map(({ generics, type, bounds }, i) => {
    const start = head(`${owner}_traits${i || ""}`, generics, `value: ${type}`, `impl ${bounds.sort().join(" + ")}`);
    return `${start} { value }`;
  });
}

/**
 * Implements a trait twice: with the required items alone, so that a new one needs a default, and with all, so that
 * no signature changes. Associated types are parameters with the released bounds and no others.
 */
function trait(/** @type {Syntax} */ syntax, /** @type {Json} */ item, /** @type {string} */ path) {
  const { items, generics: own, bounds, is_dyn_compatible, implementations: impls } = item.inner.trait;
  const all = itemsOf(syntax, items);
  const types = all.filter((member) => member.inner.assoc_type);
  const generics = syntax.generics(own);
  const whole = path + angled(generics.names);
  const parameters = types.map(({ name }) => `Own${name}`);
  const declared = types.map(
    ({ inner }, i) => `${parameters[i]}: ${syntax.bounds(inner.assoc_type.bounds) || "Sized"}`,
  );
  const predicates = [...generics.predicates, ...(bounds.length ? [`Self: ${syntax.bounds(bounds)}`] : [])];
  const define = (/** @type {Json} */ { name, inner }) => {
    if (inner.assoc_type) return `type ${name} = Own${name};`;
    if (inner.assoc_const) return `const ${name}: ${syntax.type(inner.assoc_const.type)} = unreachable!();`;
    const { inputs, output } = inner.function.sig;
    const list = inputs.map(
      (/** @type {Json} */ [input, type]) => `${input === "self" ? input : "_"}: ${syntax.type(type)}`,
    );
    const start = head(
      name,
      syntax.generics(inner.function.generics),
      list.join(", "),
      output ? syntax.type(output) : "",
    );
    return start.includes(UNNAMED) ? `// ${name} has a type without a public path.` : `${start} { unreachable!() }`;
  };
  const implement = (/** @type {string} */ name, /** @type {Json[]} */ chosen) => {
    const header = `impl${angled([...generics.declared, ...declared, "OwnMarker"])} ${whole} for ${name}<(${[...parameters, "OwnMarker"].join(", ")},)>`;
    return [
      `struct ${name}<T>(T);`,
      `${header}${where(predicates)} {`,
      ...chosen.map((one) => `    ${define(one)}`),
      "}",
    ];
  };
  const required = all.filter(({ inner }) => !inner.function?.has_body && !inner.assoc_const?.value);
  const lines = implement(`${item.name}Required`, required);
  if (required.length < all.length) lines.push(...implement(`${item.name}Whole`, all));
  // What generic code may assume of an implementation.
  const user = { ...generics, declared: [...generics.declared, `Own: ${whole}`] };
  const implied = [
    ["Own", "supertraits", bounds],
    ...types.map(({ name, inner }) => [`Own::${name}`, name, inner.assoc_type.bounds]),
  ];
  for (const [type, name, promised] of implied.filter(([, , promised]) => promised.length)) {
    const output = `impl ${syntax.with({ self: "Own" }).bounds(promised)}`;
    lines.push(`${head(`${item.name}_${name}`, user, `value: ${type}`, output)} { value }`);
  }
  // An object would also have to name the associated types of the workspace's supertraits.
  const isSubtrait = bounds.some((/** @type {Json} */ bound) =>
    syntax.items.definition(syntax.crate, bound.trait_bound?.trait.id),
  );
  if (is_dyn_compatible && !isSubtrait) {
    const object = path + angled([...generics.names, ...types.map(({ name }) => `${name} = ()`)]);
    lines.push(`${head(`${item.name}_object`, generics, `_: &dyn ${object}`)} {}`);
  }
  // Implementations for the workspace's own types are checked with those types.
  const isForeign = (/** @type {Json} */ impl) => !syntax.items.definition(syntax.crate, impl.for.resolved_path?.id);
  const foreign = itemsOf(syntax, impls)
    .map(({ inner }) => inner.impl)
    .filter(isForeign);
  return [
    ...lines,
    ...implementations(
      syntax,
      item.name,
      foreign.filter((impl) => !impl.for.slice && impl.for.primitive !== "str"),
    ),
  ];
}

/** The lines that check one item, which the public `path` reaches. @returns {string[]} */
export function checks(/** @type {Syntax} */ syntax, /** @type {Json} */ item, /** @type {string[]} */ path) {
  const [kind, inner] = tagged(item.inner);
  if (kind === "macro") return [];
  const name = syntax.imports.name(path);
  switch (kind) {
    case "struct":
    case "enum": {
      const impls = itemsOf(syntax, inner.impls).map((impl) => impl.inner.impl);
      const [inherent, ofTraits] = [impls.filter((impl) => !impl.trait), impls.filter((impl) => impl.trait)];
      return [
        ...shape(syntax, item, name),
        ...implementations(syntax, item.name, ofTraits, inner.generics),
        ...members(syntax, item.name, inherent),
      ];
    }
    case "trait":
      return trait(syntax, item, name);
    case "function":
      return [call(syntax, item, `${item.name}_call`, name)];
    case "constant":
      return [`const fn ${item.name}_type() { ${typed(syntax, inner.type, `const { &${name} }`)} }`];
    case "static":
      return [`fn ${item.name}_type() { ${typed(syntax, inner.type, `&${name}`)} }`];
    case "type_alias": {
      const generics = syntax.generics(inner.generics);
      // An alias may use an associated type without declaring the bound that a function needs for it.
      const used = syntax.type(inner.type).matchAll(/<(\w+) as (\w+)>/g);
      generics.predicates.push(...new Set([...used].map(([, type, bound]) => `${type}: ${bound}`)));
      const start = head(`${item.name}_alias`, generics, `value: &${name}${angled(generics.names)}`);
      return [`${start} { ${typed(syntax, inner.type, "value")} }`];
    }
    default:
      throw new Error(`${path.join("::")}: cannot check an item of the kind ${kind}`);
  }
}
