//! The arrows of a written protocol's figure: its traces, and the clients whose acknowledged write is lost.

use super::sources::{Seen, Sources};
use crate::model::figure::{Arrangement, Cell, CellState, Figure, PartKind, Tile};
use crate::model::ids::NodeId;
use crate::model::operation::{Operation, Outcome};
use crate::protocols::arrows;
use stdx::meter::Meter;

/// The figure with its arrows.
pub fn with_arrows(figure: Figure, seen: &Seen<'_>) -> Figure {
    let _meter = Meter::start(super::WORK_MAX);
    // Lanes draw no traces, and should not wait for them.
    let code = super::super::code_of(seen.disk(NodeId(0)));
    let code = code.filter(|_| figure.arrangement != Arrangement::Lanes);
    let sources = code.as_ref().map(|code| Sources::new(seen, &code.program));
    // A minor message leaves no trace, and what went its way before is no news either.
    let mut quiet = Vec::new();
    let mut figure = arrows::with_chosen(figure, seen, |way, message, has_arrived| {
        let is_minor = |it: &Sources<'_>| !it.is_main(way.0, &message.held);
        if has_arrived && !quiet.contains(&way) && sources.as_ref().is_some_and(is_minor) {
            quiet.push(way);
        }
        !has_arrived || !quiet.contains(&way)
    });
    if figure.arrangement != Arrangement::Rows {
        return figure;
    }
    if figure.tiles.len() > 2 {
        keep_one_trace(&mut figure);
    }
    if figure.parts.iter().any(|part| part.kind == PartKind::Mark && part.state == CellState::Bad) {
        mark_lost_writes(&mut figure, seen);
    }
    figure
}

fn entries(tile: &Tile) -> impl Iterator<Item = &Cell> {
    tile.parts.iter().filter(|part| part.kind == PartKind::Log).flat_map(|part| &part.cells)
}

/// Beside rows all ways share one gutter. The trace that stays is one to a log that has just lost entries,
/// or else the weightiest.
fn keep_one_trace(figure: &mut Figure) {
    let is_trace = |arrow: &Cell| arrow.at != arrow.to;
    let has_undone = |arrow: &&Cell| {
        let receiver = figure.tiles.get(arrow.to as usize);
        arrow.state == CellState::Settled
            && receiver.is_some_and(|tile| entries(tile).any(|it| it.state == CellState::Gone))
    };
    let traces = || figure.arrows.iter().filter(|it| is_trace(it));
    let kept = traces().find(has_undone).or_else(|| traces().next()).cloned();
    figure.arrows.retain(|arrow| !is_trace(arrow) || Some(arrow) == kept.as_ref());
}

/// Marks each client whose last operation is an acknowledged write of a value that is struck out wherever a
/// log had it.
fn mark_lost_writes(figure: &mut Figure, seen: &Seen<'_>) {
    for (_, record) in seen.history().latest_records() {
        let (Operation::Append { value, .. } | Operation::Put { value, .. }) = &record.operation
        else {
            continue;
        };
        let has_value = |cell: &&Cell| cell.text.split(" · ").any(|part| *part == **value);
        let copies = || figure.tiles.iter().flat_map(entries).filter(has_value);
        let is_lost = copies().next().is_some() && copies().all(|it| it.state == CellState::Gone);
        if is_lost && record.completion.as_ref().is_some_and(|it| it.outcome == Outcome::Done) {
            figure.arrows.push(arrows::remark(record.client, "but lost"));
        }
    }
}
