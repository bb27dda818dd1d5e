//! A program that runs as a node: its process, its pipes, and the termination of everything that it started.

use std::ffi::OsString;
use std::io::{self, ErrorKind, Read, Write};
use std::os::fd::{AsFd, BorrowedFd};
use std::os::unix::process::{CommandExt, ExitStatusExt};
use std::path::Path;
use std::process::{Child, ChildStdin, Command, ExitStatus, Stdio};

use rustix::process::{Pid, Signal, WaitId, WaitIdOptions, kill_process_group, waitid};

use serde_json::Value;

use super::{CLOCK, is_client};
use crate::message::{Body, LINE_BYTES_MAX, Message};
use crate::sentence::{Sentence, sentence};

/// The most bytes that wait for a program to read them.
const UNREAD_BYTES_MAX: usize = 16 << 20;

/// The most reads from one pipe before the others have their turn.
const READS_MAX: usize = 4;

/// Output of a program, or its end.
pub(super) enum Output {
    /// A line on standard output.
    Line(String),
    /// A line on standard error.
    Log(String),
    /// It wrote a message that is too long.
    TooLong,
    /// It closed its standard output, as a program does that ends.
    Closed,
}

impl Output {
    /// True if this output is an `init_ok` that opts into the host's clock, or a message to that clock.
    pub(super) fn takes_clock(&self) -> bool {
        let Output::Line(line) = self else { return false };
        let takes =
            |body: &Body| body.kind() == "init_ok" && body.field("clock") == &Value::Bool(true);
        Message::read(line).is_ok_and(|message| takes(&message.body) || &*message.dest == CLOCK)
    }

    /// True if this output ends a program's start-up: it is either the reply to `init` or an error.
    pub(super) fn ends_start(&self) -> bool {
        match self {
            Output::Log(_) => false,
            Output::TooLong | Output::Closed => true,
            Output::Line(line) if line.trim().is_empty() => false,
            Output::Line(line) => Message::read(line).map_or(true, |it| is_client(&it.dest)),
        }
    }

    /// True if a program on the host's clock writes nothing after this output until it receives more input.
    pub(super) fn ends_turn(&self) -> bool {
        match self {
            Output::Log(_) => false,
            Output::TooLong | Output::Closed => true,
            Output::Line(line) => match Message::read(line) {
                Ok(message) => &*message.dest == CLOCK,
                Err(_) => true,
            },
        }
    }
}

/// One of a program's outputs, cut into lines.
struct Lines<P> {
    pipe: P,
    rest: Vec<u8>,
    is_open: bool,
    /// True until a line that is too long has ended.
    is_skipping: bool,
}

impl<P: Read + AsFd> Lines<P> {
    fn new(pipe: P) -> io::Result<Self> {
        rustix::io::ioctl_fionbio(&pipe, true)?;
        Ok(Lines { pipe, rest: Vec::new(), is_open: true, is_skipping: false })
    }

    /// Reads the available bytes and calls `each` with every complete line. For a line that is too long, it
    /// passes the beginning as an error. At end of file, the last line may be incomplete.
    fn read(&mut self, mut each: impl FnMut(Result<String, String>)) {
        let mut buffer = [0; 1 << 16];
        let mut text = |rest: &mut Vec<u8>, is_whole: bool| {
            let line = String::from_utf8_lossy(&std::mem::take(rest)).into_owned();
            each(if is_whole { Ok(line) } else { Err(line) });
        };
        // A program that writes without a pause must not keep the host here.
        let mut reads = 0..READS_MAX;
        while self.is_open && reads.next().is_some() {
            let count = match self.pipe.read(&mut buffer) {
                Err(error) if error.kind() == ErrorKind::WouldBlock => break,
                Err(error) if error.kind() == ErrorKind::Interrupted => continue,
                read => read.unwrap_or_default(),
            };
            self.is_open = count > 0;
            for piece in buffer[..count].split_inclusive(|byte| *byte == b'\n') {
                let ended = piece.strip_suffix(b"\n");
                if !self.is_skipping {
                    self.rest.extend_from_slice(ended.unwrap_or(piece));
                    self.is_skipping = self.rest.len() > LINE_BYTES_MAX;
                    if self.is_skipping || ended.is_some() {
                        text(&mut self.rest, !self.is_skipping);
                    }
                }
                self.is_skipping &= ended.is_none();
            }
        }
        if !self.is_open && !self.rest.is_empty() {
            text(&mut self.rest, true);
        }
    }
}

