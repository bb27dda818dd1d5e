//! Names, rows and replies in words.

use stdx::{Phrase, Say, phrase};

use crate::reply::{Failure, Reply};
use crate::script::Script;
use crate::server::Server;
use crate::statement::{Action, Command, Control, Scan, Verb};
use crate::value::{Row, Value};

/// The most rows that a sentence lists.
const ROWS_LISTED_MAX: usize = 4;

/// The names of connections, such as "T1, T2 and T3".
pub(crate) fn names(script: &Script, connections: &[usize]) -> Phrase {
    let name = |&connection: &usize| script.connections[connection].said();
    match connections {
        [] => Phrase::default(),
        [only] => name(only),
        [rest @ .., last] => {
            phrase!("{0} and {1}", Phrase::list(&Vec::from_iter(rest.iter().map(name))), name(last))
        }
    }
}

/// A row as SQL writes it. A single value has no parentheses.
pub fn row_text(row: &[Value]) -> String {
    let values = Vec::from_iter(row.iter().map(Value::literal)).join(", ");
    if row.len() == 1 { values } else { format!("({values})") }
}

fn rows(rows: &[Row]) -> Phrase {
    let list = |rows: &[Row]| Vec::from_iter(rows.iter().map(|row| row_text(row))).join(", ");
    let listed = match rows {
        // A shortened list keeps the last row, because a newly inserted row is usually last.
        [.., last] if rows.len() > ROWS_LISTED_MAX => {
            format!("{}, …, {}", list(&rows[..ROWS_LISTED_MAX - 1]), row_text(last))
        }
        _ => list(rows),
    };
    match rows.len() {
        0 => phrase!("gets no rows"),
        1..=ROWS_LISTED_MAX => phrase!("gets {0}", listed),
        count => phrase!("gets {0|row|rows}: {1}", count, listed),
    }
}

/// The reply to a statement, as a clause whose subject is the connection.
pub(crate) fn reply(server: &Server, statement: usize, reply: &Reply) -> Phrase {
    let command = &server.script().statements[statement].command;
    let has_transaction = server.owner(statement).is_some();
    match (reply, command) {
        (Reply::Rows(all), _) => rows(all),
        (Reply::Skipped, _) => phrase!("skips the statement"),
        (Reply::Failed(failure), _) => error(server, statement, *failure),
        (Reply::Affected(count), Command::Data(data)) => match &data.action {
            Action::Insert(insert) if insert.upsert.is_none() => {
                phrase!("inserts {0|row|rows}", *count)
            }
            Action::Scan(Scan { verb: Verb::Update(_), .. }) => {
                phrase!("updates {0|row|rows}", *count)
            }
            Action::Scan(_) => phrase!("deletes {0|row|rows}", *count),
            _ => phrase!("upserts, with an affected count of {0}", *count),
        },
        (_, Command::Control(Control::Commit)) if has_transaction => phrase!("commits"),
        (_, Command::Control(Control::Rollback)) if has_transaction => phrase!("rolls back"),
        (_, Command::Control(Control::Commit | Control::Rollback)) => {
            phrase!("has no transaction to end")
        }
        (_, Command::Control(Control::Begin { .. })) => phrase!("begins a transaction"),
        _ => phrase!("changes a setting"),
    }
}

fn error(server: &Server, statement: usize, failure: Failure) -> Phrase {
    let script = server.script();
    let is_commit =
        matches!(script.statements[statement].command, Command::Control(Control::Commit));
    let error = match failure.code(script.database) {
        _ if failure == Failure::Aborted && is_commit => return phrase!("rolls back instead"),
        _ if failure == Failure::Aborted => return phrase!("is ignored after the error"),
        Some(code) => phrase!("gets error {0} ({1})", code, failure.description()),
        None => phrase!("gets an error ({0})", failure.description()),
    };
    match script.database.is_mysql() && failure != Failure::Deadlock {
        true => error,
        false => phrase!("{0} and is rolled back", error),
    }
}
