//! Reading what a person names on the command line, with errors that say what and where.

use std::io::{Error, ErrorKind, Read};
use std::path::Path;

use consensus_playground::protocols::wasm;
use consensus_playground::protocols::written::{DESIGNS, EXAMPLES, UNLISTED};
use consensus_playground::scenario::bounds::TEXT_BYTES_MAX;
use consensus_playground::scenario::presets::{self, Preset};
use consensus_playground::scenario::{Scenario, program, text};
use stdx::text_file;

use crate::cli::{Diagnostic, modules, names, output};

/// Reads a scenario from a file, or from standard input where the file is `-`. A name that no file has may be
/// that of a shipped scenario.
pub(super) fn scenario(file: &Path) -> Result<Scenario, Diagnostic> {
    scenario_with_lines(file).map(|(scenario, _)| scenario)
}

/// As [`scenario`], with the line of each step.
pub(super) fn scenario_with_lines(file: &Path) -> Result<(Scenario, Vec<u32>), Diagnostic> {
    if modules::is_module(file) {
        return Ok((modules::scenario(file)?, Vec::new()));
    }
    let source = match shipped(file) {
        Some(preset) => preset.text.to_owned(),
        None => read(file, TEXT_BYTES_MAX, "a scenario")
            .map_err(|Diagnostic { message: error, .. }| Diagnostic::new(error + &perhaps(file)))?,
    };
    let read = match is_program(file) {
        true => program::read(&source).map(|scenario| (scenario, Vec::new())),
        false => text::parse_with_lines(&source),
    };
    read.map_err(|first| {
        let errors = program::all_errors(&source, first);
        let mut lines = errors.iter().map(|error| format!("{}: {error}", file.display()));
        // Bad input is one line, so all but the last are printed here.
        let last = lines.next_back().unwrap_or_default();
        lines.for_each(|line| output::complain(&format!("error: {line}")));
        Diagnostic::new(last)
    })
}

/// True if a file holds a protocol alone: source code, or a module.
pub(super) fn is_program(file: &Path) -> bool {
    file.extension().is_some_and(|ending| ending == "py") || modules::is_module(file)
}

/// True if a scenario can be looked for there: a file, standard input, or a name.
pub(super) fn is_scenario(file: &Path) -> bool {
    file == Path::new("-") || file.exists() || shipped(file).is_some()
}

/// A scenario without steps for the example of that name, unless a file has it.
pub(super) fn example(name: &str) -> Option<Scenario> {
    if name == wasm::BUILT_IN && !Path::new(name).is_file() {
        return text::parse(&format!("protocol {} {name}", wasm::ID)).ok();
    }
    let mut all = EXAMPLES.iter().chain(&DESIGNS).chain(UNLISTED);
    let (_, source) = all.find(|(known, _)| *known == name && !Path::new(name).is_file())?;
    program::read(source).ok()
}

/// The shipped scenario of that name, unless a file has it.
fn shipped(file: &Path) -> Option<Preset> {
    if file.exists() { None } else { presets::find(file.to_str()?) }
}

/// The names of scenarios that were perhaps meant by one that neither they nor a file have.
fn perhaps(file: &Path) -> String {
    if file == Path::new("-") || file.exists() {
        return String::new();
    }
    let ids: Vec<&str> = presets::all().iter().map(|preset| preset.id).collect();
    match names::near(&file.to_string_lossy(), &ids) {
        Some(id) => format!("; did you mean the scenario {id}?"),
        None => "; `list` names the built-in scenarios".to_owned(),
    }
}

/// Reads a file up to a limit.
pub(super) fn bytes(file: &Path, limit: u64) -> Result<Vec<u8>, Diagnostic> {
    let name = file.display();
    let bad = |error: Error| match error.kind() {
        ErrorKind::NotFound => Diagnostic::new(format!("{name}: there is no such file")),
        _ => Diagnostic::new(format!("{name}: {error}")),
    };
    let mut bytes = Vec::new();
    if file == Path::new("-") {
        std::io::stdin().take(limit).read_to_end(&mut bytes).map_err(bad)?;
    } else {
        let opened = std::fs::File::open(file).map_err(bad)?;
        opened.take(limit).read_to_end(&mut bytes).map_err(bad)?;
    }
    Ok(bytes)
}

/// Reads a text of at most so many bytes; `what` says what it holds.
pub(super) fn read(file: &Path, most: usize, what: &str) -> Result<String, Diagnostic> {
    // UTF-16 takes two bytes for what is one in UTF-8. One more is enough to know that it is too long.
    let limit = 2 * most as u64 + 3;
    let (name, bytes) = (file.display(), bytes(file, limit)?);
    let too_long = || Diagnostic::new(format!("{name}: {what} has at most {most} bytes"));
    if bytes.len() as u64 == limit {
        return Err(too_long());
    }
    let text = text_file::decode(bytes).map_err(|line| {
        Diagnostic::new(format!("{name}: line {line}: expected UTF-8 text; save the file as UTF-8"))
    })?;
    if text.len() > most { Err(too_long()) } else { Ok(text) }
}
