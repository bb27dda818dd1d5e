//! The parts of a figure that span several nodes: markers and arcs on rows of logs, the order of nodes in a
//! chain, and a progress track.

use super::super::view;
use super::datum::Datum;
use super::sources::{Call, Sources, field_at};
use super::tile;
use crate::model::ids::NodeId;
use crate::model::picture::{
    Arcs, CellState, Entry, Link, Mark, MarkState, Member, Order, Outcome, Part, Picture, Step,
    StepState, Tile,
};
use crate::protocols::parts;
use stdx::{Phrase, phrase};

/// The order of nodes that are arranged in a line. The first and the last get the labels from `show(ends =
/// …)`; a single node gets both.
pub fn line(sources: &Sources<'_>, call: Call<'_>, at: NodeId, nodes: &[u16]) -> Part {
    let mut order: Vec<_> =
        nodes.iter().map(|&node| Member { node, ..Member::default() }).collect();
    let ends = call.text("ends").and_then(|ends| sources.value(ends, at));
    let ends = ends.map(|ends| ends.first(2)).unwrap_or_default();
    for (end, place) in ends.iter().map(tile::described).zip([0, order.len().saturating_sub(1)]) {
        let Some(cell) = order.get_mut(place) else { break };
        for (words, more) in [(&mut cell.text, end.text), (&mut cell.note, end.note)] {
            let pieces = [std::mem::take(words), more].into_iter().filter(|it| !it.is_empty());
            *words = Phrase::join(pieces.collect(), " · ");
        }
    }
    Order { members: order, ..Order::default() }.into()
}

/// The maximum number of steps in a progress track.
const STEPS_MAX: usize = 6;

/// The progress track that `show(track = …)` draws above the nodes.
pub fn track(sources: &Sources<'_>, at: NodeId) -> Option<Part> {
    let steps = sources.value(sources.calls("track").next()?.1, at)?.first(STEPS_MAX);
    (!steps.is_empty()).then(|| parts::track_of(steps.iter().map(step).collect()))
}

fn step(datum: &Datum) -> Step {
    let cell = tile::described(datum);
    let state = match cell.state {
        CellState::Settled if tile::outcome(cell.text.as_str()) == Some(Outcome::Failure) => {
            StepState::Failed
        }
        CellState::Settled => StepState::Done,
        CellState::Now => StepState::Current,
        CellState::Bad => StepState::Stuck,
        CellState::Gone => StepState::Lost,
        _ => StepState::Pending,
    };
    parts::step(&cell.text, &cell.note, state)
}

/// For each node, arrows from the last entries of its log to the entries that they refer to.
pub fn arcs(sources: &Sources<'_>) -> Vec<Part> {
    let Some((call, source)) = sources.calls("arcs").next() else { return Vec::new() };
    let of_node = |id: NodeId| {
        let mut links = Vec::new();
        if let Some(targets) = sources.value(source, id) {
            for place in targets.len().saturating_sub(tile::ENTRIES_MAX)..targets.len() {
                let target = targets.pair(place).and_then(|(_, target)| target.number());
                let target = target.filter(|it| *it < targets.len() as u64 && *it != place as u64);
                links.extend(target.map(|it| Link { from: place as u64 + 1, to: it + 1 }));
            }
        }
        let name = call.text("name").unwrap_or("").to_owned();
        Arcs { name: name.into(), node: id.0, links, ..Arcs::default() }.into()
    };
    sources.seen.ids().map(of_node).collect()
}

