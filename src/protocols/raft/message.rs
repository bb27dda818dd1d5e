//! Messages between Raft nodes (paper figure 2; dissertation §3.10 and §9.6).

use std::sync::Arc;

use super::log::{Command, Entry};
use super::snapshot::Snapshot;
use crate::model::view::{Field, MessageLabel};
use crate::protocol::{MessageKind, Request, Tone};
use stdx::added::Added;
use stdx::{Phrase, Say, phrase};

/// A message between nodes. `term` is the sender's term, unless said otherwise.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// Asks whether the receiver would grant its vote, without raising either node's term.
    PreVote {
        /// The term the sender would campaign in: one above its own.
        next_term: u64,
        /// The index of the sender's last entry.
        last_index: u64,
        /// The term of the sender's last entry.
        last_term: u64,
        /// The sender's pre-vote round, so that a grant from an earlier round is not counted.
        attempt: u64,
    },
    /// The answer to `PreVote`.
    PreVoteReply {
        /// The proposed term if the pre-vote is granted, otherwise the sender's own term.
        term: u64,
        /// True if the sender would vote for the pre-candidate.
        granted: bool,
        /// The `attempt` of the `PreVote` that this message answers.
        attempt: u64,
    },
    /// A candidate's request for a vote.
    RequestVote {
        /// The candidate's term.
        term: u64,
        /// The index of the candidate's last entry.
        last_index: u64,
        /// The term of the candidate's last entry.
        last_term: u64,
        /// True if the leader asked the candidate to campaign. Voters then consider the request even though
        /// they have recently heard from that leader.
        transfer: bool,
    },
    /// The answer to `RequestVote`.
    RequestVoteReply {
        /// The voter's term.
        term: u64,
        /// True if the vote is given.
        granted: bool,
    },
    /// Replicates the leader's entries; a heartbeat if `entries` is empty.
    AppendEntries {
        /// The leader's term.
        term: u64,
        /// The index of the entry just before the new ones.
        prev_index: u64,
        /// The term of the entry at `prev_index`.
        prev_term: u64,
        /// The new entries.
        entries: Vec<Arc<Entry>>,
        /// The leader's commit index.
        commit: u64,
        /// The number of the leader's latest heartbeat round; replies echo it to confirm reads. Initially 0.
        round: u64,
    },
    /// The answer to `AppendEntries`.
    AppendReply {
        /// The follower's term.
        term: u64,
        /// The term of the request. A leader ignores replies to requests of earlier terms, because its log
        /// may have changed since.
        request_term: u64,
        /// Whether the follower accepted the entries.
        result: AppendResult,
        /// The `round` of the `AppendEntries`, echoed so that the leader can confirm reads.
        round: u64,
        /// How many disks the follower has lost, so that the leader notices the loss of its entries.
        disk: Added<u32>,
    },
    /// Tells the target of a leadership transfer to start an election at once.
    TimeoutNow {
        /// The leader's term.
        term: u64,
    },
    /// The leader's snapshot, for a follower that needs entries which the leader has compacted (§7).
    InstallSnapshot {
        /// The leader's term.
        term: u64,
        /// The leader's latest snapshot, in one piece.
        snapshot: Arc<Snapshot>,
        /// The number of the leader's latest heartbeat round; replies echo it to confirm reads. Initially 0.
        round: u64,
    },
    /// The answer to `InstallSnapshot`.
    InstallSnapshotReply {
        /// The follower's term.
        term: u64,
        /// The term of the request.
        request_term: u64,
        /// The snapshot's last included index; 0 if the snapshot was refused.
        match_index: u64,
        /// The `round` of the `InstallSnapshot`, echoed so that the leader can confirm reads.
        round: u64,
        /// How many disks the follower has lost, so that the leader notices the loss of its entries.
        disk: Added<u32>,
    },
    /// Asks the leader for its commit index, so that a follower can answer a read.
    ReadIndex {
        /// The client's read request.
        request: Request,
    },
    /// The answer to `ReadIndex`, sent once the leader has confirmed its leadership.
    ReadIndexReply {
        /// The client's read request.
        request: Request,
        /// The leader's commit index, up to which the follower must apply its log before it answers.
        index: u64,
    },
}

