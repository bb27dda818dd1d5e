//! The parts that stand beside the nodes: a hash ring, and the matrix of what nodes believe of each other.

use language::Value;

use super::datum::Datum;
use super::sources::{Call, Sources, field_at};
use crate::model::figure::{Cell, CellState, Part, PartKind, Tile};
use crate::model::ids::NodeId;
use stdx::worded;

const TICKS_MAX: usize = 32;
/// The most keys that are drawn. All are counted.
const KEYS_MAX: usize = 12;
/// The colours of a belief that differs from a node's word for itself, and of news that others lack.
const DOUBT: u64 = 5;
const NEWS: u64 = 2;

/// A member's colour from its number, and back. The fourth colour is too close to the second for arcs
/// that meet.
fn swapped(number: u64) -> u64 {
    match number {
        4 => 5,
        5 => 4,
        other => other,
    }
}

fn is_before(one: &Value, other: &Value) -> bool {
    match (one, other) {
        (Value::Text(one), Value::Text(other)) => one < other,
        _ => one.number() < other.number(),
    }
}

/// The ticks of a ring, those that the last change of members has moved, the keys and the members. Each has
/// the colour of its owner, the next member clockwise.
pub fn ring(
    sources: &Sources<'_>,
    call: Call<'_>,
    at: NodeId,
    order: &[Cell],
) -> Option<[Part; 4]> {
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
    let placed = |nodes: Vec<NodeId>| {
        let member = |id: NodeId| {
            let to = tick_of(&sources.value(call.text("place")?, id)?)?;
            Some(Cell {
                at: id.0.into(),
                to,
                colour: swapped(u64::from(id.0) + 1),
                ..Cell::default()
            })
        };
        nodes.into_iter().map(member).collect::<Option<Vec<Cell>>>()
    };
    let nodes: Vec<NodeId> = order.iter().map(|it| NodeId(it.at as u16)).collect();
    let before = call.text("order").and_then(|order| sources.field(order)).and_then(|place| {
        let then = |past| Some((field_at(&past, at, place)?.nodes(sources.count()), past));
        sources.seen.backwards().filter_map(then).find(|(then, _)| *then != nodes)
    });
    let former = before.as_ref().and_then(|(then, _)| placed(then.clone()));
    let members = placed(nodes)?;
    let cell = |tick, text| Cell::entry(tick, text, owner(&members, tick), CellState::Settled);
    let arcs = (0..).zip(&ticks).map(|(tick, (_, text))| cell(tick, text.clone())).collect();
    let name = |colour: u64| NodeId(swapped(colour) as u16 - 1);
    let was = |tick| {
        let old = owner(former.as_deref()?, tick);
        (old != 0 && old != owner(&members, tick))
            .then(|| Cell::entry(tick, worded!("was {0}’s", name(old)), old, CellState::Gone))
    };
    let moved: Vec<Cell> = (0..ticks.len() as u64).filter_map(was).collect();

    let given = call.text("keys").and_then(|keys| sources.value(keys, at));
    let given = given.map(|keys| keys.first(keys.len())).unwrap_or_default();
    let is_moved =
        |key: &&Datum| tick_of(key).is_some_and(|tick| moved.iter().any(|it| it.at == tick));
    let drawn =
        given.iter().take(KEYS_MAX).filter_map(|key| Some(cell(tick_of(key)?, key.words(false))));
    let mut keys = Part::new(PartKind::Keys, "", 0, drawn.collect());
    let change = |old: &Cell| (owner(&members, old.at), old.colour);
    let count = given.iter().filter(is_moved).count();
    // A key that was first written after the change lies in the arc, but does not move.
    let keys_before = before
        .and_then(|(_, past)| Sources::new(&past, sources.program).value(call.text("keys")?, at));
    let are_old = !given.is_empty() && keys_before.is_some_and(|it| it.len() == given.len());
    keys.note = match moved.first().map(change) {
        None => "A key belongs to the next node clockwise.".to_owned(),
        Some((new, old)) if new != 0 && moved.iter().all(|it| change(it) == (new, old)) => {
            match count {
                1 if are_old => worded!("moves from {0} to {1}", name(old), name(new)),
                _ if are_old => worded!("move from {0} to {1}", name(old), name(new)),
                _ => worded!("in the arc that {0} took from {1}", name(new), name(old)),
            }
        }
        Some(_) => "in the arcs that changed their owner".to_owned(),
    };
    if !moved.is_empty() {
        keys.name = worded!("{0} of {1} keys", count, given.len());
    }
    Some([
        Part::new(PartKind::Ring, "", 0, arcs),
        Part::new(PartKind::Ring, "", 0, moved),
        keys,
        Part::new(PartKind::Order, "", 0, members),
    ])
}

/// The colour of the first member at or behind a tick; zero without members.
fn owner(members: &[Cell], tick: u64) -> u64 {
    members.iter().min_by_key(|it| (it.to < tick, it.to, it.at)).map_or(0, |it| it.colour)
}

/// Puts into the corner of each tile what the panel says of its node: its arc, or its own number.
pub fn chips(panel: &[Part], tiles: &mut [Tile]) {
    for tile in tiles.iter_mut().filter(|tile| tile.chip.is_none()) {
        let node = u64::from(tile.node);
        let chip = match panel {
            [ring, _, _, members] => {
                arc(&ring.cells, &members.cells, node).map(|it| (it, swapped(node + 1)))
            }
            [matrix] if !matrix.name.is_empty() => {
                let own = matrix.cells.iter().find(|it| (it.at, it.to) == (node + 1, node + 1));
                let own = own.filter(|it| !it.note.is_empty());
                own.map(|it| (worded!("{0} {1}", matrix.name, it.note), it.colour))
            }
            _ => None,
        };
        if let Some((text, colour)) = chip {
            (tile.chip, tile.colour) = (Some(text), colour);
        }
    }
}

/// The arc that a node owns, from the tick of the member before it.
fn arc(ticks: &[Cell], members: &[Cell], node: u64) -> Option<String> {
    let to = members.iter().find(|it| it.at == node && owner(members, it.to) == it.colour)?.to;
    let from = members.iter().map(|it| it.to).max_by_key(|from| (*from < to, *from))?;
    Some(worded!("owns ({0}, {1}]", ticks[from as usize].text, ticks[to as usize].text))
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
    let own =
        cells.iter().find(|it| it.at == it.to && !it.text.is_empty()).map(|it| it.text.clone());
    let is_belief =
        |it: &Cell| (1..=count).contains(&it.at) && it.to > 0 && it.state == CellState::Settled;
    for place in 0..cells.len() {
        let cell = &cells[place];
        let is_behind = |it: &Cell| is_belief(it) && it.to == cell.to && it.note != cell.note;
        cells[place].colour = match is_belief(cell) {
            true if Some(&cell.text) != own.as_ref() => DOUBT,
            true if cell.at == cell.to && cells.iter().any(is_behind) => NEWS,
            _ => 0,
        };
    }
    Part::new(PartKind::Matrix, call.text("name").unwrap_or(""), count, cells)
}
