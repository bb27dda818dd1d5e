//! Derives the page's space-time diagram from the log of events that [`Session::lanes`] replays.

mod causality;
mod idle;
mod marks;
mod messages;
pub mod model;
mod phases;
#[cfg(test)]
mod tests;

use super::session::Session;
use consensus_playground::model::ids::NodeId;
use consensus_playground::model::lanes::{LaneEvent, LaneMark, LaneMarkKind};
use model::{NEVER, SpaceTime, Step, Update};
use stdx::Phrase;

/// The events that have been replayed, and the diagram that was last derived from them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Cache {
    revision: u32,
    events: Vec<LaneEvent>,
    diagram: SpaceTime,
}

/// A mark on a node's lane with its lifetime: from `step` until the step of the next mark of the same kind,
/// node and slot.
struct Lasting<'a> {
    mark: &'a LaneMark,
    step: usize,
    until: usize,
    /// True for a vector clock in which the node's own entry has grown.
    is_own_event: bool,
}

/// The events and marks of the steps shown, from which each part of the diagram is derived.
struct Log<'a> {
    events: &'a [LaneEvent],
    marks: Vec<Lasting<'a>>,
    now: usize,
    /// For each node, whether it is Byzantine now.
    byzantine: Vec<bool>,
    /// The node that the user points at, if any.
    focus: Option<u16>,
}

impl Log<'_> {
    fn of_kind(&self, kind: LaneMarkKind) -> impl DoubleEndedIterator<Item = &Lasting<'_>> {
        self.marks.iter().filter(move |it| it.mark.kind == kind)
    }

    fn is_byzantine(&self, endpoint: u16) -> bool {
        self.byzantine.get(usize::from(endpoint)) == Some(&true)
    }
}

impl Session {
    /// The diagram of at most `most` steps around the current one, as a delta against the caller's copy.
    /// `revision` is that of the last `Update` that the caller got on this branch, or 0 if it has none.
    pub(crate) fn space_time(&mut self, most: u64, focus: Option<u16>, revision: u32) -> Update {
        let mut cache = std::mem::take(&mut self.space_time);
        if revision != cache.revision {
            cache = Cache { revision: cache.revision, ..Cache::default() };
        }
        let page = self.lanes(most, cache.diagram.first, cache.events.len() as u64);
        cache.events.drain(..cache.events.len() - page.known as usize);
        if let Some(opening) = page.opening {
            cache.events[0] = opening;
        }
        cache.events.extend(page.events);

        let (world, events) = (self.timeline().world(), &cache.events[..]);
        let now = ((self.timeline().cursor().index - page.first) as usize).min(events.len() - 1);
        let byzantine = (0..world.config().nodes).map(|id| world.is_liar(NodeId(id))).collect();
        let log = Log { events, marks: lasting(events), now, byzantine, focus };
        let step = |event: &LaneEvent| Step {
            ms: event.ms,
            lane: event.at,
            cause: cause(event),
            is_command: event.is_command,
            is_violation: event.is_violation,
            is_partitioned: event.is_cut,
        };
        let mut diagram = SpaceTime {
            first: page.first,
            now,
            steps: events.iter().map(step).collect(),
            messages: messages::follow(events, page.cycle.is_some()),
            bars: marks::bars(&log),
            stamps: marks::stamps(&log),
            sum: marks::sum(&log),
            cycle: page.cycle,
            ..SpaceTime::default()
        };
        diagram.phases = phases::arrange(&log, &mut diagram);
        if diagram.phases.is_none() {
            causality::colour_loop(&mut diagram);
            messages::assign_roles(&mut diagram);
            diagram.cone = causality::cone(&log, &mut diagram);
        }
        diagram.idle = idle::nodes(self, &diagram);
        let update = cache.update(diagram);
        self.space_time = cache;
        update
    }
}

impl Cache {
    /// Caches `diagram`, and returns it without the leading steps and messages that have not changed. Most of
    /// a long run stays the same from step to step, so the page need not convert and translate it again.
    fn update(&mut self, mut diagram: SpaceTime) -> Update {
        let kept_steps = common_prefix(&diagram.steps, &self.diagram.steps);
        let kept_messages = common_prefix(&diagram.messages, &self.diagram.messages);
        self.diagram = diagram.clone();
        self.revision += 1;
        diagram.steps.drain(..kept_steps);
        diagram.messages.drain(..kept_messages);
        Update { revision: self.revision, kept_steps, kept_messages, diagram }
    }
}

fn common_prefix<T: PartialEq>(one: &[T], other: &[T]) -> usize {
    one.iter().zip(other).take_while(|(a, b)| a == b).count()
}

/// The index of `value` in `known`, to which it is appended if it is new.
fn intern<T: PartialEq>(known: &mut Vec<T>, value: T) -> usize {
    known.iter().rposition(|it| *it == value).unwrap_or_else(|| {
        known.push(value);
        known.len() - 1
    })
}

fn cause(event: &LaneEvent) -> Phrase {
    let spaced =
        || event.cause.as_str().bytes().map(|it| if b"-_".contains(&it) { b' ' } else { it });
    let is_repeated = event.sent.iter().any(|it| it.text.as_str().bytes().eq(spaced()));
    if is_repeated { Phrase::default() } else { event.cause.clone() }
}

fn lasting(events: &[LaneEvent]) -> Vec<Lasting<'_>> {
    let slot = |mark: &LaneMark| (mark.kind, mark.node, mark.slot);
    let mut all: Vec<Lasting<'_>> = Vec::new();
    for (step, event) in events.iter().enumerate() {
        for mark in &event.marks {
            let mut is_own_event = false;
            if let Some(last) = all.iter_mut().rfind(|it| slot(it.mark) == slot(mark)) {
                if mark.kind.lasts() && last.mark.cell == mark.cell {
                    continue;
                }
                let own = usize::from(mark.node);
                is_own_event =
                    mark.kind == LaneMarkKind::Vector && mark.numbers[own] > last.mark.numbers[own];
                last.until = step;
            }
            all.push(Lasting { mark, step, until: NEVER, is_own_event });
        }
    }
    all
}
