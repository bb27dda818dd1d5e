//! Observes a run and records each node's value over time, the leader changes, the replies and the timers.

use consensus_playground::model::text;
use serde::{Serialize, Serializer};
use stdx::serialise_with_parts;

use consensus_playground::experiments::load::Observer;
use consensus_playground::model::action::{Action, ActionKind};
use consensus_playground::model::ids::{Endpoint, NodeId, TimerId};
use consensus_playground::model::operation::Text;
use consensus_playground::model::view::{Field, Shape};
use consensus_playground::world::{MessageInfo, Status, World};

/// The maximum number of a node's state fields to show. More would not fit on its band in the figure.
const FIELDS_MAX: usize = 4;

/// Serialises fields as translatable phrases instead of English strings. The page translates them when it
/// draws, so switching the language does not need new runs.
fn with_parts<S: Serializer>(fields: &[Field], serializer: S) -> Result<S::Ok, S::Error> {
    let before = serialise_with_parts(true);
    let serialised = text::data(fields, serializer);
    serialise_with_parts(before);
    serialised
}

/// What the figure shows for a node during an interval, or for the result of an operation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "kind", rename_all = "camelCase")]
pub(crate) enum Value {
    /// A value of the key that the requests read and write.
    Data {
        text: String,
    },
    /// The role and first state fields of a node that exposes no value for that key.
    State {
        role: &'static str,
        #[serde(serialize_with = "with_parts")]
        #[cfg_attr(test, ts(type = "{ name: string | { english: string }, value: string }[]"))]
        fields: Vec<Field>,
    },
    Down,
}

/// The index of `value` in `values`, to which it is appended if it is new.
pub fn index_in(values: &mut Vec<Value>, value: Value) -> usize {
    values.iter().position(|known| *known == value).unwrap_or_else(|| {
        values.push(value);
        values.len() - 1
    })
}

/// A time in milliseconds, and each node's value from then on, as an index into [`Recorder::values`].
pub type Holding = (u64, Vec<usize>);

/// Collects the figure's data while a run executes. Times are simulation times, which include the warm-up.
#[derive(Clone, Default)]
pub struct Recorder {
    /// The key that all requests use; `None` if they use several keys, or there are no requests.
    pub key: Option<Text>,
    pub values: Vec<Value>,
    /// The nodes' values after each change, in strictly increasing order of time.
    pub holdings: Vec<Holding>,
    /// The time and node of each change of leader.
    pub elections: Vec<(u64, NodeId)>,
    /// Each reply that was delivered to a client, with the index of the step that delivered it.
    pub replies: Vec<(u64, MessageInfo)>,
    /// The step index and time of each event in which a client gave up on a request.
    pub abandonments: Vec<(u64, u64)>,
    /// For each timer, its shortest range of durations as (maximum, minimum, id), which excludes any
    /// back-off, and whether it was also set with other ranges.
    timers: Vec<((u32, u32, TimerId), bool)>,
    leads: Vec<bool>,
    replies_in_flight: Vec<MessageInfo>,
}

impl Recorder {
    /// Starts recording the nodes' values, leaders and replies. Before this call, only timers are recorded.
    pub fn start(&mut self, world: &World) {
        let nodes = world.config().nodes;
        self.leads = vec![false; nodes.into()];
        let held = (0..nodes).map(|node| self.inspect(NodeId(node), world)).collect();
        self.holdings.push((world.now_ms(), held));
    }

    /// The maximum and minimum duration of each timer, in milliseconds. A timer that is set to a different
    /// exact duration each time counts down to a deadline, and is left out.
    pub fn timers(&self) -> impl Iterator<Item = (u32, u32, TimerId)> {
        self.timers.iter().filter(|(range, varies)| !varies || range.0 > range.1).map(|it| it.0)
    }

    fn inspect(&mut self, node: NodeId, world: &World) -> usize {
        let (mut view, is_down) = (world.node_view(node), world.status(node) == Status::Down);
        let leads = !is_down && view.shape == Shape::Double;
        if !std::mem::replace(&mut self.leads[node.index()], leads) && leads {
            self.elections.push((world.now_ms(), node));
        }
        let value =
            match view.data.iter().find(|field| Some(field.name.as_str()) == self.key.as_deref()) {
                _ if is_down => Value::Down,
                Some(field) => Value::Data { text: field.value.to_string() },
                None => {
                    view.data.truncate(FIELDS_MAX);
                    Value::State { role: view.role, fields: view.data }
                }
            };
        index_in(&mut self.values, value)
    }
}

impl Observer for Recorder {
    fn observe(&mut self, action: &Action, world: &World) {
        if let Some(armed) = world.longest_armed() {
            match self.timers.iter_mut().find(|known| known.0.2 == armed.2) {
                Some(known) => *known = (known.0.min(armed), known.1 || known.0 != armed),
                None => self.timers.push((armed, false)),
            }
        }
        let Some(mut held) = self.holdings.last().map(|(_, held)| held.clone()) else { return };
        let (now_ms, mut touched) = (world.now_ms(), world.last().touched);
        match action.kind {
            ActionKind::Deliver(id) => {
                if let Some(index) = self.replies_in_flight.iter().position(|reply| reply.id == id)
                {
                    self.replies.push((world.step(), self.replies_in_flight.swap_remove(index)));
                }
            }
            ActionKind::GiveUp(_) => self.abandonments.push((world.step(), now_ms)),
            ActionKind::Crash(node) => touched = Some(node),
            ActionKind::Restart(node) => {
                // A deposed leader may restart still believing that it leads. That is not a new election.
                self.leads[node.index()] = self.leads.contains(&true);
                touched = Some(node);
            }
            _ => {}
        }
        let sent = world.last().sent.iter().filter_map(|id| world.message(*id));
        self.replies_in_flight
            .extend(sent.filter(|message| matches!(message.to, Endpoint::Client(_))));
        let Some(node) = touched else { return };
        held[node.index()] = self.inspect(node, world);
        self.holdings.pop_if(|(since_ms, _)| *since_ms == now_ms);
        if self.holdings.last().is_none_or(|(_, before)| *before != held) {
            self.holdings.push((now_ms, held));
        }
    }
}
