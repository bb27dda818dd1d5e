//! The plan of a search through a scenario's states: which events may happen, and what the search looks for.

use language::Value;

use super::properties::Properties;
use crate::model::action::ActionKind;
use crate::model::budget::{Budget, BudgetedEvent, MOST};
use crate::model::ids::NodeId;
use crate::model::operation::{Operation, OperationKind, PROPOSE, PUT, TRANSFER, Text};
use crate::model::view::Shape;
use crate::protocol::Descriptor;
use crate::protocol::tolerance::FaultKind;
use crate::scenario::{Expectation, Scenario, expect};
use crate::world::{Envelope, SplitWorld, Status, World};

/// The maximum number of client operations and other actions that a plan may allow. A search state has one
/// bit for each, to record that it was used.
pub const OFFERS_MAX: usize = 32;
/// The default length of a wait, in milliseconds. It is longer than any default timeout.
pub const WAIT_MS: u32 = 1000;

/// The settings of a search: which events may happen, and which goals or properties are checked.
#[derive(Clone, Debug)]
pub struct Plan {
    /// The maximum number of events of each kind in a run.
    pub budget: Budget,
    /// The operations that clients may call, each once, at any node.
    pub offers: Vec<Operation>,
    /// Specific actions that may each happen once in a run. If a kind of event appears here, no other event
    /// of that kind happens; other kinds are not restricted.
    pub acts: Vec<ActionKind>,
    /// A bit for each timer that never fires, by its index in the protocol's descriptor.
    pub silent_timers: u64,
    /// True if clients send their requests only to leaders.
    pub asks_leaders: bool,
    /// True if stale messages are dropped: those from an earlier term, ballot or view than their receiver's.
    pub is_timely: bool,
    /// The length of a wait, in milliseconds; also how far a clock jumps.
    pub wait_ms: u32,
    /// The reductions in use.
    pub reductions: Reductions,
    /// The conditions that a goal state must meet all at once; empty if the search looks for a violation
    /// instead.
    pub goal: Vec<Goal>,
    /// The properties that must hold in every state. They are checked only if `goal` is empty.
    pub properties: Properties,
}

/// The state-space reductions, which skip states and steps that cannot affect the result. Each can be
/// switched off.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reductions {
    /// Removes obsolete messages, which can never have an effect again.
    pub dead: bool,
    /// Leaves out steps that change nothing, except that their message is gone.
    pub idle: bool,
    /// Tries only one of several equal messages in flight, and only one of several equal operations.
    pub equal: bool,
    /// Client symmetry: clients are interchangeable until their first operation, so they make their first
    /// calls in order. Also, the node that an idle client last contacted is not part of the state.
    pub clients: bool,
    /// Delivers a client's request in the same step as its call. Any event between the two could also have
    /// happened before the call, and a later call only constrains the answer more.
    pub prompt: bool,
    /// Node symmetry: states that differ only by a permutation of interchangeable nodes count as one.
    pub symmetry: bool,
    /// Value symmetry: states that differ only by a permutation of interchangeable values count as one.
    pub values: bool,
}

impl Reductions {
    /// All reductions switched on.
    pub const ALL: Self = Reductions {
        dead: true,
        idle: true,
        equal: true,
        clients: true,
        prompt: true,
        symmetry: true,
        values: true,
    };
    /// All reductions switched off.
    pub const NONE: Self = Reductions {
        dead: false,
        idle: false,
        equal: false,
        clients: false,
        prompt: false,
        symmetry: false,
        values: false,
    };

    /// The names of the reductions, as the option `no` accepts them.
    pub const NAMES: [&'static str; 7] =
        ["obsolete", "idle", "equal", "clients", "prompt", "symmetry", "values"];

    /// The flag of the reduction with this name; `None` for an unknown name.
    pub fn switch(&mut self, name: &str) -> Option<&mut bool> {
        match name {
            "obsolete" => Some(&mut self.dead),
            "idle" => Some(&mut self.idle),
            "equal" => Some(&mut self.equal),
            "clients" => Some(&mut self.clients),
            "prompt" => Some(&mut self.prompt),
            "symmetry" => Some(&mut self.symmetry),
            "values" => Some(&mut self.values),
            _ => None,
        }
    }
}

/// One condition that a goal state must meet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Goal {
    /// An expectation, as in a scenario.
    Expect(Expectation),
    /// At least this many running nodes are leaders at the same time.
    Leaders(u16),
    /// At least this many running nodes are candidates for leadership at the same time.
    Candidates(u16),
}

