//! The arguments of `nodes`, and the settings that follow from them.

use std::ffi::OsString;
use std::path::{Path, PathBuf};

use clap::Args;
use files::Diagnostic;

use super::Plan;
use super::input::Text;
use super::values::{
    availability, clients, fault, latency, node_count, span, topology, unused, workload,
};
use crate::faults::{self, Fault};
use crate::settings::{Settings, Topology};
use crate::steps;
use crate::workload::Workload;

/// The end of `nodes --help`.
pub const ENDS: &str = "\
The program speaks Maelstrom's protocol: one JSON message per line, on
standard input and output. Each node runs it in a folder of its own.

Examples:
  consensus-playground nodes -w echo --time-limit 2 -- python3 echo.py
  consensus-playground nodes -w broadcast --nemesis partition -- ./broadcast
  consensus-playground nodes --nodes 3 --seeds 1..200 -- python3 raft.py

Exit status:
  0  holds
  1  violated: a check or a program failed
  2  bad input, or an output could not be written
  3  inconclusive: too little evidence, a limit, or Ctrl-C";

/// The arguments of `nodes`. They have Maelstrom's names; `test` has its defaults, too.
#[derive(Args, Clone, Debug)]
pub struct NodesArguments {
    /// The requests and checks.
    ///
    /// One of echo, unique-ids, broadcast, g-set, g-counter, pn-counter, lin-kv, txn-list-append,
    /// txn-rw-register and kafka.
    #[arg(short, long, default_value = "lin-kv", value_parser = workload)]
    #[arg(help_heading = "Workload")]
    pub workload: Workload,
    /// The number of nodes (default: 5, or 1 for echo).
    #[arg(long = "nodes", alias = "node-count", value_parser = node_count, value_name = "COUNT")]
    #[arg(help_heading = "Cluster")]
    pub node_count: Option<u16>,
    /// The program of a node; the words after `--` are its arguments.
    #[arg(long, value_name = "FILE", help_heading = "Cluster")]
    pub bin: Option<PathBuf>,
    /// Play the steps in this file.
    ///
    /// A step is a line such as `partition n0 n1`. Without --rate, clients send only the file's requests.
    #[arg(long, value_name = "FILE", help_heading = "Faults")]
    pub play: Option<PathBuf>,
    /// Requests per second, for all clients together.
    #[arg(long, help_heading = "Workload")]
    pub rate: Option<f64>,
    /// How long clients send requests.
    ///
    /// The default is 10 seconds; with --play, until the steps end.
    #[arg(long, value_name = "SECONDS", help_heading = "Workload")]
    pub time_limit: Option<f64>,
    /// The number of clients, or of clients per node, such as 2n.
    #[arg(long, default_value = "1n", value_name = "COUNT", help_heading = "Workload")]
    pub concurrency: String,
    /// The latency between nodes in milliseconds, such as 100 or 5..15.
    #[arg(long, default_value = "5..15", value_name = "MS", help_heading = "Network")]
    pub latency: String,
    /// The latency distribution: constant, uniform or exponential.
    #[arg(long, value_name = "SPREAD", help_heading = "Network")]
    pub latency_dist: Option<String>,
    /// The percentage of messages between nodes that are lost.
    #[arg(long, default_value_t = 0.0, value_name = "PERCENT", help_heading = "Faults")]
    pub loss: f64,
    /// Random faults: partition, kill and pause, separated by commas.
    #[arg(long, value_name = "FAULTS", value_delimiter = ',', value_parser = fault)]
    #[arg(help_heading = "Faults")]
    pub nemesis: Vec<Fault>,
    /// The seconds between faults, on average.
    #[arg(long, value_name = "SECONDS", help_heading = "Faults")]
    pub nemesis_interval: Option<f64>,
    /// The neighbours of broadcast nodes.
    ///
    /// One of grid, line, total, tree2, tree3 and tree4.
    #[arg(long, default_value = "grid", value_parser = topology, help_heading = "Network")]
    pub topology: Topology,
    /// The models to check, separated by commas.
    ///
    /// The default is linearizable for lin-kv, and strict-serializable for transactions.
    #[arg(long = "consistency-model", alias = "consistency-models", value_name = "MODEL")]
    #[arg(help_heading = "Workload")]
    pub consistency_models: Option<String>,
    /// The fraction of requests that must succeed: total, or a number such as 0.9.
    #[arg(long, value_name = "PART", value_parser = availability, help_heading = "Workload")]
    pub availability: Option<f64>,
    /// The seed of delays, requests and faults.
    #[arg(long, default_value_t = 1, help_heading = "Faults")]
    pub seed: u64,
    /// Try these seeds until a run fails.
    ///
    /// A range such as 1..200. Each seed has other random faults.
    #[arg(long, conflicts_with_all = ["play", "record", "history"], help_heading = "Faults")]
    pub seeds: Option<String>,
    /// Watch and change the run on a page.
    ///
    /// This is the default at a terminal, unless --play, --seeds, --time-limit, --nemesis, --json or
    /// --quiet is given.
    #[arg(long, conflicts_with_all = ["play", "seeds", "time_limit", "nemesis", "json"])]
    #[arg(help_heading = "Output")]
    pub live: bool,
    /// Print the address of the page without opening a browser.
    #[arg(long, help_heading = "Output")]
    pub no_open: bool,
    /// Run in real time: do not give programs the host's simulated clock.
    #[arg(long, help_heading = "Cluster")]
    pub real_time: bool,
    /// Write all events as JSON lines, for the `trace` command.
    #[arg(long, value_name = "FILE", help_heading = "Output")]
    pub record: Option<PathBuf>,
    /// Write the client history as JSON lines, for the `history` command.
    #[arg(long, value_name = "FILE", help_heading = "Output")]
    pub history: Option<PathBuf>,
    /// Print the programs' standard error.
    #[arg(long, help_heading = "Output")]
    pub log_stderr: bool,
    /// Print one JSON object instead of text.
    #[arg(long, help_heading = "Output")]
    pub json: bool,
    /// The program and its arguments, after `--`.
    #[arg(last = true, value_name = "PROGRAM")]
    pub command: Vec<OsString>,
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

