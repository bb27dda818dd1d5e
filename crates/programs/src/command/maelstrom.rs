//! The command `test`: Maelstrom's command line, with its defaults.

use std::collections::BTreeSet;
use std::ffi::OsString;
use std::path::{Path, PathBuf};

use clap::{Args, value_parser};
use files::Diagnostic;

use super::input::Text;
use super::values::{self, availability, fault, node_count, topology, workload};
use super::{NodesArguments, Plan};
use crate::faults::Fault;
use crate::message::{Name, shortened};
use crate::services::SERVICES;
use crate::settings::{NODES_MAX, Settings, Topology};
use crate::steps::node_names;
use crate::workload::{Keys, Workload};

/// The end of `test --help`.
pub const TEST_ENDS: &str = "\
This command replaces `maelstrom test`. It writes no folder `store`: --json
has the figures, and --record the run.

Examples:
  consensus-playground test -w echo --bin ./echo --nodes 1 --time-limit 10
  consensus-playground test -w broadcast --bin ./node --nemesis partition

Exit status:
  0  holds
  1  violated: a check or a program failed
  2  bad input, or an output could not be written
  3  inconclusive: too little evidence, a limit, or Ctrl-C";

/// The arguments of `test`. As in Maelstrom, the last of two equal options counts.
#[derive(Args, Clone, Debug)]
#[command(args_override_self = true)]
pub struct TestArguments {
    /// The requests and checks.
    ///
    /// One of echo, unique-ids, broadcast, g-set, g-counter, pn-counter, lin-kv, txn-list-append,
    /// txn-rw-register and kafka.
    #[arg(short, long, default_value = "lin-kv", value_parser = workload)]
    #[arg(help_heading = "Workload")]
    workload: Workload,
    /// The program of a node.
    #[arg(long, value_name = "FILE", help_heading = "Cluster")]
    bin: PathBuf,
    /// The number of nodes, which are then called n0, n1 and so on.
    #[arg(long, value_parser = node_count, value_name = "COUNT", help_heading = "Cluster")]
    node_count: Option<u16>,
    /// The number of nodes, or their names.
    ///
    /// Names are separated by commas. The default is n1,n2,n3,n4,n5.
    #[arg(long, value_name = "NAMES", help_heading = "Cluster")]
    nodes: Option<String>,
    /// The name of a node; can be given many times.
    #[arg(short, long, value_name = "NAME", help_heading = "Cluster")]
    node: Vec<String>,
    /// A file with the name of a node on each line.
    #[arg(long, value_name = "FILE", help_heading = "Cluster")]
    pub(super) nodes_file: Option<PathBuf>,
    /// The number of clients, or of clients per node, such as 2n.
    #[arg(long, default_value = "1n", value_name = "COUNT", help_heading = "Workload")]
    concurrency: String,
    /// Requests per second, for all clients together.
    #[arg(long, default_value_t = 5.0, help_heading = "Workload")]
    rate: f64,
    /// The time during which clients send requests, in seconds.
    #[arg(long, default_value_t = 60.0, value_name = "SECONDS", help_heading = "Workload")]
    time_limit: f64,
    /// The mean latency between nodes, in milliseconds.
    #[arg(long, default_value = "0", value_name = "MS", help_heading = "Network")]
    latency: String,
    /// The latency distribution: constant, uniform or exponential.
    #[arg(long, default_value = "constant", value_name = "SPREAD", help_heading = "Network")]
    latency_dist: String,
    /// Random faults: partition, kill and pause, separated by commas.
    #[arg(long, value_name = "FAULTS", value_delimiter = ',', value_parser = fault)]
    #[arg(help_heading = "Faults")]
    nemesis: Vec<Fault>,
    /// The seconds between faults, on average.
    #[arg(long, default_value_t = 10.0, value_name = "SECONDS", help_heading = "Faults")]
    nemesis_interval: f64,
    /// The neighbours of broadcast nodes.
    ///
    /// One of grid, line, total, tree2, tree3 and tree4.
    #[arg(long, default_value = "grid", value_parser = topology, help_heading = "Network")]
    topology: Topology,
    /// The isolation levels to check, separated by commas.
    ///
    /// The default is strict-serializable. Maelstrom's name, --consistency-models, works too.
    #[arg(long = "consistency-model", alias = "consistency-models", value_name = "MODEL")]
    #[arg(help_heading = "Workload")]
    consistency_models: Option<String>,
    /// The fraction of requests that must succeed: total, or a number such as 0.9.
    #[arg(long, value_name = "PART", value_parser = availability, help_heading = "Workload")]
    availability: Option<f64>,
    /// The number of keys that are in use at once (default: 10; for lin-kv, 3).
    #[arg(long, value_name = "COUNT", value_parser = value_parser!(u64).range(1..=100_000))]
    #[arg(help_heading = "Workload")]
    key_count: Option<u64>,
    /// The most steps of a transaction (default: 4).
    #[arg(long, value_name = "COUNT", value_parser = value_parser!(u64).range(1..=10_000))]
    #[arg(help_heading = "Workload")]
    max_txn_length: Option<u64>,
    /// The writes that a key gets before another takes its place (default: 16).
    #[arg(long, value_name = "COUNT", value_parser = value_parser!(u64).range(1..))]
    #[arg(help_heading = "Workload")]
    max_writes_per_key: Option<u64>,
    /// The number of runs.
    ///
    /// Each has the next seed. The first that does not pass is the last.
    #[arg(long, default_value_t = 1, value_name = "COUNT", value_parser = value_parser!(u64).range(1..))]
    #[arg(help_heading = "Faults")]
    pub(crate) test_count: u64,
    /// Print the programs' standard error.
    #[arg(long, help_heading = "Output")]
    log_stderr: bool,
    /// Print each message when it is sent.
    #[arg(long, help_heading = "Output")]
    pub(crate) log_net_send: bool,
    /// Print each message when it arrives.
    #[arg(long, help_heading = "Output")]
    pub(crate) log_net_recv: bool,
    /// The seed of delays, requests and faults.
    #[arg(long, default_value_t = 1, help_heading = "Faults")]
    seed: u64,
    /// Offer the programs the host's simulated clock, in a field `clock` of `init`.
    #[arg(long, help_heading = "Cluster")]
    clock: bool,
    /// Write all events of the last run as JSON lines, for the `trace` command.
    #[arg(long, value_name = "FILE", help_heading = "Output")]
    record: Option<PathBuf>,
    /// Write the client history of the last run as JSON lines, for the `history` command.
    #[arg(long, value_name = "FILE", help_heading = "Output")]
    history: Option<PathBuf>,
    /// Print one JSON object for each run instead of text.
    #[arg(long, help_heading = "Output")]
    json: bool,
    #[command(flatten)]
    remote: RemoteArguments,
    /// The arguments of the program.
    #[arg(value_name = "ARGUMENTS")]
    arguments: Vec<OsString>,
}

