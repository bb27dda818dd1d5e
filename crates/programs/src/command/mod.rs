//! The commands `nodes`, `test` and `trace`.

mod input;
mod maelstrom;
mod nodes;
mod trace;
mod values;

use files::Diagnostic;
use stdx::conclusion::Conclusion;

use self::input::Text;
pub use self::maelstrom::{TEST_ENDS, TestArguments};
pub use self::nodes::{ENDS, NodesArguments};
pub use self::trace::{TraceArguments, recorded_conclusion};
use crate::outputs::RunFiles;
use crate::settings::Settings;

/// The connection to a user who watches and controls a live run.
#[cfg(unix)]
pub struct Audience<'a> {
    /// The control commands that the user sends.
    pub orders: &'a std::sync::mpsc::Receiver<crate::host::Asked>,
    /// Called with each line of the recording as it is produced.
    pub show: &'a mut dyn FnMut(String),
}

/// The callbacks through which a command prints its output and learns that it should stop.
pub struct Console<'a> {
    /// Prints a line.
    pub say: &'a mut dyn FnMut(&str),
    /// Called with a progress message, many times a second.
    pub progress: &'a mut dyn FnMut(&str),
    /// Returns true once the command should stop.
    pub is_stopped: &'a dyn Fn() -> bool,
    /// The connection to the user who controls the run, if it is a live run.
    #[cfg(unix)]
    pub audience: Option<Audience<'a>>,
}

/// A command `nodes` or `test` whose inputs are read and whose outputs are reserved.
pub struct Plan {
    pub(crate) arguments: NodesArguments,
    pub(crate) settings: Settings,
    /// Notes for the result about command-line arguments that have no effect.
    pub(crate) notes: Vec<String>,
    pub(crate) files: RunFiles,
    pub(crate) test: Option<TestArguments>,
    pub(crate) steps_file: Option<Text>,
    pub(crate) is_verbose: bool,
}

/// The result of a [`Plan`].
#[derive(Debug)]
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
        notes: Vec<String>,
        test: Option<TestArguments>,
    ) -> Result<Self, Diagnostic> {
        let nodes_file = test.as_ref().and_then(|test| test.nodes_file.as_deref());
        let files = RunFiles::reserve(&arguments, nodes_file)?;
        #[cfg(unix)]
        crate::executable::check(settings.command[0].as_ref())?;
        Ok(Plan { arguments, settings, notes, files, test, steps_file: None, is_verbose: false })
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