/// A running program.
pub(super) struct Process {
    child: Child,
    has_ended: bool,
    group: Pid,
    input: ChildStdin,
    /// Input that has not yet been written to the program's pipe.
    unread: Vec<u8>,
    output: Lines<std::process::ChildStdout>,
    log: Lines<std::process::ChildStderr>,
}

impl Process {
    /// Starts a program in this folder, as the head of a process group.
    pub(super) fn start(command: &[OsString], folder: &Path) -> io::Result<Self> {
        let (program, arguments) =
            command.split_first().ok_or_else(|| io::Error::from(ErrorKind::NotFound))?;
        let mut child = Command::new(program)
            .args(arguments)
            .current_dir(folder)
            // Python keeps back what it prints into a pipe: an answer would look like silence.
            .env("PYTHONUNBUFFERED", "1")
            .env("NODE_FOLDER", folder)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .process_group(0)
            .spawn()?;
        let group = Pid::from_child(&child);
        let missing = || io::Error::from(ErrorKind::BrokenPipe);
        let pipes = (child.stdin.take(), child.stdout.take(), child.stderr.take());
        let (Some(input), Some(output), Some(log)) = pipes else { return Err(missing()) };
        rustix::io::ioctl_fionbio(&input, true)?;
        let (output, log) = (Lines::new(output)?, Lines::new(log)?);
        Ok(Process { child, has_ended: false, group, input, unread: Vec::new(), output, log })
    }

    /// The number of its process group.
    pub(super) fn group(&self) -> i32 {
        self.group.as_raw_nonzero().get()
    }

    /// Queues a line for the program's standard input. Returns false if too much input is already queued.
    pub(super) fn tell(&mut self, line: &str) -> bool {
        self.unread.extend_from_slice(line.as_bytes());
        self.push();
        self.unread.len() <= UNREAD_BYTES_MAX
    }

    /// Writes as much queued input as the pipe accepts. If the program has exited, that is detected on its
    /// output instead.
    pub(super) fn push(&mut self) {
        while !self.unread.is_empty() {
            match self.input.write(&self.unread) {
                Ok(count) => drop(self.unread.drain(..count)),
                Err(error) if error.kind() == ErrorKind::Interrupted => {}
                Err(error) if error.kind() == ErrorKind::WouldBlock => return,
                Err(_) => self.unread.clear(),
            }
        }
    }

    /// True if some input is still queued for the program.
    pub(super) fn has_unread(&self) -> bool {
        !self.unread.is_empty()
    }

    /// The unterminated line that the program has written to standard output, if any.
    pub(super) fn open_line(&self) -> Option<String> {
        let line = String::from_utf8_lossy(&self.output.rest);
        (!line.trim().is_empty()).then(|| line.into_owned())
    }

