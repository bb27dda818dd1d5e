//! Tests a module's digest. A search merges node states whose digests are equal, which is sound only if they
//! behave alike from then on. So merged states get the same inputs, and their results are compared.

use guest::wire::{Call, Effect, Event, encode, try_decode};

use super::state::Node;
use super::step::{Input, advance};
use crate::model::ids::NodeId;
use crate::protocol::node_module::DigestCheck;
use crate::protocol::{Descriptor, Opaque, seen};
use stdx::meter::{self, Meter};
use stdx::sorted_map::SortedMap;
use stdx::stable_hash::hash_of;
use stdx::{Phrase, compact_sort, phrase};

/// The base work limit of a digest check. `WORK_PER_STEP` is added for each step that the search has taken.
const WORK_MIN: u64 = 2_000_000;
const WORK_PER_STEP: u64 = 1000;
const COMPARISON_WORK: u64 = 10;
/// The lengths of the walks in successive rounds. A counter that the digest omits shows only after several
/// steps.
const WALK_LENGTHS: [u64; 3] = [2, 8, 32];
/// The maximum number of inputs that are tried on one state.
const INPUTS_MAX: usize = 32;
const INPUTS_SHOWN: usize = 8;

/// A step that a search has taken.
pub(crate) struct SearchedStep {
    pub before: Node,
    pub input: Input,
    pub after: Node,
}

/// The steps of a search, keyed by the hash of the state from which they start.
type Graph<'a> = SortedMap<u64, Vec<&'a SearchedStep>>;

pub fn check(descriptor: &Descriptor, steps: &mut dyn Iterator<Item = &Opaque>) -> DigestCheck {
    let steps: Vec<&SearchedStep> = steps.map(|step| seen(&**step)).collect();
    let has_digest = steps.iter().any(|step| step.after.digest.is_some());
    let mut result = DigestCheck { has_digest, ..DigestCheck::default() };
    let mut graph = Graph::new();
    for step in steps.iter().filter(|step| !step.input.is_boot) {
        graph.entry(hash_of(&step.before)).or_default().push(step);
    }
    // Pair each step with another state of the same digest, for which the search has reused the step's
    // result.
    let mut pairs = Vec::new();
    for state in steps.iter().map(|step| &step.after) {
        let taken = graph.get(&hash_of(state)).into_iter().flatten();
        let assumed = taken.filter(|step| step.before.memory.id() != state.memory.id());
        pairs.extend(assumed.take(INPUTS_MAX).map(|step| (*step, state)));
    }
    // Sorting by hash makes any prefix of the pairs a random sample.
    let key = |(step, state): &(&SearchedStep, &Node)| {
        hash_of(&(step.after.memory.id(), state.memory.id()))
    };
    compact_sort::by_number(&mut pairs, key);
    let _meter = Meter::start(WORK_MIN + WORK_PER_STEP * steps.len() as u64);
    for length in WALK_LENGTHS {
        for (count, pair) in (1..).zip(&pairs).take_while(|_| meter::left() > 0) {
            result.compared = result.compared.max(count);
            if let Some((step, state)) = walk(&graph, *pair, length) {
                return DigestCheck {
                    mismatch: Some(mismatch(descriptor, step, &state)),
                    ..result
                };
            }
        }
    }
    result
}

/// Replays up to `length` steps of the search from another state with the same digest. Returns the first step
/// that behaves differently, with the state to which it was applied.
fn walk<'a>(
    graph: &Graph<'a>,
    (mut step, state): (&'a SearchedStep, &Node),
    length: u64,
) -> Option<(&'a SearchedStep, Node)> {
    let mut state = state.clone();
    for _ in (0..length).take_while(|_| meter::left() > 0) {
        meter::add(COMPARISON_WORK);
        let (mut expected, mut next) = (step.before.clone(), state.clone());
        let [one, other] = [&mut expected, &mut next].map(|node| behaviour(node, &step.input));
        if one != other {
            return Some((step, state));
        }
        let onward = graph.get(&hash_of(&next))?;
        step = onward[(hash_of(&(next.memory.id(), length)) % onward.len() as u64) as usize];
        state = next;
    }
    None
}

/// Applies an input to a node, and hashes everything about the result that a search can observe.
fn behaviour(node: &mut Node, input: &Input) -> u64 {
    let mut effects = advance(node, input);
    for effect in &mut effects {
        if let Effect::Send(_, message) = effect {
            (message.label, message.values) = Default::default();
        }
    }
    // The order of messages to different receivers, which may come from a hash map, affects no state.
    compact_sort::by_number(&mut effects, |effect| match effect {
        Effect::Send(to, _) => u64::from(*to),
        _ => u64::MAX,
    });
    hash_of(&(&*node, encode(&effects)))
}

fn mismatch(descriptor: &Descriptor, step: &SearchedStep, state: &Node) -> Phrase {
    let mut next = state.clone();
    advance(&mut next, &step.input);
    if let Some(why) = next.trap.filter(|_| step.after.trap.is_none()) {
        return phrase!(
            "{0} traps in a run that equal digests hid from the search: {1}.",
            state.id,
            why
        );
    }
    let history = |node: &Node| {
        let mut inputs: Vec<&[u8]> = node.memory.recent_inputs().take(INPUTS_SHOWN).collect();
        inputs.reverse();
        let events =
            inputs.iter().map(|call| event(descriptor, call)).collect::<Vec<_>>().join(", ");
        if events.starts_with("boot") { events } else { format!("… {events}") }
    };
    phrase!(
        "The digest omits some state, so the search may have missed runs. {0} has the same digest after \
         [{1}] as after [{2}], but then reacts differently to [{3}].",
        state.id,
        history(&step.before),
        history(state),
        event(descriptor, &step.input.call)
    )
}

/// Formats the event of an encoded call in the notation of scenarios.
fn event(descriptor: &Descriptor, call: &[u8]) -> String {
    let Some(Call::Step { event, .. }) = try_decode(call) else { return String::new() };
    match event {
        Event::Message { from, kind, .. } => {
            format!("{}: {}", NodeId(from), descriptor.messages[usize::from(kind)].name)
        }
        Event::Timer(timer) => format!("timeout {}", descriptor.timers[usize::from(timer)].name),
        Event::Request(request) => request.operation,
        Event::Command(command, argument) => {
            format!("{} {}", descriptor.commands[usize::from(command)].name, NodeId(argument))
        }
        _ => "boot".to_owned(),
    }
}
