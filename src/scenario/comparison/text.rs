//! Reads and prints the text of a comparison.

use std::fmt;

use stdx::{Phrase, phrase};

use super::helper::{with_helper, without_helper};
use super::{CALLS_MAX, Call, Comparison, FAULTS_MAX, Fault, FaultKind, LENGTH_MS_MAX, Plan, Role};
use crate::model::action::ActionKind;
use crate::model::ids::{ClientId, NodeId};
use crate::model::operation::Operation;
use crate::scenario::{Scenario, Step, text};

const OWNERS: [&str; 3] = ["both", "first", "second"];
const SHARED: [&str; 9] =
    ["nodes", "clients", "seed", "network", "link", "waiting", "site", "rtt", "start-clock"];
const EXTRA_HELPERS: &str = "helpers extra";
const LENGTH_MS_MIN: u64 = 100;

pub fn word_and_rest(line: &str) -> (&str, &str) {
    line.split_once(' ').unwrap_or((line, ""))
}

/// True for a header line that describes the cluster, whatever its protocol.
pub fn is_shared(line: &str) -> bool {
    SHARED.contains(&word_and_rest(line).0)
}

pub fn unreadable(line: &str) -> Phrase {
    phrase!("“{0}” is no part of a comparison", line)
}

pub fn number(word: &str, least: u64, most: u64) -> Result<u64, Phrase> {
    let number = word.parse().ok().filter(|number| (least..=most).contains(number));
    number.ok_or_else(|| phrase!("“{0}”: expected a number from {1} to {2}", word, least, most))
}

/// Parses each side's scenario from the shared lines and its own lines. If `cause` is given, an error in a
/// side's own lines quotes `cause` instead of the failing line.
pub fn headers(
    cluster: &str,
    sides: &[String; 2],
    has_extra_helpers: bool,
    cause: Option<&str>,
) -> Result<[Scenario; 2], Phrase> {
    if let Some(line) = cluster.lines().find(|line| !is_shared(line)) {
        return Err(phrase!(
            "“{0}”: expected a line that begins with {1}",
            line,
            Phrase::choices(&SHARED.join(", "))
        ));
    }
    let header = |side: &str| {
        let (protocol, own) = side.split_once('\n').unwrap_or((side, ""));
        let source = format!("{protocol}\n{cluster}{own}");
        text::parse(&source).or_else(|error| {
            // A side's own lines may use node numbers that include its helper node, so try again with the
            // helper.
            if let Some(header) = has_extra_helpers.then(|| with_helper(cluster, side, 0)).flatten()
            {
                return Ok(without_helper(header));
            }
            let line = source.lines().nth((error.line as usize).saturating_sub(1));
            let line = cause.filter(|_| !line.is_some_and(is_shared)).or(line);
            Err(phrase!("“{0}”: {1}", line.unwrap_or(protocol), error.message))
        })
    };
    let headers = [header(&sides[0])?, header(&sides[1])?];
    let shape = |header: &Scenario| {
        (header.config.nodes, header.config.clients, header.config.sites.clone())
    };
    if shape(&headers[0]) != shape(&headers[1]) {
        return Err(phrase!("both sides need the same {0}", "`nodes`, `clients`, `site`"));
    }
    Ok(headers)
}

impl Comparison {
    pub fn parse(source: &str) -> Result<Comparison, Phrase> {
        let (mut owned, mut others) = (<[String; 3]>::default(), Vec::new());
        for line in source.lines() {
            let (word, rest) = word_and_rest(line);
            match OWNERS.iter().position(|owner| *owner == word) {
                Some(owner) => owned[owner].extend([rest, "\n"]),
                None => others.push(line),
            }
        }
        let [cluster, sides @ ..] = owned;
        let mut comparison = Comparison::new(cluster, sides, others.contains(&EXTRA_HELPERS))?;
        for line in others.into_iter().filter(|line| *line != EXTRA_HELPERS) {
            comparison.add(line).map_err(|why| phrase!("“{0}”: {1}", line, why))?;
        }
        Ok(comparison)
    }

