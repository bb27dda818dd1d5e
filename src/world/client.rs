//! A simulated client. It has one operation open at a time, and sends it to one node after another until it
//! gets a reply or gives up. The same client serves every protocol.

use crate::model::ids::{NodeId, OperationId};
use crate::model::operation::{Operation, Text};
use crate::protocol::Request;
use crate::protocol::machine::Machine;
use stdx::added::Added;
use stdx::sorted_map::SortedMap;

/// The number of redirections that a client follows before it waits for its retry timer; without a bound two
/// nodes that point at each other would keep it busy for ever.
pub(crate) const REDIRECTIONS_MAX: u8 = 8;

/// A client outside the cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Client {
    /// The client's session number, which changes when the client gives up on an operation.
    pub(crate) session: u32,
    /// Counts the session's operations.
    pub(crate) sequence: u32,
    /// The node it asks next.
    pub(crate) contact: NodeId,
    /// The operation it waits for.
    pub(crate) open: Option<OpenOperation>,
    /// The number of operations it has called.
    pub(crate) called: u32,
    /// The time of the client's next automatic request, in milliseconds. Used only if the scenario has a
    /// workload.
    pub(crate) next_ms: u64,
    /// For each key the causal context that it was last given, to be handed back with its next write.
    pub(crate) contexts: Added<SortedMap<Text, Text>>,
}

/// An operation that has not returned.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OpenOperation {
    pub(crate) id: OperationId,
    pub(crate) request: Request,
    /// The first node that received the request and did not redirect the client.
    pub(crate) first: NodeId,
    /// When the client asks again, in milliseconds.
    pub(crate) retry_ms: u64,
    /// When the client gives up, in milliseconds.
    pub(crate) give_up_ms: u64,
    pub(crate) redirections: u8,
    /// The highest position in the agreed order that had been acknowledged to any client when this operation
    /// was invoked.
    pub(crate) floor: u64,
}

impl Client {
    /// An idle client. Sessions are unique over all clients, so they can name a session in a log.
    pub(crate) fn new(session: u32, contact: NodeId) -> Self {
        Client {
            session,
            sequence: 0,
            contact,
            open: None,
            called: 0,
            next_ms: 0,
            contexts: Added::default(),
        }
    }

    /// The context that it sends with an operation.
    pub(crate) fn context(&self, operation: &Operation) -> Added<Option<Text>> {
        let is_write = !operation.is_read();
        Added(self.contexts.get(operation.key()).filter(|_| is_write).cloned())
    }

    /// The node it asks next.
    pub fn contact(&self) -> NodeId {
        self.contact
    }

    /// The node that received the open request first, if the client has since moved on to another node and
    /// the protocol distinguishes such repeated requests.
    pub(crate) fn asked_before(&self, machine: &dyn Machine) -> Option<NodeId> {
        let open = self.open.as_ref().filter(|open| open.first != self.contact)?;
        machine.tells_repeats(&open.request.operation).then_some(open.first)
    }

    /// The operation it waits for.
    pub fn open(&self) -> Option<&OpenOperation> {
        self.open.as_ref()
    }
}

impl OpenOperation {
    /// Its id in the history.
    pub fn id(&self) -> OperationId {
        self.id
    }

    /// The request as it is sent and sent again.
    pub fn request(&self) -> &Request {
        &self.request
    }
}
