//! Assigns each statement to a connection, or refuses the script and asks the user to clarify it.
//!
//! A statement with a label of its own gets that connection, unless the label may be a point in time (such as
//! `T2`) or a log prefix. Any other statement continues the heading above it, or belongs to the setup. Then
//! every line since that heading must be one that cannot have changed the connection.

use stdx::{Phrase, phrase};

use super::labels::{self, Mention};
use super::remarks;
use super::split::{Note, Piece};
use crate::refusal::Refusal;

/// The difference in indentation from the previous statement at which a statement may be in another column of
/// a side-by-side layout.
const COLUMN_WIDTH_MIN: usize = 16;

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Label {
    Named(String),
    /// Any connection, written `-- either` in the Hermitage test suite.
    Any,
}

/// A statement, with what is known about its connection.
struct Item<'a> {
    piece: &'a Piece,
    label: Option<Label>,
    /// True if the statement has its own label; false if the label comes from a heading, or if there is none.
    is_own: bool,
    /// True for the first statement below a heading.
    is_first: bool,
    /// The comments above the statement that are not headings, and that come after its last heading.
    remarks: Vec<&'a Note>,
}

/// Returns the connection label of each statement; `None` for setup statements.
pub(super) fn labels(pieces: &[Piece]) -> Result<Vec<Option<Label>>, Refusal> {
    let mut items = headed(pieces)?;
    own_labels(&mut items)?;
    for index in 0..items.len() {
        match (&items[index].label, items[index].is_own) {
            (_, true) => check_prefix(&items, index).and_then(|()| check_moment(&items, index))?,
            (Some(_), false) => check_continuation(&items, index)?,
            (None, false) => check_setup(&items, index)?,
        }
    }
    Ok(items.into_iter().map(|it| it.label).collect())
}

impl Item<'_> {
    fn begins(&self) -> bool {
        matches!(&*self.piece.verb(), "begin" | "start")
    }

    fn ends(&self) -> bool {
        matches!(&*self.piece.verb(), "commit" | "rollback" | "end" | "abort")
    }

    fn name(&self) -> Option<&String> {
        if let Some(Label::Named(name)) = &self.label { Some(name) } else { None }
    }
}

/// True if a name denotes a point in time, not a connection: `t2` under the heading "Session 1", and also
/// `T2` under "Session A".
fn is_moment(mention: &Mention, heading: Option<&Mention>) -> bool {
    heading.is_some_and(|heading| {
        let is_other_kind = mention.written.starts_with('t') || !heading.name.starts_with('T');
        mention.is_abbreviated() && !heading.is_abbreviated() && is_other_kind
    })
}

/// True if a note such as `-- t1` may name the table that a statement creates or fills.
fn names_table(mention: &Mention, piece: &Piece) -> bool {
    matches!(&*piece.verb(), "create" | "insert" | "drop")
        && remarks::has_word(&piece.sql, &mention.written)
}

/// Labels each statement from the heading above it, or from its trailing comment.
fn headed(pieces: &[Piece]) -> Result<Vec<Item<'_>>, Refusal> {
    let (mut heading, mut items) = (None::<Mention>, Vec::<Item<'_>>::new());
    for piece in pieces {
        let (mut remarks, mut is_first) = (Vec::new(), false);
        for note in &piece.above {
            // In "T3: Session A", the first name is a point in time and the second is the connection.
            let inner = |it: &Mention| {
                labels::mention(&it.rest).filter(|inner| inner.is_alone && !inner.is_abbreviated())
            };
            let named = |it: Mention| inner(&it).filter(|_| it.is_abbreviated()).unwrap_or(it);
            match labels::mention(&note.text)
                .map(named)
                .filter(|it| it.is_alone && !is_moment(it, heading.as_ref()))
            {
                Some(it) if names_table(&it, piece) && piece.verb() != "insert" => {}
                Some(it) if names_table(&it, piece) && piece.prefix.is_none() => {
                    return Err(ambiguous(note, &it));
                }
                Some(it) => (heading, is_first, remarks) = (Some(it), true, Vec::new()),
                None => remarks.extend((!note.is_quotation()).then_some(note)),
            }
        }
        let label = heading.as_ref().map(|it| Label::Named(it.name.clone()));
        let mut item = Item { piece, label, is_own: false, is_first, remarks };
        if let Some(label) = trailing_label(piece, heading.as_ref())? {
            (item.label, item.is_own) = (Some(label), true);
        }
        items.push(item);
    }
    Ok(items)
}

