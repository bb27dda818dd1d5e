//! A small module taken apart.

use std::collections::{BTreeMap, BTreeSet};

use wasm_encoder::{
    CodeSection, ConstExpr, CustomSection, DataSection, Encode, ExportKind, ExportSection,
    Function, FunctionSection, Instruction, LinkingSection, MemoryType, Module, NameMap,
    NameSection, RefType, SymbolTable, TableType, ValType,
};
use wasmparser::{Operator, Parser, Payload};

use super::linked::Thing;
use super::write::elements;
use super::*;

/// The target of a number in the sample.
#[derive(Clone, Copy)]
enum Is {
    Number(u32),
    /// The place of a function in the table.
    Place(u32),
    /// An address, so far from the beginning of a value.
    In(u32, i32),
}
use Is::{In, Number, Place};

/// The start of the table.
const BASE: u32 = 1;
/// The static values: the registry, the protocols' names and tables of methods, words of the first protocol,
/// words that the core reads, too.
const REGISTRY: u32 = 1024;
const IDS: [u32; 2] = [1064, 1068];
const METHODS: [u32; 2] = [1072, 1088];
const OWN_WORDS: u32 = 1104;
const CORE_WORDS: u32 = 1120;
/// Each with its name and its words.
const VALUES: &[(u32, &str, &[Is])] = &[
    (
        REGISTRY,
        "a::protocols::ENTRIES",
        &[
            In(IDS[0], 0),
            Number(3),
            Place(1),
            Number(1),
            In(METHODS[0], 0),
            In(IDS[1], 0),
            Number(3),
            Place(2),
            Number(1),
            In(METHODS[1], 0),
        ],
    ),
    (IDS[0], "id", &[Number(u32::from_le_bytes(*b"one\0"))]),
    (IDS[1], "id", &[Number(u32::from_le_bytes(*b"two\0"))]),
    (METHODS[0], "methods", &[Number(0), Number(0), Number(1), Place(3)]),
    (METHODS[1], "methods", &[Number(0), Number(0), Number(1), Place(4)]),
    (OWN_WORDS, "words", &[Number(7); 4]),
    (CORE_WORDS, "words", &[Number(8), Number(8)]),
];

/// Each function's name, what it calls, and its constants: a core with two protocols, a helper that both
/// call, one that is private, and an export that may come late with a helper of its own. The core has
/// numbers that could be addresses and places, and are not.
const FUNCTIONS: &[(&str, &[u32], &[Is])] = &[
    ("run", &[], &[In(REGISTRY, 0), In(CORE_WORDS, 8), Number(OWN_WORDS), Number(BASE + 3)]),
    ("descriptor of one", &[], &[In(OWN_WORDS, 4)]),
    ("descriptor of two", &[], &[]),
    // It reads from before the first of the words, as loops do that count from one.
    ("one goes", &[5, 6], &[In(OWN_WORDS, -4)]),
    ("two goes", &[5], &[]),
    ("shared", &[], &[]),
    ("private", &[], &[]),
    ("late", &[8], &[]),
    ("helper of late", &[], &[]),
    ("partMissing", &[], &[]),
];
const PARTS: &[Part] = &[Part { id: "more", exports: &["late"] }];

fn number(is: Is) -> u32 {
    match is {
        Number(number) => number,
        Place(function) => BASE + function - 1,
        In(value, more) => value.wrapping_add_signed(more),
    }
}

