//! PBFT with one view change as `verification/pbft.tla` in the repository sukhraj01/bsfr-sh specifies it,
//! against the counts of TLC that its author reports for `pbft_control_f0.cfg`: four honest nodes, two
//! values, one place of the log. Every node sees every message as soon as it is sent.

use consensus_playground::explore::spec::{Model, Packed};

use crate::explore::counts::count;

const NODES: u32 = 4;
const QUORUM: u32 = 3;
// A set of nodes is four bits. Each view has a field with these sets and a proposal: 1 or 2, or 0 for none.
const PROPOSAL: u32 = 0;
const PREPARES: u32 = 4;
const COMMITS: u32 = 8;
const VIEW_BITS: u32 = 12;
// Further sets follow: who left the first view, who reported a prepared value then, who decided each value.
const LEFT: u32 = 2 * VIEW_BITS;
const REPORTED: u32 = LEFT + 4;
const DECIDED: [u32; 2] = [REPORTED + 4, REPORTED + 8];

fn get(state: Packed, place: u32) -> u32 {
    (state >> place) as u32 & 0xf
}

struct Pbft;

impl Model for Pbft {
    fn initial(&self) -> Packed {
        0
    }

    fn actions(&self, state: Packed, visit: &mut dyn FnMut(String, Packed)) {
        // Steps have no names, which would take longer to make than the search.
        let mut add = |bits: Packed| {
            if state & bits == 0 {
                visit(String::new(), state | bits);
            }
        };
        for me in 0..NODES {
            let own = |set: u32| -> Packed { 1 << (set + me) };
            let view = get(state, LEFT) >> me & 1;
            let (leader, field) = (view, view * VIEW_BITS);
            let proposal = get(state, field + PROPOSAL);
            // The proposal counts as the leader's Prepare.
            let is_prepared = (get(state, field + PREPARES) | 1 << leader).count_ones() >= QUORUM;
            if proposal != 0 {
                add(own(field + PREPARES));
            } else if me == leader && (view == 0 || get(state, LEFT).count_ones() >= QUORUM) {
                for value in 1..=2 {
                    if get(state, REPORTED) == 0 || value == get(state, PROPOSAL) {
                        add(Packed::from(value) << (field + PROPOSAL));
                    }
                }
            }
            if is_prepared {
                add(own(field + COMMITS));
            }
            let is_open = state & (own(DECIDED[0]) | own(DECIDED[1])) == 0;
            if is_open && get(state, field + COMMITS).count_ones() >= QUORUM {
                add(own(DECIDED[proposal as usize - 1]));
            }
            add(own(LEFT) | if is_prepared { own(REPORTED) } else { 0 });
        }
    }

    fn violated(&self, state: Packed) -> Option<(&'static str, String)> {
        let both = get(state, DECIDED[0]) != 0 && get(state, DECIDED[1]) != 0;
        both.then(|| ("one-decision", "Both values are decided.".to_owned()))
    }
}

#[test]
fn pbft_has_the_published_number_of_states() {
    assert_eq!(count(Pbft), (1_240_200, 4_919_485, 27));
}
