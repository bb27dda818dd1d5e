//! Bounded liveness checks. From a given state, the cluster is simulated for [`PROGRESS_MS`] without further
//! faults. Every event happens when it is due, the oldest message first.
//!
//! The properties are:
//! - **Answered**: all faults are repaired first, and every client that is waiting for an answer must get
//!   one.
//! - **Answered unrepaired**: as before, but crashed nodes stay down and cut links stay cut. Few protocols
//!   guarantee this in every state, so the plan has to say what may be down.
//! - **Converged**: all faults are repaired, and at some point all copies of a key must be equal. The
//!   protocol says which nodes keep a copy: a view service, a spare server or a shard of other accounts has
//!   none.
//! - **Liveness**: all faults are repaired, and at some point all `eventually_` functions of a user-defined
//!   protocol must be true. Convergence demands that too. A protocol that declares a model leaves this to
//!   [`crate::explore::with_cycles`].
//!
//! This checks only one fair schedule, for a bounded time. A violation is a run after which that schedule
//! fails to satisfy the property; it does not prove that every schedule would fail.

use serde::{Deserialize, Serialize};

use super::properties::{ANSWERED, CONVERGED, LIVENESS, Properties, UNREPAIRED};
use crate::explore::search::Finding;
use crate::history::OperationRecord;
use crate::model::ids::{ClientId, NodeId};
use crate::model::view::Field;
use crate::scenario::{Expectation, Step};
use crate::world::repair::{PROGRESS_MS, repairs};
use crate::world::{Schedule, World};
use stdx::sorted_map::SortedSet;
use stdx::{Phrase, phrase};

/// The maximum number of actions that are simulated while waiting for a liveness property to become true.
const PROGRESS_ACTIONS: u32 = 5_000;
/// Once in this many simulated steps, one of a user-defined model's enabled actions runs. They take turns.
const ACTION_PERIOD: u32 = 8;

/// What the bounded liveness checks have observed, apart from violations.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub(in crate::explore) struct Outlook {
    /// True if a client was waiting in some state.
    pub has_waited: bool,
    /// True if two nodes kept a copy of one key.
    pub has_compared: bool,
    /// A bit for each switched-off protocol rule that would have applied during a check.
    pub missed: u64,
    /// The line of an `eventually_` function that stayed false.
    pub late: Option<u32>,
}

impl Outlook {
    pub fn add(&mut self, other: Outlook) {
        self.has_waited |= other.has_waited;
        self.has_compared |= other.has_compared;
        self.missed |= other.missed;
        self.late = self.late.or(other.late);
    }
}

/// True if `property` names one of the liveness properties that this module checks.
pub(in crate::explore) fn is_liveness(property: &str) -> bool {
    [ANSWERED, UNREPAIRED, CONVERGED, LIVENESS].contains(&property)
}

/// The first liveness property that fails.
pub(in crate::explore) fn finding(
    world: &World,
    properties: Properties,
    outlook: &mut Outlook,
) -> Option<Finding> {
    let awaits = properties.liveness && !properties.converged;
    let asked = [
        (properties.answered, ANSWERED),
        (properties.unrepaired, UNREPAIRED),
        (properties.converged, CONVERGED),
        (awaits, LIVENESS),
    ];
    asked.into_iter().filter(|(is_asked, _)| *is_asked).find_map(|(_, property)| {
        let why = match property {
            ANSWERED | UNREPAIRED => unanswered(world, property == ANSWERED, outlook),
            _ => apart(world, property == CONVERGED, outlook),
        }?;
        Some(Finding::Violation { property: property.to_owned(), why, goal: None })
    })
}

/// Simulates a copy of the world without further faults, after repairing the existing ones if `is_repaired`.
/// Returns that copy as soon as `is_so` accepts it, or when time or actions run out.
fn later(world: &World, is_repaired: bool, is_so: &mut dyn FnMut(&World) -> bool) -> World {
    let mut later = world.clone();
    if is_repaired {
        for repair in repairs(world) {
            // An earlier repair may have fixed this fault too, so a refusal is ignored.
            let _ = later.apply(&repair.at(world.now_ms()));
        }
    }
    let until_ms = world.now_ms() + u64::from(PROGRESS_MS);
    let mut turns = 0;
    for count in 0..PROGRESS_ACTIONS {
        if is_so(&later) {
            break;
        }
        let next = later.next_action(Schedule::ByTime).filter(|next| next.at_ms <= until_ms);
        let is_turn = next.is_none() || count % ACTION_PERIOD == 0;
        let possible = if is_turn { later.possible_actions() } else { Vec::new() };
        turns += usize::from(is_turn);
        let action =
            possible.get(turns % possible.len().max(1)).map(|kind| kind.clone().at(later.now_ms()));
        let Some(next) = action.or(next) else { break };
        if later.apply(&next).is_err() {
            break;
        }
    }
    later
}

