//! The connections of a script, and their steps.

use stdx::{Phrase, phrase};

use super::attribution::Label;
use crate::limits::CONNECTIONS_MAX;
use crate::refusal::{Position, Refusal};
use crate::script::Script;
use crate::statement::{Command, Control};

pub(super) fn find_or_add(
    names: &mut Vec<String>,
    label: Label,
    at: Position,
) -> Result<usize, Refusal> {
    let name = match label {
        Label::Named(name) => name,
        Label::Any => names.first().cloned().unwrap_or("T1".to_owned()),
    };
    if let Some(known) = names.iter().position(|known| known.eq_ignore_ascii_case(&name)) {
        return Ok(known);
    }
    if names.len() == CONNECTIONS_MAX {
        let message = phrase!(
            "a script has at most {0} connections; this one already has {1}",
            CONNECTIONS_MAX,
            Phrase::data(&names.join(", "))
        );
        return Err(at.refuse(message));
    }
    names.push(name);
    Ok(names.len() - 1)
}

/// Sorts the connections by name, so that T1 is the first even if T2 begins.
pub(super) fn sort(script: &mut Script) {
    let unsorted = script.connections.clone();
    script.connections.sort_by_key(|name| (name.len(), name.to_lowercase()));
    for statement in &mut script.statements {
        let name = &unsorted[statement.connection];
        statement.connection = script.connections.iter().take_while(|it| *it != name).count();
    }
}

/// Sets `is_step` to false for the control statements that affect no other connection and cannot fail.
pub(super) fn mark_steps(script: &mut Script) {
    let is_mysql = script.database.is_mysql();
    for connection in 0..script.connections.len() {
        let (mut is_open, mut has_worked, mut is_autocommit) = (false, false, true);
        let mut own =
            script.statements.iter_mut().filter(|it| it.connection == connection).peekable();
        while let Some(statement) = own.next() {
            is_open |= statement.implies_begin;
            let is_certain = statement.guard.is_none();
            let is_quiet =
                is_certain && !has_worked && !(is_open && is_mysql) && own.peek().is_some();
            match statement.command {
                Command::Data(_) => has_worked |= is_open || !is_autocommit,
                Command::Control(Control::Commit | Control::Rollback) => {
                    (is_open, has_worked) = (is_open && !is_certain, has_worked && !is_certain);
                }
                Command::Control(Control::Begin { takes_snapshot, .. }) => {
                    statement.is_step = !is_quiet || takes_snapshot;
                    is_open = true;
                }
                Command::Control(setting) => {
                    statement.is_step = !is_quiet;
                    is_autocommit &= setting != Control::SetAutocommit(false);
                }
            }
        }
    }
}
