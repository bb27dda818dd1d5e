//! Derives what the diagram draws on each node's lane: bars for states that last, stamps for the state at one
//! event, and the total that a distributed snapshot has counted.

use super::model::{Bar, BarKind, Content, Heap, Relation, Stamp, Sum, Tone};
use super::{Lasting, Log};
use consensus_playground::model::lanes::{LaneMark, LaneMarkKind as Kind};
use consensus_playground::model::picture::CellState;
use stdx::Phrase;

fn tone(state: CellState) -> Tone {
    match state {
        CellState::Settled | CellState::Missing => Tone::Plain,
        CellState::Open | CellState::Conflict => Tone::Tentative,
        CellState::Locked => Tone::Success,
        CellState::Bad | CellState::Gone => Tone::Failure,
        CellState::Now => Tone::Highlighted,
    }
}

pub(super) fn bars(log: &Log<'_>) -> Vec<Bar> {
    let bar = |lasting: &Lasting<'_>| {
        let Lasting { mark, step, until, .. } = *lasting;
        let LaneMark { node, slot, ref cell, .. } = *mark;
        let kind = match mark.kind {
            _ if cell.state == CellState::Missing => return None,
            Kind::Fault => BarKind::Fault,
            Kind::Span if !mark.numbers.is_empty() => BarKind::Round,
            Kind::Band => BarKind::Band,
            Kind::Span => BarKind::State,
            _ => return None,
        };
        let (mut text, mut note, mut alarm) =
            (cell.text.clone(), cell.note.clone(), Phrase::default());
        let (tone, event) = (tone(cell.state), &log.events[step]);
        let is_warning = tone == Tone::Failure && kind != BarKind::Band;
        if is_warning && !event.cause.is_empty() && event.at != Some(node) {
            alarm.clone_from(&text);
        }
        if is_warning && !note.is_empty() {
            text = std::mem::take(&mut note);
        }
        if kind == BarKind::Round {
            note = answers(log, lasting).unwrap_or_default().into();
        }
        Some(Bar { node, slot, step, until, kind, tone, text, note, colour: cell.colour, alarm })
    };
    log.marks.iter().filter_map(bar).collect()
}

/// The progress of a quorum round, such as `2/3`: the answers received so far, and the number needed.
fn answers(log: &Log<'_>, round: &Lasting<'_>) -> Option<String> {
    let tally = log.of_kind(Kind::Tally).rfind(|it| {
        (it.mark.node, it.mark.slot) == (round.mark.node, round.mark.slot)
            && it.step <= log.now
            && it.step < round.until
    })?;
    // The answer that completes a round is not recorded in any tally, so add it here.
    let has_last = round.until <= log.now && log.events[round.until].taken.is_some();
    let count = tally.mark.numbers.len() + usize::from(has_last);
    Some(format!("{count}/{}", tally.mark.cell.to))
}

pub(super) fn stamps(log: &Log<'_>) -> Vec<Stamp> {
    let mut stamps: Vec<Stamp> = Vec::new();
    for &Lasting { mark, step, is_own_event, .. } in &log.marks {
        let cell = &mark.cell;
        let content = match mark.kind {
            _ if cell.state == CellState::Missing => continue,
            Kind::Stamp => content(mark),
            Kind::Cut => Content::Recorded { initiates: !log.events[step].cause.is_empty() },
            Kind::Vector if is_own_event => {
                let entries = mark.numbers.clone();
                Content::Vector { entries, signs: Vec::new(), relation: Relation::Concurrent }
            }
            _ => continue,
        };
        stamps.push(Stamp {
            node: mark.node,
            slot: mark.slot,
            step,
            content,
            tone: tone(cell.state),
            name: mark.name.clone(),
            text: cell.text.clone(),
            note: cell.note.clone(),
            repeats_note: stamps.iter().any(|it| it.note == cell.note),
            colour: cell.colour,
        });
    }
    stamps
}

fn content(LaneMark { cell, name, .. }: &LaneMark) -> Content {
    match cell.state {
        _ if cell.text.is_empty() => Content::Remark,
        CellState::Gone => Content::Refusal,
        CellState::Now if cell.text.as_str().chars().nth(2).is_none() => Content::Token,
        _ => clock(cell.text.as_str()).filter(|_| !name.is_empty()).unwrap_or(Content::Value),
    }
}

/// Parses the two notations that `show(stamp = …)` has for clocks: `70 ms` and `[95, 135] ms`.
fn clock(text: &str) -> Option<Content> {
    let number = |text: &str| text.parse::<i32>().ok().map(i64::from);
    let value = text.strip_suffix(" ms")?;
    let Some((from, to)) = value.split_once(", ") else {
        return Some(Content::Reading { ms: number(value)? });
    };
    let (from, to) = (number(from.strip_prefix('[')?)?, number(to.strip_suffix(']')?)?);
    (from <= to).then_some(Content::Interval { from, to })
}

pub(super) fn sum(log: &Log<'_>) -> Option<Sum> {
    let present = |kind, slot| {
        Some(log.of_kind(kind).rfind(|it| it.step <= log.now && it.mark.slot == slot)?.mark)
    };
    let LaneMark { name, cell, numbers, .. } = present(Kind::Sum, 0)?;
    let heap = |mark: &LaneMark| Heap {
        name: mark.cell.text.clone(),
        amount: mark.numbers.first().copied(),
        is_highlighted: mark.cell.colour > 0,
    };
    Some(Sum {
        name: name.clone(),
        heaps: (0..cell.to).filter_map(|slot| present(Kind::Heap, slot)).map(heap).collect(),
        total: *numbers.first()?,
        verdict: cell.text.clone(),
        tone: if cell.state == CellState::Settled { Tone::Success } else { tone(cell.state) },
    })
}
