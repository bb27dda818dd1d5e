//! The commands `nodes`, `test` and `trace`: their arguments, and what they say.

mod maelstrom;

use std::ffi::OsString;
use std::fs::File;
use std::io::{BufWriter, Read, Write};
use std::path::{Path, PathBuf};

use clap::Args;
use traces::{picture, readers};

pub use self::maelstrom::{TEST_ENDS, TestArguments};
use crate::faults::{self, Fault};
use crate::options::Options;
use crate::settings::{Latency, NODES_MAX, Settings, Spread, Topology};
use crate::steps;
use crate::trace::{self, Header, Kind};
use crate::workload::Workload;

/// The ending of a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    /// All held.
    Held,
    /// Something is wrong with the programs; it has been said.
    Failed,
    /// It ended before that was known.
    Undecided,
}

impl Ending {
    /// The ending for a verdict.
    pub(crate) fn of(holds: Option<bool>) -> Self {
        holds.map_or(Ending::Undecided, |holds| if holds { Ending::Held } else { Ending::Failed })
    }
}

/// Whoever watches a run while it goes on, and says what happens in it.
#[cfg(unix)]
pub struct Audience<'a> {
    /// The wishes of the audience.
    pub orders: &'a std::sync::mpsc::Receiver<crate::host::Asked>,
    /// Is told each line of the recording as it happens.
    pub show: &'a mut dyn FnMut(String),
}

/// Whoever runs a command.
pub struct Console<'a> {
    /// Prints a line.
    pub say: &'a mut dyn FnMut(&str),
    /// Is told how far it is, many times a second.
    pub progress: &'a mut dyn FnMut(&str),
    /// True once it shall end.
    pub is_stopped: &'a dyn Fn() -> bool,
    /// Whoever watches, where the run is one that is watched.
    #[cfg(unix)]
    pub audience: Option<Audience<'a>>,
}

/// The end of `nodes --help`.
pub const ENDS: &str = "The program speaks Maelstrom's protocol: one JSON message per line, on standard \
    input and output. It is started once for each node, in a folder of its own. docs/programs.md has an \
    example.\n\n\
    It ends with 0 if all held, 1 if a program failed, 2 for bad input, and 3 if the check was undecided or \
    Ctrl-C was pressed.";

/// The arguments of `nodes`. They have Maelstrom's names; `test` has its defaults, too.
#[derive(Args, Clone, Debug)]
pub struct NodesArguments {
    /// The requests and checks: echo, unique-ids, broadcast, g-set, g-counter, pn-counter,
    /// lin-kv, txn-list-append, txn-rw-register or kafka.
    #[arg(short, long, default_value = "lin-kv", value_parser = workload)]
    pub workload: Workload,
    /// The number of nodes (default: 5, or 1 for echo).
    #[arg(long, alias = "nodes", value_parser = node_count)]
    pub node_count: Option<u16>,
    /// The program of a node; the words after `--` are its arguments.
    #[arg(long, value_name = "FILE")]
    pub bin: Option<PathBuf>,
    /// A file of steps to play, such as `partition n0 n1`. Without `--rate`, clients send only the requests
    /// in the file.
    #[arg(long, value_name = "FILE")]
    pub play: Option<PathBuf>,
    /// Requests per second, for all clients together.
    #[arg(long)]
    pub rate: Option<f64>,
    /// The time during which clients send requests, in seconds (default: 10; with --play, until the steps
    /// end).
    #[arg(long, value_name = "SECONDS")]
    pub time_limit: Option<f64>,
    /// The number of clients, or of clients per node, such as 2n.
    #[arg(long, default_value = "1n")]
    pub concurrency: String,
    /// The latency between nodes in milliseconds, such as 100 or 5..15.
    #[arg(long, default_value = "5..15", value_name = "MILLISECONDS")]
    pub latency: String,
    /// The latency distribution: constant, uniform or exponential.
    #[arg(long, value_name = "SPREAD")]
    pub latency_dist: Option<String>,
    /// The percentage of messages between nodes that are lost.
    #[arg(long, default_value_t = 0.0, value_name = "PERCENT")]
    pub loss: f64,
    /// Random faults: partition, kill and pause, separated by commas.
    #[arg(long, value_name = "FAULTS", value_delimiter = ',', value_parser = fault)]
    pub nemesis: Vec<Fault>,
    /// The seconds between faults, on average.
    #[arg(long, value_name = "SECONDS")]
    pub nemesis_interval: Option<f64>,
    /// The topology that is sent to broadcast nodes: grid, line, total, tree2, tree3 or tree4.
    #[arg(long, default_value = "grid", value_parser = topology)]
    pub topology: Topology,
    /// The consistency models to check instead of the workload's default, separated by commas.
    #[arg(long, value_name = "MODEL", alias = "consistency-model")]
    pub consistency_models: Option<String>,
    /// The fraction of requests that must succeed: total, or a number such as 0.9.
    #[arg(long, value_name = "PART", value_parser = availability)]
    pub availability: Option<f64>,
    /// The seed of delays, requests and faults.
    #[arg(long, default_value_t = 1)]
    pub seed: u64,
    /// Try these seeds, such as 1..200, with random faults, until a run fails.
    #[arg(long, conflicts_with_all = ["play", "record", "history"])]
    pub seeds: Option<String>,
    /// Open a page to watch and change the run live. This is the default at a terminal, unless --play,
    /// --seeds, --time-limit, --nemesis or --json is given.
    #[arg(long, conflicts_with_all = ["play", "seeds", "time_limit", "nemesis", "json"])]
    pub live: bool,
    /// Print the address of the page without opening a browser.
    #[arg(long)]
    pub no_open: bool,
    /// Run in real time: do not give programs the host's simulated clock.
    #[arg(long)]
    pub real_time: bool,
    /// Write all events as JSON lines, for the `trace` command.
    #[arg(long, value_name = "FILE")]
    pub record: Option<PathBuf>,
    /// Write the client history as JSON lines, for the `history` command.
    #[arg(long, value_name = "FILE")]
    pub history: Option<PathBuf>,
    /// Print the programs' standard error.
    #[arg(long)]
    pub log_stderr: bool,
    /// Print one JSON object instead of text.
    #[arg(long)]
    pub json: bool,
    /// The program and its arguments, after `--`.
    #[arg(last = true, value_name = "PROGRAM")]
    pub command: Vec<OsString>,
}

