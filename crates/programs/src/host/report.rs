//! The result of a run.

use stdx::conclusion::{Conclusion, Findings};

use crate::TextError;
use crate::message::Name;
use crate::workload::{Operation, Verdict};

/// Why a run ended early.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Stop {
    /// A program broke the rules for nodes.
    Fault(Fault),
    /// The run was interrupted on request.
    Interrupted,
    /// The run reached a limit, which the text describes.
    Limit(String),
    /// What is wrong with the input, such as a program that could not be started.
    Input(String),
    /// A step could not be done.
    Step(TextError),
}

/// A mistake of a program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// The node.
    pub node: Name,
    /// The mistake, in a sentence.
    pub sentence: String,
    /// The last lines that the program logged.
    pub log: Vec<String>,
}

/// The result of a run.
#[derive(Clone, Debug)]
pub struct Report {
    /// Why it ended early.
    pub stop: Option<Stop>,
    /// The verdict on the replies that clients received, if the run was completed.
    pub verdict: Option<Verdict>,
    /// The conclusion on the whole run, also if it ended early.
    pub conclusion: Conclusion,
    /// What was not checked, and hints.
    pub notes: Vec<String>,
    /// The clients' requests and answers.
    pub operations: Vec<Operation>,
    /// The number of messages that were sent.
    pub messages: u64,
    /// The number of messages among nodes and services, that is, not from or to a client.
    pub between: u64,
    /// True if the programs took the host's clock, so that the seed repeats the run.
    pub is_repeatable: bool,
    /// The longest lag of a message behind its schedule because the machine was too slow, in microseconds.
    pub late: u64,
    /// The length of the run for the programs, in microseconds.
    pub duration: u64,
    /// The number of partitions, crashes and pauses.
    pub faults: usize,
    /// The number of messages that were lost.
    pub lost: u64,
}

impl Report {
    /// A run that could not begin.
    pub(super) fn unbegun(stop: Stop) -> Self {
        Report {
            stop: Some(stop),
            verdict: None,
            conclusion: Findings::default().conclude(),
            notes: Vec::new(),
            operations: Vec::new(),
            messages: 0,
            between: 0,
            is_repeatable: false,
            late: 0,
            duration: 0,
            faults: 0,
            lost: 0,
        }
    }
}
