//! Resolves an argument to a built-in name, a link, a file or standard input, and reads the run in it.

use std::path::Path;

use consensus_playground::check::sample_run;
use consensus_playground::course::validate_blocks;
use consensus_playground::design_table::{self, TableError};
pub use consensus_playground::input::protocol;
use consensus_playground::input::{check_disks, run_in};
use consensus_playground::protocols::python::examples;
use consensus_playground::protocols::{self, REGISTRY, wasm};
use consensus_playground::scenario::bounds::TEXT_BYTES_MAX;
use consensus_playground::scenario::link::{self, Link, Recorded};
use consensus_playground::scenario::{Scenario, TextError, presets, program, sites, text};
use consensus_playground::timeline::{OpenError, Timeline};
use files::{Diagnostic, Input, Kind, classify};
use stdx::Phrase;

use super::{modules, report, suggest};

/// The name by which messages refer to an input that is a link.
const LINK: &str = "the link";
const DOCUMENT_BYTES_MAX: usize = 16 << 20;
const EXPORT_BYTES_MAX: usize = 256 << 20;

/// What an argument names.
pub enum Argument {
    /// A built-in protocol or example.
    Protocol(Box<Run>),
    /// A built-in scenario, or a link.
    Text(Text),
    File(Input),
}

/// The content of an input.
pub struct Text {
    pub name: String,
    pub kind: Kind,
    pub content: String,
}

/// A scenario and its origin.
pub struct Run {
    /// The input's name, for messages.
    pub name: String,
    pub scenario: Scenario,
    /// What a share link recorded about the original run, if the input was a link.
    pub recorded: Option<Recorded>,
    /// True if the input was only a protocol: a name, source code or a module.
    pub is_protocol: bool,
    /// The text of the scenario or source code, and the line of each step, if it was read from a text.
    text: String,
    lines: Vec<u32>,
}

impl Argument {
    /// Resolves an argument. A file takes precedence over a built-in name unless its kind is unknown, such as
    /// an executable that is called `raft`.
    pub fn open(argument: &Path) -> Result<Self, Diagnostic> {
        let (name, file) = (argument.to_string_lossy(), Input::open(argument));
        if file.as_ref().is_ok_and(|input| input.kind() != Kind::Unknown) {
            return file.map(Argument::File);
        }
        if let Some(scenario) = protocol(&name) {
            return Ok(Argument::Protocol(Box::new(Run::new(&name, scenario, true))));
        }
        if let Some(preset) = presets::find(&name) {
            return Ok(Argument::Text(Text {
                name: name.into(),
                kind: Kind::Scenario,
                content: preset.text.into(),
            }));
        }
        if name == "-" || argument.exists() {
            return file.map(Argument::File);
        }
        if name.contains("://")
            || matches!(classify("", name.as_bytes()), Kind::Link | Kind::Document)
        {
            return Ok(Argument::link(&name));
        }
        let hint = match suggest::closest(&name, &built_in_names().collect::<Vec<_>>()) {
            Some(known) => format!("did you mean the built-in {known}?"),
            None => "expected a file, a link, a protocol, or a name that `list` prints".to_owned(),
        };
        file.map(Argument::File).map_err(|error| format!("{error}; {hint}").into())
    }

    pub fn link(link: &str) -> Self {
        Argument::Text(Text { name: LINK.to_owned(), kind: Kind::Link, content: link.to_owned() })
    }

    /// The name for messages.
    pub fn name(&self) -> &str {
        match self {
            Argument::Protocol(run) => &run.name,
            Argument::Text(text) => &text.name,
            Argument::File(input) => input.name(),
        }
    }

    pub fn kind(&self) -> Kind {
        match self {
            Argument::Protocol(_) => Kind::Source,
            Argument::Text(text) => text.kind,
            Argument::File(input) => input.kind(),
        }
    }

    pub fn into_text(self) -> Result<Text, Diagnostic> {
        let input = match self {
            Argument::Protocol(run) => {
                return Err(format!("{}: expected a file or a link", run.name).into());
            }
            Argument::Text(text) => return Ok(text),
            Argument::File(input) => input,
        };
        let (name, kind) = (input.name().to_owned(), input.kind());
        let content = match kind {
            Kind::Scenario | Kind::Source | Kind::Sql | Kind::Task => {
                input.text(TEXT_BYTES_MAX, kind.description())
            }
            Kind::Export | Kind::Replay => input.text(EXPORT_BYTES_MAX, kind.description()),
            _ => input.text(DOCUMENT_BYTES_MAX, "a document"),
        }?;
        Ok(Text { name, kind, content })
    }

    /// Reads the run. Of several errors, all but the last are printed here.
    pub fn into_run(self) -> Result<Run, Diagnostic> {
        let kind = self.kind();
        self.parse().map_err(|mut errors| {
            let mut last = errors.pop().expect("a refusal has a reason");
            errors.iter().for_each(report::error);
            last.kind = Some(kind);
            last
        })
    }

    /// Reads the run, or returns all errors.
    pub fn parse(self) -> Result<Run, Vec<Diagnostic>> {
        match self {
            Argument::Protocol(run) => Ok(*run),
            Argument::File(input) if input.kind() == Kind::Module => {
                let name = input.name().to_owned();
                Ok(Run::new(&name, modules::load(input).map_err(|error| vec![error])?, true))
            }
            other => other.into_text().map_err(|error| vec![error])?.parse(),
        }
    }
}

