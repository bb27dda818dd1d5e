//! The panels drawn beside the nodes: a hash ring, a ring of nodes, and a matrix of what each node believes
//! about the others.

use language::Value;

use super::datum::Datum;
use super::sources::{Call, Seen, Sources, field_at};
use crate::model::ids::NodeId;
use crate::model::picture::{
    CellState, Chip, FormerOwner, Journey, Key, Link, Matrix, MatrixCell, MatrixRow, NodeRing,
    Part, Ring, RingMember, Tick, Tile,
};
use stdx::{Phrase, Say, phrase};

const TICKS_MAX: usize = 32;
/// The maximum number of keys drawn on a hash ring. Counts include all keys.
const KEYS_MAX: usize = 12;
/// The colours of a belief about a node that differs from what the node says of itself (`DOUBT`), and of
/// information that other nodes lack (`NEWS`).
const DOUBT: u64 = 5;
const NEWS: u64 = 2;

/// Maps a ring member's number to its colour, and back. It swaps 4 and 5, because colour 4 is too similar to
/// colour 2 for adjacent arcs.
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

/// A hash ring. A tick or a key belongs to the next member clockwise.
pub fn ring(sources: &Sources<'_>, call: Call<'_>, at: NodeId, order: &[u16]) -> Option<Ring> {
    let given = sources.value(call.text("ticks")?, at)?;
    let ticks: Vec<(Value, String)> = match &given.value {
        Value::Text(text) => {
            let letters = text.chars().take(TICKS_MAX).map(String::from);
            letters.map(|letter| (Value::text(&letter), letter)).collect()
        }
        _ => given
            .first(TICKS_MAX)
            .iter()
            .map(|it| (it.value.clone(), it.words(false).to_string()))
            .collect(),
    };
    // The first tick that is not before a value.
    let tick_of = |datum: &Datum| {
        let before = ticks.iter().filter(|(tick, _)| is_before(tick, &datum.value)).count();
        Some(before.checked_rem(ticks.len())? as u64)
    };
    let placed = |nodes: Vec<NodeId>| {
        let member = |id: NodeId| {
            let tick = tick_of(&sources.value(call.text("place")?, id)?)?;
            Some(RingMember { node: id.0, tick, colour: swapped(u64::from(id.0) + 1) })
        };
        nodes.into_iter().map(member).collect::<Option<Vec<_>>>()
    };
    let nodes: Vec<NodeId> = order.iter().map(|it| NodeId(*it)).collect();
    let before = call.text("order").and_then(|order| sources.field(order)).and_then(|place| {
        let then = |past| Some((field_at(&past, at, place)?.nodes(sources.count()), past));
        sources.seen.backwards().filter_map(then).find(|(then, _)| *then != nodes)
    });
    let former = before.as_ref().and_then(|(then, _)| placed(then.clone()));
    let members = placed(nodes)?;
    let name = |colour: u64| NodeId(swapped(colour) as u16 - 1);
    let was = |tick| {
        let old = owner(former.as_deref()?, tick);
        (old != 0 && old != owner(&members, tick))
            .then(|| FormerOwner { text: phrase!("was {0}’s", name(old)), colour: old })
    };
    let mut ring = Ring::default();
    for (tick, (_, text)) in (0..).zip(&ticks) {
        ring.ticks.push(Tick {
            text: text.clone(),
            colour: owner(&members, tick),
            former: was(tick),
        });
    }
    let moved: Vec<_> =
        ring.ticks.iter().filter_map(|it| Some((it.colour, it.former.as_ref()?.colour))).collect();

    let given = call.text("keys").and_then(|keys| sources.value(keys, at));
    let given = given.map(|keys| keys.first(keys.len())).unwrap_or_default();
    let is_moved = |tick: u64| ring.ticks[tick as usize].former.is_some();
    let key = |datum: &Datum| {
        let (tick, text) = (tick_of(datum)?, datum.words(false));
        Some(Key { text, tick, colour: owner(&members, tick), is_moved: is_moved(tick) })
    };
    ring.keys = given.iter().take(KEYS_MAX).filter_map(key).collect();
    let count = given.iter().filter(|key| tick_of(key).is_some_and(is_moved)).count();
    // A key that was first written after the change lies in the arc, but does not move.
    let keys_before = before
        .and_then(|(_, past)| Sources::new(&past, sources.program).value(call.text("keys")?, at));
    let are_old = !given.is_empty() && keys_before.is_some_and(|it| it.len() == given.len());
    ring.note = match moved.first().copied() {
        None => "A key belongs to the next node clockwise.".into(),
        Some((new, old)) if new != 0 && moved.iter().all(|it| *it == (new, old)) => match count {
            1 if are_old => phrase!("moves from {0} to {1}", name(old), name(new)),
            _ if are_old => phrase!("move from {0} to {1}", name(old), name(new)),
            _ => phrase!("in the arc that {0} took from {1}", name(new), name(old)),
        },
        Some(_) => "in the arcs that changed their owner".into(),
    };
    if !moved.is_empty() {
        ring.title = phrase!("{0} of {1|key|keys}", count, given.len());
    }
    Some(Ring { members, ..ring })
}

