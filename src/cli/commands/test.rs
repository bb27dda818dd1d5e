//! `test`: runs a command line of Maelstrom.

use programs::command::{self, TestArguments};

use crate::cli::{Diagnostic, Ending};

pub fn execute(arguments: &TestArguments) -> Result<Ending, Diagnostic> {
    super::nodes::at_the_terminal(|console| command::test(arguments, console))
}
