//! All that an implementation of [`Protocol`] needs.
//!
//! [`Run::parse_with`](super::Run::parse_with) opens a scenario of your protocol. Steps, searches, sweeps and
//! history checks then work as for a built-in one. Links do not, because the page cannot load your code.
//!
//! - Handlers must be deterministic: take time, timers and random numbers from the [`Context`].
//! - A search takes two states with the same hash for equal, so `Hash` must cover every field that a
//!   handler reads.
//! - Rules, timers, invariants and kinds of message are numbered by their index in the [`Descriptor`]. A
//!   number beyond its list panics.
//!
//! # Example
//!
//! One round of an election. Without the rule that a node votes once, a search finds two leaders.
//!
//! ```
//! use consensus_playground::api::protocol::*;
//! use consensus_playground::api::{Run, SearchEnd};
//!
//! #[derive(Clone, Default)]
//! struct Election;
//!
//! #[derive(Clone, Debug, Hash)]
//! struct Node {
//!     has_voted: bool,
//!     votes: NodeSet,
//!     is_leader: bool,
//! }
//!
//! #[derive(Clone, Copy, Debug, Hash)]
//! enum Message {
//!     Ask,
//!     Vote,
//! }
//!
//! const STAND: TimerId = TimerId(0);
//! const VOTE_ONCE: RuleId = RuleId(0);
//! const ONE_LEADER: u8 = 0;
//!
//! impl Protocol for Election {
//!     type Node = Node;
//!     type Disk = bool; // `has_voted` survives a crash.
//!     type Message = Message;
//!     type Ghost = ();
//!
//!     const DESCRIPTOR: &'static Descriptor = &Descriptor {
//!         id: "election",
//!         title: "One round of an election",
//!         source: "",
//!         guarantee: "At most one node leads.",
//!         period: "round",
//!         nodes_default: 3,
//!         nodes_range: (2, 9),
//!         messages: &[
//!             MessageKind { name: "Ask", tone: Tone::Vote, reply: false },
//!             MessageKind { name: "Vote", tone: Tone::Vote, reply: true },
//!         ],
//!         timers: &[TimerKind { name: "stand", text: "The node asks for votes." }],
//!         rules: &[Rule {
//!             id: "vote-once",
//!             source: "",
//!             text: "A node votes once.",
//!             without: "Two candidates get a majority.",
//!             protects: &["one-leader"],
//!         }],
//!         invariants: &[Invariant { id: "one-leader", source: "", text: "At most one node leads." }],
//!         commands: &[],
//!         settings: &[],
//!         operations: &[],
//!     };
//!
//!     fn boot(&self, context: &mut Context<'_, Self>, has_voted: bool) -> Node {
//!         context.arm(STAND, 150, 300);
//!         Node { has_voted, votes: NodeSet::default(), is_leader: false }
//!     }
//!
//!     fn on_timer(&self, context: &mut Context<'_, Self>, node: &mut Node, _: TimerId) {
//!         if !node.has_voted {
//!             node.has_voted = true;
//!             node.votes.insert(context.me);
//!             context.broadcast(&Message::Ask);
//!         }
//!     }
//!
//!     fn on_message(
//!         &self,
//!         context: &mut Context<'_, Self>,
//!         node: &mut Node,
//!         from: NodeId,
//!         message: &Message,
//!     ) {
//!         match message {
//!             Message::Ask if node.has_voted && context.enforces(VOTE_ONCE) => {}
//!             Message::Ask => {
//!                 node.has_voted = true;
//!                 context.send(from, Message::Vote);
//!             }
//!             Message::Vote => {
//!                 node.votes.insert(from);
//!                 node.is_leader = node.votes.len() >= context.majority();
//!             }
//!         }
//!     }
//!
//!     fn check_invariants(
//!         &self,
//!         _: &mut (),
//!         cluster: &Cluster<'_, Self>,
//!         _: NodeId,
//!         report: &mut dyn FnMut(u8, Phrase),
//!     ) {
//!         let leads = |id: &NodeId| cluster.node(*id).is_some_and(|node| node.is_leader);
//!         if let [one, other, ..] = cluster.ids().filter(leads).collect::<Vec<_>>()[..] {
//!             report(ONE_LEADER, Phrase::Plain(format!("{one} and {other} both lead.")));
//!         }
//!     }
//!
//!     // What is durable.
//!     fn disk<'a>(&self, node: &'a Node) -> &'a bool { &node.has_voted }
//!     fn surviving(&self, disk: &bool, _: RuleSet) -> bool { *disk }
//!     fn waits_for_disk(&self, _: &Message, _: RuleSet) -> bool { true }
//!
//!     // What transcripts show and `expect` lines read.
//!     fn view(&self, node: &Node) -> NodeView {
//!         NodeView { role: if node.is_leader { "leader" } else { "voter" }, ..NodeView::default() }
//!     }
//!     fn disk_view(&self, _: &bool) -> NodeView { NodeView::default() }
//!     fn message_kind(&self, message: &Message) -> u8 { *message as u8 }
//!     fn label(&self, message: &Message) -> MessageLabel {
//!         MessageLabel { short: format!("{message:?}").into(), fields: Vec::new() }
//!     }
//!
//!     // This protocol has no clients, commands, obsolete messages or initial disks.
//!     fn on_request(&self, _: &mut Context<'_, Self>, _: &mut Node, _: &Request) {}
//!     fn on_command(&self, _: &mut Context<'_, Self>, _: &mut Node, _: u8, _: NodeId) {}
//!     fn is_dead(&self, _: &Node, _: &Message, _: RuleSet) -> bool { false }
//!     fn parse_disk(&self, _: &[&str], _: u16) -> Result<bool, Phrase> { Err("no `disk` line".into()) }
//!     fn remembers(&self, _: &bool, _: &Owner<'_>) -> Option<Vec<Remembered>> { None }
//! }
//!
//! let correct = Run::parse_with::<Election>("protocol election")?;
//! let result = correct.explore().budget("timers=3,crashes=1").finish()?;
//! assert_eq!(result.end(), SearchEnd::Exhausted);
//!
//! let broken = Run::parse_with::<Election>("protocol election\nwithout vote-once")?;
//! let result = broken.explore().budget("timers=2").finish()?;
//! let text = result.counterexample().expect("two leaders").run().text();
//! let replayed = Run::parse_with::<Election>(&text)?;
//! assert_eq!(replayed.violations()[0].invariant, "one-leader");
//! # Ok::<(), consensus_playground::api::Error>(())
//! ```

