//! The five properties of figure 3 of the Raft paper, judged on the events of etcd/raft.
//!
//! An event has the length of a log, and not its entries. Their terms are derived: a leader appends entries
//! of its own term, and a follower that accepts a message holds the leader's. Terms that cannot be derived
//! stay unknown, and never count as a violation. No property compares the clocks of two nodes.

mod terms;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::ops::Bound::{Excluded, Unbounded};

use serde::{Deserialize, Serialize};

use self::terms::Terms;
use crate::trace::{Event, Kind};

/// An event of a node. At a reception, the state is that before the message is handled.
#[derive(Deserialize)]
pub(crate) struct Step {
    pub name: String,
    pub nid: String,
    pub state: HardState,
    pub role: String,
    /// The last index of the log.
    pub log: u64,
    pub msg: Option<Message>,
}

impl Step {
    pub(crate) fn is_sending(&self) -> bool {
        self.name.starts_with("Send")
    }
}

#[derive(Deserialize)]
pub(crate) struct HardState {
    pub term: u64,
    pub commit: u64,
}

/// A message. A snapshot is traced as if it held all entries after index 0.
#[derive(Clone, Default, Deserialize, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Message {
    #[serde(rename = "type")]
    pub kind: String,
    pub term: u64,
    #[serde(skip_serializing)]
    pub from: String,
    #[serde(skip_serializing)]
    pub to: String,
    /// The number of entries after `index`.
    pub entries: u64,
    pub index: u64,
    pub log_term: u64,
    pub commit: u64,
    pub reject: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Property {
    ElectionSafety,
    LeaderAppendOnly,
    LogMatching,
    LeaderCompleteness,
    StateMachineSafety,
}

/// A broken property, with the values that its sentence names.
#[derive(Debug)]
pub(crate) struct Violation {
    property: Property,
    node: String,
    other: String,
    term: u64,
    index: u64,
}

impl Violation {
    fn new(property: Property, node: &str, term: u64, index: u64) -> Self {
        Violation { property, node: node.to_owned(), other: String::new(), term, index }
    }

    pub(crate) fn two_leaders(first: &str, second: &str, term: u64) -> Self {
        let other = first.to_owned();
        Violation { other, ..Violation::new(Property::ElectionSafety, second, term, 0) }
    }

    /// The verdict, for a violation that shows on this line of the file.
    pub(crate) fn verdict(&self, line: usize) -> Event {
        let (key, template) = match self.property {
            Property::ElectionSafety => (
                "election-safety",
                "Election Safety is violated on line {line}: nodes {other} and {node} both lead term {term}.",
            ),
            Property::LeaderAppendOnly => (
                "leader-append-only",
                "Leader Append-Only is violated on line {line}: node {node} leads term {term}, and has \
                 removed or replaced its entry {index}.",
            ),
            Property::LogMatching => (
                "log-matching",
                "Log Matching is violated on line {line}: node {node} shares an entry with the leader \
                 of term {term}, but their logs differ before it, at entry {index}.",
            ),
            Property::LeaderCompleteness => (
                "leader-completeness",
                "Leader Completeness is violated on line {line}: node {node} leads term {term} without entry \
                 {index}, which was committed in an earlier term.",
            ),
            Property::StateMachineSafety => (
                "state-machine-safety",
                "State Machine Safety is violated on line {line}: node {node} commits an entry at index \
                 {index}, where a different one was committed.",
            ),
        };
        let Violation { node, other, term, index, .. } = self;
        Event { holds: Some(false), ..Event::new(0.0, Kind::Verdict) }.saying(
            key,
            template,
            &[("line", &line), ("node", node), ("other", other), ("term", term), ("index", index)],
        )
    }
}

#[derive(Default)]
struct Node {
    log: Terms,
    length: u64,
    /// Entries or a snapshot that it has received and not yet answered.
    offer: Option<Message>,
}

struct Leader {
    node: String,
    log: Terms,
    length: u64,
    /// The length of its log when it was first seen to lead.
    first_length: u64,
}

/// The knowledge of a run so far.
#[derive(Default)]
pub(crate) struct Checker {
    nodes: BTreeMap<String, Node>,
    /// By term.
    leaders: BTreeMap<u64, Leader>,
    committed: Terms,
    /// By term, the highest commit index of a node in that term.
    commits: BTreeMap<u64, u64>,
}

impl Checker {
    /// Takes the next event.
    pub(crate) fn step(&mut self, step: &Step) -> Result<(), Violation> {
        let mut node = self.nodes.remove(&step.nid).unwrap_or_default();
        if step.name == "InitState" {
            // A crash may undo writes, and so bring back entries that were replaced.
            node = Node::default();
        }
        // Events between a message and its answer show a log that is being changed.
        if node.offer.is_none() || step.msg.is_some() || step.role != "StateFollower" {
            self.derive_log(&mut node, step);
            self.check_matching(&mut node, step)?;
            if step.role == "StateLeader" {
                self.check_leader(&mut node, step)?;
            }
            self.check_commit(&node, step)?;
            node.offer = step.msg.clone().filter(|message| is_offer(message, step));
        }
        self.nodes.insert(step.nid.clone(), node);
        Ok(())
    }

