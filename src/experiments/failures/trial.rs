//! The outcome of one run of the table.

use stdx::Phrase;

use super::clients::Route;
use super::fault::{Fault, Prelude};
use crate::model::ids::{NodeId, NodeSet};
use crate::model::operation::Operation;

pub(super) struct Trial {
    pub fault: Fault,
    pub prelude: Option<Prelude>,
    pub first_leader: Option<NodeId>,
    /// For each site, its client's fastest way to write at the end of the fault; `None` if it cannot write.
    pub routes: Vec<Option<Route>>,
    /// Why a site that is still running cannot write; `None` if all such sites can.
    pub cause: Option<Phrase>,
    pub leader: Option<NodeId>,
    /// The leaders that acknowledge writes at the end of the fault.
    pub primaries: NodeSet,
    /// The milliseconds from the fault to the first acknowledgement that it delayed; `None` if it delayed
    /// none.
    pub recovery_ms: Option<u64>,
    /// True if the writes that were pending during the fault have all succeeded after the repair.
    pub resumes: bool,
    pub acknowledged: usize,
    pub at_risk: Vec<Operation>,
    pub lost: Vec<Operation>,
    /// Why reads could not establish whether every acknowledged write survived; `None` if they could.
    pub gap: Option<Gap>,
    /// The id of the first invariant that the run violated, if any.
    pub violated: Option<&'static str>,
    pub telling_step: u64,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Gap {
    NoReads,
    Unanswered,
}

impl Trial {
    pub fn new(fault: Fault, prelude: Option<Prelude>, first_leader: Option<NodeId>) -> Self {
        Trial {
            fault,
            prelude,
            first_leader,
            routes: Vec::new(),
            cause: None,
            leader: None,
            primaries: NodeSet::default(),
            recovery_ms: None,
            resumes: false,
            acknowledged: 0,
            at_risk: Vec::new(),
            lost: Vec::new(),
            gap: None,
            violated: None,
            telling_step: 0,
        }
    }

    pub fn has_two_primaries(&self) -> bool {
        self.primaries.len() > 1
    }

    /// A sort key that is greater for a worse outcome. Among equal outcomes, a run without earlier lag or a
    /// broken link ranks higher, as the simpler example.
    pub fn severity(&self) -> ([bool; 4], usize, [bool; 3]) {
        let harms = [
            !self.lost.is_empty(),
            self.violated.is_some(),
            !self.at_risk.is_empty(),
            self.has_two_primaries(),
        ];
        let stalled_sites = self.routes.len() - self.writers().len();
        let loses_leader = self.leader != self.first_leader;
        (harms, stalled_sites, [self.prelude.is_none(), self.recovery_ms.is_some(), loses_leader])
    }

    /// The sites whose clients write at the end of the fault.
    pub fn writers(&self) -> Vec<usize> {
        (0..self.routes.len()).filter(|site| self.routes[*site].is_some()).collect()
    }
}
