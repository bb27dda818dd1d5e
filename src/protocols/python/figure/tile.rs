//! The parts of one node's tile in a figure: its log, its table and its tally (a counter of replies).

use std::sync::Arc;

use language::{Object, Value};

use super::super::{node_names, view};
use super::datum::Datum;
use super::sources::{Call, Sources, field_at};
use crate::model::ids::NodeId;
use crate::model::picture::{
    Cell, CellState, Entry, Log, Outcome, Part, Row, STAND_INS, Tally, shorter,
};
use crate::protocols::parts;
use stdx::{Phrase, Say, phrase};

/// How many of a log's last entries get a cell each. All earlier entries share one cell.
pub const ENTRIES_MAX: usize = 16;
/// For how many steps an entry that was truncated or overwritten is still shown.
const GONE_STEPS: usize = 24;
/// The default number of rows in a node's table.
const ROWS: usize = 3;
/// The maximum number of table rows for a design, whose figure shows only its fields.
const DESIGN_ROWS: usize = 6;
/// The most characters of a row that fit on a card.
const ROW_CHARS_MAX: usize = 18;
/// The maximum number of keys listed for a dictionary whose values do not fit.
const KEYS_MAX: usize = 4;
const STATES: [(&str, CellState); 6] = [
    ("open", CellState::Open),
    ("missing", CellState::Missing),
    ("gone", CellState::Gone),
    ("bad", CellState::Bad),
    ("locked", CellState::Locked),
    ("now", CellState::Now),
];

/// Converts a function's result to a cell. The result is a plain value, or the tuple `(text, note, state,
/// colour)`, or a prefix of that tuple.
pub fn described(datum: &Datum) -> Cell {
    let is_value = !datum.is_tuple() || super::label::phrase(datum, &|_| None).is_some();
    let parts = if is_value { vec![datum.clone()] } else { datum.first(4) };
    let words = |place: usize| parts.get(place).map(|part| part.words(false)).unwrap_or_default();
    let state = STATES.iter().find(|(word, _)| words(2) == *word).map(|(_, state)| *state);
    let colour = parts.get(3).and_then(Datum::number).map_or(0, |it| it.min(u32::MAX.into()));
    Cell { note: words(1), ..Cell::new(words(0), colour, state.unwrap_or_default()) }
}

fn described_entry(datum: &Datum) -> Entry {
    let Cell { text, note, colour, state, .. } = described(datum);
    Entry { text, note, colour, state, ..Entry::default() }
}

fn described_row(datum: &Datum) -> Row {
    let Cell { text, note, colour, state, .. } = described(datum);
    let outcome = outcome(text.as_str())
        .or(outcome(note.as_str()))
        .filter(|_| state == CellState::Settled && colour == 0);
    Row { text, note, colour, state, outcome, ..Row::default() }
}

/// The outcome of a transaction, if `word` is one of the usual words for one.
pub fn outcome(word: &str) -> Option<Outcome> {
    match word {
        "commit" | "committed" => Some(Outcome::Success),
        "abort" | "aborted" => Some(Outcome::Failure),
        _ => None,
    }
}

/// The log cell for one element of a field. In a protocol with epochs (terms, ballots or views), the
/// element's leading number is its epoch.
fn entry(datum: &Datum, periods: Option<&str>) -> Entry {
    // Entries are formatted for many past steps, so only their top level is formatted, to keep this cheap.
    if !datum.has_parts() {
        return Entry::new(0, datum.words_within(false, 1).into(), 0, CellState::Settled);
    }
    let parts = datum.first(6);
    let period = parts.first().and_then(Datum::number).filter(|_| periods.is_some());
    let rest = parts.iter().skip(period.is_some().into()).filter(|part| !part.is_client());
    let words: Vec<String> =
        rest.map(|it| it.words_within(false, 1)).filter(|it| !it.is_empty()).collect();
    let colour = period.unwrap_or(0).min(u32::MAX.into());
    // Epoch 0 has no colour of its own, so a note names it.
    let note = periods.filter(|_| period == Some(0)).map(|name| Phrase::field(&name, &0));
    Entry {
        note: note.unwrap_or_default(),
        ..Entry::new(0, words.join(" · ").into(), colour, CellState::Settled)
    }
}

fn entries(log: &Datum, cell: &dyn Fn(&Datum) -> Entry) -> Vec<Entry> {
    let skipped = log.len().saturating_sub(ENTRIES_MAX);
    let mut cells = Vec::new();
    if skipped > 0 {
        cells.push(Entry::sealed(skipped as u64, "…"));
    }
    for place in skipped..log.len() {
        let Some((_, value)) = log.pair(place) else { break };
        cells.push(Entry { first: place as u64 + 1, last: place as u64 + 1, ..cell(&value) });
    }
    cells
}