impl Goal {
    /// True if the condition reads the messages in flight, rather than only the state of nodes and clients.
    pub(in crate::explore) fn needs_messages(&self) -> bool {
        matches!(self, Goal::Expect(Expectation::InFlight(..)))
    }

    /// True if the condition reads the history of client operations.
    pub(in crate::explore) fn tells_of_history(&self) -> bool {
        use Expectation::{History, Reply};
        matches!(self, Goal::Expect(Reply(..) | History(..)))
    }

    /// True if the condition holds in `world`.
    pub fn is_reached(&self, world: &World) -> bool {
        match self {
            Goal::Expect(expectation) => expect::check(world, expectation).is_ok(),
            Goal::Leaders(number) => count(world, Shape::Double) >= *number,
            Goal::Candidates(number) => count(world, Shape::Dashed) >= *number,
        }
    }

    /// A score for how much of the condition `world` meets; a higher score is closer to the goal.
    pub(in crate::explore) fn progress(&self, world: &World) -> u32 {
        match self {
            Goal::Expect(expectation) => expect::check(world, expectation).is_ok().into(),
            Goal::Leaders(number) => count(world, Shape::Double).min(*number).into(),
            Goal::Candidates(number) => count(world, Shape::Dashed).min(*number).into(),
        }
    }
}

/// The kind of budgeted event that an action counts as; `None` if it is free or never part of a search.
pub fn budgeted_event_of(kind: &ActionKind) -> Option<BudgetedEvent> {
    Some(match kind {
        ActionKind::Fire { .. } => BudgetedEvent::Timer,
        ActionKind::Crash(_) => BudgetedEvent::Crash,
        ActionKind::Partition(_) | ActionKind::Cut { .. } => BudgetedEvent::Cut,
        ActionKind::Retry(_) => BudgetedEvent::Retry,
        ActionKind::GiveUp(_) => BudgetedEvent::GiveUp,
        ActionKind::Command { .. } | ActionKind::PlainCommand { .. } => BudgetedEvent::Command,
        ActionKind::HoldDisk(_) => BudgetedEvent::Hold,
        ActionKind::LoseDisk(_) => BudgetedEvent::Disk,
        ActionKind::JumpClock { .. } => BudgetedEvent::Jump,
        ActionKind::Corrupt(_) => BudgetedEvent::Liar,
        _ => return None,
    })
}

/// True if the node is up and in the role of a leader.
pub fn leads(world: &World, node: NodeId) -> bool {
    world.status(node) == Status::Up && world.node_view(node).shape == Shape::Double
}

fn count(world: &World, shape: Shape) -> u16 {
    let nodes = (0..world.config().nodes).map(NodeId);
    let up = nodes.filter(|node| world.status(*node) == Status::Up);
    up.filter(|node| world.node_view(*node).shape == shape).count() as u16
}

impl Plan {
    /// True if `acts` lists an action of this kind, so that no unlisted event of the kind may happen.
    pub(in crate::explore) fn is_narrowed(&self, kind: BudgetedEvent) -> bool {
        self.acts.iter().any(|act| budgeted_event_of(act) == Some(kind))
    }

    /// True if the search may discard messages in flight because they are obsolete or stale.
    pub(in crate::explore) fn loses_any(&self) -> bool {
        self.reductions.dead || self.is_timely
    }

    /// True if the search discards this message in `world`, because it is obsolete or stale.
    pub(in crate::explore) fn loses(&self, world: &SplitWorld, envelope: &Envelope) -> bool {
        (self.reductions.dead && world.is_obsolete(envelope))
            || (self.is_timely && world.is_stale(envelope))
    }

