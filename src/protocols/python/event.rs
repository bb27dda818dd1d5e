//! Runs a user-defined protocol's handler for an event at a node, and passes its effects to the simulator.

use std::cell::{Cell, RefCell};
use std::sync::Arc;

use language::{Effect, Environment, Event, Graph, Step, Surroundings, Value};

use super::state::Setup;
use super::{Code, Disk, Message, Node, Python, shared_actions};
use crate::model::ids::{NodeId, RuleId, TimerId};
use crate::model::operation::{OPERATION_KINDS, Outcome, Text};
use crate::protocol::source_code::{HashedValues, Peer};
use crate::protocol::{Answer, Context, TimerChange};
use stdx::stable_hash::hash_of;
use stdx::{Say, phrase};

/// A hash of the event, which seeds the handler's random draws together with the node and the current time.
fn key_of(program: &language::Program, event: &Event<'_>) -> u64 {
    match event {
        Event::Start => hash_of(&0_u8),
        Event::Message { from, message } => hash_of(&(1_u8, from, message)),
        Event::Timer(timer) => hash_of(&(2_u8, timer)),
        Event::Request { client, .. } => hash_of(&(3_u8, client)),
        Event::Command { command, node } => {
            // Saved links replay draws that were seeded with these numbers in place of a missing argument, so
            // they must not change.
            let argument = match program.commands[*command].inputs.len() {
                _ if program.is_action(*command) => u16::MAX - 1,
                0 => u16::MAX,
                _ => *node,
            };
            hash_of(&(4_u8, command, argument))
        }
    }
}

/// Runs a handler, letting the simulator resolve its random and nondeterministic choices, and records them.
fn step(context: &mut Context<'_, Python>, node: &Node, event: &Event<'_>, peers: &[Peer]) -> Step {
    let (oracle, rules, now_ms) = (context.oracle, context.rules.0, context.now_ms);
    let (me, variables) = (context.me, context.ghost_variables().clone());
    let (shared, key, draws) =
        (RefCell::new(&mut *context), std::cell::OnceCell::new(), Cell::new(0));
    let outcome = |kind, name: &dyn Fn(u16) -> String| {
        draws.set(draws.get() + 1);
        let draw = &mut |it: &Context<'_, Python>| {
            it.draw(*key.get_or_init(|| key_of(&node.code.program, event)), draws.get())
        };
        shared.borrow_mut().choose(kind, draw, name)
    };
    let mut random = |least: i64, most: i64| {
        let name = |outcome| (least + i64::from(outcome)).to_string();
        least.wrapping_add_unsigned(outcome((u128::from(most.abs_diff(least)) + 1, true), &name))
    };
    // For each call of `choose`, its index among the recorded choices, if it was recorded.
    let mut places = Vec::new();
    let mut choose = |count: usize| {
        let recorded = || shared.borrow_mut().record().choices.len();
        let place = recorded();
        let taken = if count > 1 { outcome((count as u128, false), &|_| String::new()) } else { 0 };
        places.push((recorded() > place).then_some(place));
        taken as usize
    };
    let states = shared_actions::states(node, peers);
    let everyone: Vec<_> = states.iter().map(|(state, is_up)| (&**state, *is_up)).collect();
    let mut environment = Environment::default();
    environment.everyone = &everyone;
    environment.ghost = node.code.ghost(&variables);
    environment.now_ms = now_ms as i64;
    environment.symbolic_now = oracle.symbolic_now.cloned();
    environment.down = oracle.down;
    environment.restarts = oracle.restarts;
    environment.choose = Some(&mut choose);
    environment.traces_lines = oracle.is_searched;
    environment.names_options = !oracle.is_searched;
    if oracle.is_searched && shared.borrow_mut().record().wants_footprint {
        environment.trace_footprint();
    }
    let surroundings = Surroundings { rules, ..node.setup.surroundings(&mut random) };
    let mut step = match oracle.definition.as_ref().and_then(|it| it.declarations.debugger.as_ref())
    {
        Some(debugger) => debugger.step(me, (&node.state, event), surroundings, environment),
        None => node.code.program.step(&node.state, event, surroundings, environment),
    };

    for (place, choice) in places.into_iter().zip(step.choices.drain(..)) {
        if let Some(made) = place.map(|place| &mut context.record().choices[place]) {
            (made.line, made.value, made.options) = (choice.line, choice.value, choice.options);
        }
    }
    if !step.others.is_empty() {
        context.record().accessed = step.others.iter().map(|(id, _)| NodeId(*id)).collect();
    }
    if oracle.is_searched {
        context.record().handler = Some(handler_of(&node.code.program, event) as u16);
        let timers = step.result.iter().flat_map(|done| &done.effects).filter_map(timer_change);
        context.record().timers.extend(timers.map(|change| (me, change)));
        context.record().fair_choices.extend(step.fair_choices().iter().map(|it| (me, it.clone())));
        context.record().footprint = step.take_footprint();
        context.record().lines.append(&mut step.lines);
    } else if !step.printed.is_empty() {
        context.record().printed.append(&mut step.printed);
    }
    step
}

fn handler_of(program: &language::Program, event: &Event<'_>) -> usize {
    let timers = 1 + program.messages.len();
    let operations = timers + program.timers.len();
    match event {
        Event::Start => 0,
        Event::Message { message, .. } => 1 + usize::from(message.kind),
        Event::Timer(timer) => timers + timer,
        Event::Request { operation, .. } => operations + operation,
        Event::Command { command, .. } => operations + program.operations.len() + command,
    }
}