/// The arguments of `trace`.
#[derive(Args, Clone, Debug)]
pub struct TraceArguments {
    /// A run that `nodes --record` wrote, a trace of etcd/raft or CCF, or a ShiViz log.
    pub file: PathBuf,
    /// Read a ShiViz log with this regular expression, which has the groups host, clock and event.
    #[arg(long, value_name = "REGEX")]
    pub expression: Option<String>,
    /// Print the whole run in the format of `nodes --record`.
    #[arg(long, conflicts_with_all = ["mermaid", "from", "to"])]
    pub json: bool,
    /// Print a Mermaid sequence diagram instead of lines.
    #[arg(long)]
    pub mermaid: bool,
    /// Skip events before this time.
    #[arg(long, value_name = "MILLISECONDS", default_value_t = 0.0)]
    pub from: f64,
    /// Skip events after this time.
    #[arg(long, value_name = "MILLISECONDS", default_value_t = f64::INFINITY, hide_default_value = true)]
    pub to: f64,
}

fn workload(name: &str) -> Result<Workload, String> {
    let names = Workload::ALL.iter().map(|workload| workload.name());
    Workload::of(name)
        .ok_or_else(|| format!("expected one of: {}", names.collect::<Vec<_>>().join(", ")))
}

/// A number, or that of the names in a list such as n1,n2, as Maelstrom's `--nodes` has it.
fn node_count(text: &str) -> Result<u16, String> {
    let is_name =
        |name: &str| name.strip_prefix('n').is_some_and(|rest| rest.parse::<u16>().is_ok());
    let count = match text.split(',').all(is_name) {
        true => u16::try_from(text.split(',').count()).ok(),
        false => text.parse().ok(),
    };
    let count = count.filter(|count| (1..=NODES_MAX).contains(count));
    count.ok_or_else(|| format!("expected a number from 1 to {NODES_MAX}"))
}

fn fault(name: &str) -> Result<Fault, String> {
    Fault::of(name.trim()).ok_or_else(|| "expected one of: partition, kill, pause".to_owned())
}

fn topology(name: &str) -> Result<Topology, String> {
    Topology::of(name)
        .ok_or_else(|| "expected one of: grid, line, total, tree2, tree3, tree4".to_owned())
}

fn availability(part: &str) -> Result<f64, String> {
    let part = if part == "total" { "1" } else { part };
    let number = part.parse().ok().filter(|number| (0.0..=1.0).contains(number));
    number.ok_or_else(|| "expected total, or a number from 0 to 1".to_owned())
}

