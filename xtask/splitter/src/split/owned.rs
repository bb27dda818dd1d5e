//! Assigns functions and static values to modules.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

use anyhow::{Context, Result, bail, ensure};

use super::Part;
use super::linked::{Linked, Thing};

/// The name of the value through which the core reaches protocols.
const REGISTRY: &str = "protocols::ENTRIES";
/// The names of the imports with which functions describe themselves to wasm-bindgen, which runs them.
const DESCRIBES: &str = "__wbindgen_describe";

/// The contents of a module.
#[derive(Default)]
pub struct Own {
    pub functions: BTreeSet<u32>,
    /// The range of each value.
    pub values: BTreeMap<u32, u32>,
}

/// For each reachable function or value: the modules that reach it (`None` for the core), each with the
/// function or value through which it does.
pub type Reached<'p> = BTreeMap<Thing, BTreeMap<Option<&'p str>, Thing>>;

/// The protocol registry, which is the core's only route to the protocols' code.
pub struct Registry<'a> {
    /// The addresses of the registry and of the vtables that it names. The functions that they point to
    /// belong to the protocols.
    doors: BTreeSet<u32>,
    /// The functions that the registry and its vtables point to, by protocol.
    pub protocols: BTreeMap<&'a str, Vec<u32>>,
}

impl<'a> Registry<'a> {
    /// Reads the registry: entries of one size, each with a name, a function and a table of methods.
    ///
    /// # Errors
    /// There is none, or its entries are made otherwise.
    pub fn read(linked: &Linked<'a>) -> Result<Self> {
        let mut named = linked.values.keys().copied();
        let start = named.find(|start| linked.name(Thing::Value(*start)).ends_with(REGISTRY));
        let start = start.with_context(|| format!("the module has no value {REGISTRY}"))?;
        let is_function = |(_, thing): &(u32, Thing)| matches!(thing, Thing::Function(_));
        let count = linked.pointers(start).filter(is_function).count() as u32;
        let size = linked.values[&start].end - start;
        ensure!(count > 0 && size.is_multiple_of(count), "{REGISTRY} has {count} of {size} bytes");
        let mut registry = Registry { doors: BTreeSet::from([start]), protocols: BTreeMap::new() };
        for entry in (start..start + size).step_by((size / count) as usize) {
            let (mut ids, mut functions) = (Vec::new(), Vec::new());
            let is_here = |at: &u32| (entry..entry + size / count).contains(at);
            for (at, thing) in linked.pointers(start).filter(|(at, _)| is_here(at)) {
                match thing {
                    Thing::Function(function) => functions.push(function),
                    Thing::Value(value) if linked.pointers(value).any(|to| is_function(&to)) => {
                        registry.doors.insert(value);
                        functions.extend(linked.functions_in(value));
                    }
                    // A string is stored as an address followed by a length.
                    Thing::Value(_) => ids.push((linked.word_at(at), linked.word_at(at + 4))),
                }
            }
            let [(Some(address), Some(length))] = ids[..] else {
                bail!("an entry of {REGISTRY} names {} values, expected an id alone", ids.len());
            };
            let id = linked.bytes_at(address, length).context("an id lies nowhere")?;
            registry.protocols.insert(str::from_utf8(id)?, functions);
        }
        Ok(registry)
    }
}

impl<'a> Linked<'a> {
    /// The functions that the static value at this address points to.
    fn functions_in(&self, start: u32) -> impl Iterator<Item = u32> {
        self.pointers(start).filter_map(|(_, thing)| match thing {
            Thing::Function(function) => Some(function),
            Thing::Value(_) => None,
        })
    }

    /// True if wasm-bindgen replaces the calls of this function with its own code.
    pub fn is_bound(&self, function: u32) -> bool {
        self.uses(function).is_none_or(|uses| {
            let names = uses.calls.iter().filter_map(|called| self.imports.get(*called as usize));
            names.into_iter().any(|name| name.starts_with(DESCRIBES))
        })
    }

    /// The function exported under this name, ignoring the hexadecimal suffix that wasm-bindgen's macros
    /// append.
    pub fn exported(&self, name: &str) -> Result<u32> {
        let is_it = |(exported, _): &(&&str, &u32)| {
            let rest = exported.strip_prefix(name);
            rest.is_some_and(|rest| rest.is_empty() || is_number_of_a_crate(rest))
        };
        let mut found = self.exports.iter().filter(is_it);
        match (found.next(), found.next()) {
            (Some((_, function)), None) => Ok(*function),
            (None, _) => bail!("the module exports no {name}"),
            _ => bail!("the module exports {name} twice"),
        }
    }

