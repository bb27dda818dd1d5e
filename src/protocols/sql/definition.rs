//! Parses a SQL script for both databases, and tries to run it at every isolation level.

use std::sync::Arc;

use sql::{Database, Edition, Isolation, Latitude, Refusal, Run, Script};
use stdx::phrase;

use super::Disk;
use super::descriptor::{DESCRIPTOR, LEVELS};
use crate::protocol::definition::{Declarations, ScriptedRun};
use crate::protocol::{Definition, Fault, Name, Source};

const USUAL: &str = include_str!("usual.sql");
/// The number of [`Edition::Second`] in scenarios and links.
const VERSION: u32 = 2;

/// For each isolation level, the run before its first step, or the reason why that level cannot run the
/// script.
pub type Starts = [Result<Run, Refusal>; LEVELS.len()];

/// The initial runs of a script, as read by its own version and by the latest one. They differ only for a
/// stored script of the first version.
#[derive(Debug)]
pub struct Readings {
    /// The initial runs under the script's own version, used for the scenario's run itself.
    pub own: Starts,
    /// The initial runs under the latest version, used for every other run of the script and for the search.
    pub latest: Starts,
}

/// Builds the protocol definition for a SQL script. A script is accepted if at least one level can run it.
pub(super) fn define(source: Source<'_>) -> Result<Definition, Fault> {
    let at_start = |message| Fault { line: 1, column: 1, message };
    let (text, version) = match source {
        Source::Usual => (USUAL, 1),
        Source::New(text) => (text, VERSION),
        Source::Text(text, version @ 1..=VERSION) => (text, version),
        Source::Text(_, version) => {
            return Err(at_start(phrase!(
                "there is no version {0} of SQL scripts; expected 1 or 2",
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
    let latest = starts_of(text, Edition::Second);
    let differs = |start: &Result<Run, Refusal>| {
        start.as_ref().is_ok_and(|it| it.script().edition() != Edition::First)
    };
    let starts = match version == 1 && latest.iter().any(differs) {
        true => starts_of(text, Edition::First),
        false => latest.clone(),
    };
    if starts.iter().all(Result::is_err) {
        // Report the error of the dialect that parsed further, which is probably the one that the user meant.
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
        version,
        declarations: Arc::new(Declarations { scripted, ..Declarations::default() }),
        ..Definition::new(
            &DESCRIPTOR,
            Arc::new(Disk(Some(Arc::new(Readings { own: starts, latest })))),
        )
    })
}

fn starts_of(text: &str, edition: Edition) -> Starts {
    let read = |database| Script::read_as(text, database, edition).map(Arc::new);
    let [postgresql, mysql] = [Database::PostgreSql, Database::MySql].map(read);
    LEVELS.map(|(database, isolation)| {
        let script = if database == Database::MySql { &mysql } else { &postgresql };
        tried(script.clone()?, isolation)
    })
}

/// Creates the initial run of a script at one isolation level. Some errors depend on values, so this also
/// tries the statements in the order in which they are written.
fn tried(script: Arc<Script>, isolation: Isolation) -> Result<Run, Refusal> {
    let start = Run::new(Arc::clone(&script), isolation)?;
    let likeliest =
        |run: Run, connection| Ok(run.step(connection, Latitude::Usual)?.swap_remove(0));
    script.written_order().try_fold(start.clone(), likeliest).map(|_| start)
}

fn fault(refusal: &Refusal) -> Fault {
    Fault { line: refusal.line(), column: refusal.column(), message: refusal.message().clone() }
}