// Maelstrom has these from Jepsen, which tests other machines. They change no test there either.
#[derive(Args, Clone, Debug, Default, PartialEq)]
struct RemoteArguments {
    #[arg(long, hide = true)]
    username: Option<String>,
    #[arg(long, hide = true)]
    password: Option<String>,
    #[arg(long, hide = true)]
    ssh_private_key: Option<String>,
    #[arg(long, hide = true)]
    strict_host_key_checking: bool,
    #[arg(long, hide = true)]
    no_ssh: bool,
    #[arg(long, hide = true)]
    leave_db_running: bool,
    #[arg(long, hide = true)]
    logging_json: bool,
}

/// True if a node can have this name: it is also that of its folder, and no other address.
fn is_name(name: &str) -> bool {
    let is_client = name.strip_prefix('c').is_some_and(|rest| rest.parse::<u64>().is_ok());
    let is_taken = is_client || name == "clock" || SERVICES.contains(&name);
    let is_plain = name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c));
    name.starts_with(|c: char| c.is_ascii_alphanumeric()) && is_plain && !is_taken
}

const EXPECTED_NAMES: &str =
    "expected different names such as n1 and n2, none of a client or a service";

/// The text of `--nodes-file`, if all its words are names.
fn read_names(path: &Path) -> Result<String, Diagnostic> {
    let file = Text::read(path, "a file of names")?;
    let mut seen = BTreeSet::new();
    for (number, line) in (1..).zip(file.content.lines()) {
        let mut column = 1;
        for name in line.split(char::is_whitespace) {
            if !name.is_empty() && (!is_name(name) || !seen.insert(name)) {
                let error = Diagnostic::new(format!("{EXPECTED_NAMES}, found {}", shortened(name)));
                let error = error.at(&file.name, &file.content, number, column);
                return Err(file.wrong_kind("names of nodes").unwrap_or(error));
            }
            column += name.len() as u32 + 1;
        }
    }
    Ok(file.content)
}

