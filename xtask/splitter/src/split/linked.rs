//! The linker's output, and what each function and static value in it refers to.
//!
//! The linker lists where in code and data it has put an address or a place in the table of functions, and
//! which symbol is meant (`--emit-relocs` in pkg.rs). Every other number is just a number.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result, bail, ensure};
use wasmparser::{
    BinaryReader, DataKind, ElementItems, ElementKind, ExternalKind, FuncType, FunctionBody,
    KnownCustom, Linking, Name, Operator, Parser, Payload, RelocSectionReader, RelocationEntry,
    RelocationType, SymbolInfo, TypeRef,
};

use super::TABLE;

/// A function by its index, or a static value by its address.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Thing {
    Function(u32),
    Value(u32),
}

/// Everything that a function's body refers to.
#[derive(Default)]
pub struct Uses {
    /// The functions that it calls.
    pub calls: BTreeSet<u32>,
    pub globals: BTreeSet<u32>,
    /// The functions and static values whose table index or address it takes.
    pub named: BTreeSet<Thing>,
}

/// A static value.
pub struct Value<'a> {
    pub end: u32,
    pub name: &'a str,
    /// True if the value is never written, so that several modules may contain it and it may be loaded late.
    pub is_constant: bool,
}

/// A data segment of the module.
struct Segment<'a> {
    address: u32,
    bytes: &'a [u8],
    /// The segment's offset in the file.
    position: usize,
}

/// The target of a relocation.
#[derive(Clone, Copy)]
enum Symbol {
    Function(u32),
    Value {
        address: u32,
        size: u32,
    },
    /// Zero-initialised memory, which no module has to fill.
    Zeros,
    Other,
}

/// A module as the linker wrote it.
#[derive(Default)]
pub struct Linked<'a> {
    pub bytes: &'a [u8],
    /// The section of types as it is.
    pub type_section: &'a [u8],
    pub types: Vec<FuncType>,
    /// The names of the functions imported, which come first.
    pub imports: Vec<&'a str>,
    /// The type of each function.
    pub signatures: Vec<u32>,
    pub bodies: Vec<FunctionBody<'a>>,
    pub globals: Vec<wasmparser::GlobalType>,
    pub table_size: u64,
    pub memory_size: u64,
    pub exports: BTreeMap<&'a str, u32>,
    pub start: Option<u32>,
    /// The function in each slot of the indirect function table.
    pub table: BTreeMap<u32, u32>,
    data: Vec<Segment<'a>>,
    /// The static values by address.
    pub values: BTreeMap<u32, Value<'a>>,
    /// The targets of the relocations in the data, each by its own address.
    pointers: BTreeMap<u32, Thing>,
    uses: Vec<Uses>,
    names: BTreeMap<u32, &'a str>,
}

impl<'a> Linked<'a> {
    /// Parses the linker's output.
    ///
    /// # Errors
    /// The module lacks its symbols or relocations, or does not have the form that the compiler produces.
    pub fn read(module: &'a [u8]) -> Result<Self> {
        let mut linked = Linked { bytes: module, ..Linked::default() };
        let (mut symbols, mut segment_names) = (Vec::new(), BTreeMap::new());
        let mut relocations = Vec::new();
        // The offset of each section, by its number.
        let mut sections: Vec<usize> = Vec::new();
        let (mut code, mut data) = (None, None);
        for payload in Parser::new(0).parse_all(module) {
            let payload = payload?;
            match &payload {
                Payload::CodeSectionStart { .. } => code = Some(sections.len() as u32),
                Payload::DataSection(_) => data = Some(sections.len() as u32),
                _ => {}
            }
            if let Some((_, range)) = payload.as_section() {
                sections.push(range.start);
            }
            match payload {
                Payload::CustomSection(section) => match section.as_known() {
                    KnownCustom::Linking(linking) => {
                        for part in linking.subsections() {
                            if let Linking::SymbolTable(table) = part? {
                                symbols = table.into_iter().collect::<Result<_, _>>()?;
                            }
                        }
                    }
                    KnownCustom::Reloc(section) => relocations.push(section),
                    KnownCustom::Name(names) => {
                        for part in names {
                            if let Name::Data(map) = part? {
                                for naming in map {
                                    let naming = naming?;
                                    segment_names.insert(naming.index as usize, naming.name);
                                }
                            }
                        }
                    }
                    _ => {}
                },
                other => linked.read_section(other)?,
            }
        }
        ensure!(
            !symbols.is_empty() && !relocations.is_empty(),
            "the linker has not listed its symbols and relocations; does pkg.rs ask for them?"
        );
        let symbols = linked.read_symbols(&symbols, &segment_names)?;
        for section in relocations {
            let is_code = match Some(section.section_index()) {
                number if number == code => true,
                number if number == data => false,
                _ => continue,
            };
            let start = sections[section.section_index() as usize];
            linked.read_relocations(&section, start, is_code, &symbols)?;
        }
        Ok(linked)
    }