    /// True if the goals or properties depend on the messages in flight, rather than only on the state of
    /// nodes and clients.
    pub(in crate::explore) fn needs_messages(&self) -> bool {
        let of_goal = self.goal.iter().any(|goal| goal.needs_messages());
        of_goal
            || self.properties.reads_messages
            || (self.goal.is_empty() && self.properties.look_ahead())
    }

    /// This plan with those reductions switched off that would hide relevant runs from `origin`.
    pub(in crate::explore) fn sound(mut self, origin: &World) -> Self {
        let config = origin.config();
        self.properties.reads_messages = config.declares(|it| it.reads_messages);
        // A request that is delivered at once could never be duplicated, or be overtaken by its client's next
        // action.
        let of_requests = [BudgetedEvent::Duplicate, BudgetedEvent::Retry, BudgetedEvent::GiveUp];
        let may_lose = self.needs_messages() && self.budget.of(BudgetedEvent::Drop) > 0;
        if may_lose || of_requests.iter().any(|kind| self.budget.of(*kind) > 0) {
            self.reductions.prompt = false;
        }
        // A goal or property that reads the messages in flight must also see the obsolete ones.
        self.reductions.dead &=
            !self.goal.iter().any(Goal::needs_messages) && !self.properties.reads_messages;
        // Whether a message is obsolete may depend on symbolic times.
        self.reductions.dead &= !config.declares(|it| it.reads_clock && it.has_obsolete);
        // Dropping a stale message would break its connection.
        self.is_timely &= !config.has_streams();
        // Most user-defined protocols have no obsolete messages, and testing for them takes time.
        self.reductions.dead &= config.source().is_none_or(|it| {
            it.declarations.has_obsolete
                || it.has_lies
                || !it.descriptor.operations.is_empty()
                || !config.restarts()
        });
        self
    }

    /// True if clients that have called nothing are interchangeable. A protocol that is not built in may look
    /// at a client's number, and a goal may name a client.
    pub(in crate::explore) fn has_alike_clients(&self, world: &World) -> bool {
        let names_client = |goal: &Goal| matches!(goal, Goal::Expect(Expectation::Reply(..)));
        self.reductions.clients
            && world.config().definition.is_none()
            && !world.locates_clients()
            && !self.goal.iter().any(names_client)
    }

    /// The usual plan for a protocol.
    pub fn usual(descriptor: &Descriptor) -> Self {
        Plan {
            budget: Budget::usual(),
            offers: covering_offers(descriptor),
            acts: Vec::new(),
            silent_timers: 0,
            asks_leaders: false,
            is_timely: false,
            wait_ms: WAIT_MS,
            reductions: Reductions::ALL,
            goal: Vec::new(),
            properties: Properties::USUAL,
        }
    }

    /// True if clients may call the operations of [`Plan::usual`], and no others.
    pub(crate) fn has_usual_offers(&self, descriptor: &Descriptor) -> bool {
        self.offers == covering_offers(descriptor)
    }
}

