//! Total order broadcast on the lanes of a space-time diagram: each number has a colour, so that the order of
//! arrival can be compared with the order of delivery.

use super::{Message, Node, TotalOrder, figure, rules};
use crate::model::ids::NodeId;
use crate::model::lanes::{LaneAdditions, LaneMark, LaneMarkKind as Kind};
use crate::model::picture::{Cell, CellState};
use crate::protocol::observation::Observation;
use stdx::{Phrase, Say, phrase};

/// The maximum number of messages delivered in one step that are drawn as boxes. The last ones are chosen.
const DELIVERIES_MAX: u64 = 3;

pub fn additions(
    seen: &Observation<'_, TotalOrder>,
    sent: &mut dyn Iterator<Item = (NodeId, &Message)>,
) -> LaneAdditions {
    let (before, mut marks) = (seen.before(), Vec::new());
    for id in seen.ids() {
        let (node, earlier) = (seen.node(id), before.as_ref().and_then(|it| it.node(id)));
        let Some((node, earlier)) = node.zip(earlier) else { continue };
        let mut cells = deliveries(earlier, node);
        if let Some((_, Message::Order { entry, .. })) = seen.received(id) {
            let waits = seen.rules(id).contains(rules::DELIVER_IN_ORDER)
                && node.early.contains_key(&entry.number)
                && !has_delivered(node, entry.number);
            let (text, note) = match waits {
                true => (
                    phrase!("holds {0}", entry.number),
                    phrase!("waits for {0}", node.disk.log.len() + 1),
                ),
                false => (entry.number.said(), "receives".into()),
            };
            cells.insert(0, Cell { note, ..Cell::new(text, entry.number, CellState::Open) });
        }
        if node.is_sequencer() && !earlier.is_sequencer() {
            let note = Phrase::field(&"epoch", &node.disk.epoch);
            cells.insert(0, Cell { note, ..Cell::new("sequencer".into(), 0, CellState::Settled) });
        }
        marks.extend(
            (0..).zip(cells).map(|(slot, cell)| LaneMark::new(Kind::Stamp, id.0, slot, cell)),
        );
    }
    let colour = |(_, message): (NodeId, &Message)| match message {
        Message::Order { entry, .. } => Some(entry.number),
        Message::Forward { .. } | Message::Ack { .. } | Message::Stable { .. } => None,
        _ => Some(0),
    };
    LaneAdditions { marks, main: Some(sent.map(colour).collect()), ..LaneAdditions::default() }
}

fn has_delivered(node: &Node, number: u64) -> bool {
    number <= node.delivered_up_to || node.delivered_early.contains(&number)
}

/// The messages that a node has delivered in one step.
fn deliveries(earlier: &Node, node: &Node) -> Vec<Cell> {
    let in_turn = node.delivered_up_to.saturating_sub(DELIVERIES_MAX) + 1..=node.delivered_up_to;
    let numbers = in_turn.chain(node.delivered_early.iter().copied());
    let cell = |number: u64| {
        let entry = node.disk.log.get(number).or_else(|| node.early.get(&number))?;
        let cell = Cell::new(figure::entry_text(entry), number, CellState::Settled);
        Some(Cell { note: phrase!("delivers {0}", number), ..cell })
    };
    numbers.filter(|number| !has_delivered(earlier, *number)).filter_map(cell).collect()
}
