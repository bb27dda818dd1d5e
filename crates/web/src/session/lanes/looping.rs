//! Extra marks in the space-time diagram of a liveness counterexample: for each node, a bar with the field
//! that changes during the loop, and a cross at each delivery that makes no progress.

use super::{Session, fault, fields, span};
use consensus_playground::model::ids::{MessageId, NodeId};
use consensus_playground::model::lanes::{LaneEvent, LaneMark, LaneMarkKind};
use consensus_playground::model::picture::{Cell, CellState};
use consensus_playground::world::World;
use consensus_playground::world::bounds::ACTION_WORK_MAX;
use stdx::meter::Meter;
use stdx::{Phrase, phrase};

/// The slot of a lane in which the changing field's bar is drawn. Slot 0 holds the bar for the node's role.
const SLOT: u64 = 1;

pub(super) struct Looping {
    /// For each node, the name of the first field that changes in the loop.
    names: Vec<Option<Phrase>>,
    /// For each message kind, whether its handler has alternative paths and so might refuse a message.
    may_refuse: Vec<bool>,
}

/// True if the function that begins on a line has an `else`, an `elif` or a `return`.
fn has_alternatives(source: &str, line: u32) -> bool {
    let rest = source.lines().skip(line as usize);
    rest.take_while(|it| !it.starts_with("def "))
        .any(|it| matches!(it.split_whitespace().next(), Some("else:" | "elif" | "return")))
}

impl Looping {
    /// Analyses the first `steps` steps of the branch's loop; `None` without a loop or without source code.
    pub fn of(session: &Session, steps: u64) -> Option<Self> {
        let (timeline, branch) = (&session.timeline, session.timeline.cursor().branch);
        let (start, end) = timeline.loop_of(branch)?;
        let mut before = timeline.world_at(branch, start);
        let mut names = vec![None; before.config().nodes.into()];
        for step in start..end.min(start + steps) {
            let after = timeline.world_from(&before, branch, step + 1);
            if let Some(id) = after.last().touched.filter(|id| names[id.index()].is_none()) {
                let _meter = Meter::start(ACTION_WORK_MAX);
                let (was, is) = (before.node_in_words(id), after.node_in_words(id));
                names[id.index()] = super::changed_field(&was, &is).map(|it| it.name.clone());
            }
            before = after;
        }
        let (source, kinds) = (session.program()?, &before.config().code()?.program().messages);
        let may_refuse = kinds.iter().map(|kind| has_alternatives(source, kind.line)).collect();
        Some(Looping { names, may_refuse })
    }

    /// Adds the bar for the changing field, and the cross for a useless delivery, to the event of a node that
    /// acted.
    pub fn mark(&self, before: Option<&World>, world: &World, id: NodeId, event: &mut LaneEvent) {
        let name = self.names[id.index()].as_ref();
        let words = |world: &World| {
            let view = fault(world, id).is_empty().then(|| world.node_in_words(id))?;
            let field = fields(&view).find(|field| Some(&field.name) == name)?;
            Some(phrase!("{0} = {1}", field.name, field.value))
        };
        let now = words(world);
        if now != before.and_then(words) {
            event.marks.retain(|mark| mark.node != id.0 || Some(&mark.cell.note) != name);
            let bar = span(LaneMarkKind::Span, id, now.unwrap_or_default(), 0);
            event.marks.push(LaneMark { slot: SLOT, ..bar });
        }
        let is_as = |before: &World| {
            before.node_view(id) == world.node_view(id) && before.timers(id) == world.timers(id)
        };
        let Some(taken) = event.taken.and_then(|id| before?.message(MessageId(id))) else { return };
        // A node whose state never changes in the loop only forwards messages, which is not a refusal.
        let may_refuse =
            name.is_some() && self.may_refuse.get(usize::from(taken.kind)) == Some(&true);
        let is_silent = event.sent.is_empty();
        if (is_silent || may_refuse) && before.is_some_and(is_as) {
            let text = if is_silent { "ignored" } else { "no change" };
            let cell = Cell::new(text.into(), 0, CellState::Gone);
            event.marks.push(LaneMark::new(LaneMarkKind::Stamp, id.0, 0, cell));
        }
    }
}
