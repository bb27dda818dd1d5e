//! Chain replication as `models/non_bft/chain_replication` in the repository stonysystems/tla-rs specifies
//! it, against the counts of TLC in its `docs/non-bft-consensus/chain-replication.md`.

use consensus_playground::explore::spec::{Model, Packed};

use crate::explore::counts::count;

const NODES: usize = 3;
const REQUESTS: u8 = 3;
// A node is a byte: its log, with two bits for each request and the oldest lowest, then these.
const LOG: u8 = (1 << 6) - 1;
const RUNS: u8 = 1 << 6;
const MEMBER: u8 = 1 << 7;
// Two bytes follow the nodes: a bit for each request that was made, and the tail's log one step ago.
const MADE: usize = NODES;
const EARLIER: usize = NODES + 1;

/// The number of bits that a node's log takes.
fn width(node: u8) -> u32 {
    (u8::BITS - (node & LOG).leading_zeros()).next_multiple_of(2)
}

fn first_bits(node: u8, width: u32) -> u8 {
    node & ((1 << width) - 1)
}

fn members(state: Packed) -> Vec<u8> {
    state.to_le_bytes().into_iter().take_while(|node| node & MEMBER != 0).collect()
}

struct Chain;

impl Model for Chain {
    fn initial(&self) -> Packed {
        (0..NODES).map(|me| Packed::from(MEMBER | RUNS) << (8 * me)).sum()
    }

    fn actions(&self, state: Packed, visit: &mut dyn FnMut(String, Packed)) {
        let (chain, made) = (members(state), state.to_le_bytes()[MADE]);
        let tail = chain[chain.len() - 1];
        for (me, &own) in chain.iter().enumerate() {
            let mut replace = |action: &str, nodes: &[u8], made: u8| {
                let chain = [&chain[..me], nodes, &chain[me + 1..]].concat();
                let mut after = [0; size_of::<Packed>()];
                after[..chain.len()].copy_from_slice(&chain);
                (after[MADE], after[EARLIER]) = (made, tail & LOG);
                visit(format!("{action} {me}"), Packed::from_le_bytes(after));
            };
            replace("crash", &[own & !RUNS], made);
            if own & RUNS == 0 {
                if chain.len() > 1 {
                    replace("remove", &[], made);
                }
                continue;
            }
            if me == 0 {
                for request in (1..=REQUESTS).filter(|request| made >> request & 1 == 0) {
                    replace("write", &[own | request << width(own)], made | 1 << request);
                }
            } else if width(own) < width(chain[me - 1]) {
                replace("copy", &[own | first_bits(chain[me - 1], width(own) + 2)], made);
            }
            if me + 1 == chain.len() && chain.len() < NODES {
                replace("extend", &[own, own], made);
            }
        }
    }

    fn violated(&self, state: Packed) -> Option<(&'static str, String)> {
        let earlier = state.to_le_bytes()[EARLIER];
        let lacking =
            members(state).iter().position(|node| first_bits(*node, width(earlier)) != earlier)?;
        Some(("writes-are-kept", format!("Node {lacking} lacks what the tail had.")))
    }
}

#[test]
fn chain_replication_has_the_published_number_of_states() {
    assert_eq!(count(Chain), (2_632, 12_059, 13));
}