    fn read_section(&mut self, section: Payload<'a>) -> Result<()> {
        match section {
            Payload::TypeSection(section) => {
                self.type_section = &self.bytes[section.range()];
                for ty in section.into_iter_err_on_gc_types() {
                    self.types.push(ty?);
                }
            }
            Payload::ImportSection(section) => {
                for import in section.into_imports() {
                    let import = import?;
                    let TypeRef::Func(signature) = import.ty else {
                        bail!("the module imports {:?}; only functions are expected", import.ty)
                    };
                    self.imports.push(import.name);
                    self.signatures.push(signature);
                }
            }
            Payload::FunctionSection(section) => {
                for signature in section {
                    self.signatures.push(signature?);
                }
            }
            Payload::TableSection(section) => {
                let first = section.into_iter().next().context("the module has no table")??;
                self.table_size = first.ty.initial;
            }
            Payload::MemorySection(section) => {
                let first = section.into_iter().next().context("the module has no memory")??;
                self.memory_size = first.initial;
            }
            Payload::GlobalSection(section) => {
                for global in section {
                    self.globals.push(global?.ty);
                }
            }
            Payload::ExportSection(section) => {
                for export in section {
                    let export = export?;
                    if export.kind == ExternalKind::Func {
                        self.exports.insert(export.name, export.index);
                    }
                }
            }
            Payload::StartSection { func, .. } => self.start = Some(func),
            Payload::ElementSection(section) => {
                for element in section {
                    self.read_element(element?)?;
                }
            }
            Payload::CodeSectionEntry(body) => {
                self.uses.push(calls(&body)?);
                self.bodies.push(body);
            }
            Payload::DataSection(section) => {
                for data in section {
                    let data = data?;
                    let DataKind::Active { offset_expr, .. } = &data.kind else {
                        bail!("a piece of the data is not an active one");
                    };
                    let Operator::I32Const { value } = offset_expr.get_operators_reader().read()?
                    else {
                        bail!("a piece of the data does not begin at a constant");
                    };
                    let (address, bytes) = (value as u32, data.data);
                    let position = data.range.end - bytes.len();
                    self.data.push(Segment { address, bytes, position });
                }
            }
            _ => {}
        }
        Ok(())
    }

    fn read_element(&mut self, element: wasmparser::Element<'a>) -> Result<()> {
        let ElementKind::Active { table_index: None | Some(TABLE), offset_expr } = element.kind
        else {
            bail!("an element segment is not an active one of the function table");
        };
        let offset = match offset_expr.get_operators_reader().read()? {
            Operator::I32Const { value } => u32::try_from(value)?,
            other => bail!("an element segment begins at {other:?}, expected a constant"),
        };
        let ElementItems::Functions(functions) = element.items else {
            bail!("an element segment holds expressions, expected functions");
        };
        for (place, function) in (offset..).zip(functions) {
            self.table.insert(place, function?);
        }
        Ok(())
    }

