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
    /// What the result says about arguments that have no effect.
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
