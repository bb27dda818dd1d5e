//! Makes npm's `protocol_written.wasm`, which needs no further file or call.
//!
//! The module gains a start function that announces its check of symmetry, and passes the subjects' files to
//! the core as the glue would. The files can be replaced later, so a changed model needs no compiler.

use anyhow::{Context, Result};
use std::convert::Infallible;
use wasm_encoder::reencode::{Error, Reencode, utils};
use wasm_encoder::{
    CodeSection, DataCountSection, DataSection, EntityType, Function, FunctionSection,
    ImportSection, Module, SectionId, StartSection, TypeSection, ValType, ValType::I32,
};
use wasmparser::{
    CodeSectionReader, DataKind, DataSectionReader, FunctionSectionReader, ImportSectionReader,
    Parser, Payload, TypeRef, TypeSectionReader,
};

use crate::split::CORE;

/// The added imports with their parameters and results. They come first, so their positions are their
/// function indices. The start function has the type of the last.
const IMPORTS: [(&str, &[ValType], &[ValType]); 3] = [
    ("__wbindgen_malloc", &[I32; 2], &[I32]),
    ("addSubjectFile", &[I32; 4], &[]),
    ("symmetryLoaded", &[], &[]),
];
const ALLOCATE: u32 = 0;
const ADD_FILE: u32 = 1;
const SYMMETRY_LOADED: u32 = 2;

/// The interpreter's module with a start function, which is its last function.
pub fn with_start(interpreter: &[u8]) -> Result<Vec<u8>> {
    rewritten(interpreter, &mut Start(Counts::of(interpreter)?))
}

/// A module of [`with_start`] with these files, each a name and a text, in place of any that it had.
pub fn with_files(module: &[u8], files: &[(String, String)]) -> Result<Vec<u8>> {
    rewritten(module, &mut Files { files, own_segments: Counts::of(module)?.active_segments })
}

fn rewritten(module: &[u8], change: &mut impl Reencode<Error = Infallible>) -> Result<Vec<u8>> {
    let mut out = Module::new();
    let written = change.parse_core_module(&mut out, Parser::new(0), module);
    written.context("the interpreter's module could not be extended")?;
    Ok(out.finish())
}

/// The sizes of a module's index spaces.
#[derive(Default)]
struct Counts {
    types: u32,
    functions: u32,
    /// The module's own data. The files are passive segments, which follow.
    active_segments: u32,
}

impl Counts {
    fn of(module: &[u8]) -> Result<Self> {
        let mut counts = Counts::default();
        for payload in Parser::new(0).parse_all(module) {
            match payload? {
                Payload::TypeSection(types) => counts.types = types.count(),
                Payload::ImportSection(imports) => {
                    for import in imports.into_imports() {
                        counts.functions += u32::from(matches!(import?.ty, TypeRef::Func(_)));
                    }
                }
                Payload::FunctionSection(functions) => counts.functions += functions.count(),
                Payload::DataSection(segments) => {
                    for segment in segments {
                        let is_active = !matches!(segment?.kind, DataKind::Passive);
                        counts.active_segments += u32::from(is_active);
                    }
                }
                _ => {}
            }
        }
        Ok(counts)
    }
}

/// Each name and text of `files` is a data segment, from `segment` on.
fn start_function(files: &[(String, String)], mut segment: u32) -> Function {
    let mut function = Function::new([(1, I32)]);
    let mut code = function.instructions();
    code.call(SYMMETRY_LOADED);
    for (name, text) in files {
        for length in [name.len() as i32, text.len() as i32] {
            code.i32_const(length).i32_const(1).call(ALLOCATE).local_tee(0);
            code.i32_const(0).i32_const(length).memory_init(0, segment);
            // A string argument is its address and its length.
            code.local_get(0).i32_const(length);
            segment += 1;
        }
        code.call(ADD_FILE);
    }
    code.end();
    function
}

/// Adds the imports and the start function to a module of these sizes.
struct Start(Counts);

impl Reencode for Start {
    type Error = Infallible;

    fn function_index(&mut self, index: u32) -> Result<u32, Error> {
        Ok(index + IMPORTS.len() as u32)
    }

    fn parse_type_section(
        &mut self,
        types: &mut TypeSection,
        old: TypeSectionReader<'_>,
    ) -> Result<(), Error> {
        utils::parse_type_section(self, types, old)?;
        for (_, parameters, results) in IMPORTS {
            types.ty().function(parameters.iter().copied(), results.iter().copied());
        }
        Ok(())
    }

    fn parse_import_section(
        &mut self,
        imports: &mut ImportSection,
        old: ImportSectionReader<'_>,
    ) -> Result<(), Error> {
        for (type_index, (name, ..)) in (self.0.types..).zip(IMPORTS) {
            imports.import(CORE, name, EntityType::Function(type_index));
        }
        utils::parse_import_section(self, imports, old)
    }

    fn parse_function_section(
        &mut self,
        functions: &mut FunctionSection,
        old: FunctionSectionReader<'_>,
    ) -> Result<(), Error> {
        utils::parse_function_section(self, functions, old)?;
        functions.function(self.0.types + SYMMETRY_LOADED);
        Ok(())
    }

    fn parse_code_section(
        &mut self,
        code: &mut CodeSection,
        old: CodeSectionReader<'_>,
    ) -> Result<(), Error> {
        utils::parse_code_section(self, code, old)?;
        code.function(&start_function(&[], 0));
        Ok(())
    }

    fn intersperse_section_hook(
        &mut self,
        module: &mut Module,
        after: Option<SectionId>,
        before: Option<SectionId>,
    ) -> Result<(), Error> {
        if before == Some(SectionId::Element) {
            module
                .section(&StartSection { function_index: self.function_index(self.0.functions)? });
        }
        if before == Some(SectionId::Code) && after != Some(SectionId::DataCount) {
            module.section(&DataCountSection { count: self.0.active_segments });
        }
        Ok(())
    }
}

/// Replaces the files of a module, and the start function that passes them on.
struct Files<'a> {
    files: &'a [(String, String)],
    own_segments: u32,
}

impl Reencode for Files<'_> {
    type Error = Infallible;

    fn parse_code_section(
        &mut self,
        code: &mut CodeSection,
        old: CodeSectionReader<'_>,
    ) -> Result<(), Error> {
        let before_start = old.count() as usize - 1;
        for body in old.into_iter().take(before_start) {
            self.parse_function_body(code, body?)?;
        }
        code.function(&start_function(self.files, self.own_segments));
        Ok(())
    }

    fn parse_data_section(
        &mut self,
        data: &mut DataSection,
        old: DataSectionReader<'_>,
    ) -> Result<(), Error> {
        for segment in old.into_iter().take(self.own_segments as usize) {
            self.parse_data(data, segment?)?;
        }
        for (name, text) in self.files {
            data.passive(name.bytes()).passive(text.bytes());
        }
        Ok(())
    }

    fn data_count(&mut self, _: u32) -> Result<u32, Error> {
        Ok(self.own_segments + 2 * self.files.len() as u32)
    }
}
