//! Prepares a module's bytes, so that all its state can be saved and restored from outside.

use stdx::{Phrase, phrase};
use wasmparser::{BinaryReaderError, Operator, Parser, Payload};

const EXPORT_SECTION: u8 = 7;
const GLOBAL_EXPORT: u8 = 3;

/// The beginning of the names under which mutable globals are exported.
pub(crate) const GLOBAL_PREFIX: &str = "\0global ";

pub(crate) fn invalid(error: &dyn std::fmt::Display) -> Phrase {
    phrase!("the WebAssembly is damaged or uses an unsupported feature: {0}", error.to_string())
}

/// The module with its mutable globals exported. It may have no other state beside its memory.
pub(crate) fn with_exported_globals(file: &[u8]) -> Result<Vec<u8>, Phrase> {
    if !Parser::is_core_wasm(file) {
        return Err(phrase!("expected a WebAssembly module, but its header is missing"));
    }
    rewrite(file).map_err(|error| invalid(&error))?.ok_or_else(|| {
        phrase!(
            "the module changes a table, a segment or a reference; expected all state in memory"
        )
    })
}

fn rewrite(file: &[u8]) -> Result<Option<Vec<u8>>, BinaryReaderError> {
    let (mut output, mut globals) = (file[..8].to_vec(), Vec::new());
    for payload in Parser::new(0).parse_all(file) {
        match payload? {
            Payload::ExportSection(exports) => {
                let mut content = Vec::new();
                write_number(&mut content, exports.count() as usize + globals.len());
                content.extend(&file[exports.original_position()..exports.range().end]);
                for index in &globals {
                    write_bytes(&mut content, format!("{GLOBAL_PREFIX}{index}").as_bytes());
                    content.push(GLOBAL_EXPORT);
                    write_number(&mut content, *index);
                }
                output.push(EXPORT_SECTION);
                write_bytes(&mut output, &content);
            }
            Payload::CodeSectionEntry(body) => {
                for operator in body.get_operators_reader()? {
                    if changes_hidden_state(&operator?) {
                        return Ok(None);
                    }
                }
            }
            Payload::CustomSection(_) => {}
            payload => {
                if let Payload::GlobalSection(section) = &payload {
                    for (index, global) in section.clone().into_iter().enumerate() {
                        let kind = global?.ty;
                        if kind.mutable && kind.content_type.is_reference_type() {
                            return Ok(None);
                        }
                        globals.extend(kind.mutable.then_some(index));
                    }
                }
                if let Some((id, range)) = payload.as_section() {
                    output.push(id);
                    // If the file ends within the code, the parser says so when it gets there.
                    write_bytes(&mut output, file.get(range).unwrap_or_default());
                }
            }
        }
    }
    Ok(Some(output))
}

fn changes_hidden_state(operator: &Operator<'_>) -> bool {
    use Operator::{DataDrop, ElemDrop, TableCopy, TableFill, TableGrow, TableInit, TableSet};
    matches!(
        operator,
        DataDrop { .. }
            | ElemDrop { .. }
            | TableCopy { .. }
            | TableFill { .. }
            | TableGrow { .. }
            | TableInit { .. }
            | TableSet { .. }
    )
}

fn write_bytes(output: &mut Vec<u8>, bytes: &[u8]) {
    write_number(output, bytes.len());
    output.extend(bytes);
}

/// LEB128.
fn write_number(output: &mut Vec<u8>, mut number: usize) {
    while number >= 0x80 {
        output.push(number as u8 | 0x80);
        number >>= 7;
    }
    output.push(number as u8);
}
