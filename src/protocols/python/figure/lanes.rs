//! What `show(…)` puts on the lanes of a space-time diagram in one step.

use language::Value;

use super::super::Message;
use super::datum::Datum;
use super::sources::{Call, Seen, Sources};
use super::tile::described;
use crate::model::ids::{NodeId, TimerId};
use crate::model::lanes::{LaneAdditions, LaneMark, LaneMarkKind as Kind};
use crate::model::picture::{Cell, CellState};
use stdx::meter::Meter;
use stdx::{Phrase, Say, phrase};

/// The keywords of `show(…)` that draw on lanes. A protocol adds to its lanes only if it uses one of them.
const WORDS: [&str; 9] =
    ["stamp", "vector", "span", "band", "cut", "phase", "quorums", "coins", "main"];
/// The maximum number of rows in a sum, and of phases that a node reports at once.
const ROWS_MAX: usize = 18;

/// What the protocol adds to the lanes in this step; `None` if its `show(…)` calls use none of the lane
/// keywords.
pub fn additions(seen: &Seen<'_>, sent: &[(NodeId, &Message)]) -> Option<LaneAdditions> {
    let code = super::super::code_of(seen.disk(NodeId(0)))?;
    let _meter = Meter::start(super::WORK_MAX);
    let now = &Sources::new(seen, &code.program);
    WORDS.iter().find(|word| now.calls(word).next().is_some())?;
    let seen_before = seen.before();
    let before = seen_before.as_ref().map(|seen| Sources::new(seen, &code.program));
    let phases: Vec<_> = sent.iter().map(|(from, message)| phase(now, *from, message)).collect();
    let (present, earlier) = (state(now), before.as_ref().map(state).unwrap_or_default());
    let mut marks = Vec::new();
    for mark in present.iter().filter(|mark| shown(&present, mark) == Some(mark)) {
        let former = shown(&earlier, mark);
        let is_new = match (mark.kind, former) {
            // A named stamp or tally gets its column even before any node has a value for it.
            (Kind::Stamp | Kind::Tally, None) if !mark.name.is_empty() => true,
            // A node forgets its votes once it has enough; the diagram keeps them.
            (Kind::Tally, Some(former)) if !mark.cell.text.is_empty() => {
                former.cell.text.is_empty()
            }
            (Kind::Tally, _) if mark.numbers.is_empty() && mark.cell.text.is_empty() => {
                former.is_some_and(|it| it.cell.note != mark.cell.note && !it.numbers.is_empty())
            }
            (Kind::Stamp | Kind::Span | Kind::Band | Kind::Cut, None) => {
                mark.cell.state != CellState::Missing
            }
            (Kind::Stamp, _) if mark.cell.state == CellState::Missing => false,
            (Kind::Vector, Some(former)) => former.numbers != mark.numbers,
            _ => former != Some(mark),
        };
        if !is_new {
            continue;
        }
        let mut mark = mark.clone();
        if mark.kind == Kind::Tally && !mark.cell.text.is_empty() {
            let (id, is_of_phase) = (NodeId(mark.node), |it: &Cell| it.at == mark.slot);
            let last = seen.received(id).filter(|(from, message)| {
                phase(now, *from, message).as_ref().is_some_and(is_of_phase)
            });
            let own = phases.iter().flatten().any(is_of_phase).then_some(id);
            let late = last.map(|(from, _)| from).into_iter().chain(own).map(|id| id.0.into());
            let same =
                earlier.iter().find(|it| share_slot(it, &mark) && it.cell.note == mark.cell.note);
            let mut voters = same.map(|it| it.numbers.clone()).unwrap_or_default();
            for voter in late.chain(mark.numbers.iter().copied()) {
                if !voters.contains(&voter) {
                    voters.push(voter);
                }
            }
            mark.numbers = voters;
        }
        marks.push(mark);
    }
    if let Some(before) = &before {
        seen.ids().for_each(|id| receipt(before, seen, id, &mut marks));
    }
    let main = now.calls("main").next().map(|_| {
        sent.iter().map(|(from, message)| now.is_main(*from, &message.held).then_some(0)).collect()
    });
    Some(LaneAdditions { marks, phases, main })
}