#[doc(inline)]
pub use consistency::Model;
#[doc(inline)]
pub use stdx::added::Added;
#[doc(inline)]
pub use stdx::{Phrase, Say, phrase};

pub use crate::model::ids::{
    ClientId, Endpoint, NODES_MAX, NodeId, NodeSet, RuleId, RuleSet, TimerId,
};
pub use crate::model::initial_data::{Owner, Remembered};
pub use crate::model::operation::{
    APPEND, CAS, DELETE, DEQUEUE, ENQUEUE, GET, LOCK, OPERATION_KINDS, Operation, OperationKind,
    Outcome, PROPOSE, PUT, STAMP, TRANSFER, Text, UNLOCK,
};
pub use crate::model::view::{
    Field, Formula, LOG_CELLS_MAX, LogCell, LogView, MessageLabel, Meter, NodeView, Quorum, Shape,
    WholeLog,
};
pub use crate::protocol::symmetry::{Renaming, Symmetry};
pub use crate::protocol::tolerance::{FaultKind, Tolerance};
pub use crate::protocol::{
    Answer, Cluster, CommandKind, Context, Descriptor, Execution, Invariant, MessageKind, Protocol,
    Reply, Request, Rule, Setting, SettingRange, TimerKind, Tone,
};

use super::{Error, ErrorKind};
use crate::protocol::Definition;
use crate::protocols;
use crate::world::REQUEST_KIND;

/// Builds the definition with which a scenario runs `P`. Fails if the simulator cannot represent the
/// descriptor of `P`.
pub(super) fn definition<P: Protocol>() -> Result<Definition, Error> {
    let descriptor = P::descriptor();
    match descriptor_problem(descriptor) {
        Some(problem) => Err(Error::new(
            ErrorKind::Protocol,
            format!("the descriptor of “{}”: {problem}", descriptor.id),
        )),
        None => Ok(Definition::native::<P>()),
    }
}

fn descriptor_problem(descriptor: &Descriptor) -> Option<String> {
    if protocols::find(descriptor.id).is_some() {
        return Some("a built-in protocol has this id; expected another".to_owned());
    }
    let (nodes, (fewest, most)) = (descriptor.nodes_default, descriptor.nodes_range);
    if !(1 <= fewest && fewest <= nodes && nodes <= most && most <= NODES_MAX) {
        return Some(format!(
            "nodes_default is {nodes} and nodes_range is ({fewest}, {most}); expected a default within \
             a range within 1 to {NODES_MAX}"
        ));
    }
    // Sets of rules and of timers are 64-bit masks, and the other indices are bytes. The highest message
    // kinds are reserved for clients.
    let lists: [(&str, Vec<&str>, u8); 7] = [
        ("ids", vec![descriptor.id], 1),
        ("rules", descriptor.rules.iter().map(|rule| rule.id).collect(), 64),
        ("timers", descriptor.timers.iter().map(|timer| timer.name).collect(), 64),
        ("messages", descriptor.messages.iter().map(|kind| kind.name).collect(), REQUEST_KIND),
        (
            "invariants",
            descriptor.invariants.iter().map(|invariant| invariant.id).collect(),
            u8::MAX,
        ),
        ("settings", descriptor.settings.iter().map(|setting| setting.id).collect(), u8::MAX),
        ("commands", descriptor.commands.iter().map(|command| command.name).collect(), u8::MAX),
    ];
    lists.iter().find_map(|(list, names, most)| {
        if names.len() > usize::from(*most) {
            return Some(format!("it has {} {list}; expected at most {most}", names.len()));
        }
        // These names appear in the scenario text of a counterexample, which must be parsable.
        let is_word = |name: &str| {
            !name.is_empty() && !name.contains(|c: char| c.is_whitespace() || c == '#')
        };
        names.iter().enumerate().find_map(|(index, name)| match is_word(name) {
            false => Some(format!("“{name}” is among its {list}; expected one word without `#`")),
            true if names[..index].contains(name) => {
                Some(format!("“{name}” is twice among its {list}; expected once"))
            }
            true => None,
        })
    })
}
