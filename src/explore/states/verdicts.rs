//! The verdict cache, for user-defined properties that are evaluated on whole states: invariants that read
//! messages, `eventually_` and `sometimes_` functions, and the constraint.
//!
//! - **Key:** the property's source line, the nodes' projections, the ghost variables and the time. If the
//!   property reads them, also the projections of the previous nodes (`before`) and of the messages in
//!   flight, with their order on ordered links. A *projection* hashes the fields that properties can read.
//! - **Value:** whether the property is true.
//! - **Why equal keys give equal results:** a property is a pure function of those inputs. It receives
//!   unordered messages sorted by projection, so it cannot observe the order in which they were sent.

use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};

use language::Handler;

use super::base_state::locked;
use super::worlds::{SearchState, Worlds};
use crate::world::{Config, Envelope};
use stdx::fingerprint_table::FingerprintTable;
use stdx::stable_hash::scramble;

/// The most cached results of properties, which then take 18 MB. The cache is cleared when full.
const KNOWN_MAX: usize = 900_000;

/// The cached truth values of user-defined properties, and the properties to evaluate in every state.
pub(super) struct Verdicts {
    known: Mutex<FingerprintTable<bool>>,
    /// The invariants that read messages, with their indices. The other invariants are checked with each
    /// step.
    invariants: Vec<(u8, Handler)>,
    /// The reachability properties (`sometimes_` functions), each with a flag: was it true in some state?
    sometimes: Vec<(Handler, AtomicBool)>,
}

impl Verdicts {
    pub fn new(config: &Config) -> Self {
        let program = config.code().map(|code| code.program());
        let invariants =
            (0..=u8::MAX).zip(program.iter().flat_map(|it| it.invariants.iter().cloned()));
        let sometimes = program.iter().flat_map(|it| &it.design().sometimes);
        Verdicts {
            known: Mutex::default(),
            invariants: invariants.filter(|(_, it)| it.reads_messages()).collect(),
            sometimes: sometimes.map(|it| (it.clone(), AtomicBool::new(false))).collect(),
        }
    }

    /// The source lines of the `sometimes_` functions that have been true in some state.
    pub fn reached(&self) -> Vec<u32> {
        let reached = self.sometimes.iter().filter(|(_, is_reached)| is_reached.load(Relaxed));
        reached.map(|(property, _)| property.line).collect()
    }
}

impl Worlds {
    /// Evaluates a property in a state. It counts as false if its function fails, or if it is a liveness goal
    /// and the state's symbolic times leave a property undecided.
    pub(in crate::explore) fn is_true(&self, property: &Handler, state: &SearchState) -> bool {
        let is_goal = self.goals().iter().any(|goal| goal.line == property.line);
        if is_goal && self.has_open_verdicts(state) {
            // The result may depend on symbolic times, so the goal counts as false until the state is split
            // into cases.
            return false;
        }
        let before = state.before().filter(|_| property.reads_before());
        let messages = if property.reads_messages() { &state.messages[..] } else { &[] };
        let earlier = before.map_or(0, |before| before.projection());
        let mut key =
            state.base.split.property_key() ^ scramble(earlier ^ u64::from(property.line));
        key = messages.iter().fold(key, |key, message| key.wrapping_add(message.projection));
        key = scramble(key ^ self.order_of(&[messages]));
        *locked(&self.verdicts.known).get_or_make_within(KNOWN_MAX, key, || {
            let messages: Vec<&Envelope> = messages.iter().map(|it| &*it.envelope).collect();
            let verdict = state.base.split.is_true(property, before, &messages);
            let evidence = &mut *locked(&self.bases.evidence);
            if verdict == Ok(true) && is_goal && !evidence.true_goals.contains(&property.line) {
                evidence.true_goals.push(property.line);
            }
            verdict.unwrap_or_else(|why| {
                evidence.add_failure(property.line, why);
                false
            })
        })
    }

    /// Records which `sometimes_` functions are true in a state.
    pub(super) fn note_reached(&self, state: &SearchState) {
        for (property, is_reached) in &self.verdicts.sometimes {
            if !is_reached.load(Relaxed) && self.is_true(property, state) {
                is_reached.store(true, Relaxed);
            }
        }
    }

    /// True if invariants are checked and the state violates one that reads messages, other than those
    /// already violated before the search.
    pub(super) fn violates_message_invariant(&self, state: &SearchState) -> bool {
        self.verdicts.invariants.iter().any(|(index, invariant)| {
            self.plan().properties.invariants
                && !self.is_true(invariant, state)
                && self.ignored().iter().all(|known| known.invariant != *index)
        })
    }
}