fn share_slot(one: &LaneMark, other: &LaneMark) -> bool {
    (one.kind, one.node, one.slot) == (other.kind, other.node, other.slot)
}

/// The mark that is drawn in the slot of `mark`. Among tallies for different values, that is the one closest
/// to a quorum.
fn shown<'a>(marks: &'a [LaneMark], mark: &LaneMark) -> Option<&'a LaneMark> {
    let rivals = marks.iter().filter(|it| share_slot(it, mark));
    rivals.max_by_key(|it| (!it.cell.text.is_empty(), it.numbers.len()))
}

/// The phase of a message, from the tuple `(number, name, remark)` that `show(phase = …)` gives.
fn phase(sources: &Sources<'_>, sender: NodeId, message: &Message) -> Option<Cell> {
    let (_, source) = sources.calls("phase").next()?;
    let parts = sources.value_for(source, sender, Some((sender, &message.held)))?.first(3);
    let words = |place: usize| parts.get(place).map(|part| part.words(false)).unwrap_or_default();
    Some(Cell { at: parts.first()?.number()?, text: words(1), note: words(2), ..Cell::default() })
}

/// The stamps, spans and bands that `show(…)` declares, each with its slot on the lane.
fn slots<'a>(sources: &Sources<'a>) -> impl Iterator<Item = (Kind, u64, Call<'a>, &'a str)> {
    let kinds = [(Kind::Stamp, "stamp"), (Kind::Span, "span"), (Kind::Band, "band")];
    kinds.into_iter().flat_map(move |(kind, word)| {
        (0..).zip(sources.calls(word)).map(move |(slot, (call, source))| (kind, slot, call, source))
    })
}

/// The lane mark for a stamp or a span. An empty or false value gives a `Missing` cell, except that a stamp
/// may consist of a note alone. A span whose `show(…)` call has a `name` is labelled with that name.
fn mark_of(kind: Kind, id: NodeId, slot: u64, call: Call<'_>, datum: Option<Datum>) -> LaneMark {
    let name = call.text("name").unwrap_or_default().to_owned();
    let mut cell = datum
        .filter(|it| it.value != Value::Bool(false))
        .map(|it| described(&it))
        .unwrap_or_default();
    if cell.text.is_empty() && (kind.lasts() || cell.note.is_empty()) {
        cell = Cell::new(Phrase::default(), 0, CellState::Missing);
    } else if kind == Kind::Span && !name.is_empty() {
        (cell.text, cell.note) = (name.said(), Phrase::default());
    }
    LaneMark { name: name.into(), ..LaneMark::new(kind, id.0, slot, cell) }
}

/// Adds the lane marks of the `show(…)` functions that take a message, evaluated on the message that a node
/// is about to handle.
fn receipt(before: &Sources<'_>, seen: &Seen<'_>, id: NodeId, marks: &mut Vec<LaneMark>) {
    let Some((from, message)) = seen.received(id).filter(|_| !seen.disk(id).is_liar) else {
        return;
    };
    for (kind, slot, call, source) in slots(before) {
        if before.program.takes_message(source) {
            let mark = mark_of(
                kind,
                id,
                slot,
                call,
                before.value_for(source, id, Some((from, &message.held))),
            );
            marks.extend(
                Some(mark).filter(|it| kind.lasts() || it.cell.state != CellState::Missing),
            );
        }
    }
}

