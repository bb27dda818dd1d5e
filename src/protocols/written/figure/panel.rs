//! The parts that stand beside the nodes: a hash ring, and the matrix of what nodes believe of each other.

use language::Value;

use super::datum::Datum;
use super::sources::{Call, Sources};
use crate::model::figure::{Cell, CellState, Part, PartKind};
use crate::model::ids::NodeId;

const TICKS_MAX: usize = 32;
const KEYS_MAX: usize = 12;

fn is_before(one: &Value, other: &Value) -> bool {
    match (one, other) {
        (Value::Text(one), Value::Text(other)) => one < other,
        _ => one.number() < other.number(),
    }
}

/// The ticks, keys and members of a ring. Each has the colour of its owner, the next member clockwise.
pub fn ring(
    sources: &Sources<'_>,
    call: Call<'_>,
    at: NodeId,
    order: &[Cell],
) -> Option<[Part; 3]> {
    let given = sources.value(call.text("ticks")?, at)?;
    let ticks: Vec<(Value, String)> = match &given.value {
        Value::Text(text) => {
            let letters = text.chars().take(TICKS_MAX).map(String::from);
            letters.map(|letter| (Value::text(&letter), letter)).collect()
        }
        _ => given.first(TICKS_MAX).iter().map(|it| (it.value.clone(), it.words(false))).collect(),
    };
    // The first tick that is not before a value.
    let tick_of = |datum: &Datum| {
        let before = ticks.iter().filter(|(tick, _)| is_before(tick, &datum.value)).count();
        Some(before.checked_rem(ticks.len())? as u64)
    };
    let mut members = Vec::new();
    for member in order {
        let to = tick_of(&sources.value(call.text("place")?, NodeId(member.at as u16))?)?;
        members.push(Cell { to, colour: member.at + 1, ..member.clone() });
    }
    let owner = |tick: u64| {
        members.iter().min_by_key(|it| (it.to < tick, it.to, it.at)).map_or(0, |it| it.colour)
    };
    let cell = |tick, text| Cell::entry(tick, text, owner(tick), CellState::Settled);
    let keys = call.text("keys").and_then(|keys| sources.value(keys, at));
    let keys = keys.map(|keys| keys.first(KEYS_MAX)).unwrap_or_default();
    let keys = keys.iter().filter_map(|key| Some(cell(tick_of(key)?, key.words(false)))).collect();
    let arcs = (0..).zip(&ticks).map(|(tick, (_, text))| cell(tick, text.clone())).collect();
    Some([
        Part::new(PartKind::Ring, "", 0, arcs),
        Part::new(PartKind::Keys, "", 0, keys),
        Part::new(PartKind::Order, "", 0, members),
    ])
}

/// A row for each node's beliefs, and a last one for the truth. Row and column 0 are the headings.
pub fn matrix(sources: &Sources<'_>, call: Call<'_>, source: &str) -> Part {
    let (seen, count) = (sources.seen, sources.count() as u64);
    let mut cells = Vec::new();
    let mut put = |at, to, text: String, note: &str, state| {
        cells.push(Cell { at, to, note: note.to_owned(), ..Cell::new(text, 0, state) });
    };
    put(count + 1, 0, "in truth".to_owned(), "", CellState::Settled);
    for (place, id) in (1..).zip(seen.ids()) {
        put(0, place, id.to_string(), "about", CellState::Settled);
        put(place, 0, id.to_string(), "believes", CellState::Settled);
        match seen.node(id) {
            Some(_) => put(count + 1, place, "running".to_owned(), "", CellState::Settled),
            None => put(count + 1, place, "crashed".to_owned(), "", CellState::Bad),
        }
        let row = seen.node(id).and_then(|_| sources.value(source, id));
        let pairs: Vec<_> = (0..count as usize).map_while(|at| row.as_ref()?.pair(at)).collect();
        for other in 0..count {
            let Some((_, belief)) = pairs.iter().find(|(key, _)| key.number() == Some(other))
            else {
                put(place, other + 1, String::new(), "", CellState::Missing);
                continue;
            };
            let parts = if belief.is_tuple() { belief.first(2) } else { vec![belief.clone()] };
            let word = parts.iter().position(|part| part.number().is_none()).unwrap_or(0);
            let words = |at: usize| parts.get(at).map(|it| it.words(false)).unwrap_or_default();
            put(place, other + 1, words(word), &words(1 - word), CellState::Settled);
        }
    }
    // What differs from a node's word for itself stands out.
    let own =
        cells.iter().find(|it| it.at == it.to && !it.text.is_empty()).map(|it| it.text.clone());
    for cell in cells.iter_mut().filter(|it| (1..=count).contains(&it.at) && it.to > 0) {
        cell.colour =
            if Some(&cell.text) == own.as_ref() { 2 * u64::from(cell.at == cell.to) } else { 1 };
    }
    Part::new(PartKind::Matrix, call.text("name").unwrap_or(""), count, cells)
}
