//! Writes the core and the other WebAssembly modules that result from the split.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result};
use wasm_encoder::reencode::{Reencode, RoundtripReencoder};
use wasm_encoder::{
    CodeSection, ConstExpr, CustomSection, DataSection, ElementSection, Elements, EntityType,
    ExportKind, ExportSection, Function, FunctionSection, GlobalType, ImportSection, Instruction,
    MemoryType, Module, NameMap, NameSection, RawSection, RefType, StartSection, TableSection,
    TableType, ValType,
};
use wasmparser::{Parser, Payload};

use super::TABLE_NAME;
use super::linked::{Linked, Thing};
use super::owned::Own;
use super::{CORE, Part, TABLE};

/// The name of the exported function that throws the error for a part that is not loaded yet. It is called
/// with the part's index.
const MISSING: &str = "partMissing";
/// The length in bytes up to which a gap between two data segments is written out rather than skipped.
const GAP_BYTES: u32 = 12;
/// The name of the custom section that tells tools which WebAssembly features the code uses.
const FEATURES: &str = "target_features";
/// The section with what wasm-bindgen must know.
const BINDINGS: &str = "__wasm_bindgen_unstable";

/// An export whose code has moved into a lazily loaded part. The core calls it through the table.
pub struct Late {
    function: u32,
    /// The index of the function's slot in the table.
    place: u32,
    /// The index of the part in the list of parts.
    part: u32,
}

/// The exports that moved into parts. Of several parts with the same export each provides it, and the core
/// asks for the first.
pub fn late_exports(
    linked: &Linked<'_>,
    owned: &BTreeMap<&str, Own>,
    parts: &[Part],
) -> Result<Vec<Late>> {
    let mut late: Vec<Late> = Vec::new();
    for (part, Part { id, exports }) in (0..).zip(parts) {
        for name in *exports {
            let function = linked.exported(name)?;
            let is_new = late.iter().all(|known| known.function != function);
            if is_new && owned.get(id).is_some_and(|own| own.functions.contains(&function)) {
                let place = u32::try_from(linked.table_size)? + late.len() as u32;
                late.push(Late { function, place, part });
            }
        }
    }
    Ok(late)
}

/// Gives functions and globals other numbers.
struct Renumber {
    functions: BTreeMap<u32, u32>,
    globals: Option<BTreeMap<u32, u32>>,
}

type RenumberError = wasm_encoder::reencode::Error<std::io::Error>;

impl Reencode for Renumber {
    type Error = std::io::Error;

    fn function_index(&mut self, function: u32) -> Result<u32, RenumberError> {
        let renumbered = self.functions.get(&function).copied();
        renumbered.ok_or_else(|| {
            RenumberError::UserError(std::io::Error::other(format!(
                "function {function} is called from afar"
            )))
        })
    }

    fn global_index(&mut self, global: u32) -> Result<u32, RenumberError> {
        match &self.globals {
            None => Ok(global),
            Some(globals) => globals.get(&global).copied().ok_or_else(|| {
                RenumberError::UserError(std::io::Error::other(format!(
                    "global {global} is not imported"
                )))
            }),
        }
    }
}

/// The functions and globals of others that a module needs.
fn needs(linked: &Linked<'_>, own: &Own) -> (BTreeSet<u32>, BTreeSet<u32>) {
    let (mut functions, mut globals) = (BTreeSet::new(), BTreeSet::new());
    for uses in own.functions.iter().filter_map(|function| linked.uses(*function)) {
        functions.extend(uses.calls.difference(&own.functions).copied());
        globals.extend(uses.globals.iter().copied());
    }
    (functions, globals)
}

/// The core's functions that other modules need.
pub fn shared(linked: &Linked<'_>, owned: &BTreeMap<&str, Own>) -> BTreeSet<u32> {
    owned.values().flat_map(|own| needs(linked, own).0).collect()
}

/// The functions that the splitter adds to the core. They are numbered after the compiled ones.
struct Added {
    first: u32,
    functions: Vec<(u32, Function)>,
}

