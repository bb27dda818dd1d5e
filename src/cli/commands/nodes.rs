//! `nodes`, `test` and `trace`: people's own programs as nodes, and what was recorded of them.

use std::sync::atomic::Ordering;

use programs::command::{self, Console, NodesArguments};

use crate::cli::progress::{ProgressLine, listen};
use crate::cli::{Diagnostic, Ending, say};

impl From<command::Ending> for Ending {
    fn from(ending: command::Ending) -> Self {
        match ending {
            command::Ending::Held => Ending::Held,
            command::Ending::Failed => Ending::Failed,
            command::Ending::Undecided => Ending::Limited,
        }
    }
}

/// Runs programs as nodes, on a page where somebody watches.
pub fn execute(arguments: &NodesArguments) -> Result<Ending, Diagnostic> {
    #[cfg(unix)]
    if arguments.is_live(std::io::IsTerminal::is_terminal(&std::io::stdout())) {
        let interrupted = listen();
        // Bad input is told before any page opens.
        arguments.settings()?;
        let live = crate::cli::server::live::Live::open(!arguments.no_open)?;
        say!("The run is at {} (Ctrl-C stops it)", live.address());
        let mut show = |line: String| live.show(line);
        let mut console = Console {
            say: &mut |line| say!("{line}"),
            progress: &mut |_| {},
            is_stopped: &|| interrupted.load(Ordering::Relaxed),
            audience: Some(command::Audience { orders: live.orders(), show: &mut show }),
        };
        let ending = command::nodes(arguments, &mut console);
        live.close();
        return Ok(ending?.into());
    }
    at_the_terminal(|console| command::nodes(arguments, console))
}

/// Runs a command that nobody watches on a page.
pub fn at_the_terminal(
    run: impl FnOnce(&mut Console<'_>) -> Result<command::Ending, String>,
) -> Result<Ending, Diagnostic> {
    let (mut told, interrupted) = (ProgressLine::new(), listen());
    let ending = run(&mut Console {
        say: &mut |line| say!("{line}"),
        progress: &mut |far| told.tell(|_| far.to_owned()),
        is_stopped: &|| interrupted.load(Ordering::Relaxed),
        #[cfg(unix)]
        audience: None,
    });
    Ok(ending?.into())
}
