//! The model through its public interface. The recordings of real servers are in the command's tests.

mod anomalies;
mod choices;
mod mutations;
mod orders;
mod reading;
mod refusals;
mod respelling;
mod runs;

use std::sync::Arc;

use sql::{Database, Isolation, Latitude, OrderSearch, Outcomes, Refusal, Run, Script};

type Level = (Database, Isolation);

const MYSQL: Level = (Database::MySql, Isolation::RepeatableRead);
const POSTGRESQL: Level = (Database::PostgreSql, Isolation::ReadCommitted);
const TABLE: &str =
    "CREATE TABLE t (id INT PRIMARY KEY, value INT); INSERT INTO t VALUES (1, 10), (2, 20);\n";

fn outcomes(text: &str, (database, isolation): Level) -> Result<Outcomes, Refusal> {
    let script = Arc::new(Script::read(text, database)?);
    Outcomes::of(Run::new(Arc::clone(&script), isolation)?, script.written_order(), Latitude::Typed)
}

/// The conclusion for every order, as one line.
fn verdict(text: &str, (database, isolation): Level) -> Result<String, Refusal> {
    let mut search =
        OrderSearch::new(Run::new(Arc::new(Script::read(text, database)?), isolation)?);
    Ok(search.advance(u64::MAX)?.expect("a search ends").conclusion().to_string())
}

/// The likeliest run of a text.
fn run(text: &str, level: Level) -> Run {
    outcomes(text, level).unwrap_or_else(|why| panic!("{why}\n{text}")).likeliest().clone()
}

/// The reply to each step, after its connection's name.
fn replies(run: &Run) -> Vec<String> {
    let reply = |step: &sql::Step| {
        let reply =
            run.server().reply(step.statement).map_or("open".to_owned(), |it| it.to_string());
        format!("{} {reply}", run.script().connections()[step.connection])
    };
    run.steps().map(reply).collect()
}