/// The result of an `AppendEntries`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum AppendResult {
    /// The consistency check passed, and the follower has stored the entries.
    Accepted {
        /// The highest index at which the follower's log is now known to match the leader's.
        match_index: u64,
    },
    /// The consistency check failed, or the request's term was stale.
    Rejected {
        /// The index that the leader should try next: the follower's first entry of the conflicting term, or
        /// the index after its last entry.
        conflict_index: u64,
        /// The term of the follower's entry at `prev_index`; `None` if its log is too short or the request
        /// was stale.
        conflict_term: Option<u64>,
    },
}

/// The kinds of message, in the order of [`Message::kind`].
pub const KINDS: &[MessageKind] = &[
    MessageKind { name: "PreVote", tone: Tone::Vote, reply: false },
    MessageKind { name: "PreVoteReply", tone: Tone::Vote, reply: true },
    MessageKind { name: "RequestVote", tone: Tone::Vote, reply: false },
    MessageKind { name: "RequestVoteReply", tone: Tone::Vote, reply: true },
    MessageKind { name: "AppendEntries", tone: Tone::Append, reply: false },
    MessageKind { name: "AppendReply", tone: Tone::Append, reply: true },
    MessageKind { name: "TimeoutNow", tone: Tone::Control, reply: false },
    MessageKind { name: "InstallSnapshot", tone: Tone::Append, reply: false },
    MessageKind { name: "InstallSnapshotReply", tone: Tone::Append, reply: true },
    MessageKind { name: "ReadIndex", tone: Tone::Client, reply: false },
    MessageKind { name: "ReadIndexReply", tone: Tone::Client, reply: true },
];

impl Message {
    /// The term of the last entry that the message carries, or else the message's own term (0 if it has
    /// none).
    pub(super) fn period(&self) -> u64 {
        match self {
            Message::AppendEntries { entries, term, .. } => {
                entries.last().map_or(*term, |it| it.term)
            }
            Message::PreVote { next_term: term, .. }
            | Message::PreVoteReply { term, .. }
            | Message::RequestVote { term, .. }
            | Message::RequestVoteReply { term, .. }
            | Message::AppendReply { term, .. }
            | Message::TimeoutNow { term }
            | Message::InstallSnapshot { term, .. }
            | Message::InstallSnapshotReply { term, .. } => *term,
            Message::ReadIndex { .. } | Message::ReadIndexReply { .. } => 0,
        }
    }

    /// The index of this message's variant in [`KINDS`].
    pub fn kind(&self) -> u8 {
        match self {
            Message::PreVote { .. } => 0,
            Message::PreVoteReply { .. } => 1,
            Message::RequestVote { .. } => 2,
            Message::RequestVoteReply { .. } => 3,
            Message::AppendEntries { .. } => 4,
            Message::AppendReply { .. } => 5,
            Message::TimeoutNow { .. } => 6,
            Message::InstallSnapshot { .. } => 7,
            Message::InstallSnapshotReply { .. } => 8,
            Message::ReadIndex { .. } => 9,
            Message::ReadIndexReply { .. } => 10,
        }
    }

