//! `test`: runs a command line of Maelstrom.

use programs::command::TestArguments;

use crate::{Diagnostic, Ending};

pub fn execute(arguments: &TestArguments) -> Result<Ending, Diagnostic> {
    super::nodes::run_in_terminal(arguments.plan()?)
}