impl Added {
    /// Adds a function that forwards its parameters to the call in `target`.
    fn through(&mut self, linked: &Linked<'_>, signature: u32, target: &[Instruction<'_>]) -> u32 {
        let mut function = Function::new([]);
        for parameter in 0..linked.types[signature as usize].params().len() as u32 {
            function.instruction(&Instruction::LocalGet(parameter));
        }
        self.add(signature, function, target)
    }

    fn add(&mut self, signature: u32, mut function: Function, rest: &[Instruction<'_>]) -> u32 {
        for instruction in rest.iter().chain([&Instruction::End]) {
            function.instruction(instruction);
        }
        self.functions.push((signature, function));
        self.first + self.functions.len() as u32 - 1
    }
}

/// Writes the core module: without the functions and values that moved out, and with exports for what the
/// other modules need.
pub fn core(linked: &Linked<'_>, owned: &BTreeMap<&str, Own>, late: &[Late]) -> Result<Vec<u8>> {
    let gone: BTreeSet<u32> = owned.values().flat_map(|own| &own.functions).copied().collect();
    let kept = (0..linked.signatures.len() as u32).filter(|function| !gone.contains(function));
    let kept: Vec<u32> = kept.collect();
    let mut numbers: BTreeMap<u32, u32> = kept.iter().copied().zip(0..).collect();
    let mut added = Added { first: kept.len() as u32, functions: Vec::new() };

    // Each export that moved into a part becomes a call through its table slot, which initially holds a
    // function that throws.
    let mut places: BTreeMap<u32, u32> = (linked.table.iter())
        .filter_map(|(place, function)| Some((*place, *numbers.get(function)?)))
        .collect();
    let missing = numbers[&linked.exported(MISSING)?];
    for Late { function, place, part } in late {
        let type_index = linked.signatures[*function as usize];
        let target = [
            Instruction::I32Const(*place as i32),
            Instruction::CallIndirect { type_index, table_index: TABLE },
        ];
        numbers.insert(*function, added.through(linked, type_index, &target));
        let throws = [
            Instruction::I32Const(*part as i32),
            Instruction::Call(missing),
            Instruction::Unreachable,
        ];
        places.insert(*place, added.add(type_index, Function::new([]), &throws));
    }

    // The core's exports for the other modules. wasm-bindgen rewrites calls but not exports, so a function
    // that it replaces is exported through a wrapper that calls it.
    let mut exported: BTreeMap<String, (ExportKind, u32)> = BTreeMap::new();
    let shared = shared(linked, owned);
    for own in owned.values() {
        let (functions, globals) = needs(linked, own);
        for function in functions {
            exported.entry(function_name(&shared, function)).or_insert_with(|| {
                let mut number = numbers[&function];
                if linked.is_bound(function) {
                    let signature = linked.signatures[function as usize];
                    number = added.through(linked, signature, &[Instruction::Call(number)]);
                }
                (ExportKind::Func, number)
            });
        }
        let globals = globals.into_iter();
        exported.extend(globals.map(|global| (global_name(global), (ExportKind::Global, global))));
    }
    exported.insert(TABLE_NAME.to_owned(), (ExportKind::Table, TABLE));

    let mut renumber = Renumber { functions: numbers, globals: None };
    let mut out = Module::new();
    for payload in Parser::new(0).parse_all(linked.bytes) {
        let payload = payload?;
        match &payload {
            Payload::FunctionSection(_) => {
                let mut section = FunctionSection::new();
                for function in kept.iter().skip(linked.imports.len()) {
                    section.function(linked.signatures[*function as usize]);
                }
                for (signature, _) in &added.functions {
                    section.function(*signature);
                }
                out.section(&section);
            }
            Payload::TableSection(tables) => {
                let mut section = TableSection::new();
                for (index, table) in (0..).zip(tables.clone()) {
                    let mut table = renumber.table_type(table?.ty)?;
                    if index == TABLE {
                        table.minimum += late.len() as u64;
                        table.maximum = table.maximum.map(|maximum| maximum + late.len() as u64);
                    }
                    section.table(table);
                }
                out.section(&section);
            }
            Payload::ExportSection(exports) => {
                let mut section = ExportSection::new();
                renumber.parse_export_section(&mut section, exports.clone())?;
                for (name, (kind, number)) in &exported {
                    section.export(name, *kind, *number);
                }
                out.section(&section);
            }
            Payload::StartSection { func, .. } => {
                out.section(&StartSection { function_index: renumber.functions[func] });
            }
            Payload::ElementSection(_) => {
                out.section(&elements(&places));
            }
            // The count of data segments is dropped, because only instructions that copy segments at run time
            // need it, and there are none.
            Payload::DataCountSection { .. } => {}
            Payload::DataSection(_) => {
                let moved = owned.values().flat_map(|own| &own.values);
                let moved = moved.map(|(start, end)| (*start, *end)).collect();
                out.section(&data(&without(linked, &moved)));
            }
            Payload::CodeSectionStart { .. } => {
                let mut section = CodeSection::new();
                for body in kept.iter().filter_map(|function| linked.body(*function)) {
                    renumber.parse_function_body(&mut section, body.clone())?;
                }
                for (_, function) in &added.functions {
                    section.function(function);
                }
                out.section(&section);
            }
            Payload::CodeSectionEntry(_) => {}
            Payload::CustomSection(section) => {
                if [FEATURES, BINDINGS].contains(&section.name()) {
                    let (name, data) = (section.name().into(), section.data().into());
                    out.section(&CustomSection { name, data });
                }
            }
            other => {
                if let Some((id, range)) = other.as_section() {
                    out.section(&RawSection { id, data: &linked.bytes[range] });
                }
            }
        }
    }
    let mut names = function_names(linked, &kept);
    // wasm-bindgen exports some of these again, by the name of the function.
    for (name, function) in &linked.exports {
        names.insert(renumber.functions[function], (*name).to_owned());
    }
    out.section(&name_section(&names));
    Ok(out.finish())
}