/// The note about an option that a workload has no use for.
fn unused(option: &str, workload: Workload) -> String {
    format!("--{option} has no effect on {}.", workload.name())
}

/// A number of seconds as milliseconds.
fn span(option: &str, seconds: f64) -> Result<u64, String> {
    const SECONDS_MAX: f64 = 86_400.0;
    match (0.0..=SECONDS_MAX).contains(&seconds) {
        true => Ok((seconds * 1000.0) as u64),
        false => {
            Err(format!("--{option}: expected seconds, at most {SECONDS_MAX}, found “{seconds}”"))
        }
    }
}

fn latency(text: &str, spread: Option<&str>) -> Result<Latency, String> {
    const MILLISECONDS_MAX: f64 = 60_000.0;
    let wrong = || format!("--latency: expected milliseconds such as 100 or 5..15, found “{text}”");
    let end = |text: &str| -> Result<u64, String> {
        let number: Option<f64> =
            text.parse().ok().filter(|number| (0.0..=MILLISECONDS_MAX).contains(number));
        number.map(|number| (number * 1000.0) as u64).ok_or_else(wrong)
    };
    let (low, high) = text.split_once("..").unwrap_or((text, text));
    let (low, high) = (end(low)?, end(high)?);
    if low > high {
        return Err(wrong());
    }
    match spread {
        None | Some("constant") => Ok(Latency { low, high, spread: Spread::Even }),
        // As many are shorter than the mean as are longer.
        Some("uniform") if low == high => {
            Ok(Latency { low: 0, high: 2 * high, spread: Spread::Even })
        }
        Some("uniform") => Ok(Latency { low, high, spread: Spread::Even }),
        Some("exponential") => Ok(Latency { low, high, spread: Spread::Exponential }),
        Some(found) => Err(format!(
            "--latency-dist: expected constant, uniform or exponential, found “{found}”"
        )),
    }
}

/// The number of clients of so many nodes.
fn clients(text: &str, nodes: u16) -> Result<u16, String> {
    const CLIENTS_MAX: u16 = 1000;
    let (count, each) = text.strip_suffix('n').map_or((text, 1), |count| (count, nodes));
    let count = if count.is_empty() { Some(1) } else { count.parse::<u16>().ok() };
    let clients =
        count.and_then(|count| count.checked_mul(each)).filter(|count| *count <= CLIENTS_MAX);
    clients.ok_or_else(|| {
        format!(
            "--concurrency: expected a number up to {CLIENTS_MAX}, or such as 2n, found “{text}”"
        )
    })
}

/// The command with full paths: each node runs in a folder of its own.
fn full_paths(command: Vec<OsString>) -> Vec<OsString> {
    let is_path = |(place, word): (usize, &OsString)| {
        let path = Path::new(word);
        let has_folder = path.components().count() > 1;
        path.is_relative() && (path.is_file() && (place > 0 || has_folder) || word == ".")
    };
    let full = |(place, word): (usize, OsString)| match is_path((place, &word)) {
        true => std::path::absolute(&word).map_or(word, PathBuf::into_os_string),
        false => word,
    };
    command.into_iter().enumerate().map(full).collect()
}

/// Reads a file of steps.
fn steps_of(file: &Path, workload: Workload, nodes: u16) -> Result<Vec<steps::Line>, String> {
    let name = file.display();
    let bytes = std::fs::read(file).map_err(|error| format!("{name}: {error}"))?;
    if bytes.len() > steps::TEXT_BYTES_MAX {
        return Err(format!("{name}: steps have at most {} bytes", steps::TEXT_BYTES_MAX));
    }
    let text = stdx::text_file::decode(bytes)
        .map_err(|line| format!("{name}: line {line}: expected UTF-8 text"))?;
    steps::parse(&text, workload, nodes).map_err(|error| format!("{name}: {error}"))
}

impl NodesArguments {
    /// True if the run is watched on a page. `is_terminal` is whether a person reads what is printed.
    pub fn is_live(&self, is_terminal: bool) -> bool {
        let goes_by_itself = self.play.is_some()
            || self.seeds.is_some()
            || self.time_limit.is_some()
            || !self.nemesis.is_empty()
            || self.json;
        self.live || is_terminal && !goes_by_itself
    }

