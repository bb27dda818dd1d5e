//! Reads SQL for both databases, and tries it at every level.

use std::sync::Arc;

use sql::{Database, Isolation, Refusal, Run, Script};
use stdx::phrase;

use super::Disk;
use super::sheet::{LEVELS, SHEET};
use crate::protocol::definition::{Declarations, ScriptedRun};
use crate::protocol::{Definition, Fault, Name, Source};

const USUAL: &str = include_str!("usual.sql");

/// For each level, the run before its first step, or the reason why that level cannot run the text.
pub type Starts = [Result<Run, Refusal>; LEVELS.len()];

/// A text is accepted if at least one level can run it.
pub(super) fn define(source: Source<'_>) -> Result<Definition, Fault> {
    let at_start = |message| Fault { line: 1, column: 1, message };
    let text = match source {
        Source::Usual => USUAL,
        Source::Text(text, 1) => text,
        Source::Text(_, version) => {
            return Err(at_start(phrase!(
                "there is no version {0} of SQL scripts; expected 1",
                version
            )));
        }
        Source::Named(name) => {
            return Err(at_start(phrase!(
                "unexpected “{0}”; the SQL follows a line `program`",
                name
            )));
        }
    };
    let [postgresql, mysql] =
        [Database::PostgreSql, Database::MySql].map(|it| Script::read(text, it).map(Arc::new));
    let starts: Starts = LEVELS.map(|(database, isolation)| {
        let script = if database == Database::MySql { &mysql } else { &postgresql };
        tried(script.clone()?, isolation)
    });
    if starts.iter().all(Result::is_err) {
        // The dialect that reads further is probably the one that the user meant.
        let refusals = starts.iter().filter_map(|start| start.as_ref().err());
        refusals.max_by_key(|it| (it.line(), it.column())).map(fault).map_or(Ok(()), Err)?;
    }
    let scripted = starts.iter().map(|start| {
        let script = start.as_ref().map_err(fault)?.script();
        Ok(script.written_order().map(|connection| connection as u8).collect())
    });
    let scripted = Some(Vec::<ScriptedRun>::from_iter(scripted));
    let connections = starts.iter().flatten().take(1).flat_map(|run| run.script().connections());
    let name = |text: &String| Name { text: text.clone(), kind: "connection", form: String::new() };
    Ok(Definition {
        names: connections.map(name).collect(),
        source: text.into(),
        version: 1,
        declarations: Arc::new(Declarations { scripted, ..Declarations::default() }),
        ..Definition::new(&SHEET, Arc::new(Disk(Some(Arc::new(starts)))))
    })
}

/// The start of a run. Some refusals depend on values, so this also runs the written order.
fn tried(script: Arc<Script>, isolation: Isolation) -> Result<Run, Refusal> {
    let start = Run::new(Arc::clone(&script), isolation)?;
    let likeliest = |run: Run, connection| Ok(run.step(connection)?.swap_remove(0));
    script.written_order().try_fold(start.clone(), likeliest).map(|_| start)
}

fn fault(refusal: &Refusal) -> Fault {
    Fault { line: refusal.line(), column: refusal.column(), message: refusal.message().clone() }
}