/// The sample without what the linker lists.
fn sample() -> Module {
    let mut module = Module::new();
    let mut types = wasm_encoder::TypeSection::new();
    types.ty().function([], []);
    types.ty().function([ValType::I32], []);
    module.section(&types);
    let mut signatures = FunctionSection::new();
    for (name, ..) in FUNCTIONS {
        signatures.function(u32::from(*name == "partMissing"));
    }
    module.section(&signatures);
    let mut tables = wasm_encoder::TableSection::new();
    let size = u64::from(BASE) + 4;
    tables.table(TableType {
        element_type: RefType::FUNCREF,
        table64: false,
        minimum: size,
        maximum: Some(size),
        shared: false,
    });
    module.section(&tables);
    let mut memories = wasm_encoder::MemorySection::new();
    memories.memory(MemoryType {
        minimum: 1,
        maximum: None,
        memory64: false,
        shared: false,
        page_size_log2: None,
    });
    module.section(&memories);
    let mut exports = ExportSection::new();
    exports.export("memory", ExportKind::Memory, 0);
    for (index, name) in [(0, "run"), (7, "late_0123456789abcdef"), (9, "partMissing")] {
        exports.export(name, ExportKind::Func, index);
    }
    module.section(&exports);
    module.section(&elements(&(BASE..).zip(1..5).collect()));
    let mut code = CodeSection::new();
    for (_, calls, constants) in FUNCTIONS {
        let mut function = Function::new([]);
        for constant in *constants {
            function.instruction(&Instruction::I32Const(number(*constant) as i32));
            function.instruction(&Instruction::Drop);
        }
        for call in *calls {
            function.instruction(&Instruction::Call(*call));
        }
        function.instruction(&Instruction::End);
        code.function(&function);
    }
    module.section(&code);
    let mut data = DataSection::new();
    let words = VALUES.iter().flat_map(|(_, _, words)| *words);
    let bytes: Vec<u8> = words.flat_map(|word| number(*word).to_le_bytes()).collect();
    data.active(0, &ConstExpr::i32_const(REGISTRY as i32), bytes);
    module.section(&data);
    let mut names = NameMap::new();
    names.append(0, ".rodata");
    let mut section = NameSection::new();
    section.data(&names);
    module.section(&section);
    module
}

/// A section of relocations: what stands for something, each with its place in the section.
fn relocations(section: u32, of: &[(u32, Is)], kinds: [u8; 2]) -> CustomSection<'static> {
    let symbol = |value: u32| VALUES.iter().position(|(start, ..)| *start == value).unwrap() as u32;
    let (mut count, mut entries) = (0_u32, Vec::new());
    for (at, is) in of {
        match *is {
            Number(_) => continue,
            Place(function) => {
                entries.push(kinds[0]);
                at.encode(&mut entries);
                function.encode(&mut entries);
            }
            In(value, more) => {
                entries.push(kinds[1]);
                at.encode(&mut entries);
                (FUNCTIONS.len() as u32 + symbol(value)).encode(&mut entries);
                more.encode(&mut entries);
            }
        }
        count += 1;
    }
    let mut data = Vec::new();
    section.encode(&mut data);
    count.encode(&mut data);
    data.extend(entries);
    CustomSection { name: "reloc.X".into(), data: data.into() }
}

/// The sample as the linker would write it.
fn linked() -> Vec<u8> {
    let mut module = sample();
    let bytes = module.clone().finish();
    let (mut code, mut data) = ((0, Vec::new()), (0, Vec::new()));
    let (mut section, mut start) = (0, 0);
    let mut constants = FUNCTIONS.iter().flat_map(|(_, _, constants)| *constants);
    for payload in Parser::new(0).parse_all(&bytes) {
        let payload = payload.unwrap();
        match &payload {
            Payload::CodeSectionStart { range, .. } => (code.0, start) = (section, range.start),
            Payload::CodeSectionEntry(body) => {
                for operator in body.get_operators_reader().unwrap().into_iter_with_offsets() {
                    if let (Operator::I32Const { .. }, at) = operator.unwrap() {
                        code.1.push(((at + 1 - start) as u32, *constants.next().unwrap()));
                    }
                }
            }
            Payload::DataSection(segments) => {
                data.0 = section;
                let segment = segments.clone().into_iter().next().unwrap().unwrap();
                let first = segment.range.end - segment.data.len() - segments.range().start;
                let words = VALUES.iter().flat_map(|(_, _, words)| *words).copied();
                data.1 = (first as u32..).step_by(4).zip(words).collect();
            }
            _ => {}
        }
        section += u32::from(payload.as_section().is_some());
    }
    let mut symbols = SymbolTable::new();
    for (index, (name, ..)) in (0..).zip(FUNCTIONS) {
        symbols.function(0, index, Some(name));
    }
    for (address, name, words) in VALUES {
        let offset = address - REGISTRY;
        let size = words.len() as u32 * 4;
        symbols.data(0, name, Some(wasm_encoder::DataSymbolDefinition { index: 0, offset, size }));
    }
    module.section(LinkingSection::new().symbol_table(&symbols));
    module.section(&relocations(code.0, &code.1, [1, 4]));
    module.section(&relocations(data.0, &data.1, [2, 5]));
    module.finish()
}

