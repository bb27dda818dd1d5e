//! Bounded liveness: from a state on nothing surprising happens, and every event happens when it is due, the
//! oldest message first, for [`PROGRESS_MS`].
//!
//! **Answered**: all that is broken is repaired first; whoever waits for an answer then must get one.
//! **Answered unrepaired**: the same, but what is down stays down, and what is cut off stays cut off. Few
//! protocols promise it of every state: the plan has to say what may be down.
//! **Converged**: all is repaired, and at some moment all copies of a key must be the same. The protocol says
//! who keeps one: a view service, a spare server or a shard of other accounts has none.
//! **Liveness**: all is repaired, and at some moment all `eventually_` functions of source code must be true.
//! Convergence demands that too. A design leaves this to [`crate::explore::with_cycles`].
//!
//! This is liveness for one fair schedule and a bounded time: what it finds is a run after which that
//! schedule does not lead there, and not a proof that none would.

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

/// The most actions within which it must be so.
const PROGRESS_ACTIONS: u32 = 5_000;
/// A design's actions take turns, one among so many events.
const ACTION_PERIOD: u32 = 8;

/// What looking ahead from states has shown, beside findings.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub(in crate::explore) struct Outlook {
    /// True if a client was waiting in some state.
    pub has_waited: bool,
    /// True if two nodes kept a copy of one key.
    pub has_compared: bool,
    /// The rules that were off where they would have decided something.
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

/// True if a finding's property is one of those here.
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

/// The world later on; sooner where it is as it must be.
fn later(world: &World, is_repaired: bool, is_so: &mut dyn FnMut(&World) -> bool) -> World {
    let mut later = world.clone();
    if is_repaired {
        for repair in repairs(world) {
            // A part that was repaired together with another one cannot be repaired again.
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

/// The client that gets no answer, in words.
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

/// The step with which a scenario claims that a client's last operation has no answer, if that is so.
pub(crate) fn expect_no_answer(world: &World, client: ClientId) -> Option<Step> {
    let last = world.history().records().iter().rfind(|it| it.client == client)?;
    let reply = if last.gave_up_step.is_some() { "gave-up" } else { "open" };
    last.completion.is_none().then(|| Step::Expect(Expectation::Reply(client, reply.to_owned())))
}

/// The `eventually_` of a text that stays false or, if copies are compared, two nodes that do not come to
/// hold the same, in words.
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

/// A key of which two nodes that are to hold the same hold different values, and these; `absent` where a node
/// has none.
pub(crate) struct Difference {
    pub key: Phrase,
    pub sides: [(NodeId, Phrase); 2],
}

impl Difference {
    /// The steps with which a scenario claims it.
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

/// The same; `has_compared` is set if any two copies were compared.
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