fn when(is_repaired: bool) -> &'static str {
    if is_repaired { "after everything healed" } else { "later, although nothing else went wrong" }
}

/// Describes a pending client operation that gets no answer when the world runs on without further faults;
/// `None` if all are answered.
fn unanswered(world: &World, is_repaired: bool, outlook: &mut Outlook) -> Option<Phrase> {
    let records = world.history().records();
    let open =
        |record: &&OperationRecord| record.completion.is_none() && record.gave_up_step.is_none();
    let asked: Vec<_> = records.iter().filter(open).map(|record| record.id).collect();
    if asked.is_empty() {
        return None;
    }
    let is_open = |world: &World, place: usize| {
        let records = world.history().records();
        records.get(place).is_some_and(|record| record.completion.is_none())
    };
    let mut is_so = |world: &World| !asked.iter().any(|id| is_open(world, id.0 as usize));
    let later = later(world, is_repaired, &mut is_so);
    outlook.has_waited = true;
    outlook.missed |= later.coverage().missed().0;
    let left = asked.iter().find(|id| is_open(&later, id.0 as usize))?;
    let record = later.history().records().get(left.0 as usize)?;
    Some(phrase!(
        "client {0}’s {1} has no answer {2} ms {3}, with every message and timer on time.",
        record.client,
        record.operation,
        PROGRESS_MS,
        when(is_repaired)
    ))
}

/// The scenario step that asserts that a client's last operation has no answer; `None` if it has one, or if
/// the client has called nothing.
pub(crate) fn expect_no_answer(world: &World, client: ClientId) -> Option<Step> {
    let last = world.history().records().iter().rfind(|it| it.client == client)?;
    let reply = if last.gave_up_step.is_some() { "gave-up" } else { "open" };
    last.completion.is_none().then(|| Step::Expect(Expectation::Reply(client, reply.to_owned())))
}

/// Repairs all faults and lets the world run on. Describes an `eventually_` function that stays false or, if
/// `compares` is set, two nodes whose data do not converge. `None` if there is neither.
fn apart(world: &World, compares: bool, outlook: &mut Outlook) -> Option<Phrase> {
    let mut differs =
        |world: &World| compares.then(|| compared(world, &mut outlook.has_compared))?;
    let awaits = !world.config().is_design();
    let later = later(world, true, &mut |world| {
        differs(world).is_none() && !(awaits && world.is_awaiting())
    });
    let difference = differs(&later);
    outlook.missed |= later.coverage().missed().0;
    if awaits && let Some(awaited) = later.awaited() {
        let mut goals = later.config().code().into_iter().flat_map(|code| &code.program().goals);
        outlook.late = goals.find(|goal| !later.is_true(goal)).map(|goal| goal.line);
        return Some(awaited);
    }
    let Difference { key, sides: [(one, _), (other, _)] } = difference?;
    Some(phrase!(
        "{0} and {1} differ in {2} all the {3} ms {4}, with every message and timer on time.",
        one,
        other,
        key,
        PROGRESS_MS,
        when(true)
    ))
}

/// A key on which two replicas disagree, with each node and its value. The value is `absent` if the node
/// lacks the key.
pub(crate) struct Difference {
    pub key: Phrase,
    pub sides: [(NodeId, Phrase); 2],
}

impl Difference {
    /// The two scenario steps that assert each node's value of the key.
    pub fn expectations(self) -> [Step; 2] {
        let fact = format!("value {}", self.key);
        let side = |(node, value): (NodeId, Phrase)| Expectation::Fact {
            node,
            fact: fact.clone(),
            value: value.to_string(),
        };
        self.sides.map(side).map(Step::Expect)
    }
}

/// The difference between the data of two nodes, if there is one.
pub(crate) fn difference(world: &World) -> Option<Difference> {
    compared(world, &mut false)
}

/// The first key on which two replicas disagree, if any. Sets `has_compared` if any two copies of a key were
/// compared.
fn compared(world: &World, has_compared: &mut bool) -> Option<Difference> {
    let nodes = (0..world.config().nodes).map(NodeId);
    let data: Vec<_> = nodes.map(|node| (node, world.node_view(node).data)).collect();
    let keys: SortedSet<&Phrase> =
        data.iter().flat_map(|(_, data)| data).map(|field| &field.name).collect();
    keys.iter().copied().find_map(|key| {
        let value = |data: &[Field]| {
            let field = data.iter().find(|field| field.name == *key);
            field.map_or_else(|| "absent".into(), |field| field.value.clone())
        };
        let holders = data.iter().filter(|(node, _)| world.keeps_copy(*node, key.as_str()));
        let mut copies = holders.map(|(node, data)| (*node, value(data)));
        let first = copies.next()?;
        let other =
            copies.inspect(|_| *has_compared = true).find(|(_, value)| *value != first.1)?;
        Some(Difference { key: key.clone(), sides: [first, other] })
    })
}
