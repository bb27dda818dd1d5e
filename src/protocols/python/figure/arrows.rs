//! The arrows in a user-defined protocol's figure: traces of recent messages, and marks on clients whose
//! acknowledged write was lost.

use super::sources::{Seen, Sources};
use crate::model::ids::NodeId;
use crate::model::operation::{Operation, Outcome};
use crate::model::picture::{
    Arrangement, CellState, Entry, MarkState, Picture, Tile, Trace, TraceKind,
};
use crate::protocols::arrows;
use stdx::meter::Meter;

/// Adds message traces and client annotations to a figure.
pub fn with_arrows(figure: Picture, seen: &Seen<'_>) -> Picture {
    let _meter = Meter::start(super::WORK_MAX);
    // The lanes arrangement draws no traces, so skip evaluating the protocol's functions for them.
    let code = super::super::code_of(seen.disk(NodeId(0)));
    let code = code.filter(|_| figure.arrangement != Arrangement::Lanes);
    let sources = code.as_ref().map(|code| Sources::new(seen, &code.program));
    // A message that `show(main = …)` calls minor leaves no trace, and neither do the messages delivered
    // earlier on the same link.
    let mut quiet = Vec::new();
    let mut figure = arrows::with_chosen(figure, seen, |way, message, has_arrived| {
        let is_minor = |it: &Sources<'_>| !it.is_main(way.0, &message.held);
        if has_arrived && !quiet.contains(&way) && sources.as_ref().is_some_and(is_minor) {
            quiet.push(way);
        }
        !has_arrived || !quiet.contains(&way)
    });
    super::label_requests(&mut figure, seen);
    if figure.arrangement != Arrangement::Rows {
        return figure;
    }
    if figure.tiles.len() > 2 {
        keep_one_trace(&mut figure);
    }
    if figure.marks().any(|mark| mark.state == MarkState::Bad) {
        mark_lost_writes(&mut figure, seen);
    }
    figure
}

/// Keeps only one trace, because in the rows arrangement all links share one narrow margin. It keeps one to a
/// log that has just lost entries, or else the first, which is the most important.
fn keep_one_trace(figure: &mut Picture) {
    let has_undone = |trace: &Trace| {
        let entries = figure.tiles[usize::from(trace.to)].entries();
        trace.kind == TraceKind::Delivered && entries.iter().any(|it| it.state == CellState::Gone)
    };
    let kept = figure.traces.iter().position(has_undone).unwrap_or(0);
    figure.traces.drain(..kept);
    figure.traces.truncate(1);
}

/// Marks each client whose last operation is an acknowledged write of a value that has been removed from
/// every log that had it.
fn mark_lost_writes(figure: &mut Picture, seen: &Seen<'_>) {
    for (_, record) in seen.history().latest_records() {
        let (Operation::Append { value, .. } | Operation::Put { value, .. }) = &record.operation
        else {
            continue;
        };
        let has_value =
            |cell: &&Entry| cell.text.as_str().split(" · ").any(|part| *part == **value);
        let copies = || figure.tiles.iter().flat_map(Tile::entries).filter(has_value);
        let is_lost = copies().next().is_some() && copies().all(|it| it.state == CellState::Gone);
        if is_lost && record.completion.as_ref().is_some_and(|it| it.outcome == Outcome::Done) {
            figure.client(record.client.0).warning = "but lost".into();
        }
    }
}