/// All lane marks that follow from the nodes' fields at one step.
fn state(sources: &Sources<'_>) -> Vec<LaneMark> {
    let (seen, mut marks) = (sources.seen, Vec::new());
    for id in seen.ids() {
        // The fields of a Byzantine node mean nothing.
        let value = |source| sources.value(source, id).filter(|_| !seen.disk(id).is_liar);
        for (kind, slot, call, source) in slots(sources) {
            if sources.program.takes_message(source) {
                continue;
            }
            let runs = |name: &str| {
                let timer = sources.program.timers.iter().position(|it| *it.name == *name)?;
                seen.timer(id, TimerId(timer as u8))
            };
            let lasts = |it: &Datum| {
                (seen.node(id).is_some() || described(it).state == CellState::Locked)
                    && call.text("during").is_none_or(|it| runs(it).is_some())
            };
            let datum = value(source).filter(|it| kind == Kind::Stamp || lasts(it));
            marks.push(mark_of(kind, id, slot, call, datum));
        }
        if let Some((call, source)) = sources.calls("vector").next()
            && let Some(vector) = value(source)
        {
            let note =
                call.text("note").and_then(value).map(|it| it.words(false)).unwrap_or_default();
            let numbers: Vec<u64> =
                vector.first(sources.count() + 1).iter().map_while(Datum::number).collect();
            if numbers.len() == sources.count() {
                marks.push(LaneMark {
                    numbers,
                    ..LaneMark::new(Kind::Vector, id.0, 0, Cell { note, ..Cell::default() })
                });
            }
        }
        let saved = sources.calls("cut").next().and_then(|(_, source)| value(source));
        if let Some(saved) = saved.filter(|it| it.value != Value::None) {
            let cell = Cell::new(described(&saved).text, 0, CellState::Settled);
            marks.push(LaneMark::new(Kind::Cut, id.0, 0, cell));
        }
        if let Some((call, source)) = sources.calls("quorums").next() {
            let rows = value(source).map(|rows| rows.first(ROWS_MAX)).unwrap_or_default();
            let need = needed(sources, call, id).unwrap_or(sources.count() as u64 / 2 + 1);
            marks.extend(rows.iter().filter_map(|row| quorum(sources, id, row, need)));
        }
    }
    sum(sources, &mut marks);
    marks
}

fn needed(sources: &Sources<'_>, call: Call<'_>, id: NodeId) -> Option<u64> {
    call.number("need").or_else(|| sources.value(call.text("need")?, id)?.number())
}

/// A tally mark for a quorum, from the tuple `(phase, nodes, outcome, value, name of the phase)`.
fn quorum(sources: &Sources<'_>, id: NodeId, row: &Datum, need: u64) -> Option<LaneMark> {
    let parts = row.first(5);
    let [text, note, name] =
        [2, 3, 4].map(|at| parts.get(at).map(|it| it.words(false)).unwrap_or_default());
    let cell = Cell { to: need.min(sources.count() as u64), text, note, ..Cell::default() };
    let numbers = parts.get(1)?.nodes(sources.count()).iter().map(|id| id.0.into()).collect();
    let phase = parts.first()?.number()?;
    Some(LaneMark { numbers, name, ..LaneMark::new(Kind::Tally, id.0, phase, cell) })
}

/// Adds a mark for each amount that `show(coins = …)` gives as `(name, amount, state, colour)`, and one for
/// their sum. The sum is compared with the expected one when every amount is known and none is open.
fn sum(sources: &Sources<'_>, marks: &mut Vec<LaneMark>) {
    let Some((call, source)) = sources.calls("coins").next() else { return };
    let rows =
        sources.value(source, NodeId(0)).map(|rows| rows.first(ROWS_MAX)).unwrap_or_default();
    let (mut total, mut is_complete) = (0_u64, !rows.is_empty());
    for (slot, row) in (0..).zip(&rows) {
        let (cell, amount) = (described(row), row.pair(1).and_then(|(_, amount)| amount.number()));
        total = total.saturating_add(amount.unwrap_or(0).min(u32::MAX.into()));
        is_complete &= amount.is_some() && cell.state != CellState::Open;
        let numbers = amount.map(|it| it.min(u32::MAX.into())).into_iter().collect();
        marks.push(LaneMark {
            numbers,
            ..LaneMark::new(Kind::Heap, 0, slot, Cell { note: Phrase::default(), ..cell })
        });
    }
    let cell = match needed(sources, call, NodeId(0)) {
        _ if !is_complete => Cell::new("so far".into(), 0, CellState::Open),
        Some(expected) if expected != total => {
            Cell::new(phrase!("expected {0}", expected), 0, CellState::Bad)
        }
        Some(_) => Cell::new("as expected".into(), 0, CellState::Settled),
        None => Cell::new("in all".into(), 0, CellState::Open),
    };
    let name = call.text("name").unwrap_or(source).to_owned();
    let cell = Cell { to: rows.len() as u64, ..cell };
    marks.push(LaneMark {
        name: name.into(),
        numbers: vec![total],
        ..LaneMark::new(Kind::Sum, 0, 0, cell)
    });
}