    /// A comparison in which nothing happens yet.
    pub fn new(
        cluster: String,
        sides: [String; 2],
        has_extra_helpers: bool,
    ) -> Result<Comparison, Phrase> {
        let headers = headers(&cluster, &sides, has_extra_helpers, None)?;
        let (config, sites) = (&headers[0].config, &headers[0].config.sites);
        let home = |client| {
            sites.nearest_node(ClientId(client)).unwrap_or(NodeId(u16::from(client) % config.nodes))
        };
        let homes = (0..config.clients).map(home).collect();
        let plan = Plan { homes, end_ms: LENGTH_MS_MIN, ..Plan::default() };
        Ok(Comparison { cluster, sides, headers, has_extra_helpers, plan, omitted: Vec::new() })
    }

    /// Reads one line of the plan.
    pub fn add(&mut self, line: &str) -> Result<(), Phrase> {
        let end_ms = self.plan.end_ms;
        match &line.split(' ').collect::<Vec<_>>()[..] {
            ["window", origin, length] => {
                let Plan { faults, calls, steps, .. } = &self.plan;
                let starts = (faults.iter().map(|fault| fault.from_ms))
                    .chain(calls.iter().map(|call| call.at_ms))
                    .chain(steps.iter().map(|step| step.0));
                let least = starts.map(|ms| ms + 1).fold(LENGTH_MS_MIN, u64::max);
                self.plan.origin_ms = number(origin, 0, LENGTH_MS_MAX)?;
                self.plan.end_ms = number(length, least, LENGTH_MS_MAX)?;
                for fault in &mut self.plan.faults {
                    if fault.to_ms == end_ms || fault.to_ms > self.plan.end_ms {
                        fault.to_ms = self.plan.end_ms;
                    }
                }
            }
            ["lead", node] => self.plan.leader = Some(self.node(node)?),
            ["prepare", operation @ ..] => self.plan.preparation.push(Operation::parse(operation)?),
            ["home", client, node] => {
                let client = self.client(client)?;
                self.plan.homes[client.index()] = self.node(node)?;
            }
            ["fault", from, to, what @ ..] => {
                let from_ms = number(from, 0, end_ms - 1)?;
                let to_ms = number(to, from_ms + 1, end_ms)?;
                self.plan.faults.push(Fault { kind: self.fault(&what.join(" "))?, from_ms, to_ms });
            }
            ["request", at, client, what @ ..] => {
                let (at_ms, client) = (number(at, 0, end_ms - 1)?, self.client(client)?);
                let (operation, node) = match what {
                    ["read" | "write"] => (None, None),
                    [words @ .., "to", node] => {
                        (Some(Operation::parse(words)?), Some(self.node(node)?))
                    }
                    words => (Some(Operation::parse(words)?), None),
                };
                let is_write = operation.as_ref().map_or(what == ["write"], |it| !it.is_read());
                self.plan.calls.push(Call { at_ms, client, is_write, operation, node });
            }
            ["step", at, step @ ..] => {
                self.plan.steps.push((number(at, 0, end_ms - 1)?, step.join(" ")))
            }
            ["omitted", step @ ..] => self.omitted.push(step.join(" ")),
            _ => return Err(unreadable(line)),
        }
        if self.plan.calls.len() > CALLS_MAX || self.plan.faults.len() > FAULTS_MAX {
            return Err(phrase!(
                "a comparison has at most {0} requests and {1} faults",
                CALLS_MAX,
                FAULTS_MAX
            ));
        }
        Ok(())
    }

    fn client(&self, name: &str) -> Result<ClientId, Phrase> {
        let mut clients = (0..self.headers[0].config.clients).map(ClientId);
        clients.find(|client| client.to_string() == name).ok_or_else(|| unreadable(name))
    }

    fn node(&self, name: &str) -> Result<NodeId, Phrase> {
        NodeId::from_name(name, self.headers[0].config.nodes).ok_or_else(|| unreadable(name))
    }