fn words(module: &[u8]) -> BTreeMap<u32, u8> {
    let mut words = BTreeMap::new();
    for payload in Parser::new(0).parse_all(module) {
        if let Payload::DataSection(section) = payload.unwrap() {
            for data in section {
                let data = data.unwrap();
                let wasmparser::DataKind::Active { offset_expr, .. } = data.kind else { panic!() };
                let offset = offset_expr.get_operators_reader().read().unwrap();
                let Operator::I32Const { value } = offset else { panic!() };
                words.extend((value as u32..).zip(data.data.iter().copied()));
            }
        }
    }
    words
}

#[test]
fn each_part_takes_what_only_it_reaches() {
    let module = linked();
    let linked = Linked::read(&module).unwrap();
    let registry = Registry::read(&linked).unwrap();
    let owned = linked.owned(&linked.reached(&registry, PARTS).unwrap());
    assert_eq!(
        owned["one"].functions,
        BTreeSet::from([1, 3, 5, 6]),
        "its descriptor and method, a helper that both call, one of its own"
    );
    assert_eq!(owned["two"].functions, BTreeSet::from([2, 4, 5]));
    assert_eq!(owned["more"].functions, BTreeSet::from([7, 8]));
    let own_words: Vec<u32> = owned["one"].values.keys().copied().collect();
    assert_eq!(own_words, [OWN_WORDS], "the core reads the other words, too");

    let split = split(&module, PARTS).unwrap();
    assert_eq!(
        split.others.keys().collect::<Vec<_>>(),
        ["part_more", "protocol_one", "protocol_two"]
    );
    for part in split.others.values().chain([&split.core]) {
        wasmparser::Validator::new().validate_all(part).unwrap();
    }
    let (core, one) = (words(&split.core), words(&split.others["protocol_one"]));
    assert_eq!((core.get(&OWN_WORDS), core.get(&CORE_WORDS)), (None, Some(&8)));
    assert_eq!((one.get(&OWN_WORDS), one.get(&CORE_WORDS)), (Some(&7), None));
}

#[test]
fn a_number_is_no_address_unless_the_linker_says_so() {
    let module = linked();
    let linked = Linked::read(&module).unwrap();
    let named = &linked.uses(0).unwrap().named;
    assert_eq!(*named, BTreeSet::from([Thing::Value(REGISTRY), Thing::Value(CORE_WORDS)]));
    let named = &linked.uses(3).unwrap().named;
    assert_eq!(*named, BTreeSet::from([Thing::Value(OWN_WORDS)]), "though it lies before them");
}

#[test]
fn what_the_linker_says_must_be_there_and_right() {
    let refused = |module: &[u8]| split(module, PARTS).err().unwrap().to_string();
    let error = refused(&sample().finish());
    assert!(error.contains("has not listed its symbols"), "{error}");
    let mut module = linked();
    let address = METHODS[1].to_le_bytes();
    let at = module.windows(4).position(|bytes| bytes == address).unwrap();
    module[at] += 1;
    let error = refused(&module);
    assert!(error.contains("is not what its symbol says"), "{error}");
}

#[test]
fn a_part_without_its_export_is_a_mistake() {
    let parts = [Part { id: "more", exports: &["later"] }];
    let error = split(&linked(), &parts).err().unwrap().to_string();
    assert!(error.contains("exports no later"), "{error}");
}