/// The default budget of a scenario. For a user-defined protocol that declares no budget, it includes each
/// kind of event that has a handler.
pub(super) fn usual_budget(scenario: &Scenario) -> Budget {
    if scenario.config.module().is_some_and(|module| !module.is_raft()) {
        let has_commands = !scenario.descriptor().commands.is_empty();
        let reads_clock = scenario.config.declares(|it| it.reads_clock);
        return (Budget::usual().with(BudgetedEvent::Command, has_commands.into()))
            .with(BudgetedEvent::Wait, reads_clock.into());
    }
    let Some(design) = scenario.config.design() else {
        return Budget::usual();
    };
    if let Some(declared) = scenario.config.declared_budget() {
        return declared;
    }
    let descriptor = scenario.descriptor();
    // Forged messages multiply the number of states, so a protocol that has them gets fewer other events.
    let (each, fault) = match scenario.config.has_lies() {
        true => (1, BudgetedEvent::Liar),
        false => (2, BudgetedEvent::Crash),
    };
    let count = |handlers: usize| if handlers > 0 { each } else { 0 };
    let may_crash = (0..scenario.config.nodes).any(|node| scenario.config.may_crash(NodeId(node)));
    let tolerated =
        scenario.config.code().and_then(|it| it.program().tolerated(FaultKind::Crash.word()));
    let faults = match tolerated {
        _ if fault != BudgetedEvent::Crash => 1,
        _ if !may_crash => 0,
        Some(Value::Bool(false)) => 0,
        Some(Value::Int(most @ 0..)) => (*most).min(MOST.into()) as u8,
        _ => 1,
    };
    (Budget::default().with(fault, faults))
        .with(BudgetedEvent::Operation, count(descriptor.operations.len()))
        .with(BudgetedEvent::Timer, count(descriptor.timers.len()))
        .with(BudgetedEvent::Command, count(descriptor.commands.len() - design.actions))
        .with(BudgetedEvent::Wait, count(design.reads_clock.into()))
}

/// The default length of a wait, in milliseconds. It is longer than any duration that a user-defined protocol
/// could compare with `now()`.
pub(super) fn usual_wait_ms(scenario: &Scenario) -> u32 {
    let Some(design) = scenario.config.design().filter(|design| design.reads_clock) else {
        return WAIT_MS;
    };
    let largest = u32::try_from(design.largest_number.max(0)).unwrap_or(u32::MAX);
    let largest = scenario.config.settings.iter().fold(largest, |most, it| most.max(*it));
    largest.saturating_add(1).clamp(WAIT_MS, crate::world::bounds::SPAN_MS_MAX)
}

/// An example operation of this kind, with `1` for an amount and `x` for every other argument.
fn example(kind: &OperationKind) -> Option<Operation> {
    let parts = kind.parts.iter().map(|part| if *part == "amount" { "1" } else { "x" });
    let words: Vec<&str> = std::iter::once(kind.name).chain(parts).collect();
    Operation::parse(&words).ok()
}

/// The default operations that the protocol supports. A user-defined protocol also gets one operation of each
/// other kind that it has a handler for.
fn covering_offers(descriptor: &Descriptor) -> Vec<Operation> {
    let mut offers = usual_offers(descriptor);
    offers.retain(|offer| descriptor.operations.contains(&offer.kind()));
    for kind in descriptor.operations.iter().filter(|_| descriptor.id == crate::protocols::PYTHON) {
        if offers.iter().any(|offer| offer.kind() == *kind) {
            continue;
        }
        offers.extend(match example(kind) {
            // Expect the value that the default `put` writes, so that the compare-and-set can succeed.
            Some(Operation::Cas { key, .. }) => {
                Some(Operation::Cas { key, expected: "1".into(), value: "3".into() })
            }
            other => other,
        });
    }
    offers
}

/// The default client operations: three proposals, or two payments with a write and a read, or two writes and
/// two reads of one key. Any other protocol gets each of its operations twice, since two clients may make the
/// same request.
fn usual_offers(descriptor: &Descriptor) -> Vec<Operation> {
    let text = |text: &str| Text::from(text);
    let put = |key: &str, value: &str| Operation::Put { key: text(key), value: text(value) };
    let get = || Operation::Get { key: text("x") };
    if descriptor.operations.contains(&PROPOSE) {
        ["a", "b", "c"].map(|value| Operation::Propose { value: text(value) }).to_vec()
    } else if descriptor.operations.contains(&TRANSFER) && descriptor.operations.len() == 3 {
        let pay = |amount| Operation::Transfer { payer: text("a"), payee: text("b"), amount };
        vec![put("a", "9"), pay(1), pay(2), Operation::Get { key: text("a") }]
    } else if descriptor.operations.contains(&PUT) {
        vec![put("x", "1"), put("x", "2"), get(), get()]
    } else {
        let twice = descriptor.operations.iter().flat_map(|kind| [example(kind), example(kind)]);
        twice.flatten().take(OFFERS_MAX).collect()
    }
}