/// A unique name for each function of a module. xtask/optimise.mjs sorts the functions by name.
fn function_names<'a>(
    linked: &Linked<'_>,
    functions: impl IntoIterator<Item = &'a u32>,
) -> BTreeMap<u32, String> {
    let names = functions.into_iter().map(|function| linked.name(Thing::Function(*function)));
    (0..).zip(names).map(|(index, name)| (index, format!("{name} {index}"))).collect()
}

fn name_section(names: &BTreeMap<u32, String>) -> NameSection {
    let mut functions = NameMap::new();
    names.iter().for_each(|(index, name)| functions.append(*index, name));
    let mut section = NameSection::new();
    section.functions(&functions);
    section
}

/// The data segments without the address ranges in `moved`.
fn without<'a>(linked: &Linked<'a>, moved: &BTreeMap<u32, u32>) -> Vec<(u32, &'a [u8])> {
    let mut kept = Vec::new();
    for (start, bytes) in linked.data() {
        let end = start + bytes.len() as u32;
        let piece =
            |from: u32, to: u32| (from, &bytes[(from - start) as usize..(to - start) as usize]);
        let mut from = start;
        for (gap, gap_end) in joined(linked, moved) {
            if gap_end <= from || gap >= end || gap_end - gap <= GAP_BYTES {
                continue;
            }
            if gap > from {
                kept.push(piece(from, gap));
            }
            from = gap_end.min(end);
        }
        if from < end {
            kept.push(piece(from, end));
        }
    }
    kept
}

/// The data in these address ranges, as segments.
fn within<'a>(linked: &Linked<'a>, own: &BTreeMap<u32, u32>) -> Vec<(u32, &'a [u8])> {
    let pieces = joined(linked, own).into_iter();
    pieces.filter_map(|(from, to)| Some((from, linked.bytes_at(from, to - from)?))).collect()
}

/// Merges address ranges that are separated only by padding.
fn joined(linked: &Linked<'_>, stretches: &BTreeMap<u32, u32>) -> Vec<(u32, u32)> {
    let next = |address: u32| linked.values.range(address..).next().map(|(start, _)| *start);
    let mut joined: Vec<(u32, u32)> = Vec::new();
    for (start, end) in stretches {
        match joined.last_mut() {
            Some((_, last)) if next(*last) >= Some(*start) => *last = *end,
            _ => joined.push((*start, *end)),
        }
    }
    joined
}

fn data(pieces: &[(u32, &[u8])]) -> DataSection {
    let mut section = DataSection::new();
    for (start, bytes) in pieces {
        section.active(0, &ConstExpr::i32_const(*start as i32), bytes.iter().copied());
    }
    section
}