    /// Takes the names of functions and the extents of values from the symbols.
    fn read_symbols(
        &mut self,
        symbols: &[SymbolInfo<'a>],
        segment_names: &BTreeMap<usize, &str>,
    ) -> Result<Vec<Symbol>> {
        let mut found = Vec::new();
        let mut values: Vec<(u32, Value<'a>)> = Vec::new();
        for symbol in symbols {
            found.push(match *symbol {
                SymbolInfo::Func { index, name, .. } => {
                    if let Some(name) = name {
                        self.names.insert(index, name);
                    }
                    Symbol::Function(index)
                }
                SymbolInfo::Data { symbol: Some(place), name, .. } => {
                    match self.data.get(place.index as usize) {
                        Some(segment) => {
                            let address = segment.address + place.offset;
                            if place.size > 0 {
                                let segment_name = segment_names.get(&(place.index as usize));
                                let segment_name =
                                    segment_name.context("a piece of the data has no name")?;
                                let is_constant = segment_name.starts_with(".rodata");
                                let end = address + place.size;
                                values.push((address, Value { end, name, is_constant }));
                            }
                            Symbol::Value { address, size: place.size }
                        }
                        None => Symbol::Zeros,
                    }
                }
                _ => Symbol::Other,
            });
        }
        // Values that overlap, as strings with a common suffix may, are merged into one.
        values.sort_by_key(|(address, value)| (*address, value.end));
        let mut last: Option<u32> = None;
        for (address, value) in values {
            match last.and_then(|last| self.values.get_mut(&last)) {
                Some(before) if address < before.end => before.end = before.end.max(value.end),
                _ => {
                    self.values.insert(address, value);
                    last = Some(address);
                }
            }
        }
        Ok(found)
    }

    /// Records which function or value each relocated address or table index in a section refers to.
    fn read_relocations(
        &mut self,
        section: &RelocSectionReader<'a>,
        start: usize,
        is_code: bool,
        symbols: &[Symbol],
    ) -> Result<()> {
        for entry in section.entries() {
            let entry = entry?;
            let position = start + entry.offset as usize;
            let symbol = symbols.get(entry.index as usize);
            let symbol = *symbol.context("a relocation names no symbol")?;
            let Some(thing) = self.meant(&entry, symbol, position)? else { continue };
            if is_code {
                let body = self.bodies.partition_point(|body| body.range().end <= position);
                let uses = self.uses.get_mut(body).context("a relocation lies in no function")?;
                uses.named.insert(thing);
            } else {
                let segment =
                    self.data.partition_point(|data| data.position + data.bytes.len() <= position);
                let segment = self.data.get(segment).context("a relocation lies in no data")?;
                let address = segment.address + (position - segment.position) as u32;
                self.pointers.insert(address, thing);
            }
        }
        Ok(())
    }

    /// The function or value that a relocation refers to; `None` if it is neither an address nor a table
    /// index. Checks that the number stored at the relocation matches its symbol.
    fn meant(
        &self,
        entry: &RelocationEntry,
        symbol: Symbol,
        position: usize,
    ) -> Result<Option<Thing>> {
        use RelocationType as Type;
        let mut reader = BinaryReader::new(&self.bytes[position..], position);
        let number = match entry.ty {
            Type::MemoryAddrLeb => reader.read_var_u32()?,
            Type::MemoryAddrSleb | Type::TableIndexSleb => reader.read_var_i32()? as u32,
            Type::MemoryAddrI32 | Type::TableIndexI32 => reader.read_u32()?,
            // These relocations are skipped, because the instructions themselves name the callee and its
            // type.
            Type::FunctionIndexLeb
            | Type::TypeIndexLeb
            | Type::GlobalIndexLeb
            | Type::TableNumberLeb => return Ok(None),
            other => bail!("the linker lists a relocation of an unknown kind, {other:?}"),
        };
        let (thing, is_right) = match symbol {
            Symbol::Function(function) => {
                (Some(Thing::Function(function)), self.table.get(&number) == Some(&function))
            }
            Symbol::Value { address, size } => {
                let around = self.values.range(..=address).next_back().filter(|_| size > 0);
                let thing = around.map(|(start, _)| Thing::Value(*start));
                (thing, number == address.wrapping_add(entry.addend as u32))
            }
            Symbol::Zeros => (None, true),
            Symbol::Other => (None, false),
        };
        ensure!(is_right, "the number {number} at byte {position} is not what its symbol says");
        Ok(thing)
    }

    /// The references of a function; nothing where it is imported.
    pub fn uses(&self, function: u32) -> Option<&Uses> {
        self.uses.get((function as usize).checked_sub(self.imports.len())?)
    }

    /// The code of a function that is not imported.
    pub fn body(&self, function: u32) -> Option<&FunctionBody<'a>> {
        self.bodies.get((function as usize).checked_sub(self.imports.len())?)
    }

    /// The targets of the relocations in a value, each with its own address.
    pub fn pointers(&self, start: u32) -> impl Iterator<Item = (u32, Thing)> {
        let end = self.values.get(&start).map_or(start, |value| value.end);
        self.pointers.range(start..end).map(|(address, thing)| (*address, *thing))
    }

    /// The data segments, each with its address.
    pub fn data(&self) -> impl Iterator<Item = (u32, &'a [u8])> {
        self.data.iter().map(|segment| (segment.address, segment.bytes))
    }

    /// A range of bytes of the data.
    pub fn bytes_at(&self, address: u32, size: u32) -> Option<&'a [u8]> {
        self.data().find_map(|(start, bytes)| {
            let from = address.checked_sub(start)? as usize;
            bytes.get(from..from + size as usize)
        })
    }

    /// A word of the data.
    pub fn word_at(&self, address: u32) -> Option<u32> {
        Some(u32::from_le_bytes(self.bytes_at(address, 4)?.try_into().ok()?))
    }

    /// The human-readable name of a function or static value.
    pub fn name(&self, thing: Thing) -> String {
        let name = match thing {
            Thing::Function(function) => self.names.get(&function).copied(),
            Thing::Value(start) => self.values.get(&start).map(|value| value.name),
        };
        format!("{:#}", rustc_demangle::demangle(name.unwrap_or("?")))
    }
}

/// The functions and globals that a function names in its instructions.
fn calls(body: &FunctionBody<'_>) -> Result<Uses> {
    let mut uses = Uses::default();
    for operator in body.get_operators_reader()? {
        match operator? {
            Operator::Call { function_index }
            | Operator::ReturnCall { function_index }
            | Operator::RefFunc { function_index } => {
                uses.calls.insert(function_index);
            }
            Operator::GlobalGet { global_index } | Operator::GlobalSet { global_index } => {
                uses.globals.insert(global_index);
            }
            _ => {}
        }
    }
    Ok(uses)
}
