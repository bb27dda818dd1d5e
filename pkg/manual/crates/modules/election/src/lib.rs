//! One election, with a mistake that can be switched on.
#![cfg(target_arch = "wasm32")]

use guest::{Context, Descriptor, Disk, Invariant, Node, NodeId, Tone, View};

#[derive(Hash)]
struct Voter {
    has_voted: bool,
    votes: u16,
}

impl Node for Voter {
    fn descriptor() -> Descriptor {
        Descriptor::new("election", "A node votes once, and a majority elects the leader.")
            .message("Ask", Tone::Vote, &[])
            .response("Vote", Tone::Vote, &[])
            .timer("campaign", "The node asks all nodes for their votes.")
            .rule("durable-vote", "A vote is written to the disk.", "A node votes twice.")
            .invariant(Invariant::ElectionSafety)
    }

    fn boot(context: &mut Context, disk: Disk) -> Self {
        context.arm("campaign", 150, 300);
        Voter { has_voted: disk.contains_key(&0), votes: 0 }
    }

    fn on_timer(&mut self, context: &mut Context, _: &str) {
        (0..context.nodes()).for_each(|to| _ = context.send(to, "Ask", vec![]));
    }

    fn on_message(&mut self, context: &mut Context, from: NodeId, kind: &str, _: &[u8]) {
        if kind == "Vote" {
            self.votes |= 1 << from;
        } else if !std::mem::replace(&mut self.has_voted, true) {
            context.enforces("durable-vote").then(|| context.write(0, vec![]));
            context.send(from, "Vote", vec![]);
        }
    }

    fn after_step(&mut self, context: &mut Context) {
        let votes = self.votes.count_ones();
        let leads = 2 * votes > context.nodes().into();
        leads.then(|| context.leads(1));
        context.show(View::new(if leads { "leader" } else { "voter" }, 0).field("votes", votes));
    }

    fn digest(&self) -> Option<u64> {
        Some(guest::digest(self))
    }
}

guest::export!(Voter);
