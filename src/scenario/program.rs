//! The source code of a user-defined protocol within a scenario. A scenario of `protocol written` carries it
//! after its steps: everything after the line `program` is source code, so it needs no escaping and can be
//! pasted as it is.

use super::line_reader::{Line, Parsed};
use super::{Scenario, TextError};
use crate::protocol::{Definition, Fault, Source};
use crate::protocols::{self, Entry};
use stdx::text_file;

/// The keyword that starts the source code. An optional number after it is the language version, by default
/// 1.
const KEYWORD: &str = "program";

/// A protocol's normalised source code, and its position in the original text.
pub(super) struct Program {
    /// The language version. `None` for source code outside a scenario, which uses the latest version.
    version: Option<u32>,
    source: String,
    /// The number of the line with the keyword; zero where there is none.
    keyword: u32,
    /// The number of leading blank lines, and the width of the common indentation, that were removed.
    before: (u32, u32),
}

/// Splits a scenario's text into the part before the `program` line and the source code after it.
pub(super) fn split(text: &str) -> (&str, Option<Program>) {
    let mut start = 0;
    for (number, line) in (1..).zip(text.split_inclusive('\n')) {
        let mut words = line.split_whitespace().take_while(|word| !word.starts_with('#'));
        if words.next() == Some(KEYWORD)
            && let Some(version) = words.next().map_or(Some(1), |word| word.parse().ok())
            && words.next().is_none()
        {
            let source = &text[start + line.len()..];
            let program = Program::tidied(source, Some(version), number);
            return (&text[..start], Some(program));
        }
        start += line.len();
    }
    (text, None)
}

impl Program {
    /// Normalises pasted source code: removes Windows carriage returns, leading and trailing blank lines, and
    /// the indentation that all lines share.
    fn tidied(text: &str, version: Option<u32>, keyword: u32) -> Self {
        let lines: Vec<&str> =
            text.split('\n').map(|line| line.strip_suffix('\r').unwrap_or(line)).collect();
        let is_said = |line: &&str| !line.trim().is_empty();
        let first = lines.iter().position(is_said).unwrap_or(lines.len());
        let end = lines.iter().rposition(is_said).map_or(first, |last| last + 1);
        let blanks = |line: &&str| line.len() - line.trim_start_matches([' ', '\t']).len();
        let said = lines[first..end].iter().copied();
        let indent = said.clone().filter(is_said).map(|line| blanks(&line)).min().unwrap_or(0);
        let mut source = String::with_capacity(text.len());
        for line in said {
            source.push_str(line.get(indent..).unwrap_or_default());
            source.push('\n');
        }
        Program { version, source, keyword, before: (first as u32, indent as u32) }
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn within(text: &str) -> Self {
        let text = text_file::plain(text);
        split(&text).1.unwrap_or_else(|| Program::tidied(&text, None, 0))
    }

    pub(super) fn at_keyword(&self, message: String) -> TextError {
        TextError { line: self.keyword, column: 1, message: message.into() }
    }

    /// Converts an error's position in the normalised source code to its position in the original text.
    fn placed(&self, Fault { line, column, message }: Fault) -> TextError {
        let (lines, blanks) = self.before;
        TextError { line: self.keyword + lines + line, column: column + blanks, message }
    }

    fn read(self, entry: &Entry) -> Parsed<Option<Definition>> {
        let read = entry.define(
            self.version.map_or(Source::New(&self.source), |it| Source::Text(&self.source, it)),
        );
        read.transpose().map_err(|fault| self.placed(fault))
    }
}

/// Converts an error's position in normalised source code to its position in `text`, which is either that
/// source code or a scenario that ends with it.
#[cfg(not(target_arch = "wasm32"))]
pub fn placed_in(text: &str, TextError { line, column, message }: TextError) -> TextError {
    Program::within(text).placed(Fault { line, column, message })
}

/// All errors of a text, given the first. The text is source code, or a scenario that may end with some.
#[cfg(not(target_arch = "wasm32"))]
pub fn all_errors(text: &str, first: TextError) -> Vec<TextError> {
    let program = Program::within(text);
    let faults = protocols::python::faults(&program.source).into_iter();
    let errors: Vec<TextError> = faults.map(|fault| program.placed(fault)).collect();
    if errors.contains(&first) { errors } else { vec![first] }
}

/// The definition of a user-defined protocol, from the scenario's own source code, from the example named on
/// its `protocol` line, or else from the default example. `None` for a built-in protocol.
pub(super) fn definition(
    line: &mut Line<'_>,
    entry: &Entry,
    program: Option<Program>,
) -> Parsed<Option<Definition>> {
    let Some(usual) = entry.define(Source::Usual) else {
        return match program {
            Some(program) => {
                let (id, python) = (entry.id(), protocols::PYTHON);
                let message = format!("{id} is built in; source code follows `protocol {python}`");
                Err(program.at_keyword(message))
            }
            None => Ok(None),
        };
    };
    match (line.peek(), program) {
        (None, None) => Ok(usual.ok()),
        (None, Some(program)) => program.read(entry),
        (Some(name), None) => {
            line.word("the name of an example")?;
            let named = entry.define(Source::Named(name)).transpose();
            named.or_else(|fault| line.error(fault.message))
        }
        (Some(name), Some(program)) => Err(program.at_keyword(format!(
            "the first line names the example “{name}”; expected one of the two"
        ))),
    }
}

/// Makes a scenario without steps from a protocol's source code.
///
/// # Errors
/// The first error in the source code, with its position.
pub fn read(text: &str) -> Result<Scenario, TextError> {
    read_for(protocols::PYTHON, text)
}

/// The scenario of SQL alone, with the statements in their written order.
pub fn read_sql(text: &str) -> Result<Scenario, TextError> {
    read_for(protocols::sql::ID, text).map(|read| read.in_written_order().unwrap_or(read))
}

fn read_for(protocol: &str, text: &str) -> Result<Scenario, TextError> {
    let text = text_file::plain(text);
    let program = Program::tidied(&text, None, 0);
    let Some((protocol, entry)) = protocols::find(std::hint::black_box(protocol)) else {
        return Err(program.at_keyword("this playground reads no protocols".to_owned()));
    };
    entry.ready().map_err(|missing| program.at_keyword(missing.to_string()))?;
    Ok(Scenario::of(protocol, program.read(&entry)?))
}

/// The lines of a scenario's text that hold its protocol's source code; none for a built-in protocol.
pub(super) fn lines(scenario: &Scenario) -> Vec<String> {
    let Some(definition) = scenario.config.text() else {
        return Vec::new();
    };
    let keyword = match definition.version() {
        1 => KEYWORD.to_owned(),
        version => format!("{KEYWORD} {version}"),
    };
    vec![String::new(), keyword, definition.source().trim_end_matches('\n').to_owned()]
}