    fn derive_log(&self, node: &mut Node, step: &Step) {
        let sent = step.msg.as_ref().filter(|_| step.is_sending());
        let answer = sent.filter(|answer| answer.kind == "MsgAppResp");
        let is_unchanged = step.log == node.length;
        node.log = match (node.offer.take(), answer) {
            (Some(offer), Some(answer)) if accepts(answer, &offer) => {
                let mut log = node.log.part(0, offer.index);
                log.fill(&Terms::entry(offer.index, offer.log_term));
                if let Some(leader) = self.leaders.get(&offer.term) {
                    log.fill(&leader.log.part(offer.index, answer.index));
                }
                log.fill(&node.log.part(answer.index, step.log));
                log.part(0, step.log)
            }
            (Some(_), Some(_)) | (None, _) if is_unchanged => std::mem::take(&mut node.log),
            _ => Terms::default(),
        };
        node.length = step.log;
        if let Some(message) = sent.filter(|sent| matches!(&*sent.kind, "MsgApp" | "MsgVote")) {
            // A node's own word about an entry counts for more than anything derived.
            let entry = Terms::entry(message.index, message.log_term);
            match entry.conflict(&node.log) {
                Some(_) => node.log = entry,
                None => node.log.fill(&entry),
            }
        }
    }

    /// Compares a log with that of the leader that made its last known entry, and learns the rest from it.
    fn check_matching(&self, node: &mut Node, step: &Step) -> Result<(), Violation> {
        let Some((last, term)) = node.log.last() else { return Ok(()) };
        let origin = self.leaders.get(&term).map(|leader| leader.log.part(0, last));
        let Some(origin) = origin.filter(|log| log.last() == Some((last, term))) else {
            return Ok(());
        };
        if let Some(index) = node.log.conflict(&origin) {
            return Err(Violation::new(Property::LogMatching, &step.nid, term, index));
        }
        node.log.fill(&origin);
        Ok(())
    }

    fn check_leader(&mut self, node: &mut Node, step: &Step) -> Result<(), Violation> {
        let term = step.state.term;
        let leader = self.leaders.entry(term).or_insert_with(|| Leader {
            node: step.nid.clone(),
            log: Terms::default(),
            length: step.log,
            first_length: step.log,
        });
        if leader.node != step.nid {
            return Err(Violation::two_leaders(&leader.node, &step.nid, term));
        }
        let removed = (step.log < leader.length).then_some(leader.length);
        if let Some(index) = removed.or_else(|| leader.log.conflict(&node.log)) {
            return Err(Violation::new(Property::LeaderAppendOnly, &step.nid, term, index));
        }
        leader.log.fill(&node.log);
        leader.log.fill(&Terms::span(leader.length, step.log, term));
        leader.length = step.log;
        node.log = leader.log.clone();
        self.check_completeness(term)
    }

    fn check_completeness(&self, term: u64) -> Result<(), Violation> {
        let leader = &self.leaders[&term];
        let commit = self.commits.range(..term).map(|(_, index)| *index).max().unwrap_or_default();
        let missing = (leader.first_length < commit).then_some(commit);
        match self.committed.part(0, commit).conflict(&leader.log).or(missing) {
            Some(index) => {
                Err(Violation::new(Property::LeaderCompleteness, &leader.node, term, index))
            }
            None => Ok(()),
        }
    }

    fn check_commit(&mut self, node: &Node, step: &Step) -> Result<(), Violation> {
        let HardState { term, commit } = step.state;
        // A node that starts shows the index of its snapshot before it has loaded its term.
        if term == 0 {
            return Ok(());
        }
        let entries = node.log.part(0, commit);
        if let Some(index) = entries.conflict(&self.committed) {
            return Err(Violation::new(Property::StateMachineSafety, &step.nid, term, index));
        }
        self.committed.fill(&entries);
        let highest = self.commits.entry(term).or_default();
        if commit <= *highest {
            return Ok(());
        }
        *highest = commit;
        let mut later = self.leaders.range((Excluded(term), Unbounded));
        later.try_for_each(|(term, _)| self.check_completeness(*term))
    }

    /// The verdict on a run without a violation. It says how much could be compared.
    pub(crate) fn verdict(&self) -> Event {
        let committed = self.commits.values().copied().max().unwrap_or_default();
        let (leaders, known) = (self.leaders.len(), self.committed.count());
        if leaders == 0 && known == 0 {
            return leaderless();
        }
        Event { holds: Some(true), ..Event::new(0.0, Kind::Verdict) }.saying(
            "figure-3",
            "This trace violates none of the five properties of Raft's figure 3. Terms with a leader: \
             {leaders}. Committed entries: {committed}, of which {known} could be compared by their terms.",
            &[("leaders", &leaders), ("committed", &committed), ("known", &known)],
        )
    }
}

/// The verdict on a trace that could not have shown a violation.
pub(crate) fn leaderless() -> Event {
    let text = "No node leads in this trace, so there is nothing to check.";
    Event::new(0.0, Kind::Verdict).saying("leaderless", text, &[])
}

/// True for a received message that may change the log. Below its commit index a node only answers with it.
fn is_offer(message: &Message, step: &Step) -> bool {
    let is_new = match &*message.kind {
        "MsgApp" => message.index >= step.state.commit,
        "MsgSnap" => message.entries > step.state.commit,
        _ => false,
    };
    is_new && !step.is_sending() && message.term >= step.state.term
}

fn accepts(answer: &Message, offer: &Message) -> bool {
    !answer.reject
        && (&answer.to, answer.term) == (&offer.from, offer.term)
        && Some(answer.index) == offer.index.checked_add(offer.entries)
}
