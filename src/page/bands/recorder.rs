//! Records what each node shows during a run, and which node answers each request.

use crate::model::text;
use serde::{Serialize, Serializer};
use stdx::serialise_with_parts;

use crate::experiments::load::Observer;
use crate::model::action::{Action, ActionKind};
use crate::model::ids::{Endpoint, NodeId, TimerId};
use crate::model::operation::Text;
use crate::model::view::{Field, Shape};
use crate::world::{MessageInfo, Status, World};

/// More fields would not fit on a band.
const FIELDS_MAX: usize = 4;

/// The page translates a figure where it draws it, so that a change of language needs no new runs.
fn with_parts<S: Serializer>(fields: &[Field], serializer: S) -> Result<S::Ok, S::Error> {
    let before = serialise_with_parts(true);
    let serialised = text::data(fields, serializer);
    serialise_with_parts(before);
    serialised
}

/// The content of a band, or of an operation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "kind", rename_all = "camelCase")]
pub(crate) enum Value {
    /// A value of the requests' key.
    Data {
        text: String,
    },
    /// A node that shows no such value.
    State {
        role: &'static str,
        #[serde(serialize_with = "with_parts")]
        #[cfg_attr(test, ts(type = "{ name: string | { english: string }, value: string }[]"))]
        fields: Vec<Field>,
    },
    Down,
}

/// The index of a value, which is added if it is new.
pub fn index_in(values: &mut Vec<Value>, value: Value) -> usize {
    values.iter().position(|known| *known == value).unwrap_or_else(|| {
        values.push(value);
        values.len() - 1
    })
}

/// For each node, an index into the values.
pub type Holding = (u64, Vec<usize>);

/// Times are those of the world.
#[derive(Clone, Default)]
pub struct Recorder {
    /// The key, if all requests have the same.
    pub key: Option<Text>,
    pub values: Vec<Value>,
    /// Each differs from the one before, and is later.
    pub holdings: Vec<Holding>,
    /// When a node began to lead.
    pub elections: Vec<(u64, NodeId)>,
    /// The replies that were delivered, by their step.
    pub replies: Vec<(u64, MessageInfo)>,
    /// The step and time at which a client gave up.
    pub abandonments: Vec<(u64, u64)>,
    /// The shortest range of each timer, so without a back-off, and whether it had others.
    timers: Vec<((u32, u32, TimerId), bool)>,
    leads: Vec<bool>,
    replies_in_flight: Vec<MessageInfo>,
}

impl Recorder {
    /// Only timers are recorded before this call.
    pub fn start(&mut self, world: &World) {
        let nodes = world.config().nodes;
        self.leads = vec![false; nodes.into()];
        let held = (0..nodes).map(|node| self.inspect(NodeId(node), world)).collect();
        self.holdings.push((world.now_ms(), held));
    }

    /// The most and least milliseconds of each timer. A timer with a deadline has no such range.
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
                // A replaced leader may restart in its old role, which is no election.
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