impl TestArguments {
    fn names(&self) -> Result<Vec<Name>, Diagnostic> {
        if let Some(count) = self.node_count {
            return Ok(node_names(count));
        }
        let filed = self.nodes_file.as_deref().map(read_names).transpose()?;
        let number = self.nodes.as_ref().filter(|text| text.parse::<u64>().is_ok());
        if let Some(number) = number.filter(|_| filed.is_none() && self.node.is_empty()) {
            return Ok(node_names(node_count(number).map_err(|why| format!("--nodes: {why}"))?));
        }
        if filed.is_none() && self.nodes.is_none() && self.node.is_empty() {
            return Ok(node_names(6).split_off(1));
        }
        let listed = self.nodes.iter().flat_map(|list| list.split(','));
        let all = filed.iter().flat_map(|text| text.split_whitespace()).chain(listed);
        let all = all.chain(self.node.iter().map(String::as_str));
        let names: Vec<Name> = all.map(|name| name.trim().into()).collect();
        let mut seen = BTreeSet::new();
        if let Some(name) = names.iter().find(|name| !is_name(name) || !seen.insert(*name)) {
            return Err(format!("--nodes: {EXPECTED_NAMES}, found “{name}”").into());
        }
        match names.len() {
            count if (1..=usize::from(NODES_MAX)).contains(&count) => Ok(names),
            count => Err(format!("--nodes: expected 1 to {NODES_MAX} names, found {count}").into()),
        }
    }

    /// The sentences about arguments that do not do what they seem to.
    fn notes(&self) -> Vec<String> {
        let has_transactions = self.workload.has_transactions();
        let has_keys =
            has_transactions || matches!(self.workload, Workload::Kafka | Workload::LinKv);
        let unused = [
            ("consistency-model", self.consistency_models.is_some() && !has_transactions),
            ("max-txn-length", self.max_txn_length.is_some() && !has_transactions),
            ("key-count", self.key_count.is_some() && !has_keys),
            ("max-writes-per-key", self.max_writes_per_key.is_some() && !has_keys),
        ];
        let unused = unused.iter().filter(|(_, is_unused)| *is_unused);
        let mut notes: Vec<String> =
            unused.map(|(it, _)| values::unused(it, self.workload)).collect();
        if self.node_count.is_some()
            && (self.nodes.is_some() || self.nodes_file.is_some() || !self.node.is_empty())
        {
            notes.push("--node-count takes the place of the names that were given.".to_owned());
        }
        if self.remote != RemoteArguments::default() {
            notes.push(
                "Jepsen's options for other machines and for its log have no effect.".to_owned(),
            );
        }
        // Web pages turn hyphens into dashes.
        let mut words = self.arguments.iter().map(|word| word.to_string_lossy());
        notes.extend(words.find(|word| word.starts_with(['–', '—'])).map(|word| {
            format!(
                "“{word}” begins with a dash, not with hyphens: it is no option, and went to the \
                 program."
            )
        }));
        notes
    }

    /// As [`NodesArguments::plan`], with Maelstrom's defaults and rules.
    ///
    /// # Errors
    /// The argument that is wrong, what was expected and what was found.
    pub fn plan(&self) -> Result<Plan, Diagnostic> {
        let (workload, names) = (self.workload, self.names()?);
        let arguments = NodesArguments {
            workload,
            node_count: Some(names.len() as u16),
            bin: Some(self.bin.clone()),
            play: None,
            rate: Some(self.rate),
            time_limit: Some(self.time_limit),
            concurrency: self.concurrency.clone(),
            latency: self.latency.clone(),
            latency_dist: Some(self.latency_dist.clone()),
            loss: 0.0,
            nemesis: self.nemesis.clone(),
            nemesis_interval: Some(self.nemesis_interval),
            topology: self.topology,
            consistency_models: self
                .consistency_models
                .clone()
                .filter(|_| workload.has_transactions()),
            availability: self.availability,
            seed: self.seed,
            seeds: None,
            live: false,
            no_open: false,
            real_time: !self.clock,
            record: self.record.clone(),
            history: self.history.clone(),
            log_stderr: self.log_stderr,
            json: self.json,
            command: self.arguments.clone(),
        };
        let (mut settings, _) = arguments.read_settings()?;
        let is_store = workload == Workload::LinKv;
        if is_store {
            // Maelstrom's clients of a store wait for ten latencies, and at least for a second.
            let mean_ms = (settings.latency.low + settings.latency.high) / 2000;
            settings.patience_ms = (10 * mean_ms).max(1000);
        }
        let keys = Keys {
            count: self.key_count.unwrap_or(if is_store { settings.keys.count } else { 10 }),
            writes: self.max_writes_per_key.unwrap_or(16),
            steps: self.max_txn_length.unwrap_or(settings.keys.steps),
            is_skewed: !is_store,
        };
        let notes = [arguments.notes(), self.notes()].concat();
        let settings = Settings { names, keys, is_maelstrom: true, ..settings };
        Plan::new(arguments, settings, notes, Some(self.clone()))
    }
}
