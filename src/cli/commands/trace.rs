//! `trace`: prints a recorded run.

use programs::command::{self, TraceArguments};

use crate::cli::{Diagnostic, Ending, say};

pub fn execute(arguments: &TraceArguments) -> Result<Ending, Diagnostic> {
    Ok(command::trace(arguments, &mut |line| say!("{line}"))?.into())
}
