//! A search as a task that any number of workers can take up, and the options that say how many do.

use std::path::PathBuf;

use clap::{Args, value_parser};

use consensus_playground::explore::{Counts, Evidence, Limits};

use stdx::wording::counted;

/// The most threads of a process, and the most processes.
const WORKERS_MAX: i64 = 256;

/// The space to search.
pub(super) struct Task<S> {
    /// Makes the space, once for each worker.
    pub space: Box<dyn Fn() -> S + Send + Sync>,
    pub evidence: fn(&S) -> Evidence,
    /// True if workers should give up after these counts.
    #[cfg_attr(not(feature = "parallel"), expect(dead_code))]
    pub is_endless: fn(&S, &Counts, Limits) -> bool,
    /// All that decides the space, as text: processes make sure that they search the same.
    #[cfg_attr(not(feature = "parallel"), expect(dead_code))]
    pub identity: String,
}

#[derive(Args)]
#[command(next_help_heading = "Parallel search")]
pub(super) struct WorkerArguments {
    /// The threads of each process.
    ///
    /// Only a breadth-first search is parallel. A complete search gives the same counts with any number of
    /// threads, but the shortest run that is found may differ.
    #[arg(short = 'j', long, value_name = "N", default_value_t = 1)]
    #[arg(value_parser = value_parser!(u16).range(1..=WORKERS_MAX))]
    pub threads: u16,
    /// The number of processes that search together.
    ///
    /// Start each with the same options and its own --process.
    #[arg(long, value_name = "N", requires = "process")]
    #[arg(value_parser = value_parser!(u16).range(1..=WORKERS_MAX))]
    pub processes: Option<u16>,
    /// The index of this process, from 0.
    #[arg(long, value_name = "INDEX", requires = "processes")]
    process: Option<u16>,
    /// A file with a line HOST:PORT for each process.
    ///
    /// The default is 127.0.0.1:2101, 127.0.0.1:2102 and so on. Connections are neither encrypted nor
    /// authenticated.
    #[arg(long, value_name = "FILE", requires = "processes")]
    hostfile: Option<PathBuf>,
}

impl WorkerArguments {
    /// The option that asks for a parallel search, if any does.
    pub fn parallel_option(&self) -> Option<&'static str> {
        self.processes.map(|_| "--processes").or((self.threads > 1).then_some("--threads"))
    }

    /// The cluster that the options describe, for the task of this hash.
    #[cfg(feature = "parallel")]
    pub fn layout(&self, task: u64) -> Result<cluster::Layout, crate::Diagnostic> {
        const FIRST_PORT: usize = 2101;
        let processes = usize::from(self.processes.unwrap_or(1));
        let process = usize::from(self.process.unwrap_or(0));
        if process >= processes {
            return Err(
                format!("--process: expected 0 to {}, found {process}", processes - 1).into()
            );
        }
        let addresses = match &self.hostfile {
            _ if processes == 1 => Vec::new(),
            Some(path) => addresses(path, processes)?,
            None => {
                (0..processes).map(|index| format!("127.0.0.1:{}", FIRST_PORT + index)).collect()
            }
        };
        Ok(cluster::Layout { threads: self.threads.into(), process, addresses, task })
    }
}

/// The first addresses of a host file. Empty lines and comments are skipped.
#[cfg(feature = "parallel")]
fn addresses(path: &std::path::Path, count: usize) -> Result<Vec<String>, crate::Diagnostic> {
    let (text, name) =
        (files::Input::open(path)?.text(1 << 20, "a host file")?, path.display().to_string());
    let lines = text.lines().map(|line| line.split('#').next().unwrap_or_default().trim());
    let mut addresses = Vec::new();
    for (number, line) in (1..).zip(lines).filter(|(_, line)| !line.is_empty()).take(count) {
        let (host, port) = line.rsplit_once(':').unwrap_or_default();
        if host.is_empty() || port.parse::<std::num::NonZeroU16>().is_err() {
            return Err(files::Diagnostic::new(format!("expected HOST:PORT, found “{line}”"))
                .at(&name, &text, number, 0));
        }
        if addresses.iter().any(|address| address == line) {
            return Err(files::Diagnostic::new(format!(
                "expected another address, found “{line}” again"
            ))
            .at(&name, &text, number, 0));
        }
        addresses.push(line.to_owned());
    }
    match addresses.len() {
        found if found < count => Err(format!(
            "{name}: expected {}, one for each process, found {found}",
            counted(count, "address")
        )
        .into()),
        _ => Ok(addresses),
    }
}
