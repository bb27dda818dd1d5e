//! A defect in one worker, which no input of the command can cause.

use std::panic::{AssertUnwindSafe, catch_unwind};

use super::*;
use consensus_playground::explore::spec::{Model, ModelSpace, Packed};

/// The numbers below 20,000 as a binary tree; expanding this one panics.
struct Fragile(Packed);

impl Model for Fragile {
    fn initial(&self) -> Packed {
        1
    }

    fn actions(&self, state: Packed, visit: &mut dyn FnMut(String, Packed)) {
        assert_ne!(state, self.0, "nobody thought of this state");
        for next in [2 * state, 2 * state + 1].into_iter().filter(|next| *next < 20_000) {
            visit(next.to_string(), next);
        }
    }

    fn violated(&self, _: Packed) -> Option<(&'static str, String)> {
        None
    }
}

fn search(fails_at: Packed, threads: usize) -> (Progress, u64) {
    let space = Box::new(move || ModelSpace(Box::new(Fragile(fails_at))));
    let task = Task {
        space,
        evidence: |_| Evidence::default(),
        is_endless: |_, _, _| false,
        identity: String::new(),
    };
    let layout = Layout { threads, process: 0, addresses: Vec::new(), task: 0 };
    let mut search = Parallel::start(task, Limits::default(), &layout).unwrap();
    search.finish(None);
    (search.progress(), search.counts().distinct)
}

#[test]
fn a_worker_that_panics_ends_the_search_with_its_message() {
    for threads in [2, 5] {
        // In the common levels, in the first share, in the last one, and at the very end.
        for fails_at in [1, 9_000, 15_900, 19_999] {
            let panic = catch_unwind(AssertUnwindSafe(|| search(fails_at, threads))).unwrap_err();
            let words = panic.downcast_ref::<String>().unwrap();
            assert!(words.contains("nobody thought of this state"), "{words}");
        }
        assert_eq!(search(0, threads), (Progress::Exhausted, 19_999));
    }
}