/// The colour of the first member at or clockwise after a tick of the ring; zero if there are no members.
fn owner(members: &[RingMember], tick: u64) -> u64 {
    members.iter().min_by_key(|it| (it.tick < tick, it.tick, it.node)).map_or(0, |it| it.colour)
}

/// Sets the chip (the label in the corner) of each node's tile from the panel: the arc of the ring that the
/// node owns, or its own number in the matrix.
pub fn chips(sources: &Sources<'_>, call: Call<'_>, panel: &Part, tiles: &mut [Tile]) {
    for tile in tiles.iter_mut().filter(|tile| matches!(tile.chip, Chip::Period { .. })) {
        let chip = match panel {
            Part::Ring(ring) => {
                let id = NodeId(tile.node);
                let known = call.text("order").map(|order| super::members(sources, order, id));
                // A node that has not heard of a change does not own its new arc yet.
                let own = arc(ring, &known.unwrap_or_default(), tile.node);
                own.filter(|own| arc(ring, &[], tile.node).as_ref() == Some(own))
            }
            Part::Matrix(matrix) if !matrix.name.is_empty() => {
                let own = &matrix.rows[usize::from(tile.node)].cells[usize::from(tile.node)];
                own.notes.first().map(|note| (note.clone(), own.colour))
            }
            _ => None,
        };
        if let Some((text, colour)) = chip {
            tile.set_chip(text, colour);
        }
    }
}

/// The arc that a node owns among the members that it knows (all, if it keeps no list), and its colour.
fn arc(Ring { ticks, members, .. }: &Ring, known: &[u16], node: u16) -> Option<(Phrase, u64)> {
    let mut members = members.clone();
    members.retain(|it| known.is_empty() || known.contains(&it.node));
    let members = &members[..];
    let own = members.iter().find(|it| it.node == node && owner(members, it.tick) == it.colour)?;
    let from = members.iter().map(|it| it.tick).max_by_key(|from| (*from < own.tick, *from))?;
    let [first, last] = [from + 1, own.tick].map(|tick| &ticks[tick as usize % ticks.len()].text);
    let text = match first == last {
        _ if from == own.tick => "owns all keys".into(),
        true => phrase!("owns {0}", last),
        false => phrase!("owns {0}–{1}", first, last),
    };
    Some((text, own.colour))
}

/// The ring of nodes, with the path that each token has travelled. A table row in the colour of a node's
/// number shows that this node's token has passed by. The row's state is open if the token skipped nodes, and
/// bad if the token was stopped.
pub fn node_ring(sources: &Sources<'_>, tiles: &[Tile]) -> NodeRing {
    let count = tiles.len() as u64;
    let losses = lost_tokens(sources);
    let journey = |from: NodeId| {
        let node_at = |hops: u64| NodeId(((u64::from(from.0) + hops) % count) as u16);
        let mut journey =
            Journey { from: from.0, colour: u64::from(from.0) + 1, ..Journey::default() };
        for hops in 1..=count {
            let rows = tiles[node_at(hops).index()].rows();
            let Some(row) = rows.iter().find(|row| row.colour == journey.colour) else { continue };
            let has_gap = row.state == CellState::Open;
            journey.gaps.extend(has_gap.then_some(Link { from: journey.hops, to: hops }));
            (journey.hops, journey.is_stopped) = (hops, row.state == CellState::Bad);
            (journey.text, journey.note) = (row.text.said(), row.note.said());
        }
        let is_under_way = !journey.is_stopped && journey.hops < count;
        if is_under_way && losses.contains(&(journey.colour, node_at(journey.hops + 1))) {
            journey.note = phrase!("lost before {0}", node_at(journey.hops + 1));
            if journey.hops == 0 {
                (journey.hops, journey.is_stopped) = (1, true);
                journey.text = phrase!("id {0}", from);
            }
        }
        (journey.hops > 0).then_some(journey)
    };
    NodeRing { journeys: sources.seen.ids().filter_map(journey).collect(), ..NodeRing::default() }
}