/// The module of a protocol or a part.
pub fn part(
    linked: &Linked<'_>,
    own: &Own,
    late: &[Late],
    shared: &BTreeSet<u32>,
) -> Result<Vec<u8>> {
    let (functions, globals) = needs(linked, own);
    let mut renumber = Renumber {
        functions: functions.iter().chain(&own.functions).copied().zip(0..).collect(),
        globals: Some(globals.iter().copied().zip(0..).collect()),
    };
    let mut out = Module::new();
    out.section(&RawSection {
        id: wasm_encoder::SectionId::Type.into(),
        data: linked.type_section,
    });

    let mut imports = ImportSection::new();
    for function in &functions {
        let signature = linked.signatures[*function as usize];
        imports.import(CORE, &function_name(shared, *function), EntityType::Function(signature));
    }
    let table = TableType {
        element_type: RefType::FUNCREF,
        table64: false,
        minimum: linked.table_size,
        maximum: None,
        shared: false,
    };
    imports.import(CORE, TABLE_NAME, table);
    let memory = MemoryType {
        minimum: linked.memory_size,
        maximum: None,
        memory64: false,
        shared: false,
        page_size_log2: None,
    };
    imports.import(CORE, "memory", memory);
    for global in &globals {
        let wasmparser::GlobalType { content_type, mutable, shared } =
            linked.globals[*global as usize];
        let val_type: ValType = RoundtripReencoder.val_type(content_type)?;
        imports.import(CORE, &global_name(*global), GlobalType { val_type, mutable, shared });
    }
    out.section(&imports);

    let mut signatures = FunctionSection::new();
    for function in &own.functions {
        signatures.function(linked.signatures[*function as usize]);
    }
    out.section(&signatures);

    let places = linked.table.iter().map(|(place, function)| (*place, *function));
    let places = places.chain(late.iter().map(|late| (late.place, late.function)));
    let places = places.filter(|(_, function)| own.functions.contains(function));
    let places = places.map(|(place, function)| (place, renumber.functions[&function]));
    out.section(&elements(&places.collect()));

    let mut code = CodeSection::new();
    for function in &own.functions {
        let body = linked.body(*function).context("a part never owns an import")?;
        renumber.parse_function_body(&mut code, body.clone())?;
    }
    out.section(&code);
    out.section(&data(&within(linked, &own.values)));
    for payload in Parser::new(0).parse_all(linked.bytes) {
        if let Payload::CustomSection(section) = payload?
            && section.name() == FEATURES
        {
            out.section(&CustomSection { name: FEATURES.into(), data: section.data().into() });
        }
    }
    out.section(&name_section(&function_names(linked, functions.iter().chain(&own.functions))));
    Ok(out.finish())
}

/// Builds the element segments that put functions into their table slots, one segment for each run of
/// consecutive slots.
pub fn elements(places: &BTreeMap<u32, u32>) -> ElementSection {
    let mut runs: Vec<(u32, Vec<u32>)> = Vec::new();
    for (place, function) in places {
        match runs.last_mut() {
            Some((start, run)) if *start + run.len() as u32 == *place => run.push(*function),
            _ => runs.push((*place, vec![*function])),
        }
    }
    let mut section = ElementSection::new();
    for (start, run) in runs {
        let offset = ConstExpr::i32_const(start as i32);
        section.active(None, &offset, Elements::Functions(run.into()));
    }
    section
}

/// The size of a function in bytes, with its integers in their shortest encoding. The linker leaves them
/// padded.
pub fn size(linked: &Linked<'_>, function: u32) -> Result<usize> {
    let mut section = CodeSection::new();
    if let Some(body) = linked.body(function) {
        RoundtripReencoder.parse_function_body(&mut section, body.clone())?;
    }
    Ok(section.byte_len())
}

/// The names under which the core exports what other modules need of it. Consecutive numbers
/// compress better than the linker's.
fn function_name(shared: &BTreeSet<u32>, function: u32) -> String {
    format!("f{}", shared.range(..function).count())
}

fn global_name(global: u32) -> String {
    format!("g{global}")
}