    /// Reads the inputs and reserves the outputs, without starting a program or changing a file.
    ///
    /// # Errors
    /// An argument, an input or an output is wrong, or the program cannot be started.
    pub fn plan(&self) -> Result<Plan, Diagnostic> {
        let (settings, steps_file) = self.read_settings()?;
        Ok(Plan { steps_file, ..Plan::new(self.clone(), settings, self.notes(), None)? })
    }

    /// The settings, and the file of `--play`: standard input can be read only once.
    pub(super) fn read_settings(&self) -> Result<(Settings, Option<Text>), Diagnostic> {
        let bin = self.bin.iter().map(|bin| bin.clone().into_os_string());
        let mut command: Vec<OsString> = bin.chain(self.command.iter().cloned()).collect();
        if command.is_empty() {
            return Err("expected a program after `--`, such as -- python3 node.py"
                .to_owned()
                .into());
        }
        if self.bin.as_ref().is_some_and(|bin| bin.is_file()) {
            // Maelstrom takes a file's name for the file, and looks for no program of that name.
            command[0] = std::path::absolute(&command[0])
                .map_or(command[0].clone(), PathBuf::into_os_string);
        }
        let usual = Settings::new(self.workload, full_paths(command));
        let nodes = self.node_count.unwrap_or(usual.nodes);
        let file =
            self.play.as_ref().map(|path| Text::read(path, "a file of steps")).transpose()?;
        let steps = match &file {
            Some(file) => steps::parse(&file.content, self.workload, nodes)
                .map_err(|error| file.wrong_kind("steps").unwrap_or_else(|| file.locate(&error)))?,
            None => Vec::new(),
        };
        let has_steps = self.play.is_some();
        let rate = match self.rate {
            None if has_steps => 0,
            None => usual.rate,
            Some(rate) if (0.0..=100_000.0).contains(&rate) => (rate * 1000.0) as u64,
            Some(rate) => {
                return Err(format!("--rate: expected requests a second, found “{rate}”").into());
            }
        };
        let duration_ms = match self.time_limit {
            None if has_steps => 0,
            None => usual.duration_ms,
            Some(seconds) => span("time-limit", seconds)?,
        };
        if !(0.0..=100.0).contains(&self.loss) {
            return Err(
                format!("--loss: expected a number from 0 to 100, found “{}”", self.loss).into()
            );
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
            faults: self.faults(nodes).to_vec(),
            ..usual
        };
        settings
            .workload
            .judge(&[], settings.model.as_deref())
            .map_err(|why| format!("--consistency-model: {why}"))?;
        if !has_steps {
            self.add_faults(&mut settings)?;
        }
        Ok((settings, file))
    }

    /// Sentences on the arguments that have no effect.
    pub(super) fn notes(&self) -> Vec<String> {
        let workload = self.workload;
        let has_models = workload == Workload::LinKv || workload.has_transactions();
        let mut notes = Vec::new();
        if self.consistency_models.is_some() && !has_models {
            notes.push(unused("consistency-model", workload));
        }
        if self.topology != Topology::Grid && workload != Workload::Broadcast {
            notes.push(unused("topology", workload));
        }
        if self.play.is_some() && !self.nemesis.is_empty() {
            notes.push("--nemesis adds no faults to those of --play.".to_owned());
        }
        notes
    }

    /// The kinds of fault that a run must have.
    fn faults(&self, nodes: u16) -> &[Fault] {
        match self.nemesis.as_slice() {
            [] if self.seeds.is_some() && nodes > 1 => &[Fault::Partition],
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
        let lines =
            draw(&settings.faults, settings.seed, settings.nodes, interval, settings.duration_ms);
        settings.steps = steps::parse(&lines.join("\n"), settings.workload, settings.nodes)
            .map_err(|error| error.to_string())?;
        Ok(())
    }
}