    /// The settings that the arguments ask for, with random faults where there are no steps.
    ///
    /// # Errors
    /// The argument that is wrong, what was expected and what was found.
    pub fn settings(&self) -> Result<Settings, String> {
        let bin = self.bin.iter().map(|bin| bin.clone().into_os_string());
        let mut command: Vec<OsString> = bin.chain(self.command.iter().cloned()).collect();
        if command.is_empty() {
            return Err("expected a program after `--`, such as -- python3 node.py".to_owned());
        }
        if self.bin.as_ref().is_some_and(|bin| bin.is_file()) {
            // Maelstrom takes a file's name for the file, and looks for no program of that name.
            command[0] = std::path::absolute(&command[0])
                .map_or(command[0].clone(), PathBuf::into_os_string);
        }
        let usual = Settings::new(self.workload, full_paths(command));
        let nodes = self.node_count.unwrap_or(usual.nodes);
        let steps = match &self.play {
            Some(file) => steps_of(file, self.workload, nodes)?,
            None => Vec::new(),
        };
        let has_steps = self.play.is_some();
        let rate = match self.rate {
            None if has_steps => 0,
            None => usual.rate,
            Some(rate) if (0.0..=100_000.0).contains(&rate) => (rate * 1000.0) as u64,
            Some(rate) => {
                return Err(format!("--rate: expected requests a second, found “{rate}”"));
            }
        };
        let duration_ms = match self.time_limit {
            None if has_steps => 0,
            None => usual.duration_ms,
            Some(seconds) => span("time-limit", seconds)?,
        };
        if !(0.0..=100.0).contains(&self.loss) {
            return Err(format!("--loss: expected a number from 0 to 100, found “{}”", self.loss));
        }
        let mut settings = Settings {
            nodes,
            model: self.consistency_models.clone(),
            seed: self.seed,
            latency: latency(&self.latency, self.latency_dist.as_deref())?,
            loss_permille: ((self.loss * 10.0) as u32).max((self.loss > 0.0).into()),
            clients: clients(&self.concurrency, nodes)?,
            rate,
            duration_ms,
            availability: self.availability,
            topology: self.topology,
            steps,
            offers_clock: !self.real_time,
            ..usual
        };
        settings
            .workload
            .judge(&[], settings.model.as_deref())
            .map_err(|why| format!("--consistency-models: {why}"))?;
        if !has_steps {
            self.add_faults(&mut settings)?;
        }
        Ok(settings)
    }

    /// The options that the arguments ask for beside these settings.
    pub(crate) fn options(&self, settings: &Settings) -> Options {
        let workload = self.workload;
        let has_models = workload == Workload::LinKv || workload.has_transactions();
        let mut notes = Vec::new();
        if self.consistency_models.is_some() && !has_models {
            notes.push(unused("consistency-models", workload));
        }
        if self.topology != Topology::Grid && workload != Workload::Broadcast {
            notes.push(unused("topology", workload));
        }
        if self.play.is_some() && !self.nemesis.is_empty() {
            notes.push("--nemesis adds no faults to those of --play.".to_owned());
        }
        Options { faults: self.faults(settings).to_vec(), notes, ..Options::of(settings) }
    }

    /// The kinds of fault that a run must have.
    fn faults(&self, settings: &Settings) -> &[Fault] {
        match self.nemesis.as_slice() {
            [] if self.seeds.is_some() && settings.nodes > 1 => &[Fault::Partition],
            faults => faults,
        }
    }

    /// Gives a run the random faults of its seed.
    pub(crate) fn add_faults(&self, settings: &mut Settings) -> Result<(), String> {
        let interval = match self.nemesis_interval {
            Some(seconds) => span("nemesis-interval", seconds)?.max(100),
            None => (settings.duration_ms / 6).clamp(100, 10_000),
        };
        let draw = match settings.workload.must_agree() {
            true => faults::steps_to_the_end,
            false => faults::steps,
        };
        let lines = draw(
            self.faults(settings),
            settings.seed,
            settings.nodes,
            interval,
            settings.duration_ms,
        );
        settings.steps = steps::parse(&lines.join("\n"), settings.workload, settings.nodes)
            .map_err(|error| error.to_string())?;
        Ok(())
    }
}

/// Other systems have no process groups, without which programs could be left behind.
#[cfg(not(unix))]
const UNIX_ONLY: &str = "programs run as nodes on Linux and macOS only";