/// Adds a marker for a log index, such as the commit index: the leader's value, or else the highest of any
/// node. If the value was higher earlier, that index is marked too. If the leader lacks entries up to that
/// index, the marker is red and its log shows the gap.
pub fn marks(
    sources: &Sources<'_>,
    name: &str,
    source: &str,
    leader: Option<NodeId>,
    figure: &mut Picture,
) {
    let seen = sources.seen;
    let length = |id| tile::log_source(sources).and_then(|(_, log)| sources.value(log, id));
    let length = |id| length(id).map_or(0, |log| log.len() as u64);
    let value = |id| Some(sources.value(source, id)?.number()?.min(length(id)));
    let own = Vec::from_iter(seen.ids().map(|id| seen.node(id).and_then(|_| value(id))));
    let new_mark = |name, index| Mark::new(name, index, own.clone(), &[]);
    let ids = seen.ids().filter(|id| leader.is_none_or(|leader| leader == *id));
    let mut now = ids.filter_map(value).max().unwrap_or(0);
    let mut mark = new_mark(Phrase::field(&name, &now), now);
    let mut former = 0;
    if let Some(place) = sources.field(source) {
        for past in seen.backwards() {
            for id in past.ids() {
                former =
                    former.max(field_at(&past, id, place).and_then(|it| it.number()).unwrap_or(0));
            }
        }
    }
    // A crash that loses the index does not undo a commit, so the marker stays until a new leader has its own
    // index.
    if leader.is_none() && former > now && seen.ids().any(|id| length(id) >= former) {
        (mark, now) = (new_mark(phrase!("{0}: reached {1}", name, former), former), former);
    }
    if view::committed_field(sources.program) == Some(source) {
        let mut entries = figure.tiles.iter().flat_map(Tile::entries);
        if former <= now {
            mark.legend_before = "← committed".into();
        }
        if former > now || entries.any(|it| it.last <= now && it.state == CellState::Open) {
            mark.legend_after.push("dashed: not known to be committed".into());
            mark.legend_after.push("dashed: commit unknown".into());
        } else {
            mark.legend_after.push("not committed →".into());
        }
    }
    // A former value far beyond the current one is probably not a log index, so it is ignored.
    let Some(leader) = leader.filter(|_| (now + 1..=now + 16).contains(&former)) else {
        return figure.parts.push(mark.into());
    };
    let mut log = figure.tiles[leader.index()].log_mut();
    let field = tile::log_source(sources).and_then(|(_, log)| sources.field(log));
    let longest = field.map(|place| {
        let lengths =
            seen.backwards().filter_map(|past| Some(field_at(&past, leader, place)?.len()));
        lengths.max().unwrap_or(0) as u64
    });
    for index in length(leader) + 1..=former {
        mark.state = MarkState::Bad;
        if let Some(log) =
            log.as_mut().filter(|log| log.entries.iter().all(|cell| cell.first != index))
        {
            let text =
                if longest.is_some_and(|it| it < index) { "never had it" } else { "missing" };
            log.entries.push(Entry::new(index, text.into(), 0, CellState::Missing));
        }
    }
    // If a new leader has the entries, it just does not know yet that they are committed: nothing was undone.
    let knows = |id: &NodeId| sources.value(source, *id).and_then(|it| it.number()) == Some(former);
    let is_lagging = mark.state != MarkState::Bad;
    // The mark does not move back while a running node knows of the commit and the leader has that entry.
    let entry_of = |id: NodeId| {
        let mut entries = figure.tiles.get(id.index()).into_iter().flat_map(Tile::entries);
        entries.find(|it| it.last == former).map(|it| (&it.text, it.colour))
    };
    let agrees = |id| entry_of(id).is_some() && entry_of(id) == entry_of(leader);
    let witness = seen.ids().filter(knows).find(|id| seen.node(*id).is_some() && agrees(*id));
    if let Some(id) = witness.filter(|_| is_lagging) {
        let kept = new_mark(phrase!("{0} {1} at {2}", name, former, id), former);
        return figure.parts.push(Mark { legend_after: mark.legend_after, ..kept }.into());
    }
    if is_lagging {
        mark.name = phrase!("{0} {1} at {2}", name, now, leader);
    }
    let words = match seen.ids().find(knows).filter(|id| is_lagging && *id != leader) {
        Some(id) => phrase!("{0} at {1}", former, id),
        None => phrase!("was {0}", former),
    };
    let was = Mark { state: MarkState::Open, ..Mark::new(words, former, Vec::new(), &[]) };
    figure.parts.extend([mark.into(), was.into()]);
}
