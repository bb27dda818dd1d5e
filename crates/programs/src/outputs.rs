//! The files of `--record` and `--history`.
//!
//! An earlier file is replaced only after a node has sent a message. Until then the command may be mistyped,
//! as in `python3 missing.py`.

use std::io::{self, Write};
use std::path::{Path, PathBuf};

use files::{Diagnostic, Output, Outputs};

use crate::command::NodesArguments;
use crate::trace::{Event, Header, Kind, line};

/// The reserved outputs of a command.
pub(crate) struct RunFiles {
    record: Option<Target>,
    history: Option<Target>,
}

struct Target {
    output: Output,
    path: PathBuf,
}

impl RunFiles {
    pub(crate) fn reserve(
        arguments: &NodesArguments,
        nodes_file: Option<&Path>,
    ) -> Result<Self, Diagnostic> {
        if arguments.history.is_some() {
            arguments.workload.history(&[])?;
        }
        let words = arguments.command.iter();
        // An argument may contain paths, as in `--state=FILE` or `sh -c "node FILE"`.
        let parts = words.clone().filter_map(|it| it.to_str()).flat_map(|it| it.split(['=', ' ']));
        let named = [arguments.bin.as_deref(), arguments.play.as_deref(), nodes_file];
        let inputs = words.map(Path::new).chain(parts.map(Path::new));
        let mut outputs = Outputs::new(inputs.chain(named.into_iter().flatten()));
        let mut reserve = |option, path: &Option<PathBuf>, kind| {
            let Some(path) = path.clone() else { return Ok(None) };
            outputs.reserve(option, &path, kind).map(|output| Some(Target { output, path }))
        };
        Ok(RunFiles {
            record: reserve("--record", &arguments.record, files::Kind::Recording)?,
            history: reserve("--history", &arguments.history, files::Kind::History)?,
        })
    }
}

/// Writes the files of one run.
pub(crate) struct Recorder<'a> {
    files: &'a RunFiles,
    header: &'a Header,
    has_process: bool,
    has_message: bool,
    /// The lines that are buffered until the file is opened.
    pending: String,
    /// Unbuffered, so that even SIGKILL loses no event.
    stream: Option<io::Result<Box<dyn Write + Send>>>,
}

impl<'a> Recorder<'a> {
    pub(crate) fn new(files: &'a RunFiles, header: &'a Header) -> Self {
        let pending = line(header) + "\n";
        Recorder { files, header, has_process: false, has_message: false, pending, stream: None }
    }

    fn may_write(&self, target: &Target) -> bool {
        let has_content = || target.path.metadata().is_ok_and(|it| it.is_file() && it.len() > 0);
        self.has_message || self.has_process && !has_content()
    }

    /// A write error does not stop the run; [`Recorder::finish`] returns it.
    pub(crate) fn record(&mut self, event: &Event) {
        match event.kind {
            Kind::Replay => *self = Recorder::new(self.files, self.header),
            Kind::Start => self.has_process = true,
            Kind::Say if !self.has_message => {
                self.has_message =
                    event.node.as_ref().is_some_and(|it| self.header.nodes.contains(it));
            }
            _ => {}
        }
        let Some(target) = &self.files.record else { return };
        let text = line(event) + "\n";
        match &mut self.stream {
            Some(Ok(stream)) => {
                if let Err(error) = stream.write_all(text.as_bytes()) {
                    self.stream = Some(Err(error));
                }
            }
            Some(Err(_)) => {}
            None => {
                self.pending += &text;
                if self.may_write(target) {
                    self.stream = Some(target.output.open(self.pending.as_bytes()));
                }
            }
        }
    }

    /// A note for each earlier file that stays, since it could be taken for the result of this run.
    pub(crate) fn notes(&self) -> impl Iterator<Item = String> {
        let targets =
            self.files.record.iter().filter(|_| self.stream.is_none()).chain(&self.files.history);
        targets.filter(|it| !self.may_write(it)).map(|it| {
            format!("{} was not replaced, because no node sent a valid message.", it.path.display())
        })
    }

    /// Writes the history, and returns the errors of both files.
    pub(crate) fn finish(
        self,
        history: impl FnOnce() -> Result<String, String>,
    ) -> Vec<Diagnostic> {
        let target = self.files.history.as_ref().filter(|it| self.may_write(it));
        let written = target.map(|it| it.output.replace(history()?));
        let flushed = self.stream.map(|stream| stream?.flush());
        let recorded =
            self.files.record.as_ref().zip(flushed).map(|(it, end)| it.output.check(end));
        recorded.into_iter().chain(written).filter_map(Result::err).collect()
    }
}