/// The colour of each token that was lost, and the node that it did not reach.
fn lost_tokens(sources: &Sources<'_>) -> Vec<(u64, NodeId)> {
    let lost = |step: Seen<'_>| {
        let (from, to, message, false) = step.departed()? else { return None };
        let (call, _) = sources.calls("table").next()?;
        let mut names = call.texts("table").filter(|name| sources.program.takes_message(name));
        let (_, row) =
            names.find_map(|it| sources.value_for(it, to, Some((from, &message.held)))?.pair(0))?;
        Some((row.pair(3)?.1.number()?, to))
    };
    sources.since_all_down().filter_map(lost).collect()
}

fn matrix_cell(texts: &[&dyn Say], notes: &[&dyn Say], state: CellState) -> MatrixCell {
    let [texts, notes] = [texts, notes].map(|all| {
        let mut kept: Vec<Phrase> = all.iter().map(Say::said).filter(|it| !it.is_empty()).collect();
        kept.dedup();
        kept
    });
    MatrixCell { texts, notes, colour: 0, state }
}

/// The matrix cell for a belief, which is a word, or a word and a number in either order. `name` is the
/// protocol's term for the number.
fn belief(datum: &Datum, name: &str) -> MatrixCell {
    let parts = if datum.is_tuple() { datum.first(2) } else { vec![datum.clone()] };
    let word = parts.iter().position(|part| part.number().is_none()).unwrap_or(0);
    let [text, note] =
        [word, 1 - word].map(|at| parts.get(at).map(|it| it.words(false)).unwrap_or_default());
    let is_named = !name.is_empty() && !note.is_empty();
    let named = if is_named { Phrase::field(&name, &note) } else { Phrase::default() };
    matrix_cell(&[&text, &format!("{text:.4}")], &[&named, &note], CellState::Settled)
}

/// The matrix of beliefs: a row for each node's beliefs about the nodes, and a last row for their true state.
pub fn matrix(sources: &Sources<'_>, call: Call<'_>, source: &str) -> Matrix {
    let (seen, name) = (sources.seen, call.text("name").unwrap_or(""));
    let mut matrix = Matrix { name: name.to_owned(), ..Matrix::default() };
    matrix.truth.heading = matrix_cell(&[&"in truth", &"truth"], &[], CellState::Settled);
    for id in seen.ids() {
        let (node, about) = (id.to_string(), Phrase::field(&"about", &id));
        matrix.columns.push(matrix_cell(&[&about, &node], &[], CellState::Settled));
        matrix.truth.cells.push(match seen.node(id) {
            Some(_) => matrix_cell(&[&"alive", &"✓"], &[], CellState::Settled),
            None => matrix_cell(&[&"crashed", &"✗"], &[], CellState::Bad),
        });
        let row = seen.node(id).and_then(|_| sources.value(source, id));
        let pairs: Vec<_> = (0..sources.count()).map_while(|at| row.as_ref()?.pair(at)).collect();
        let cell =
            |other: NodeId| match pairs.iter().find(|it| it.0.number() == Some(other.0.into())) {
                Some((_, datum)) => belief(datum, name),
                None => matrix_cell(&[], &[], CellState::Missing),
            };
        let heading = matrix_cell(&[&node], &[&"believes"], CellState::Settled);
        matrix.rows.push(MatrixRow { heading, cells: seen.ids().map(cell).collect() });
    }
    colour_disagreements(&mut matrix.rows);
    matrix
}

fn colour_disagreements(rows: &mut [MatrixRow]) {
    let own =
        rows.iter().enumerate().find_map(|(node, row)| row.cells[node].texts.first().cloned());
    for node in 0..rows.len() {
        for about in 0..rows.len() {
            let cell = &rows[node].cells[about];
            let is_behind =
                |it: &MatrixCell| it.state == CellState::Settled && it.notes != cell.notes;
            rows[node].cells[about].colour = match cell.state {
                CellState::Missing => 0,
                _ if cell.texts.first() != own.as_ref() => DOUBT,
                _ if node == about && rows.iter().any(|row| is_behind(&row.cells[about])) => NEWS,
                _ => 0,
            };
        }
    }
}
