//! Makes npm's `protocol_written.wasm`, which needs no further file, from the page's interpreter.
//!
//! The module gains a data segment for each name and text of the subjects' files, and a start function that
//! passes them to the core as the glue would. So a changed model needs no compiler.

use anyhow::{Context, Result};
use std::convert::Infallible;
use wasm_encoder::reencode::{Error, Reencode, utils};
use wasm_encoder::{
    CodeSection, DataCountSection, DataSection, EntityType, Function, FunctionSection,
    ImportSection, Module, SectionId, StartSection, TypeSection, ValType::I32,
};
use wasmparser::{
    CodeSectionReader, DataSectionReader, FunctionSectionReader, ImportSectionReader, Parser,
    Payload, TypeRef, TypeSectionReader,
};

use crate::split::CORE;

/// The added imports. They come first, so their positions are their function indices.
const IMPORTS: [&str; 2] = ["__wbindgen_malloc", "addSubjectFile"];
const ALLOCATE: u32 = 0;
const ADD_FILE: u32 = 1;

/// The interpreter's module with these files, each a name and a text.
pub fn with_files(interpreter: &[u8], files: &[(String, String)]) -> Result<Vec<u8>> {
    let mut extension = Extension { files, types: 0, functions: 0, segments: 0 };
    for payload in Parser::new(0).parse_all(interpreter) {
        match payload? {
            Payload::TypeSection(types) => extension.types = types.count(),
            Payload::ImportSection(imports) => {
                for import in imports.into_imports() {
                    extension.functions += u32::from(matches!(import?.ty, TypeRef::Func(_)));
                }
            }
            Payload::FunctionSection(functions) => extension.functions += functions.count(),
            Payload::DataSection(segments) => extension.segments = segments.count(),
            _ => {}
        }
    }
    let mut module = Module::new();
    let written = extension.parse_core_module(&mut module, Parser::new(0), interpreter);
    written.context("the interpreter's module could not be extended")?;
    Ok(module.finish())
}

/// The files to add, and the sizes of the original module's index spaces.
struct Extension<'a> {
    files: &'a [(String, String)],
    types: u32,
    functions: u32,
    segments: u32,
}

impl Extension<'_> {
    fn start_function(&self) -> Function {
        let mut function = Function::new([(1, I32)]);
        let (mut code, mut segment) = (function.instructions(), self.segments);
        for (name, text) in self.files {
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
}

impl Reencode for Extension<'_> {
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
        // The types of the two imports, and of the start function.
        types.ty().function([I32; 2], [I32]);
        types.ty().function([I32; 4], []);
        types.ty().function([], []);
        Ok(())
    }

    fn parse_import_section(
        &mut self,
        imports: &mut ImportSection,
        old: ImportSectionReader<'_>,
    ) -> Result<(), Error> {
        for (type_index, name) in (self.types..).zip(IMPORTS) {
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
        functions.function(self.types + IMPORTS.len() as u32);
        Ok(())
    }

    fn parse_code_section(
        &mut self,
        code: &mut CodeSection,
        old: CodeSectionReader<'_>,
    ) -> Result<(), Error> {
        utils::parse_code_section(self, code, old)?;
        code.function(&self.start_function());
        Ok(())
    }

    fn parse_data_section(
        &mut self,
        data: &mut DataSection,
        old: DataSectionReader<'_>,
    ) -> Result<(), Error> {
        utils::parse_data_section(self, data, old)?;
        for (name, text) in self.files {
            data.passive(name.bytes()).passive(text.bytes());
        }
        Ok(())
    }

    fn data_count(&mut self, count: u32) -> Result<u32, Error> {
        Ok(count + 2 * self.files.len() as u32)
    }

    fn intersperse_section_hook(
        &mut self,
        module: &mut Module,
        after: Option<SectionId>,
        before: Option<SectionId>,
    ) -> Result<(), Error> {
        if before == Some(SectionId::Element) {
            module.section(&StartSection { function_index: self.function_index(self.functions)? });
        }
        if before == Some(SectionId::Code) && after != Some(SectionId::DataCount) {
            module.section(&DataCountSection { count: self.data_count(self.segments)? });
        }
        Ok(())
    }
}
