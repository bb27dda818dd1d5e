//! The election in a ring as Stephan Merz specifies it (`chang_roberts` in the repository tlaplus/Examples),
//! against the counts of TLC in that folder's manifest. There the smallest number wins.

use consensus_playground::explore::spec::{Model, Packed};

use crate::explore::counts::count;

const NODES: usize = 3;
// A node is a byte: a bit for each number that waits at it, then these.
const INITIATES: u8 = 1 << 3;
const STARTED: u8 = 1 << 4;
const LOST: u8 = 1 << 5;
const WON: u8 = 1 << 6;

struct Ring;

impl Model for Ring {
    /// One state before those in which the specification begins: its steps choose who initiates.
    fn initial(&self) -> Packed {
        0
    }

    fn actions(&self, state: Packed, visit: &mut dyn FnMut(String, Packed)) {
        if state == 0 {
            for chosen in 0..1 << NODES {
                let role = |me| Packed::from(if chosen >> me & 1 == 1 { INITIATES } else { LOST });
                visit("choose".into(), (0..NODES).map(|me| role(me) << (8 * me)).sum());
            }
            return;
        }
        let before = state.to_le_bytes();
        for (me, own) in before.into_iter().enumerate().take(NODES) {
            let mut step = |own: u8, passed: u8| {
                let mut after = before;
                after[me] = own;
                after[(me + 1) % NODES] |= passed;
                visit(format!("node {me}"), Packed::from_le_bytes(after));
            };
            if own & STARTED == 0 {
                step(own | STARTED, u8::from(own & INITIATES != 0) << me);
                continue;
            }
            for number in (0..NODES).filter(|number| own >> number & 1 == 1) {
                let own = own ^ 1 << number;
                match own & LOST != 0 || number < me {
                    true => step(own | LOST, 1 << number),
                    false => step(if number == me { own | WON } else { own }, 0),
                }
            }
        }
    }

    fn violated(&self, state: Packed) -> Option<(&'static str, String)> {
        let winners = state.to_le_bytes().iter().filter(|own| *own & WON != 0).count();
        (winners > 1).then(|| ("one-leader", format!("{winners} nodes have won.")))
    }
}

#[test]
fn the_ring_election_has_the_published_number_of_states() {
    let (distinct, generated, depth) = count(Ring);
    assert_eq!((distinct - 1, generated - 1, depth - 1), (137, 227, 10));
}