fn timer_change(effect: &Effect) -> Option<TimerChange> {
    match *effect {
        Effect::SetTimer { timer, least, most } => {
            Some(TimerChange::Arm { timer: TimerId(timer), min_ms: least, max_ms: most })
        }
        Effect::StopTimer { timer } => Some(TimerChange::Disarm(TimerId(timer))),
        _ => None,
    }
}

/// Starts a node. The first one gives the ghost variables their initial values.
pub(super) fn start(context: &mut Context<'_, Python>, code: Arc<Code>, disk: &Disk) -> Node {
    let (setup, program) =
        (Arc::new(Setup::new(context.node_count, context.settings)), &code.program);
    let state = program.ghost_in(setup.nodes, &setup.settings).and_then(|ghost| {
        if context.ghost_variables().is_none() {
            *context.ghost_variables() = ghost.map(HashedValues::of);
        }
        program.node_in(context.me.0, disk.state.as_deref(), setup.nodes, &setup.settings)
    });
    match state {
        Ok(state) => {
            let mut node = Node::new(code, setup, state);
            happen(context, &mut node, &Event::Start);
            node
        }
        Err(problem) => {
            let state = setup.node(program, context.me, disk);
            Node { failure: Some(problem.said().into()), ..Node::new(code, setup, state) }
        }
    }
}

/// Handles an event at a node. If the handler fails, the node's fields stay unchanged and the error is stored
/// in the node.
pub(super) fn happen(context: &mut Context<'_, Python>, node: &mut Node, event: &Event<'_>) {
    let peers = context.take_peers();
    if node.is_liar {
        return;
    }
    let code = Arc::clone(&node.code);
    let Step { result, is_failed_assert, ghost, others, .. } = step(context, node, event, &peers);
    if let Some(other) = shared_actions::unavailable(&peers, &others) {
        context.record().timers.clear();
        context.record().printed.clear();
        return context.refuse(phrase!("it would change {0}, which is not running", other));
    }
    node.is_failed_assert = is_failed_assert;
    let done = match result {
        Ok(done) => done,
        Err(problem) => {
            node.failure = Some(problem.said().into());
            return;
        }
    };
    let stranger = done.effects.iter().find_map(|effect| match effect {
        Effect::Reply { client, .. } if context.client(client[0]).is_none() => Some(client[0]),
        _ => None,
    });
    if let Some(stranger) = stranger {
        node.failure =
            Some(Arc::new(format!("a node answers client {stranger}, and there is none").into()));
        return;
    }
    let asked = done.applied | done.missed;
    for rule in (0..code.program.rules.len() as u8).filter(|rule| asked >> rule & 1 == 1) {
        context.enforces(RuleId(rule));
    }
    let has_changed_others = shared_actions::write(context, node, others);
    if matches!(event, Event::Command { .. })
        && !has_changed_others
        && done.effects.is_empty()
        && ghost.is_none()
        && done.node == *node.state
    {
        context.refuse(phrase!("that would change nothing now"));
    }
    node.failure = None;
    if let Some(values) = ghost {
        *context.ghost_variables() = Some(HashedValues::of(values));
    }
    if done.node != *node.state {
        if !peers.is_empty() {
            context.record().has_written_own = true;
        }
        node.set_state(done.node, context.oracle.is_searched);
    }
    for effect in done.effects {
        carry_out(context, node, effect);
    }
}

fn carry_out(context: &mut Context<'_, Python>, node: &Node, effect: Effect) {
    let Node { code, setup, .. } = node;
    let of = |held| Message { code: Arc::clone(code), setup: Arc::clone(setup), held };
    match effect {
        Effect::Send { to, message } => context.send_to_any(NodeId(to), of(message)),
        Effect::Broadcast { message } => context.broadcast(&of(message)),
        Effect::SetTimer { timer, least, most } => context.arm(TimerId(timer), least, most),
        Effect::StopTimer { timer } => context.disarm(TimerId(timer)),
        Effect::Reply { client: [client, session, sequence, kind], answer } => {
            let Some(client) = context.client(client) else { return };

            let number = |number| u32::try_from(number).unwrap_or(0);
            let answer = match (kind, answer.roots[0].number()) {
                (Effect::REDIRECT, Some(to)) if (0..setup.nodes.into()).contains(&to) => {
                    Answer::Redirect(Some(NodeId(to as u16)))
                }
                _ => Answer::Done { outcome: outcome(code, kind, &answer), as_of: 0 },
            };
            context.reply_to(client, (number(session), number(sequence)), answer);
        }
    }
}

/// Converts a handler's reply to the client's `Outcome`, according to the kind of operation requested.
fn outcome(code: &Code, kind: i64, answer: &Graph) -> Outcome {
    let kind = usize::try_from(kind).ok().and_then(|kind| OPERATION_KINDS.get(kind));
    let name = kind.map_or("", |kind| kind.name);
    match (name, &answer.roots[0]) {
        ("get" | "dequeue", Value::None) => Outcome::Absent,
        ("cas", Value::Bool(true)) => Outcome::Swapped,
        ("cas", Value::Bool(false)) => Outcome::NotSwapped,
        ("get" | "dequeue" | "propose", _) => {
            Outcome::Found(Text::from(code.program.printed(answer, 0)))
        }
        (_, Value::Bool(false)) => Outcome::Refused,
        _ => Outcome::Done,
    }
}