/// The field or function that is the log.
pub fn log_source<'a>(sources: &Sources<'a>) -> Option<(Call<'a>, &'a str)> {
    let usual = || Some((Call::default(), view::log_field(sources.program)?));
    sources.calls("log").last().or_else(usual)
}

/// A node's log, followed by the entries that it has just lost.
pub fn log(sources: &Sources<'_>, id: NodeId) -> Option<Log> {
    let (call, source) = log_source(sources)?;
    let mut part = Log {
        offset: (call.number("first") == Some(0)).into(),
        // Entries with arcs have the colour of their author or their phase.
        shows_periods: sources.calls("arcs").next().is_none(),
        ..Log::new(call.text("name").unwrap_or("index"), Vec::new())
    };
    let Some(log) = sources.value(source, id) else { return Some(part) };
    let Some(place) = sources.field(source) else {
        part.entries = entries(&log, &described_entry);
        part.entries.iter_mut().for_each(shorter::parse_entry);
        return (log.value != Value::None).then_some(part);
    };
    let periods = view::period_field(sources.program);
    let cell = |datum: &Datum| entry(datum, periods);
    part.entries = entries(&log, &cell);
    let committed = view::committed_field(sources.program).and_then(|it| sources.value(it, id));
    if let Some(committed) = committed.and_then(|it| it.number()) {
        part.entries
            .iter_mut()
            .filter(|it| it.last > committed)
            .for_each(|it| it.state = CellState::Open);
    }
    let is_lost = |old: &Entry| {
        let now = log.pair(old.first as usize - 1).map(|(_, now)| cell(&now));
        now.is_none_or(|now| (&now.text, now.colour) != (&old.text, old.colour))
    };
    for past in sources.seen.backwards().take(GONE_STEPS) {
        let Some(old) = field_at(&past, id, place) else { continue };
        let folds = usize::from(old.len() > ENTRIES_MAX);
        let lost: Vec<Entry> =
            entries(&old, &cell).into_iter().skip(folds).filter(is_lost).collect();
        if !lost.is_empty() {
            for old in lost {
                let note = if old.first > log.len() as u64 { "truncated" } else { "" }.to_owned();
                part.entries.push(Entry { state: CellState::Gone, note: note.into(), ..old });
            }
            break;
        }
    }
    part.entries.iter_mut().for_each(shorter::parse_entry);
    Some(part)
}

/// A table row `name = value`. A long collection is shown by its keys or its size. Data written by clients is
/// not translated.
fn row(name: &str, datum: &Datum, is_nodes: bool, is_data: bool, is_design: bool) -> Row {
    let equation = |words: &dyn Say| match is_data {
        true => format!("{name} = {}", words.said()).into(),
        false => phrase!("{0} = {1}", name, words),
    };
    let words = datum.words(is_nodes);
    if words.is_empty() {
        return parts::row(equation(&"–"), "", 0, CellState::Missing);
    }
    let outcome = outcome(words.as_str()).filter(|_| !is_data);
    // In a design, a collection of one member gets brackets, or it would look like that member alone.
    let mut text = equation(&match datum.object().filter(|_| is_design && datum.len() == 1) {
        Some(Object::List(_)) => format!("[{words}]").into(),
        Some(set) if set.is_set() => format!("{{{words}}}").into(),
        _ => words,
    });
    if text.as_str().chars().count() > ROW_CHARS_MAX
        && datum.object().is_some()
        && !datum.has_parts()
    {
        text = phrase!("{0}: {1} in all", name, datum.len());
        if datum.is_dictionary() && datum.len() <= KEYS_MAX {
            let keys = (0..KEYS_MAX).map_while(|place| Some(datum.pair(place)?.0.words(false)));
            let listed = phrase!("{0}: keys {1}", name, Phrase::join(keys.collect(), ", "));
            if listed.as_str().chars().count() <= ROW_CHARS_MAX {
                text = listed;
            }
        }
    }
    Row { text, outcome, ..Row::default() }
}

/// The fields that a table shows by default: those declared as badges, or else those not shown elsewhere,
/// scalars first.
fn usual_fields<'a>(sources: &Sources<'a>, id: NodeId) -> Vec<&'a str> {
    let program = sources.program;
    let badges = program.shown.iter().filter(|(word, _)| **word == *"badge");
    let mut fields: Vec<&str> = badges.map(|(_, field)| &**field).collect();
    if fields.is_empty() {
        let log = log_source(sources).map(|(_, source)| source);
        let tally = sources.calls("tally").next().map(|(_, source)| source);
        let shown = [view::role_field(program), view::period_field(program), log, tally];
        let initial = program.node(0, None);
        for is_plain in [true, false] {
            for (field, value) in program.fields.iter().zip(&initial.roots[1..]) {
                let is_data = view::DATA.contains(&&*field.name);
                let is_first = is_data || !matches!(value, Value::Object(_));
                if is_first == is_plain && !shown.contains(&Some(&*field.name)) {
                    fields.push(&field.name);
                }
            }
        }
        if program.design().is_declared {
            return design_fields(sources, id, fields);
        }
    }
    fields.truncate(ROWS);
    fields
}