    /// For each part and protocol, the functions and values that it reaches and the core does not. What
    /// several of them reach is copied into each of their modules. Only constant values leave the core, so
    /// the order of loading does not matter.
    pub fn owned<'p>(&self, reached: &Reached<'p>) -> BTreeMap<&'p str, Own> {
        let mut owned: BTreeMap<&str, Own> = BTreeMap::new();
        for (thing, by) in reached.iter().filter(|(thing, _)| self.may_go(**thing)) {
            if by.contains_key(&None) {
                continue;
            }
            for id in by.keys().flatten() {
                let own = owned.entry(id).or_default();
                match thing {
                    Thing::Function(function) => {
                        own.functions.insert(*function);
                    }
                    Thing::Value(start) => {
                        own.values.insert(*start, self.values[start].end);
                    }
                }
            }
        }
        owned
    }

    /// True if a function or value may be moved out of the core.
    pub fn may_go(&self, thing: Thing) -> bool {
        match thing {
            Thing::Function(function) => !self.is_bound(function),
            Thing::Value(start) => self.values[&start].is_constant,
        }
    }

    /// Computes which modules reach each function and value.
    ///
    /// # Errors
    /// A part has an export that the module lacks.
    pub fn reached<'p>(&self, registry: &Registry<'p>, parts: &'p [Part]) -> Result<Reached<'p>> {
        let mut roots: BTreeMap<Option<&str>, Vec<u32>> = BTreeMap::new();
        let mut late = BTreeSet::new();
        for part in parts {
            let own: Result<Vec<u32>> =
                part.exports.iter().map(|name| self.exported(name)).collect();
            let own = own?;
            late.extend(own.iter().copied());
            roots.insert(Some(part.id), own);
        }
        roots.extend(registry.protocols.iter().map(|(id, own)| (Some(*id), own.clone())));
        let early = self.exports.values().copied().filter(|function| !late.contains(function));
        let bound = (0..self.signatures.len() as u32).filter(|function| self.is_bound(*function));
        roots.insert(None, early.chain(bound).chain(self.start).collect());
        let mut reached = Reached::new();
        for (module, roots) in &roots {
            for (thing, through) in self.reached_from(roots, &registry.doors) {
                reached.entry(thing).or_default().insert(*module, through);
            }
        }
        Ok(reached)
    }

    /// Everything reachable from `roots` without following the function pointers in the values `doors`. Each
    /// item is mapped to the item from which it was first reached, and each root to itself.
    fn reached_from(&self, roots: &[u32], doors: &BTreeSet<u32>) -> BTreeMap<Thing, Thing> {
        let mut reached: BTreeMap<Thing, Thing> =
            roots.iter().map(|root| (Thing::Function(*root), Thing::Function(*root))).collect();
        let mut waiting: VecDeque<Thing> = reached.keys().copied().collect();
        let mut open = Vec::new();
        while let Some(thing) = waiting.pop_front() {
            match thing {
                Thing::Function(function) => {
                    let Some(uses) = self.uses(function) else { continue };
                    open.extend(uses.calls.iter().copied().map(Thing::Function));
                    open.extend(uses.named.iter().copied());
                }
                Thing::Value(start) => {
                    let is_shut = doors.contains(&start);
                    let behind = |to: &Thing| is_shut && matches!(to, Thing::Function(_));
                    let pointers = self.pointers(start).map(|(_, to)| to);
                    open.extend(pointers.filter(|to| !behind(to)));
                }
            }
            for found in open.drain(..) {
                if let Entry::Vacant(place) = reached.entry(found) {
                    place.insert(thing);
                    waiting.push_back(found);
                }
            }
        }
        reached
    }
}

/// True for the suffix of an export's name that wasm-bindgen later removes: an underscore and 16 hexadecimal
/// digits.
fn is_number_of_a_crate(rest: &str) -> bool {
    let digits = rest.strip_prefix('_').unwrap_or_default();
    digits.len() == 16 && digits.bytes().all(|byte| byte.is_ascii_hexdigit())
}