    fn fault(&self, what: &str) -> Result<FaultKind, Phrase> {
        if let Some(percent) = what.strip_prefix("loss ") {
            return number(percent, 1, 100).map(FaultKind::Loss);
        }
        // A site may be named like a role, and then the fault means the site.
        let steps = match text::parse_steps(&self.headers[0], what) {
            Ok(steps) => steps,
            Err(error) => {
                let mut by_role = [Role::Leader, Role::Follower]
                    .into_iter()
                    .flat_map(|role| [FaultKind::CrashOf(role), FaultKind::PartitionOf(role)]);
                return by_role.find(|it| it.text(&self.headers[0]) == what).ok_or(error.message);
            }
        };
        let [Step::Act(action)] = &steps[..] else { return Err(unreadable(what)) };
        match FaultKind::started_by(action).ok_or_else(|| unreadable(what))? {
            FaultKind::Partition(side)
                if side.nodes().len() == u32::from(self.headers[0].config.nodes) =>
            {
                Err(phrase!("“{0}” leaves no node on the other side", what))
            }
            kind => Ok(kind),
        }
    }
}

impl FaultKind {
    pub fn started_by(action: &ActionKind) -> Option<FaultKind> {
        match action {
            ActionKind::Partition(side) => Some(FaultKind::Partition(**side)),
            ActionKind::Crash(node) => Some(FaultKind::Crash(*node)),
            ActionKind::FailSite(site) => Some(FaultKind::SiteFailure(*site)),
            _ => None,
        }
    }

    pub fn text(self, header: &Scenario) -> Phrase {
        header.step_text(&Step::Act(match self {
            FaultKind::Partition(side) => ActionKind::Partition(Box::new(side)),
            FaultKind::Crash(node) => ActionKind::Crash(node),
            FaultKind::SiteFailure(site) => ActionKind::FailSite(site),
            FaultKind::Loss(percent) => return format!("loss {percent}").into(),
            FaultKind::PartitionOf(role) => return format!("partition {}", role.word()).into(),
            FaultKind::CrashOf(role) => return format!("crash {}", role.word()).into(),
        }))
    }
}

impl Role {
    fn word(self) -> &'static str {
        match self {
            Role::Leader => "leader",
            Role::Follower => "follower",
        }
    }
}

impl Call {
    pub fn text(&self) -> String {
        match (&self.operation, self.node) {
            (Some(operation), Some(node)) => format!("{operation} to {node}"),
            (Some(operation), None) => operation.to_string(),
            (None, _) => if self.is_write { "write" } else { "read" }.to_owned(),
        }
    }
}

impl fmt::Display for Comparison {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let plan = &self.plan;
        for (owner, lines) in OWNERS.iter().zip([&self.cluster, &self.sides[0], &self.sides[1]]) {
            lines.lines().try_for_each(|line| writeln!(f, "{owner} {line}"))?;
        }
        writeln!(f, "window {} {}", plan.origin_ms, plan.end_ms)?;
        if self.has_extra_helpers {
            writeln!(f, "{EXTRA_HELPERS}")?;
        }
        plan.leader.iter().try_for_each(|node| writeln!(f, "lead {node}"))?;
        plan.preparation.iter().try_for_each(|operation| writeln!(f, "prepare {operation}"))?;
        for (client, home) in (0..).map(ClientId).zip(&plan.homes) {
            writeln!(f, "home {client} {home}")?;
        }
        for Fault { kind, from_ms, to_ms } in &plan.faults {
            writeln!(f, "fault {from_ms} {to_ms} {}", kind.text(&self.headers[0]))?;
        }
        for call in &plan.calls {
            writeln!(f, "request {} {} {}", call.at_ms, call.client, call.text())?;
        }
        plan.steps.iter().try_for_each(|(at_ms, step)| writeln!(f, "step {at_ms} {step}"))?;
        self.omitted.iter().try_for_each(|step| writeln!(f, "omitted {step}"))
    }
}