/// The fields that a design's table shows. All roles share one list of fields, so a node with a role shows
/// only those that it has used.
fn design_fields<'a>(sources: &Sources<'a>, id: NodeId, mut fields: Vec<&'a str>) -> Vec<&'a str> {
    let program = sources.program;
    let initial = Arc::new(sources.initial(id));
    let is_used = |name: &str| {
        let place = sources.field(name)?;
        let first = Datum::field(program, &initial, place)?;
        if first.object().is_some() {
            return Some(sources.value(name, id)?.words(false) != first.words(false));
        }
        let mut past = sources.seen.backwards().filter_map(|step| field_at(&step, id, place));
        Some(past.any(|it| it.value != first.value))
    };
    if sources.declared_role(0).is_some() {
        fields.retain(|name| is_used(name) == Some(true));
    }
    fields.truncate(DESIGN_ROWS);
    fields
}

/// A node's table: a row for each field, for each key of a lone dictionary, or for each cell of a function.
pub fn table(sources: &Sources<'_>, id: NodeId) -> Option<Part> {
    let call = sources.calls("table").next().map(|(call, _)| call);
    let names =
        call.map_or_else(|| usual_fields(sources, id), |it| it.texts("table").take(9).collect());
    let (mut cells, mut rows) = (Vec::new(), 0);
    let is_design = sources.program.design().is_declared;
    let is_alone = names.len() == 1 && (call.is_some() || sources.declared_role(0).is_none());
    for name in &names {
        let (datum, field) = (sources.last_value(name, id), sources.field(name));
        let last = |datum: &Datum| -> Vec<(Datum, Datum)> {
            (datum.len().saturating_sub(ENTRIES_MAX)..datum.len())
                .map_while(|at| datum.pair(at))
                .collect()
        };
        match (datum, field) {
            (None, _) => rows += ROWS,
            (Some(datum), None) if datum.value == Value::None => {}
            (Some(datum), _) if datum.is_dictionary() && (is_alone || field.is_none()) => {
                rows += ROWS;
                cells.extend(last(&datum).iter().map(|(key, it)| {
                    row(key.words(false).as_str(), it, false, field.is_some(), is_design)
                }));
            }
            (Some(datum), None) if datum.object().is_some() => {
                rows += ROWS;
                cells.extend(last(&datum).iter().map(|(_, it)| described_row(it)));
            }
            (Some(datum), _) => {
                rows += 1;
                let is_nodes =
                    node_names::holds_nodes(sources.program, name, datum.object().is_some());
                let is_lost = sources.seen.node(id).is_none()
                    && field.is_some_and(|place| !sources.program.fields[place].is_durable);
                cells.push(match is_lost {
                    true => parts::row(&phrase!("{0} = {1}", name, "–"), "", 0, CellState::Missing),
                    false => {
                        row(name, &datum, is_nodes && !datum.is_dictionary(), false, is_design)
                    }
                });
            }
        }
    }
    if call.is_none() && sources.declared_role(0).is_some() {
        if names.is_empty() {
            cells.push(parts::row("as at the start", "", 0, CellState::Missing));
        }
        // Reserve rows for fields that are not used yet, so that the cards do not change size.
        rows = rows.max(ROWS.min(sources.program.fields.len()));
    }
    let size = call.and_then(|call| call.number("rows")).unwrap_or(rows.min(9) as u64);
    cells.iter_mut().for_each(shorter::parse_row);
    (rows > 0).then(|| parts::table(size, cells))
}

/// The first of a node's tallies (counters of replies) that has at least one reply.
pub fn tally(sources: &Sources<'_>, id: NodeId) -> Option<Tally> {
    let mut empty = None;
    for (call, source) in sources.calls("tally") {
        let name = call.text("name").unwrap_or(source).to_owned();
        let voters = super::members(sources, source, id);
        let tally =
            Tally { name: name.into(), count: voters.len() as u32, voters, ..Tally::default() };
        if tally.count > 0 {
            let computed = || sources.value(call.text("need")?, id)?.number();
            let count = sources.count() as u64;
            let needed = call.number("need").or_else(computed).unwrap_or(count / 2 + 1);
            return Some(Tally { slots: needed.min(count) as u32, ..tally });
        }
        empty.get_or_insert(tally);
    }
    empty
}

/// The content of a running node's text editor, in which the user can type.
pub fn editor(sources: &Sources<'_>, id: NodeId) -> Option<String> {
    sources.seen.node(id)?;
    let Value::Text(text) = sources.value(sources.calls("editor").next()?.1, id)?.value else {
        return None;
    };
    let typed = |letter| STAND_INS.iter().find(|it| it.1 == letter).map_or(letter, |it| it.0);
    Some(text.chars().map(typed).collect())
}
