//! One step of a module: an event goes in, and its effects change the node and the world.

use std::sync::Arc;

use guest::wire::{Call, Effect, Event, encode, try_decode};

use super::digests::SearchedStep;
use super::state::{Message, Node};
use super::{Wasm, invariants, raft_mapping, validation};
use crate::model::ids::{ClientId, NodeId, RuleId, TimerId};
use crate::model::operation::{Operation, Outcome};
use crate::protocol::{Answer, Context, Request};
use stdx::{Phrase, meter, phrase};

/// The amount of fuel, and below it the bytes of output, that count as one unit of a run's work.
const WORK_FUEL: u64 = 64;
const WORK_BYTES: usize = 8;

/// Everything that a step depends on other than the node's state.
#[derive(Clone)]
pub(crate) struct Input {
    /// An encoded [`Call`].
    pub call: Vec<u8>,
    pub is_boot: bool,
    pub nodes: u16,
    pub clients: u8,
    pub is_disk_held: bool,
}

/// Handles an event.
pub fn take(context: &mut Context<'_, Wasm>, node: &mut Node, event: Event) {
    if node.trap.is_some() {
        return;
    }
    let now_ms = node.disk.module().declaration.reads_clock.then_some(context.now_ms);
    let input = Input {
        is_boot: matches!(event, Event::Boot { .. }),
        call: encode(&Call::Step { rules: context.rules.0, now_ms, event }),
        nodes: context.node_count,
        clients: context.client_count(),
        is_disk_held: context.is_disk_held,
    };
    let before = context.oracle.is_searched.then(|| node.clone());
    let effects = advance(node, &input);
    if let Some(before) = before {
        let step = SearchedStep { before, input, after: node.clone() };
        context.record().module_step = Some((node.memory.id(), Arc::new(step)));
    }
    context.witness(invariants::witnessed(node));
    for effect in effects {
        carry_out(context, node, effect);
    }
}

/// Runs one step of the module on the node, and returns the effects on the rest of the simulation. A step
/// that traps has none.
pub fn advance(node: &mut Node, input: &Input) -> Vec<Effect> {
    let step = node.memory.step(&input.call);
    meter::add(step.fuel / WORK_FUEL);
    let checked = step.result.and_then(|(memory, output)| {
        meter::add((output.len() / WORK_BYTES) as u64);
        let effects: Vec<Effect> =
            try_decode(&output).ok_or_else(|| phrase!("its output is no list of effects"))?;
        validation::check(node, input, &effects)?;
        Ok((memory, effects))
    });
    let (memory, mut effects) = match checked {
        Ok(next) => next,
        Err(why) => {
            node.trap = Some(why);
            return Vec::new();
        }
    };
    (node.memory, node.digest, node.disk.synced) = (memory, None, None);
    if effects.iter().any(|effect| matches!(effect, Effect::DeferSync)) {
        node.disk.synced = Some(Arc::new(node.disk.clone()));
    }
    raft_mapping::update(node, input, &effects);
    effects.retain_mut(|effect| !absorb(node, effect));
    effects
}

/// Applies an effect that changes only the node; false for any other.
fn absorb(node: &mut Node, effect: &mut Effect) -> bool {
    match effect {
        Effect::Write(key, bytes) => node.disk.records.set(*key, Some(bytes)),
        Effect::Delete(key) => node.disk.records.set(*key, None),
        Effect::Leads(epoch) => node.led.set(*epoch, Some(&[])),
        Effect::Decides(index, value) => match node.decided.get(*index) {
            Some(first) if first != value.as_bytes() => {
                node.redecided = Some((*index, value.clone()))
            }
            _ => node.decided.set(*index, Some(value.as_bytes())),
        },
        Effect::Show(view) => node.disk.view = Arc::new(std::mem::take(view)),
        Effect::Digest(digest) => node.digest = Some(u64::from_le_bytes(*digest)),
        Effect::DeferSync | Effect::RaftState(_) | Effect::RaftEntry(..) => {}
        _ => return false,
    }
    true
}

fn carry_out(context: &mut Context<'_, Wasm>, node: &mut Node, effect: Effect) {
    match effect {
        Effect::Send(to, sent) => {
            let (module, waits_for_disk) = (node.disk.module().clone(), node.disk.synced.is_none());
            context.send_to_any(NodeId(to), Message { module, sent, waits_for_disk });
        }
        Effect::Arm(timer, min_ms, max_ms) => context.arm(TimerId(timer), min_ms, max_ms),
        Effect::Disarm(timer) => context.disarm(TimerId(timer)),
        Effect::Reply(request, outcome, as_of) => {
            let outcome = host_outcome(outcome);
            context.reply(&host_request(&request), Answer::Done { outcome, as_of });
        }
        Effect::Redirect(request, to) => {
            context.reply(&host_request(&request), Answer::Redirect(to.map(NodeId)));
        }
        Effect::Refuse(reason) => context.refuse(Phrase::Plain(reason)),
        Effect::Enforces(rule) => _ = context.enforces(RuleId(rule)),
        // A crash may still undo everything that happens while disk writes are held back.
        Effect::Executes(index, request) if !context.is_disk_held => {
            context.executed(index, &host_request(&request));
        }
        _ => {}
    }
}

pub fn guest_request(request: &Request) -> guest::Request {
    let mut converted = guest::Request::default();
    (converted.client, converted.operation) = (request.client.0, request.operation.to_string());
    (converted.session, converted.sequence) = (request.session, request.sequence);
    converted
}

pub fn host_request(request: &guest::Request) -> Request {
    Request {
        client: ClientId(request.client),
        session: request.session,
        sequence: request.sequence,
        operation: Operation::parse(&request.words()).expect("the effect was validated"),
        context: Default::default(),
    }
}

pub fn host_outcome(outcome: guest::Outcome) -> Outcome {
    match outcome {
        guest::Outcome::Done => Outcome::Done,
        guest::Outcome::Found(value) => Outcome::Found(value.into()),
        guest::Outcome::Absent => Outcome::Absent,
        guest::Outcome::Swapped => Outcome::Swapped,
        guest::Outcome::NotSwapped => Outcome::NotSwapped,
        _ => Outcome::Refused,
    }
}
