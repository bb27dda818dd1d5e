//! Applies the user's edits, which the page sends as text commands, to a comparison.

use super::{Comparison, headers, is_shared, number, unreadable, word_and_rest};
use crate::scenario::{Pace, Scenario, Words, program, text};
use stdx::Phrase;

/// The atomic commit protocols, whose `disk` lines set the initial balances of accounts.
const BANKS: [&str; 3] = ["two_phase_commit", "three_phase_commit", "paxos_commit"];

impl Comparison {
    /// Applies an edit. It is either a line to add to the plan, such as a fault or a request, or one of
    /// these:
    ///
    /// - `replace INDEX LINE`, `remove INDEX fault` or `remove INDEX request` changes a fault or a request.
    /// - `cluster LINES` replaces the header lines that both sides share, and `shared LINE` sets one.
    /// - `forget-steps` drops the scenario steps imported from a run.
    /// - `equal-replicas` stops counting the first side's helper node as a replica.
    /// - `side INDEX` changes one side, by `protocol ID`, `same`, `file TEXT`, `set ID VALUE` or
    ///   `without RULES`.
    pub fn edited(mut self, edit: &str) -> Result<Comparison, Phrase> {
        let (verb, rest) = word_and_rest(edit);
        let (index, line) = word_and_rest(rest);
        match verb {
            "" => return Ok(self),
            "replace" | "remove" => {
                let index = number(index, 0, u16::MAX.into())? as usize;
                let is_fault = word_and_rest(line).0 == "fault";
                match is_fault {
                    true if index < self.plan.faults.len() => _ = self.plan.faults.remove(index),
                    false if index < self.plan.calls.len() => _ = self.plan.calls.remove(index),
                    _ => return Err(unreadable(edit)),
                }
                if verb == "replace" {
                    self.add(line)?;
                    match is_fault {
                        true => move_last(&mut self.plan.faults, index),
                        false => move_last(&mut self.plan.calls, index),
                    }
                }
            }
            "cluster" => self = self.in_cluster(rest)?,
            "shared" => {
                let cluster = with_line(&self.cluster, rest);
                self = self.in_cluster(&cluster)?;
            }
            "forget-steps" => (self.plan.steps, self.omitted) = Default::default(),
            "equal-replicas" => self = self.with_extra_helpers(0)?,
            "side" => {
                let side = number(index, 0, 1)? as usize;
                let is_new = matches!(word_and_rest(line).0, "protocol" | "file");
                if is_new && !self.has_extra_helpers {
                    self = self.with_extra_helpers(1 - side)?;
                }
                self.sides[side] = match word_and_rest(line) {
                    ("protocol", id) => side_beside(id, &self.sides[1 - side]),
                    ("same", _) => self.sides[1 - side].clone(),
                    ("file", source) => split_header(&read_file(source)?).1,
                    ("set" | "without", _) => with_line(&self.sides[side], line),
                    _ => return Err(unreadable(edit)),
                };
                self = Comparison::parse(&self.to_string())?;
            }
            _ => self.add(edit)?,
        }
        self.name_minorities();
        Ok(self)
    }

    /// Replaces the header lines that both sides share. Requests of clients that this removes are dropped.
    fn in_cluster(mut self, lines: &str) -> Result<Comparison, Phrase> {
        let lines = lines.lines().map(str::trim).filter(|line| !line.is_empty());
        let is_new = |line: &str| self.cluster.lines().all(|old| old != line);
        let resize = lines.clone().find(|line| line.starts_with("nodes ") && is_new(line));
        self.cluster = lines.flat_map(|line| [line, "\n"]).collect();
        let [Scenario { config, .. }, _] =
            headers(&self.cluster, &self.sides, self.has_extra_helpers, resize)?;
        self.plan.calls.retain(|call| call.client.0 < config.clients);
        let has_moved = config.sites != self.headers[0].config.sites;
        self.plan.homes.truncate(if has_moved { 0 } else { config.clients.into() });
        for home in self.plan.homes.iter_mut().chain(&mut self.plan.leader) {
            home.0 = home.0.min(config.nodes - 1);
        }
        Comparison::parse(&self.to_string())
    }
}

/// The header lines for a new side with the protocol `id`. An atomic commit protocol copies the account
/// balances from the `other` side's lines, since it would otherwise abort every transfer.
pub fn side_beside(id: &str, other: &str) -> String {
    let mut lines = format!("protocol {id}\n");
    let other_id = word_and_rest(other.lines().next().unwrap_or_default()).1;
    if BANKS.contains(&id) && BANKS.contains(&other_id) {
        for line in other.lines().filter(|line| line.starts_with("disk ")) {
            lines.extend([line, "\n"]);
        }
    }
    lines
}

fn move_last<T>(list: &mut Vec<T>, index: usize) {
    if let Some(last) = list.pop() {
        list.insert(index.min(list.len()), last);
    }
}

fn read_file(source: &str) -> Result<Scenario, Phrase> {
    let read =
        if files::opens_scenario(source) { text::parse(source) } else { program::read(source) };
    read.map_err(|error| stdx::phrase!("line {0} of the file: {1}", error.line, error.message))
}

/// Splits scenario text into its header lines and its source code, which starts at the line `program`.
fn split_source(lines: &str) -> (&str, &str) {
    lines.split_at(lines.find("\nprogram").map_or(lines.len(), |index| index + 1))
}

/// Replaces the header line that sets the same thing, or adds the line. `without` alone turns all rules on.
pub fn with_line(lines: &str, new: &str) -> String {
    fn subject(line: &str) -> (&str, &str) {
        match word_and_rest(line) {
            ("set", rest) => ("set", word_and_rest(rest).0),
            ("without", rest) if rest.contains(" for ") => ("without", rest),
            (keyword, _) => (keyword, ""),
        }
    }
    let (header, source) = split_source(lines);
    let mut header: Vec<&str> = header.lines().collect();
    match header.iter_mut().find(|line| subject(line) == subject(new)) {
        Some(line) => *line = new,
        None => header.push(new),
    }
    header.retain(|line| line.trim() != "without");
    header.join("\n") + "\n" + source
}

/// Splits a scenario's header into the lines that describe the cluster, which both sides share, and the lines
/// that are specific to the protocol.
pub fn split_header(scenario: &Scenario) -> (String, String) {
    let mut header = Scenario {
        title: Words::new(),
        about: Words::new(),
        pace: Pace::ByTime,
        budget: None,
        open_at: 0,
        steps: Vec::new(),
        ..scenario.without_blocks()
    };
    header.config.workload = None;
    let (printed, config) = (text::print(&header), &header.config);
    // Always write `nodes` and `clients`, because their defaults differ between protocols.
    let mut cluster =
        format!("nodes {}\nclients {}\nseed {}\n", config.nodes, config.clients, config.seed);
    let ((lines, source), mut own) = (split_source(&printed), String::new());
    for line in lines.lines() {
        match word_and_rest(line).0 {
            "" | "nodes" | "clients" | "seed" => {}
            _ if is_shared(line) => cluster.extend([line, "\n"]),
            _ => own.extend([line, "\n"]),
        }
    }
    (cluster, own + source)
}
