//! Runs a command's work in a child process of this program.
//!
//! A process that exceeds a limit of the system dies without a message, and a long computation cannot stop at
//! once. A parent can name the cause, stop the child, and still give the verdict so far.

use std::env;
use std::io::{self, Write};
use std::process::{self, Command, ExitStatus, Stdio};

use files::{Diagnostic, Position};
use serde::{Deserialize, Serialize};
use serde_json::json;
use stdx::conclusion::{Conclusion, INTERRUPTED, LIMIT};
use tokio::io::{AsyncBufReadExt, BufReader};
use tokio::process::Child;

use super::{output, report};

/// The environment variable that gives a child process its parent's process id.
const PARENT: &str = "CONSENSUS_PLAYGROUND_CHILD";

/// A message that a supervised child sends to its parent, as one line on standard error.
#[derive(Serialize, Deserialize)]
enum Message {
    Checkpoint {
        conclusion: Conclusion,
        is_final: bool,
    },
    /// The parent prints errors, since only its standard error can be a terminal.
    Error {
        message: String,
        position: Option<(String, u32, u32, String)>,
        is_final: bool,
    },
}

/// True if this process was started by [`command`].
pub(super) fn is_child() -> bool {
    env::var_os(PARENT).is_some()
}

/// Builds a command that starts this same executable as a child process.
pub(super) fn command() -> io::Result<Command> {
    #[cfg(windows)]
    join_job();
    let mut command = Command::new(env::current_exe()?);
    command.env(PARENT, process::id().to_string());
    Ok(command)
}

/// Puts this process and its future children into a job, which Windows ends when its only handle closes.
#[cfg(windows)]
fn join_job() {
    use win32job::{ExtendedLimitInfo, Job};
    static JOB: std::sync::OnceLock<Option<Job>> = std::sync::OnceLock::new();
    JOB.get_or_init(|| {
        let job = Job::create_with_limit_info(ExtendedLimitInfo::new().limit_kill_on_job_close());
        job.ok().filter(|job| job.assign_current_process().is_ok())
    });
}

/// Makes a child exit when its parent is gone, even by SIGKILL. On Linux, the parent is the starting thread.
pub(super) fn end_with_parent() {
    #[cfg(unix)]
    if let Some(parent) = env::var(PARENT).ok().and_then(|id| id.parse::<u32>().ok()) {
        let has_parent = move || std::os::unix::process::parent_id() == parent;
        #[cfg(target_os = "linux")]
        if rustix::process::set_parent_process_death_signal(Some(rustix::process::Signal::KILL))
            .is_ok()
            && has_parent()
        {
            return;
        }
        std::thread::spawn(move || {
            while has_parent() {
                std::thread::sleep(std::time::Duration::from_millis(50));
            }
            process::exit(report::BAD_INPUT.into());
        });
    }
}

/// Sends the conclusion so far to the parent process. `is_final` means that only work that the user did not
/// request remains.
pub(super) fn checkpoint(conclusion: Conclusion, is_final: bool) {
    if is_child() {
        send(&Message::Checkpoint { conclusion, is_final });
    }
}

/// Prints an error during [`supervised`] work.
pub(super) fn report_error(error: &Diagnostic) {
    if is_child() { send_error(error, false) } else { report::error(error) }
}

fn send_error(error: &Diagnostic, is_final: bool) {
    let position = error.position.clone().map(|at| (at.file, at.line, at.column, at.excerpt));
    send(&Message::Error { message: error.message.clone(), position, is_final });
}

fn send(message: &Message) {
    let _ = io::stderr().write_all(format!("{}\n", json!(message)).as_bytes());
}

/// Runs the command again in a child, which does the work, and exits as that child does. If the child is
/// stopped, the result is the conclusion so far. `advice` is for a child that runs out of memory.
///
/// # Errors
/// The work failed. If no child can be started, it runs in this process.
pub(super) fn supervised(
    advice: &str,
    work: impl FnOnce() -> Result<Conclusion, Diagnostic>,
) -> Result<Conclusion, Diagnostic> {
    if is_child() {
        return work().inspect_err(|error| {
            send_error(error, true);
            process::exit(report::BAD_INPUT.into());
        });
    }
    // The runtime starts no threads: each takes address space, which may be the very limit that has to be
    // reported.
    let runtime = tokio::runtime::Builder::new_current_thread().enable_io().build();
    let (Ok(runtime), Ok(mut command)) = (runtime, command()) else { return work() };
    command.args(env::args_os().skip(1)).stderr(Stdio::piped());
    let conclusion = runtime.block_on(async {
        match tokio::process::Command::from(command).spawn() {
            Ok(child) => watch(child, advice).await.map(Some),
            Err(_) => Ok(None),
        }
    })?;
    let Some(conclusion) = conclusion else { return work() };
    if output::mode().is_json {
        report::json(json!({}), Some(&conclusion));
    }
    Ok(conclusion)
}

