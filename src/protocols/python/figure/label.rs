//! The label of a message in flight: the one that `show(message = …)` gives, or else its kind and fields.

use std::sync::Arc;

use language::{Graph, Problem, Program, Value};

use super::super::node_names::holds_nodes;
use super::super::state::Message;
use super::datum::Datum;
use super::sources::Call;
use crate::model::operation::Operation;
use stdx::meter::Meter;
use stdx::{Phrase, phrase};

/// The longest label, in characters.
const CHARS_MAX: usize = 26;
/// The maximum length, in characters, of a collection that a default label lists in full.
const MEMBERS_CHARS_MAX: usize = 10;
/// The maximum number of values in a phrase, since a template numbers its placeholders with one digit.
const VALUES_MAX: usize = 10;
/// The maximum interpreter work for one label function. It is small because a frame may need a hundred
/// labels.
const WORK_MAX: u64 = 20_000;

/// The label of a message.
pub fn words(message: &Message) -> Phrase {
    let fields = fields(message);
    let field = |name: &str| {
        let (_, datum, is_nodes) = fields.iter().find(|(known, ..)| *known == name)?;
        Some(datum.words(*is_nodes))
    };
    let given = asked(message, "label").map(|label| match &label.value {
        Value::Text(template) => filled(template, &[], &field),
        _ => phrase(&label, &field).unwrap_or_else(|| label.words(false)),
    });
    let words = given.filter(|words| !words.is_empty()).unwrap_or_else(|| usual(message, &fields));
    if words.as_str().chars().count() <= CHARS_MAX {
        return words;
    }
    // A vector of nine numbers fits without its spaces.
    let words = words.as_str().replace(", ", ",");
    match words.chars().nth(CHARS_MAX) {
        Some(_) => words.chars().take(CHARS_MAX - 1).chain(['…']).collect::<String>().into(),
        None => words.into(),
    }
}

/// The label that `show(request = …)` gives to a client's operation. Operations are not translated.
pub fn of_request(program: &Program, operation: &Operation) -> Option<String> {
    let (kind, values) = (operation.kind(), operation.parts());
    let call = program.show_calls().map(Call).find(|it| it.text("request") == Some(kind.name))?;
    let template: String = call.text("label")?.chars().take(2 * CHARS_MAX).collect();
    // After splitting at braces, every second piece is the name of a placeholder.
    let pieces = template.split(['{', '}']).enumerate().map(|(index, piece)| {
        let part = kind.parts.iter().position(|name| index % 2 == 1 && *name == piece);
        part.and_then(|part| values.get(part)).map_or(piece, String::as_str)
    });
    Some(pieces.collect::<String>()).filter(|label| !label.is_empty())
}

/// The colour that the protocol's source code gives to a message.
pub fn colour(message: &Message) -> Option<u64> {
    Some(asked(message, "colour")?.number()?.min(u32::MAX.into()))
}

fn asked(message: &Message, word: &str) -> Option<Datum> {
    Datum::root(Arc::new(evaluate(message, word)?.ok()?), 0)
}

/// The `label` or `colour` that the protocol's source code gives to a message, or the error if its function
/// fails.
pub fn evaluate(message: &Message, word: &str) -> Option<Result<Graph, Box<Problem>>> {
    let _meter = Meter::start(WORK_MAX);
    let mut random = |least, _| least;
    let surroundings = message.setup.surroundings(&mut random);
    message.code.program.evaluate_label(word, &message.held, surroundings)
}

/// The name and value of each of a message's fields, and whether its numbers are node ids.
fn fields(message: &Message) -> Vec<(&str, Datum, bool)> {
    let (program, mut fields) = (&message.code.program, Vec::new());
    let names = &program.messages[usize::from(message.held.kind)].fields;
    for (name, datum) in names.iter().zip(Datum::fields_of(message)) {
        let is_nodes = holds_nodes(program, name, datum.object().is_some());
        fields.push((&**name, datum.clone(), is_nodes && !datum.is_dictionary()));
    }
    fields
}

/// Converts a tuple such as `("held by {}", "A")` to a phrase; `None` for a value of another form. Unlike a
/// string that the program has concatenated, a phrase can be translated.
pub fn phrase(datum: &Datum, field: &dyn Fn(&str) -> Option<Phrase>) -> Option<Phrase> {
    let parts = datum.is_tuple().then(|| datum.first(1 + VALUES_MAX))?;
    match &parts.first()?.value {
        Value::Text(template) if template.contains("{}") => {
            Some(filled(template, &parts[1..], field))
        }
        _ => None,
    }
}

/// Puts the next value in place of each `{}`, and a field in place of its name in braces.
fn filled(text: &str, values: &[Datum], field: &dyn Fn(&str) -> Option<Phrase>) -> Phrase {
    let (mut values, mut pieces) = (values.iter(), text.split('{'));
    let (mut template, mut words) = (pieces.next().unwrap_or_default().to_owned(), Vec::new());
    for piece in pieces.take(VALUES_MAX) {
        let (name, rest) = piece.split_once('}').unwrap_or((piece, ""));
        // A value may contain the phrase itself, so it is formatted as plain text to avoid endless recursion.
        let value = match name {
            "" => values.next().map(|value| value.words_within(false, 2).into()),
            _ => field(name),
        };
        template.extend(['{', char::from(b'0' + words.len() as u8), '}']);
        template.push_str(rest);
        words.push(value.filter(|it| !it.is_empty()).unwrap_or_else(|| "–".into()));
    }
    match words.len() {
        1 if template == "{0}" => words.remove(0),
        _ => Phrase::filled(template.into(), words),
    }
}

/// The default label of a message, such as `Vote: term 2, granted`. Empty fields and request ids are left
/// out, and “…” stands for fields that do not fit.
fn usual(message: &Message, fields: &[(&str, Datum, bool)]) -> Phrase {
    let kind = &*message.code.program.messages[usize::from(message.held.kind)].name;
    let mut told = Vec::new();
    for (name, datum, is_nodes) in fields {
        let (name, words) = (name.replace('_', " "), datum.words(*is_nodes));
        told.push(match datum.value {
            _ if words.is_empty() || datum.is_client() => continue,
            Value::Bool(true) => name.into(),
            Value::Bool(false) => phrase!("not {0}", name),
            Value::Text(_) => words,
            Value::Object(_) if words.as_str().chars().count() > MEMBERS_CHARS_MAX => {
                phrase!("{0} ({1})", name, datum.len())
            }
            _ if name.eq_ignore_ascii_case(kind) => words,
            _ => Phrase::field(&name, &words),
        });
    }
    let mut shown = told.len();
    while shown > 0 {
        let more = (shown < told.len()).then(|| "…".into());
        let fields = told[..shown].iter().cloned().chain(more).collect();
        let label = phrase!("{0}: {1}", kind, Phrase::join(fields, ", "));
        if label.as_str().chars().count() <= CHARS_MAX {
            return label;
        }
        shown -= 1;
    }
    kind.into()
}
