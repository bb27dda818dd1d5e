//! `trace`: prints a recorded run.

use programs::command::TraceArguments;

use crate::output::say;
use crate::{Diagnostic, Ending};

pub fn execute(arguments: &TraceArguments) -> Result<Ending, Diagnostic> {
    arguments.print(&mut |line| say!("{line}")).map(Ending::Concluded)
}
