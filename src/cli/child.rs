//! Work in a second process of this program. A process that runs out of memory is ended without a word of
//! its own, and one that computes cannot be interrupted; its parent can tell of the first and do the second.

use std::io::Write;
use std::process::{Command, Output, Stdio};

use crate::cli::Diagnostic;

/// The variable that is set in a child.
const MARK: &str = "CONSENSUS_PLAYGROUND_CHILD";

/// True if this process was started by [`command`].
pub(super) fn is_child() -> bool {
    std::env::var_os(MARK).is_some()
}

/// This program once more, as a child.
pub(super) fn command() -> std::io::Result<Command> {
    let mut command = Command::new(std::env::current_exe()?);
    command.env(MARK, "1");
    Ok(command)
}

/// True if a child ended for want of memory: by its allocator, or by the system.
pub(super) fn lacked_memory(Output { status, stderr, .. }: &Output) -> bool {
    #[cfg(unix)]
    let is_killed = std::os::unix::process::ExitStatusExt::signal(status) == Some(9);
    #[cfg(not(unix))]
    let is_killed = false;
    is_killed
        || !status.success() && String::from_utf8_lossy(stderr).contains("memory allocation of")
}

/// Hands the whole command to a child, and ends as that does. It returns `Ok` only in the process that is to
/// do the work: the child, or this one if none can be started.
///
/// # Errors
/// The child ran out of memory; the message ends with the advice.
pub(super) fn with_memory_guard(advice: &str) -> Result<(), Diagnostic> {
    if is_child() {
        return Ok(());
    }
    let ended = command().and_then(|mut command| {
        command.args(std::env::args_os().skip(1)).stderr(Stdio::piped()).spawn()?.wait_with_output()
    });
    let Ok(ended) = ended else { return Ok(()) };
    if lacked_memory(&ended) {
        return Err(Diagnostic::new(format!(
            "the check ran out of memory, and has no verdict; {advice}"
        )));
    }
    let _ = std::io::stderr().write_all(&ended.stderr);
    match ended.status.code() {
        Some(code) => std::process::exit(code),
        None => {
            Err(Diagnostic::new(format!("the check has no verdict: it ended by {}", ended.status)))
        }
    }
}
