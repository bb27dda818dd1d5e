//! A run as a Mermaid sequence diagram.

use stdx::Phrase;
use stdx::mermaid::Diagram;

use super::{BranchId, Timeline};
use crate::model::action::ActionKind;
use crate::model::ids::{Endpoint, NodeId};
use crate::world::kind_name;

impl Timeline {
    /// The lines of a branch's diagram: an arrow for each message that arrives or is lost, a note for every
    /// other action. `translate` gets each note that is shown, in order.
    pub fn mermaid(
        &self,
        branch: BranchId,
        translate: &mut dyn FnMut(Phrase) -> String,
    ) -> Vec<String> {
        let nodes = 0..self.scenario.config.nodes;
        let mut diagram = Diagram::new(nodes.map(|node| NodeId(node).to_string()).collect());
        // Replaying may take seconds, so the stored event records are used wherever they suffice.
        let mut world = self.origin.clone();
        for index in 0..self.length(branch) {
            let Some((action, event)) = self.action(branch, index).zip(self.event(branch, index))
            else {
                break;
            };
            let mut kind = action.kind.clone();
            match &mut kind {
                ActionKind::Wait => continue,
                // The diagram only counts what it leaves out.
                _ if diagram.is_full() => {
                    diagram.note(None, "");
                    continue;
                }
                ActionKind::Deliver(_) | ActionKind::Drop(_) => {
                    let name = kind_name(world.descriptor(), event.kind as u8);
                    let is_lost = matches!(action.kind, ActionKind::Drop(_));
                    diagram.arrow(&party(event.first), &party(event.second), name, is_lost);
                    continue;
                }
                ActionKind::Invoke { node, .. } => *node = Some(NodeId(event.second as u16)),
                // The notes for these actions mention the content of their message.
                ActionKind::Duplicate(_) | ActionKind::Delay { .. } => {
                    world = self.world_from(&world, branch, index);
                }
                _ => {}
            }
            diagram.note(None, &translate(world.describe(&kind)));
        }
        diagram.lines()
    }
}

/// The name of a sender or a receiver in a record.
fn party(code: i32) -> String {
    Endpoint::from_code(code as u16).map(|endpoint| endpoint.to_string()).unwrap_or_default()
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
        let lines =
            run.mermaid(BranchId(0), &mut |text| text.as_str().replace("timeout", "<timer>"));
        let rows =
            ["Note over p0,p2: #60;timer#62; n1 election", "p0->>p1: PreVote", "p0--xp2: PreVote"];
        assert_eq!(lines[4..], rows.map(|row| format!("    {row}")));
    }

    #[test]
    fn a_note_names_the_node_and_the_message_of_its_own_moment() {
        let run = open(
            "protocol raft\nnodes 3\nrun 600\ninvoke A put x 1\nrun 600\ninvoke A get x\nduplicate A->*\n",
        );
        let (lines, branch) =
            (run.mermaid(BranchId(0), &mut |text| text.as_str().replace('>', "")), BranchId(0));
        for (line, index) in lines.iter().rev().zip((0..run.length(branch)).rev()).take(2) {
            let said =
                run.world_at(branch, index).describe(&run.action(branch, index).unwrap().kind);
            assert!(
                line.ends_with(&said.as_str().replace('>', "").replace('#', "#35;")),
                "{line}: {said}"
            );
        }
    }

    #[test]
    fn a_long_run_is_cut_and_the_rest_counted() {
        let lines = open("protocol raft\nnodes 3\nstep 600\n")
            .mermaid(BranchId(0), &mut |text| text.to_string());
        assert_eq!(lines.last().unwrap(), "    Note over p0,p2: … and 100 more");
    }
}