fn ambiguous(note: &Note, mention: &Mention) -> Refusal {
    note.position.refuse(phrase!(
        "it is unclear whether {0} names a table or a connection here; remove it, or put {1}: before the \
         statement",
        mention.written,
        mention.name
    ))
}

/// The label that a comment after a statement gives it.
fn trailing_label(piece: &Piece, heading: Option<&Mention>) -> Result<Option<Label>, Refusal> {
    for note in piece.trailing.iter().filter(|_| piece.prefix.is_none()) {
        if labels::first_word(note.text.trim_start_matches('-')) == "either" {
            return Ok(Some(Label::Any));
        }
        match labels::mention(&note.text).filter(|it| !is_moment(it, heading)) {
            Some(it) if names_table(&it, piece) && it.is_alone && piece.verb() == "insert" => {
                return Err(ambiguous(note, &it));
            }
            Some(it) if names_table(&it, piece) => {}
            // "-- T2 blocks" is a label, but "-- T2 waits for this" may stand after a statement of T1.
            Some(it)
                if it.is_alone || heading.is_none() && it.rest.split_whitespace().count() == 1 =>
            {
                return Ok(Some(Label::Named(it.name)));
            }
            _ => {}
        }
    }
    Ok(None)
}

/// Labels statements from their prefixes, such as `T1:`. A name such as `Hibernate:` that occurs under
/// several headings is only a log prefix.
fn own_labels(items: &mut [Item<'_>]) -> Result<(), Refusal> {
    let headings =
        Vec::from_iter(items.iter().map(|it| (it.piece.prefix.clone(), it.name().cloned())));
    for item in items {
        let Some(prefix) = &item.piece.prefix else { continue };
        if !prefix.is_numbered {
            let marked = headings.iter().filter(|it| it.0.as_ref() == Some(prefix));
            let names = Vec::from_iter(marked.filter_map(|it| it.1.as_ref()));
            if names.iter().any(|it| *it != names[0]) {
                continue;
            }
            if item.label.is_some() {
                return Err(unclear_prefix(item, &prefix.name));
            }
        }
        (item.label, item.is_own) = (Some(Label::Named(prefix.name.clone())), true);
    }
    Ok(())
}

fn unclear_prefix(item: &Item<'_>, name: &str) -> Refusal {
    item.piece.position.refuse(phrase!(
        "it is unclear whether {0} is a connection or the mark of a log; write a label such as T1: in its \
         place",
        Phrase::data(name)
    ))
}

/// The connections whose transactions are open before an item.
fn open_before<'a>(items: &'a [Item<'_>], index: usize) -> Vec<&'a Label> {
    let mut open = Vec::new();
    for (item, label) in items[..index].iter().filter_map(|it| Some((it, it.label.as_ref()?))) {
        // After `IF … THEN ROLLBACK`, a transaction may be open or not.
        let may_end =
            item.piece.verb() == "if" && item.piece.sql.to_lowercase().contains("rollback");
        if item.begins() || item.ends() || may_end {
            open.retain(|it| *it != label);
        }
        open.extend(item.begins().then_some(label));
    }
    open
}

/// Refuses a prefix that may be a log prefix: among labels such as `T1:`, a name that has no transaction of
/// its own may mark the statements of another connection's open one.
fn check_prefix(items: &[Item<'_>], index: usize) -> Result<(), Refusal> {
    let item = &items[index];
    let Some(prefix) = item.piece.prefix.as_ref().filter(|it| !it.is_numbered) else {
        return Ok(());
    };
    let has_transaction =
        items.iter().any(|it| it.label == item.label && (it.begins() || it.ends()));
    let is_numbered =
        |it: &Item<'_>| it.is_own && it.piece.prefix.as_ref().is_none_or(|it| it.is_numbered);
    let is_inside =
        |label: &&Label| items.iter().any(|it| it.label.as_ref() == Some(label) && is_numbered(it));
    match !has_transaction && open_before(items, index).iter().any(is_inside) {
        true => Err(unclear_prefix(item, &prefix.name)),
        false => Ok(()),
    }
}

/// Refuses prefixes such as `T1:` and `T2:` if trailing comments seem to name the connections, because the
/// prefixes may then be points in time.
fn check_moment(items: &[Item<'_>], index: usize) -> Result<(), Refusal> {
    let item = &items[index];
    let is_single = |one: &Item<'_>| items.iter().filter(|it| it.label == one.label).count() == 1;
    let names_connection = |note: &&Note| {
        let is_other =
            |it: Mention| it.is_alone && !it.is_abbreviated() && Some(&it.name) != item.name();
        let repeats = |other: &Item<'_>| {
            other.piece.trailing.iter().any(|it| it.text == note.text)
                && other.label != item.label
                && is_single(other)
        };
        let is_name =
            note.may_be_name() && note.text.contains(char::is_alphabetic) && !note.is_about_locks();
        labels::mention(&note.text).is_some_and(is_other)
            || is_name && is_single(item) && items.iter().any(repeats)
    };
    match item.piece.trailing.iter().find(names_connection).zip(item.piece.prefix.as_ref()) {
        Some((note, prefix)) => Err(note.position.refuse(phrase!(
            "it is unclear whether {0} or this comment names the connection; remove the one that does not",
            prefix.name
        ))),
        None => Ok(()),
    }
}

/// Checks that a statement without its own label really belongs to the connection of the heading above it.
fn check_continuation(items: &[Item<'_>], index: usize) -> Result<(), Refusal> {
    let item = &items[index];
    let Some(name) = item.name() else { return Ok(()) };
    let ask = |note: &Note| {
        Err(note.position.refuse(phrase!(
            "it is unclear whether this line switches from {0} to another connection; write that \
             connection’s label below it, or “-- {1}” if it does not",
            *name,
            labels::heading_for(name)
        )))
    };
    let names_other = |note: &&&Note| {
        let names = labels::all_mentions(&note.text);
        !names.is_empty() && !names.contains(name)
    };
    if let Some(note) = item.remarks.iter().find(names_other) {
        return ask(note);
    }
    let has_trailing_labels = items.iter().any(|it| it.is_own && it.piece.prefix.is_none());
    let may_label = |note: &&Note| {
        let is_elsewhere =
            names_other(&note) || note.has_hint() && labels::all_mentions(&note.text).is_empty();
        has_trailing_labels && note.may_be_name()
            || is_elsewhere && !note.reports_wait() && !is_timed(note)
    };
    if let Some(note) = item.piece.trailing.iter().find(may_label) {
        return Err(note.position.refuse(no_label()));
    }
    if item.is_first {
        // "In another window" describes the heading of a connection that appears for the first time.
        let mut earlier = items[..index].iter().filter_map(Item::name).peekable();
        let is_introduced = earlier.peek().is_some() && earlier.all(|it| it != name);
        let switches = |note: &&&Note| {
            note.announces_switch()
                && !note.reports_wait()
                && !labels::all_mentions(&note.text).contains(name)
        };
        return item
            .remarks
            .iter()
            .find(switches)
            .filter(|_| !is_introduced)
            .map_or(Ok(()), |it| ask(it));
    }
    if let Some(note) = item.remarks.last() {
        let is_ordinary = item.remarks.iter().all(|it| !it.has_hint() || continues(it, name));
        if !is_ordinary
            || enclosing_transaction(items, index).is_none_or(|it| may_hide_switch(it, items))
        {
            return ask(note);
        }
    }
    let previous = &items[index - 1];
    let prompts = previous.piece.prompt.as_ref().zip(item.piece.prompt.as_ref());
    let begins_again = item.begins()
        && open_before(items, index).iter().any(|&it| Some(it) == item.label.as_ref());
    let is_beside = item.piece.indent.abs_diff(previous.piece.indent) >= COLUMN_WIDTH_MIN;
    if begins_again
        || is_beside
        || previous.label != item.label
        || prompts.is_some_and(|(one, next)| one != next)
    {
        return Err(item.piece.position.refuse(phrase!(
            "it is unclear whether this statement still belongs to {0}; put its connection before it, \
             such as {0}:",
            *name
        )));
    }
    Ok(())
}

/// True if comments inside a transaction may be unrecognised headings. Switching to another connection and
/// back takes two headings, so two such comments are needed.
fn may_hide_switch(transaction: &[Item<'_>], all: &[Item<'_>]) -> bool {
    let may_switch = |position: usize| {
        let item = &transaction[position];
        item.remarks.iter().any(|note| {
            // A comment that two connections both have on the same kind of statement is not the name of
            // either.
            let repeats = |other: &Item<'_>| {
                other.label != item.label
                    && other.piece.verb() == item.piece.verb()
                    && other.remarks.iter().any(|it| it.text == note.text)
            };
            // Authors rarely switch connections between `BEGIN` and the transaction's first statement.
            let is_plain = match position {
                0 => !note.may_be_name() || note.is_about(&item.piece.sql),
                _ => item.ends() && note.is_about(&item.piece.sql),
            };
            !is_plain && !all.iter().any(repeats)
        })
    };
    (0..transaction.len()).filter(|&it| may_switch(it)).count() >= 2
}

/// True for a comment such as "Session 1 now blocks session 2" under a heading of session 1, which does not
/// switch connections.
fn continues(note: &Note, name: &str) -> bool {
    labels::mention(&note.text)
        .is_some_and(|it| it.name == name && !it.is_abbreviated() && note.is_about_locks())
}

/// True for a comment that begins with a point in time, such as `T2`.
fn is_timed(note: &Note) -> bool {
    labels::mention(&note.text).is_some_and(|it| it.is_abbreviated() && it.is_alone)
}

/// The statements after a `BEGIN` up to its `COMMIT`, if they include the item at `index` and no heading
/// divides them.
fn enclosing_transaction<'a, 'p>(items: &'a [Item<'p>], index: usize) -> Option<&'a [Item<'p>]> {
    let first = items[..index].iter().rposition(|it| it.begins() || it.ends())?;
    let last = index + items[index..].iter().position(|it| it.begins() || it.ends())?;
    let inside = &items[first + 1..=last];
    let is_whole =
        items[first].begins() && items[last].ends() && open_before(items, first).is_empty();
    let is_undivided = inside.iter().all(|it| !it.is_first && it.label == items[first].label);
    (is_whole && is_undivided).then_some(inside)
}

fn no_label() -> Phrase {
    phrase!(
        "it is unclear whether this names a connection; write a label such as “-- T1”, or remove it"
    )
}

/// Checks a statement without a connection. It might belong to one whose heading was not recognised.
fn check_setup(items: &[Item<'_>], index: usize) -> Result<(), Refusal> {
    let (item, verb) = (&items[index], items[index].piece.verb());
    let is_work = |verb: &str| matches!(verb, "select" | "update" | "delete");
    // An unlabelled statement after the setup is refused elsewhere, with a request for a label.
    let is_setup = items[..index].iter().all(|it| it.label.is_none());
    if !is_setup || !(is_work(&verb) || verb == "insert" || item.begins()) {
        return Ok(());
    }
    let rest = || items[index + 1..].iter().take_while(|it| it.label.is_none());
    let subject = if item.begins() { rest().next().unwrap_or(item) } else { item };
    let explains = |note: &&Note| note.announces_setup() || note.is_about(&subject.piece.sql);
    // Separator lines above and below a caption belong to that caption.
    let is_rule = |note: &Note| !note.text.contains(char::is_alphanumeric);
    let has_frame =
        item.remarks.windows(3).any(|it| is_rule(it[0]) && explains(&it[1]) && is_rule(it[2]));
    let may_be_heading = |note: &&Note| {
        let is_named = labels::all_mentions(&note.text)
            .iter()
            .any(|it| !remarks::has_word(&subject.piece.sql, it));
        let is_explained = explains(note) || is_rule(note) && has_frame;
        is_named
            || !is_explained && (verb != "insert" || note.has_hint() || note.is_numbered_name())
    };
    let mut doubts =
        item.remarks.iter().copied().chain(&item.piece.trailing).filter(may_be_heading);
    // A script without labels is refused in any case. An unknown form of heading is the likeliest cause.
    let has_labels = items.iter().any(|it| it.label.is_some());
    if let Some(note) = doubts.find(|it| has_labels || it.may_be_name()) {
        return Err(note.position.refuse(no_label()));
    }
    let body = || rest().take_while(|it| !it.ends());
    if has_labels
        && item.begins()
        && (!rest().any(Item::ends) || body().any(|it| is_work(&it.piece.verb())))
    {
        return Err(item.piece.position.refuse(phrase!(
            "this transaction has no connection; put a heading such as “-- T1” above it"
        )));
    }
    Ok(())
}
