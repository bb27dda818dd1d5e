//! Why an action is impossible now. The page greys the action out and shows the reason.

use crate::model::ids::{ClientId, Endpoint, NodeId};
use stdx::{Phrase, Say, phrase};

/// Why an action was refused. A refused action changes nothing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// There is no such node.
    NoSuchNode(NodeId),
    /// There is no such client.
    NoSuchClient(ClientId),
    /// The message was delivered or lost before.
    NoSuchMessage,
    /// The timer is not running.
    TimerNotArmed(NodeId),
    /// The protocol has no such rule, command or timer.
    NoSuchName,
    /// The node must run for this.
    NotUp(NodeId, super::Status),
    /// The node must be crashed for this.
    NotDown(NodeId),
    /// The node must be paused for this.
    NotPaused(NodeId),
    /// The link is cut.
    LinkCut(Endpoint, Endpoint),
    /// The disk's writes are held already.
    DiskHeld(NodeId),
    /// The disk's writes are not held.
    DiskNotHeld(NodeId),
    /// The client waits for an earlier operation.
    ClientBusy(ClientId),
    /// The client waits for nothing.
    ClientIdle(ClientId),
    /// A limit of the simulator is reached. Holds the limit's description and its value.
    Bound(&'static str, u64),
    /// It would change nothing.
    NothingToDo,
    /// The protocol does not define which messages a Byzantine node can forge.
    NoLies,
    /// The node must be Byzantine for this.
    Honest(NodeId),
    /// The Byzantine node cannot forge that message. The text lists those that it can forge.
    NoSuchLie(Phrase),
    /// The client is in a site that has failed.
    SiteFailed,
    /// The SQL model has no crashes.
    NoCrashes,
    /// The link is a stream, which delivers each message once and in order, and the action would break that.
    Stream,
}

impl Refusal {
    /// A stable word for the kind of reason, for translation.
    pub fn code(&self) -> &'static str {
        match self {
            Refusal::NoSuchNode(_) => "no-such-node",
            Refusal::NoSuchClient(_) => "no-such-client",
            Refusal::NoSuchMessage => "no-such-message",
            Refusal::TimerNotArmed(_) => "timer-not-armed",
            Refusal::NoSuchName => "no-such-name",
            Refusal::NotUp(..) => "not-up",
            Refusal::NotDown(_) => "not-down",
            Refusal::NotPaused(_) => "not-paused",
            Refusal::LinkCut(..) => "link-cut",
            Refusal::DiskHeld(_) => "disk-held",
            Refusal::DiskNotHeld(_) => "disk-not-held",
            Refusal::ClientBusy(_) => "client-busy",
            Refusal::ClientIdle(_) => "client-idle",
            Refusal::Bound(..) => "bound",
            Refusal::NothingToDo => "nothing-to-do",
            Refusal::NoLies => "no-lies",
            Refusal::Honest(_) => "honest",
            Refusal::SiteFailed => "site-failed",
            Refusal::Stream => "stream",
            Refusal::NoCrashes => "no-crashes",
            Refusal::NoSuchLie(_) => "no-such-lie",
        }
    }
}

impl Say for Refusal {
    fn said(&self) -> Phrase {
        use super::Status;
        match self {
            Refusal::NoSuchNode(node) => phrase!("there is no node {0}", node),
            Refusal::NoSuchClient(client) => {
                phrase!("there is no client {0}", client)
            }
            Refusal::NoSuchMessage => "the message is no longer in flight".into(),
            Refusal::TimerNotArmed(node) => {
                phrase!("that timer of {0} is not running", node)
            }
            Refusal::NoSuchName => "the protocol has no such thing".into(),
            Refusal::NotUp(node, Status::Paused) => phrase!("{0} is paused", node),
            Refusal::NotUp(node, _) => phrase!("{0} is crashed", node),
            Refusal::NotDown(node) => phrase!("{0} is not crashed", node),
            Refusal::NotPaused(node) => phrase!("{0} is not paused", node),
            Refusal::LinkCut(from, to) => {
                phrase!("the link from {0} to {1} is cut", from, to)
            }
            Refusal::DiskHeld(node) => {
                phrase!("the disk of {0} is held already", node)
            }
            Refusal::DiskNotHeld(node) => {
                phrase!("the disk of {0} is not held", node)
            }
            Refusal::ClientBusy(client) => {
                phrase!("client {0} still waits for its last operation", client)
            }
            Refusal::ClientIdle(client) => {
                phrase!("client {0} waits for nothing", client)
            }
            Refusal::Bound(what, bound) => phrase!("at most {0} {1}", bound, what),
            Refusal::NothingToDo => "it would change nothing".into(),
            Refusal::NoLies => {
                "Byzantine nodes need a user-defined protocol with `def lies(nodes):`".into()
            }
            Refusal::Honest(node) => format!("{node} is honest: `corrupt` it first").into(),
            Refusal::NoSuchLie(reason) => reason.said(),
            Refusal::SiteFailed => "the client's site has failed".into(),
            Refusal::NoCrashes => "the SQL model has no crashes".into(),
            Refusal::Stream => {
                "a stream delivers each message once, in order and without gaps".into()
            }
        }
    }
}

stdx::printed_as_said!(Refusal);

impl std::error::Error for Refusal {}

/// An action that would change nothing is refused.
pub(super) fn changes_something(it_does: bool) -> Result<(), Refusal> {
    if it_does { Ok(()) } else { Err(Refusal::NothingToDo) }
}

/// A number beyond its bound is refused.
pub(super) fn within(value: u32, bound: u32, what: &'static str) -> Result<(), Refusal> {
    if value <= bound { Ok(()) } else { Err(Refusal::Bound(what, u64::from(bound))) }
}