    /// The pipe from which it reads.
    pub(super) fn input(&self) -> BorrowedFd<'_> {
        self.input.as_fd()
    }

    /// The outputs that are open.
    pub(super) fn outputs(&self) -> impl Iterator<Item = BorrowedFd<'_>> {
        let output = self.output.is_open.then(|| self.output.pipe.as_fd());
        output.into_iter().chain(self.log.is_open.then(|| self.log.pipe.as_fd()))
    }

    /// Reads the program's output. Log lines come first, so that whatever it logged before a reply is
    /// available with that reply.
    pub(super) fn read(&mut self) -> Vec<Output> {
        let was_open = self.output.is_open;
        let (mut lines, mut all) = (Vec::new(), Vec::new());
        self.output.read(|line| lines.push(line.map_or(Output::TooLong, Output::Line)));
        self.log.read(|line| all.push(Output::Log(line.unwrap_or_else(|start| start))));
        all.append(&mut lines);
        if was_open && !self.output.is_open {
            all.push(Output::Closed);
        }
        all
    }

    /// Suspends the process group if `still` is true, and resumes it otherwise.
    pub(super) fn hold(&self, still: bool) {
        // The error is ignored: a group that no longer exists needs neither signal.
        let _ = kill_process_group(self.group, if still { Signal::STOP } else { Signal::CONT });
    }

    /// True if the program has ended, though something that it started may hold its pipes open.
    fn is_gone(&self) -> bool {
        let look = WaitIdOptions::EXITED | WaitIdOptions::NOHANG | WaitIdOptions::NOWAIT;
        matches!(waitid(WaitId::Pid(self.group), look), Ok(Some(_)))
    }

    /// The rest of the output of a program that ended without closing it.
    pub(super) fn last_words(&mut self) -> Vec<Output> {
        if self.has_ended || !self.is_gone() {
            return Vec::new();
        }
        let mut all = self.read();
        if self.output.is_open {
            self.output.is_open = false;
            all.push(Output::Closed);
        }
        all
    }

    /// Describes how the program ended. A program that has closed its output but keeps running is killed.
    pub(super) fn ending(&mut self) -> Sentence {
        for _ in 0..100 {
            if self.is_gone() {
                break;
            }
            std::thread::sleep(std::time::Duration::from_millis(5));
        }
        match self.end().filter(|status| status.signal() != Some(9)) {
            Some(status) => match status.code() {
                Some(code) => sentence!("exit", "{node} ended with exit code {code}", code),
                None => sentence!("signal", "{node} was ended by the system ({status})", status),
            },
            None => sentence!("closed", "{node} closed its standard output"),
        }
    }

    /// Kills the program's whole process group. Until the program itself is reaped, no other group can get
    /// the same id.
    fn end(&mut self) -> Option<ExitStatus> {
        if !self.has_ended {
            self.has_ended = true;
            let _ = kill_process_group(self.group, Signal::KILL);
            return self.child.wait().ok();
        }
        None
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.end();
    }
}

/// A watchdog shell that kills all programs when the host exits, even without warning: it notices that its
/// standard input closes.
pub(super) struct Keeper {
    shell: Child,
}

/// The watchdog's shell script. The last line that it reads lists the live process groups, and `RUN_FOLDER`
/// is the folder of the run.
const KEEP: &str = "trap '' HUP INT TERM; while read -r line; do groups=$line; done; \
    for group in $groups; do kill -s KILL -- \"-$group\" 2>/dev/null; done; rm -rf -- \"$RUN_FOLDER\"";

impl Keeper {
    /// Starts the watchdog for a run. It also removes `folder` when the run ends.
    pub(super) fn start(folder: &Path) -> io::Result<Self> {
        let mut shell = Command::new("/bin/sh");
        // As an argument, the folder's name would make `pkill -f consensus-playground` kill the shell too.
        shell.args(["-c", KEEP]).env("RUN_FOLDER", folder);
        shell.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null());
        Ok(Keeper { shell: shell.process_group(0).spawn()? })
    }

    /// Sends the watchdog the current list of live process groups.
    pub(super) fn watch(&mut self, groups: impl Iterator<Item = i32>) {
        let groups: Vec<String> = groups.map(|group| group.to_string()).collect();
        if let Some(input) = &mut self.shell.stdin {
            let _ = writeln!(input, "{}", groups.join(" "));
        }
    }
}

impl Drop for Keeper {
    fn drop(&mut self) {
        self.watch(std::iter::empty());
        drop(self.shell.stdin.take());
        let _ = self.shell.wait();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nothing_outlives_its_host() {
        let folder = tempfile::tempdir().unwrap();
        let process = Process::start(&["sleep".into(), "20".into()], folder.path()).unwrap();
        let mut keeper = Keeper::start(folder.path()).unwrap();
        keeper.watch([process.group()].into_iter());
        // The host is gone: the system closes what it held open, and nothing else happens.
        drop(keeper.shell.stdin.take());
        let ended =
            waitid(WaitId::Pid(process.group), WaitIdOptions::EXITED | WaitIdOptions::NOWAIT);
        assert_eq!(ended.unwrap().unwrap().terminating_signal(), Some(9));
        keeper.shell.wait().unwrap();
        assert!(!folder.path().exists());
    }
}
