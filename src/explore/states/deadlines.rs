//! The lengths of a wait where source code reads the clock. One long wait would pass all deadlines at once,
//! and miss the time in which one lease has ended and another has not.

use std::sync::Mutex;

use super::base_state::locked;
use super::enabled::EnabledMoves;
use super::moves::Move;
use super::worlds::Situation;
use crate::explore::request::Plan;
use crate::model::action::ActionKind;
use crate::model::ids::NodeId;
use crate::world::bounds::SPAN_MS_MAX;
use crate::world::{Envelope, World};
use stdx::fingerprint_table::FingerprintTable;
use stdx::stable_hash::scramble;

/// The deadlines of a handler by all that decides it, and those of the properties by base state.
#[derive(Default)]
pub(super) struct Deadlines(Mutex<FingerprintTable<Vec<u64>>>);

impl Deadlines {
    /// The milliseconds until each deadline of the properties and of the handlers that could run, ascending.
    pub fn of(&self, state: &Situation, enabled: &EnabledMoves, plan: &Plan) -> Vec<u32> {
        let (split, mut all) = (&state.base.split, Vec::new());
        let Some(code) = split.config().code().filter(|it| it.program().design().reads_clock)
        else {
            return all;
        };
        let mut known = locked(&self.0);
        let mut add = |key: u64, of_handlers: bool, run: &dyn Fn(&mut World)| {
            let find = || {
                // A wait checks the invariants, which must not get into the log.
                let mut worlds = [split.whole(), split.whole()];
                match worlds[1].apply(&ActionKind::Wait.at(worlds[0].now_ms() + 1)) {
                    Ok(_) => language::deadlines_ms(of_handlers, &mut |is_later| {
                        run(&mut worlds[usize::from(is_later)])
                    }),
                    Err(_) => Vec::new(),
                }
            };
            for ms in known.get_or_make(key, find) {
                let ms = (*ms).min(SPAN_MS_MAX.into()) as u32;
                if let Err(place) = all.binary_search(&ms) {
                    all.insert(place, ms);
                }
            }
        };
        add(state.base.sums[0], false, &|world| {
            for property in code.program().properties() {
                world.is_true(property);
            }
        });
        events(state, enabled, plan, &mut |node, step, message| {
            add(scramble(split.handling_key(node) ^ step.key()), true, &|world| {
                if message.is_none_or(|message| world.put_back(message).is_some()) {
                    step.carry_out(world, plan, &mut |_| ());
                }
            });
        });
        all
    }
}

/// Visits the moves that would run a handler, each with its node and its message.
fn events(
    state: &Situation,
    enabled: &EnabledMoves,
    plan: &Plan,
    visit: &mut dyn FnMut(NodeId, &Move, Option<&Envelope>),
) {
    use ActionKind::{Command, Fire, Restart};
    let split = &state.base.split;
    for flying in state.messages.iter().filter(|it| split.could_arrive(&it.envelope)) {
        if let Some(node) = flying.to.node() {
            visit(node, &Move::Deliver(flying.hash), Some(&flying.envelope));
        }
    }
    for step in enabled.moves.iter().map(|it| &it.0).chain(enabled.fair.iter().map(|it| &it.0)) {
        if let Move::Act(Command { node, .. } | Fire { node, .. } | Restart(node)) = step {
            visit(*node, step, None);
        }
    }
    for &client in &enabled.callers {
        for node in (0..split.config().nodes).map(NodeId) {
            (0..plan.offers.len() as u8)
                .for_each(|offer| visit(node, &Move::Call { client, node, offer }, None));
        }
    }
}
