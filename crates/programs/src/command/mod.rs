//! The commands `nodes`, `test` and `trace`.

mod input;
mod maelstrom;
mod nodes;
mod trace;
mod values;

use files::Diagnostic;
use stdx::conclusion::{Conclusion, NOTHING_CHECKED, Outcome};

use self::input::Text;
pub use self::maelstrom::{TEST_ENDS, TestArguments};
pub use self::nodes::{ENDS, NodesArguments};
pub use self::trace::{TraceArguments, recorded_conclusion};
use crate::options::Options;
use crate::outputs::RunFiles;
use crate::settings::Settings;

/// Whoever watches a run while it goes on, and says what happens in it.
#[cfg(unix)]
pub struct Audience<'a> {
    /// The wishes of the audience.
    pub orders: &'a std::sync::mpsc::Receiver<crate::host::Asked>,
    /// Is told each line of the recording as it happens.
    pub show: &'a mut dyn FnMut(String),
}

/// Whoever runs a command.
pub struct Console<'a> {
    /// Prints a line.
    pub say: &'a mut dyn FnMut(&str),
    /// Is told how far it is, many times a second.
    pub progress: &'a mut dyn FnMut(&str),
    /// True once it shall end.
    pub is_stopped: &'a dyn Fn() -> bool,
    /// Whoever watches, where the run is one that is watched.
    #[cfg(unix)]
    pub audience: Option<Audience<'a>>,
}

/// A command `nodes` or `test` whose inputs are read and whose outputs are reserved.
pub struct Plan {
    pub(crate) arguments: NodesArguments,
    pub(crate) settings: Settings,
    pub(crate) options: Options,
    pub(crate) files: RunFiles,
    pub(crate) test: Option<TestArguments>,
    pub(crate) steps_file: Option<Text>,
    pub(crate) is_verbose: bool,
}

/// The result of a [`Plan`].
#[derive(Debug)]
#[non_exhaustive]
pub struct Completion {
    /// The verdict on the programs.
    pub conclusion: Conclusion,
    /// The outputs that could not be written. The verdict is valid without them.
    pub write_errors: Vec<Diagnostic>,
}

impl Plan {
    fn new(
        arguments: NodesArguments,
        settings: Settings,
        options: Options,
        test: Option<TestArguments>,
    ) -> Result<Self, Diagnostic> {
        let nodes_file = test.as_ref().and_then(|test| test.nodes_file.as_deref());
        let files = RunFiles::reserve(&arguments, nodes_file)?;
        #[cfg(unix)]
        crate::executable::check(settings.command[0].as_ref())?;
        Ok(Plan { arguments, settings, options, files, test, steps_file: None, is_verbose: false })
    }

    /// Chooses whether all statistics are printed.
    #[must_use]
    pub fn verbose(self, is_verbose: bool) -> Self {
        Plan { is_verbose, ..self }
    }

    /// Runs the programs. The caller prints the conclusion.
    ///
    /// # Errors
    /// A program could not be started, or a step was impossible.
    #[cfg_attr(not(unix), allow(unused_variables))]
    pub fn run(self, console: &mut Console<'_>) -> Result<Completion, Diagnostic> {
        #[cfg(unix)]
        return crate::runs::run(self, console);
        // Without process groups, programs could be left behind.
        #[cfg(not(unix))]
        Err(Diagnostic::new("programs run as nodes on Linux and macOS only"))
    }
}

/// A [`Conclusion`] without its reasons.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    /// The checks hold.
    Held,
    /// A check or a program failed.
    Failed,
    /// The run is inconclusive.
    Undecided,
}

impl Ending {
    fn of(conclusion: &Conclusion) -> Self {
        match conclusion.outcome() {
            Outcome::Holds => Ending::Held,
            Outcome::Violated => Ending::Failed,
            _ => Ending::Undecided,
        }
    }
}

/// Runs [`NodesArguments::plan`], and prints the statistics and the conclusion.
///
/// # Errors
/// Bad input, or an output that could not be written.
pub fn nodes(arguments: &NodesArguments, console: &mut Console<'_>) -> Result<Ending, String> {
    arguments.plan().and_then(|plan| run_and_print(plan, console)).map_err(|it| it.to_string())
}

/// The same for a command line of Maelstrom.
///
/// # Errors
/// Bad input, or an output that could not be written.
pub fn test(arguments: &TestArguments, console: &mut Console<'_>) -> Result<Ending, String> {
    arguments.plan().and_then(|plan| run_and_print(plan, console)).map_err(|it| it.to_string())
}

fn run_and_print(plan: Plan, console: &mut Console<'_>) -> Result<Ending, Diagnostic> {
    let is_json = plan.arguments.json;
    let Completion { conclusion, write_errors } = plan.verbose(true).run(console)?;
    if !is_json {
        (console.say)(&conclusion.to_string());
    }
    write_errors.into_iter().next().map_or(Ok(Ending::of(&conclusion)), Err)
}

/// Calls [`TraceArguments::print`], and prints the conclusion. A log without properties ends as `Held`.
///
/// # Errors
/// The problem of the file, with its position.
pub fn trace(arguments: &TraceArguments, say: &mut dyn FnMut(&str)) -> Result<Ending, String> {
    let conclusion = arguments.print(say).map_err(|error| error.to_string())?;
    if !arguments.json && !arguments.mermaid {
        say(&conclusion.to_string());
    }
    let is_plain_log = conclusion.reasons().iter().all(|reason| reason.kind == NOTHING_CHECKED);
    Ok(if is_plain_log { Ending::Held } else { Ending::of(&conclusion) })
}
