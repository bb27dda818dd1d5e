//! A run as a Mermaid sequence diagram.

use stdx::mermaid::Diagram;

use super::{BranchId, Timeline};
use crate::model::action::ActionKind;
use crate::model::ids::NodeId;
use crate::world::kind_name;

impl Timeline {
    /// The lines of a branch's diagram: an arrow for each message that arrives or is lost, a note for every
    /// other action. `translate` gets the English text of each note that is shown, in order.
    pub fn mermaid(
        &self,
        branch: BranchId,
        translate: &mut dyn FnMut(String) -> String,
    ) -> Vec<String> {
        let nodes = 0..self.scenario.config.nodes;
        let mut diagram = Diagram::new(nodes.map(|node| NodeId(node).to_string()).collect());
        let mut world = self.origin.clone();
        for action in (0..self.length(branch)).map_while(|index| self.action(branch, index)) {
            match &action.kind {
                ActionKind::Wait => {}
                // The diagram only counts what it leaves out.
                _ if diagram.is_full() => diagram.note(None, ""),
                kind @ (ActionKind::Deliver(id) | ActionKind::Drop(id)) => {
                    if let Some(message) = world.message(*id) {
                        let (from, to) = (message.from.to_string(), message.to.to_string());
                        let is_lost = matches!(kind, ActionKind::Drop(_));
                        diagram.arrow(&from, &to, kind_name(world.sheet(), message.kind), is_lost);
                    }
                }
                kind => diagram.note(None, &translate(world.describe(kind))),
            }
            if !diagram.is_full() && world.apply(action).is_err() {
                break;
            }
        }
        diagram.lines()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::text;

    fn open(source: &str) -> Timeline {
        Timeline::open(text::parse(source).unwrap()).unwrap()
    }

    #[test]
    fn messages_are_arrows_and_other_actions_translated_notes() {
        let run = open(
            "protocol raft\nnodes 3\ntimeout n1 election\ndeliver n1->n2\ndrop n1->n3\nwait 1\n",
        );
        let lines = run.mermaid(BranchId(0), &mut |text| text.replace("timeout", "<timer>"));
        let rows =
            ["Note over p0,p2: #60;timer#62; n1 election", "p0->>p1: PreVote", "p0--xp2: PreVote"];
        assert_eq!(lines[4..], rows.map(|row| format!("    {row}")));
    }

    #[test]
    fn a_long_run_is_cut_and_the_rest_counted() {
        let lines =
            open("protocol raft\nnodes 3\nstep 600\n").mermaid(BranchId(0), &mut |text| text);
        assert_eq!(lines.last().unwrap(), "    Note over p0,p2: … and 100 more");
    }
}
