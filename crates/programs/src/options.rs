//! The options of a run that the released `Settings` has no fields for.

use crate::faults::Fault;
use crate::message::Name;
use crate::settings::Settings;
use crate::steps::node_names;
use crate::trace::Header;
use crate::workload::Keys;

/// The options of a run beside its settings.
#[derive(Clone, Debug)]
pub(crate) struct Options {
    /// The names of the nodes.
    pub names: Vec<Name>,
    /// The keys that clients use.
    pub keys: Keys,
    /// The kinds of fault that were asked for. A run without one of them is no pass.
    pub faults: Vec<Fault>,
    /// True if Maelstrom's rule counts where it differs from ours: an answer has no further fields, and
    /// a store need not answer in the end.
    pub is_maelstrom: bool,
    /// What the result says about arguments that have no effect.
    pub notes: Vec<String>,
}

impl Options {
    /// The usual options for these settings.
    pub(crate) fn of(settings: &Settings) -> Self {
        Options {
            names: node_names(settings.nodes),
            keys: Keys::of(settings.workload),
            faults: Vec::new(),
            is_maelstrom: false,
            notes: Vec::new(),
        }
    }

    /// The first line of the run's recording.
    pub(crate) fn header(&self, settings: &Settings) -> Header {
        Header { nodes: self.names.clone(), ..settings.header() }
    }
}
