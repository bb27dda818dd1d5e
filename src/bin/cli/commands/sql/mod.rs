//! `sql`: runs the statements of several connections in a model of PostgreSQL or MySQL.

mod json;
mod text;

use std::path::PathBuf;
use std::sync::Arc;

use clap::Args;
use files::Input;
use sql::limits::CHARACTERS_MAX;
use sql::{Database, Isolation, Latitude, OrderSearch, Outcomes, Refusal, Run, Script, Tally};

use stdx::wording::counted;

use crate::progress::ProgressLine;
use crate::{Diagnostic, Ending, output, report, say};
use consensus_playground::protocols::sql::LEVELS;
use consensus_playground::scenario::bounds::{LINK_CHARS_MAX, TEXT_BYTES_MAX};
use consensus_playground::scenario::link::{self, Link};
use consensus_playground::scenario::{Scenario, program};

const AFTER_HELP: &str = "\
Put T1: or T2: before each statement of a connection. Statements without a label create the tables and rows.
Without --every-order the command only reports, and succeeds whatever the run shows.

Examples:
  consensus-playground sql checkout.sql --level mysql/repeatable-read
  consensus-playground sql checkout.sql --level postgresql/read-committed --every-order";

/// The states of the search between two updates of the progress line.
const SLICE_STATES: u64 = 200;

#[derive(Args)]
#[command(after_help = AFTER_HELP)]
pub struct SqlArguments {
    /// A file of SQL, or - for standard input.
    file: PathBuf,
    /// postgresql or mysql, a slash, and read-uncommitted, read-committed, repeatable-read or serializable.
    #[arg(long, value_name = "DATABASE/LEVEL", value_parser = level)]
    level: usize,
    /// Try every order of the statements. Fail if one deadlocks, or has a result that no serial order gives.
    #[arg(long)]
    every_order: bool,
    /// Also print the locks after each step.
    #[arg(long, help_heading = output::HEADING)]
    locks: bool,
    /// Print one JSON object instead of text.
    #[arg(long, help_heading = output::HEADING)]
    json: bool,
}

/// The index in `LEVELS`. Also takes a scenario's spelling, `mysql-repeatable-read`.
fn level(text: &str) -> Result<usize, String> {
    let found = text.split_once(['/', '-']).and_then(|(database, isolation)| {
        let level = match (&*database.to_lowercase(), Isolation::named(isolation)?) {
            // PostgreSQL treats the two levels alike.
            ("postgresql" | "postgres", Isolation::ReadUncommitted) => {
                (Database::PostgreSql, Isolation::ReadCommitted)
            }
            ("postgresql" | "postgres", isolation) => (Database::PostgreSql, isolation),
            ("mysql", isolation) => (Database::MySql, isolation),
            _ => return None,
        };
        LEVELS.iter().position(|known| *known == level)
    });
    let names = LEVELS.map(|(database, isolation)| format!("{}/{}", database.id(), isolation.id()));
    found.ok_or_else(|| format!("expected one of {}", names.join(", ")))
}

/// Makes the links of runs.
struct Linker {
    /// `None` if a scenario cannot hold the text.
    scenario: Option<Scenario>,
    level: u32,
}

impl Linker {
    fn new(text: &str, level: usize) -> Linker {
        let scenario =
            (text.len() <= TEXT_BYTES_MAX).then(|| program::read_sql(text).ok()).flatten();
        Linker { scenario, level: level as u32 }
    }

    /// `None` if the script is too long for a link.
    fn link(&self, run: &Run) -> Option<String> {
        let steps = Vec::from_iter(run.steps().map(|it| (it.connection as u8, it.choice as u16)));
        let shown = run.first_deadlock().unwrap_or(steps.len());
        let scenario = self.scenario.as_ref()?.with_scripted_steps(self.level, &steps, shown);
        Some(link::encode(&Link { scenario, recorded: None }))
            .filter(|it| it.len() <= LINK_CHARS_MAX)
    }
}

pub fn execute(arguments: &SqlArguments) -> Result<Ending, Diagnostic> {
    let input = Input::open(&arguments.file)?;
    let name = input.name().to_owned();
    let text = input.text(CHARACTERS_MAX * char::MAX.len_utf8(), "an SQL script")?;
    let refused =
        |why: Refusal| Diagnostic::new(why.message()).at(&name, &text, why.line(), why.column());
    let (database, isolation) = LEVELS[arguments.level];
    let script = Arc::new(Script::read(&text, database).map_err(refused)?);
    let start = Run::new(Arc::clone(&script), isolation).map_err(refused)?;
    let outcomes =
        Outcomes::of(start.clone(), script.written_order(), Latitude::Typed).map_err(refused)?;
    let tally = arguments.every_order.then(|| every_order(start)).transpose().map_err(refused)?;
    let (linker, conclusion) =
        (Linker::new(&text, arguments.level), tally.as_ref().map(Tally::conclusion));
    if arguments.json {
        let mut object = json::of(&outcomes, arguments.locks, &linker);
        object["level"] = format!("{}/{}", database.id(), isolation.id()).into();
        object["version"] = database.version().into();
        object["connections"] = json::connections(&script);
        object["orders"] = tally.as_ref().map(|tally| json::orders(tally, &linker)).into();
        report::json(object, conclusion.as_ref());
    } else if let Some(tally) = &tally {
        text::orders(tally, arguments.locks, &linker);
        say!("{}", script.reading());
    } else {
        text::outcomes(&outcomes, arguments.locks, &linker);
        say!("{}", script.reading());
    }
    Ok(conclusion.map_or(Ending::Done, Ending::Concluded))
}

fn every_order(start: Run) -> Result<Tally, Refusal> {
    let (mut search, mut progress) = (OrderSearch::new(start), ProgressLine::new());
    let mut states = 0;
    let tally = loop {
        match search.advance(SLICE_STATES) {
            Ok(None) => states += SLICE_STATES,
            Ok(Some(tally)) => break Ok(tally.clone()),
            Err(refusal) => break Err(refusal),
        }
        progress.update(|_| counted(states, "state"));
    };
    progress.clear();
    tally
}