impl Text {
    fn parse(self) -> Result<Run, Vec<Diagnostic>> {
        let Text { name, kind, content } = self;
        let located = |first| {
            let at = |TextError { line, column, message }| {
                Diagnostic::new(message).at(&name, &content, line, column)
            };
            program::all_errors(&content, first).into_iter().map(at).collect::<Vec<_>>()
        };
        let refused = |why: Phrase| {
            vec![Diagnostic::new(if name == LINK {
                why.to_string()
            } else {
                format!("{name}: {why}")
            })]
        };
        match kind {
            Kind::Source | Kind::Task => {
                let scenario = program::read(&content).map_err(located)?;
                Run { text: content, ..Run::new(&name, scenario, true) }.with_valid_table()
            }
            Kind::Sql => Ok(Run::new(&name, program::read_sql(&content).map_err(located)?, false)),
            Kind::Link | Kind::Export | Kind::Replay => {
                // Include the link's SQL in the error, because the user needs it to answer a question about
                // it.
                let with_sql = |why: Phrase| match link::script_of(&content) {
                    Some(sql) => {
                        format!("{why}\n\nThe link has this SQL:\n\n{}", sql.trim_end()).into()
                    }
                    None => why,
                };
                let Link { scenario, recorded } =
                    run_in(kind, &content).map_err(|it| refused(with_sql(it)))?;
                Ok(Run { recorded, ..Run::new(&name, scenario, false) })
            }
            _ => match text::parse_with_lines(&content) {
                Ok((scenario, lines)) => {
                    validate_blocks(&scenario).map_err(located)?;
                    check_disks(&scenario, &content).map_err(located)?;
                    warn_of_rounding(&name, &content, |line| line);
                    Run { text: content, lines, ..Run::new(&name, scenario, false) }
                        .with_valid_table()
                }
                Err(first) if matches!(kind, Kind::Scenario | Kind::Unknown) => Err(located(first)),
                Err(_) => Err(refused(kind.refusal("a scenario, a protocol or a link").into())),
            },
        }
    }
}

impl Run {
    fn new(name: &str, scenario: Scenario, is_protocol: bool) -> Self {
        Run {
            name: name.to_owned(),
            scenario,
            recorded: None,
            is_protocol,
            text: String::new(),
            lines: Vec::new(),
        }
    }

    fn with_valid_table(self) -> Result<Self, Vec<Diagnostic>> {
        let valid = design_table::validate(&self.scenario);
        valid.map_err(|error| vec![self.in_table(error)]).map(|()| self)
    }

    /// Converts an error in the table of designs to a diagnostic, with its position if the run was read from
    /// text.
    pub fn in_table(&self, TableError { error, is_in_source }: TableError) -> Diagnostic {
        if self.text.is_empty() {
            return format!("{}: {}", self.name, error.message).into();
        }
        let error = if is_in_source { program::placed_in(&self.text, error) } else { error };
        Diagnostic::new(error.message).at(&self.name, &self.text, error.line, error.column)
    }

    /// The scenario; for a protocol alone, a short run of it.
    pub fn playable(&self) -> Scenario {
        if self.is_protocol { sample_run(self.scenario.clone()) } else { self.scenario.clone() }
    }

    /// A message about a step, at the step's line if that is known.
    pub fn at_step(&self, step: Option<usize>, message: &str) -> Diagnostic {
        self.at_line(step.and_then(|step| self.lines.get(step).copied()), message)
    }

    /// A message at a line, if the run was read from a text.
    pub fn at_line(&self, line: Option<u32>, message: &str) -> Diagnostic {
        match line.filter(|_| !self.text.is_empty()) {
            Some(line) => Diagnostic::new(message).at(&self.name, &self.text, line, 0),
            None => Diagnostic::new(message),
        }
    }

    /// Carries out the steps of [`Run::playable`]. An impossible step is an error at its line.
    pub fn timeline(&self) -> Result<Timeline, Diagnostic> {
        Timeline::open(self.playable()).map_err(|error| match error {
            OpenError::Step { step, .. } if step < self.lines.len() => {
                self.at_step(Some(step), &error.to_string())
            }
            _ => format!("{}: {error}", self.name).into(),
        })
    }
}

/// Warns of each rounded round trip. `line_in_file` maps a line of the scenario to its line in the file.
pub fn warn_of_rounding(name: &str, scenario: &str, line_in_file: impl Fn(u32) -> u32) {
    for (line, note) in sites::rounding_notes(scenario) {
        report::warning(&format!("{name}:{}: {note}", line_in_file(line)));
    }
}

pub fn protocol_names() -> impl Iterator<Item = &'static str> {
    REGISTRY.iter().map(protocols::Entry::id).chain([wasm::BUILT_IN]).chain(examples::listed())
}

/// The names of protocols, examples and listed scenarios.
pub fn built_in_names() -> impl Iterator<Item = &'static str> {
    protocol_names().chain(presets::all().into_iter().filter(|it| it.is_listed()).map(|it| it.id))
}