async fn watch(mut child: Child, advice: &str) -> Result<Conclusion, Diagnostic> {
    let mut lines = BufReader::new(child.stderr.take().expect("it is piped")).lines();
    let mut ctrl_c = std::pin::pin!(tokio::signal::ctrl_c());
    let (mut so_far, mut lacks_memory, mut is_interrupted) = (None, false, false);
    loop {
        let next = std::future::poll_fn(|context| {
            if !is_interrupted && ctrl_c.as_mut().poll(context).is_ready() {
                is_interrupted = true;
                let _ = child.start_kill();
            }
            std::pin::Pin::new(&mut lines).poll_next_line(context)
        });
        let Ok(Some(line)) = next.await else { break };
        match serde_json::from_str(&line) {
            Ok(Message::Checkpoint { conclusion, is_final }) => {
                so_far = Some((conclusion, is_final))
            }
            Ok(Message::Error { message, position, is_final }) => {
                let position = position.map(|(file, line, column, excerpt)| {
                    Box::new(Position { file, line, column, excerpt })
                });
                let error = Diagnostic { message, position, kind: None };
                if is_final {
                    let _ = child.wait().await;
                    return Err(error);
                }
                report::error(&error);
            }
            Err(_) if lacks_memory || line.starts_with("memory allocation of") => {
                lacks_memory = true
            }
            Err(_) => output::raw_error(format_args!("{line}\n")),
        }
    }
    let status =
        child.wait().await.map_err(|error| format!("could not wait for the check: {error}"))?;
    let (kind, cause) = match status.code() {
        _ if lacks_memory => (LIMIT, format!("ran out of memory; {advice}")),
        Some(code) if cfg!(unix) || !is_interrupted => process::exit(code),
        _ if is_interrupted => (INTERRUPTED, "was interrupted".to_owned()),
        _ => cause_of(status, advice),
    };
    Ok(match so_far {
        Some((conclusion, is_final)) if is_final || conclusion.is_violated() => {
            report::warning(&format!("the rest of the check {cause}"));
            conclusion
        }
        _ => Conclusion::inconclusive(kind, format!("The check {cause}.")),
    })
}

/// Explains why a signal ended a child: returns the kind of reason and a message.
fn cause_of(status: ExitStatus, advice: &str) -> (&'static str, String) {
    const SIGINT: i32 = 2;
    const SIGKILL: i32 = 9;
    const SIGXCPU: i32 = 24;
    #[cfg(unix)]
    let signal = std::os::unix::process::ExitStatusExt::signal(&status);
    #[cfg(not(unix))]
    let signal = None;
    match (signal, used_all_processor_time()) {
        (Some(SIGINT), _) => (INTERRUPTED, "was interrupted".to_owned()),
        (Some(SIGXCPU), _) | (Some(SIGKILL), Some(true)) => {
            (LIMIT, "reached the limit on processor time (ulimit -t)".to_owned())
        }
        (Some(SIGKILL), _) => (INTERRUPTED, format!("was killed; if memory ran out, {advice}")),
        _ => (INTERRUPTED, format!("was ended by {status}")),
    }
}

/// Estimates whether the child used up its limit on processor time. This is needed because Linux sends the
/// same SIGKILL for that hard limit as for lack of memory.
fn used_all_processor_time() -> Option<bool> {
    const TICKS_PER_SECOND: u64 = 100;
    /// The index of `cutime`, which `cstime` follows, among the `stat` fields after the program's name.
    const CHILDREN_TIMES: usize = 13;
    let limits = std::fs::read_to_string("/proc/self/limits").ok()?;
    let seconds: u64 =
        limits.split_once("Max cpu time")?.1.split_whitespace().nth(1)?.parse().ok()?;
    let stat = std::fs::read_to_string("/proc/self/stat").ok()?;
    let times = stat.rsplit_once(')')?.1.split_whitespace().skip(CHILDREN_TIMES).take(2);
    let ticks: u64 = times.filter_map(|time| time.parse::<u64>().ok()).sum();
    // The kernel enforces the limit by samples, which differ from the exact times on a busy machine.
    Some(ticks >= seconds.saturating_mul(TICKS_PER_SECOND) / 4 * 3)
}