/// Runs programs as nodes, and tells whether all held.
///
/// # Errors
/// Bad input: what is wrong, what was expected and what was found.
#[cfg_attr(not(unix), allow(unused_variables))]
pub fn nodes(arguments: &NodesArguments, console: &mut Console<'_>) -> Result<Ending, String> {
    #[cfg(unix)]
    return crate::runs::nodes(arguments, console);
    #[cfg(not(unix))]
    Err(UNIX_ONLY.to_owned())
}

/// The same for a command line of Maelstrom.
///
/// # Errors
/// Bad input: what is wrong, what was expected and what was found.
#[cfg_attr(not(unix), allow(unused_variables))]
pub fn test(arguments: &TestArguments, console: &mut Console<'_>) -> Result<Ending, String> {
    #[cfg(unix)]
    return crate::runs::test(arguments, console);
    #[cfg(not(unix))]
    Err(UNIX_ONLY.to_owned())
}

/// Prints a recorded run, and ends as its verdict says.
///
/// # Errors
/// The problem of the file, with its place.
pub fn trace(arguments: &TraceArguments, say: &mut dyn FnMut(&str)) -> Result<Ending, String> {
    let name = arguments.file.display();
    const BYTES_MAX: u64 = 2 << 30;
    let mut bytes = Vec::new();
    File::open(&arguments.file)
        .and_then(|file| file.take(BYTES_MAX + 1).read_to_end(&mut bytes))
        .map_err(|error| format!("{name}: {error}"))?;
    if bytes.len() as u64 > BYTES_MAX {
        return Err(format!("{name}: a recording has at most {} GB", BYTES_MAX >> 30));
    }
    // A file that was cut off may end within a letter.
    if let Some(error) = str::from_utf8(&bytes).err().filter(|error| error.error_len().is_none()) {
        bytes.truncate(error.valid_up_to());
    }
    let text = stdx::text_file::decode(bytes)
        .map_err(|line| format!("{name}: line {line}: expected UTF-8 text"))?;
    let trace = readers::read(&stdx::text_file::plain(&text), arguments.expression.as_deref())
        .map_err(|error| format!("{name}: {error}"))?;
    let verdict = trace.verdict();
    let times = arguments.from..=arguments.to;
    if arguments.json {
        trace.lines().for_each(|line| say(&line));
    } else if arguments.mermaid {
        picture::mermaid(&trace, times).iter().for_each(|line| say(line));
    } else {
        picture::lines(&trace, times.clone(), say);
        let ends_in_verdict = trace.events.last().is_some_and(|last| last.kind == Kind::Verdict);
        match verdict {
            Some(event) if ends_in_verdict && times.contains(&event.at) => {}
            Some(event) => {
                say(&picture::verdict(event.result(), event.text.as_deref().unwrap_or_default()))
            }
            None => say("= there is no verdict: nothing was checked"),
        }
    }
    // The run of a workload has a check to come, unlike a log of another program.
    let is_unfinished = trace.header.source.is_empty() && !trace.header.workload.is_empty();
    Ok(Ending::of(verdict.map_or((!is_unfinished).then_some(true), trace::Event::result)))
}

/// A file that a recording is written to.
pub(crate) struct Recorder {
    file: BufWriter<File>,
    name: PathBuf,
    error: Option<std::io::Error>,
}

impl Recorder {
    pub(crate) fn new(name: &Path, header: &Header) -> Result<Self, String> {
        let file = File::create(name).map_err(|error| format!("{}: {error}", name.display()))?;
        let mut recorder =
            Recorder { file: BufWriter::new(file), name: name.to_owned(), error: None };
        recorder.write(header);
        Ok(recorder)
    }

    /// Begins the file anew, for another run.
    pub(crate) fn restart(&mut self, header: &Header) {
        match self.file.flush().and_then(|()| File::create(&self.name)) {
            Ok(file) => self.file = BufWriter::new(file),
            Err(error) => self.error = Some(error),
        }
        self.write(header);
    }

    /// Writes a line. What goes wrong is told in the end.
    pub(crate) fn write(&mut self, line: &impl serde::Serialize) {
        if self.error.is_none() {
            self.error = trace::write_line(&mut self.file, line).err();
        }
    }

    pub(crate) fn end(mut self) -> Result<(), String> {
        let ended = self.error.take().map_or_else(|| self.file.flush(), Err);
        ended.map_err(|error| format!("{}: {error}", self.name.display()))
    }
}