    /// The text on the message's arrow, and the name-value pairs shown as its details.
    pub fn label(&self) -> MessageLabel {
        let vote = |granted: &bool| if *granted { "yes" } else { "no" };
        let (short, fields) = match self {
            Message::PreVote { next_term, last_index, last_term, attempt: _ } => (
                phrase!("pre-vote T{0}?", next_term),
                vec![
                    Field::new("for term", next_term),
                    Field::new("last log", phrase!("{0} of T{1}", last_index, last_term)),
                ],
            ),
            Message::PreVoteReply { term, granted, attempt: _ } => (
                format!("pre-vote {}", vote(granted)).into(),
                vec![Field::new("term", term), Field::new("granted", vote(granted))],
            ),
            Message::RequestVote { term, last_index, last_term, transfer } => {
                let mut fields = vec![
                    Field::new("term", term),
                    Field::new("last log", phrase!("{0} of T{1}", last_index, last_term)),
                ];
                if *transfer {
                    fields.push(Field::new("by transfer", "yes"));
                }
                (phrase!("vote T{0}?", term), fields)
            }
            Message::RequestVoteReply { term, granted } => (
                format!("vote {}", vote(granted)).into(),
                vec![Field::new("term", term), Field::new("granted", vote(granted))],
            ),
            Message::AppendEntries { term, prev_index, prev_term, entries, commit, round } => {
                let first = prev_index + 1;
                let short = match entries.len() as u64 {
                    0 => "heartbeat".into(),
                    1 => match &entries[0].command {
                        super::Command::Request(request) => {
                            phrase!("append {0}: {1}", first, request.operation.brief())
                        }
                        _ => phrase!("append {0}", first),
                    },
                    count => phrase!("append {0}–{1}", first, prev_index + count),
                };
                let list = if entries.is_empty() { phrase!("none") } else { Phrase::list(entries) };
                let mut fields = vec![
                    Field::new("term", term),
                    Field::new("after", phrase!("{0} of T{1}", prev_index, prev_term)),
                    Field::new("entries", list),
                    Field::new("commit", commit),
                ];
                if *round > 0 {
                    fields.push(Field::new("round", round));
                }
                (short, fields)
            }
            Message::AppendReply { term, request_term, result, round, disk } => {
                let mut fields = vec![Field::new("term", term)];
                if request_term != term {
                    fields.push(Field::new("to a message of term", request_term));
                }
                let short = match result {
                    AppendResult::Accepted { match_index } => {
                        fields.push(Field::new("agrees up to", match_index));
                        match match_index {
                            ..10 => phrase!("ok up to {0}", match_index),
                            // A longer label would not fit beside the logs in the figure.
                            _ => phrase!("ok {0}", match_index),
                        }
                    }
                    AppendResult::Rejected { conflict_index, conflict_term } => {
                        fields.push(Field::new("conflict at", conflict_index));
                        if let Some(conflict_term) = conflict_term {
                            fields.push(Field::new("conflicting term", conflict_term));
                        }
                        phrase!("no, try {0}", conflict_index)
                    }
                };
                if *round > 0 {
                    fields.push(Field::new("round", round));
                }
                fields.extend(new_disk(*disk));
                (short, fields)
            }
            Message::TimeoutNow { term } => ("campaign now".into(), vec![Field::new("term", term)]),
            Message::InstallSnapshot { term, snapshot, round: _ } => {
                let (last_index, last_term) = (snapshot.last_index, snapshot.last_term);
                let mut fields = vec![
                    Field::new("term", term),
                    Field::new("up to", phrase!("{0} of T{1}", last_index, last_term)),
                    Field::new("sessions", snapshot.sessions.len()),
                ];
                if let Some(configuration) = &snapshot.configuration {
                    fields.push(Field::new("configuration", configuration));
                }
                fields.extend(snapshot.store.fields());
                (phrase!("snapshot 1–{0}", last_index), fields)
            }
            Message::InstallSnapshotReply { term, match_index, disk, .. } => {
                let mut fields =
                    vec![Field::new("term", term), Field::new("agrees up to", match_index)];
                fields.extend(new_disk(*disk));
                (phrase!("installed {0}", match_index), fields)
            }
            Message::ReadIndex { request } => {
                ("how far?".into(), vec![Field::new("for", &request.operation)])
            }
            Message::ReadIndexReply { request, index } => {
                let fields = vec![
                    Field::new("for", &request.operation),
                    Field::new("committed up to", index),
                ];
                (phrase!("up to {0}", index), fields)
            }
        };
        MessageLabel { short, fields }
    }
}

/// The "disks lost" line in a message's details; `None` if the sender has lost no disk.
fn new_disk(Added(serial): Added<u32>) -> Option<Field> {
    (serial > 0).then(|| Field::new("disks lost", serial))
}

impl Say for Entry {
    fn said(&self) -> Phrase {
        phrase!("T{0} {1}", self.term, self.command)
    }
}

impl Say for Command {
    fn said(&self) -> Phrase {
        match self {
            Command::Blank => phrase!("no-op"),
            Command::Request(request) => request.operation.to_string().into(),
            Command::Configuration(configuration) => phrase!("configuration {0}", configuration),
        }
    }
}

stdx::printed_as_said!(Entry);
