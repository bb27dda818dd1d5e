//! The figure of SQL sessions: the statements, their locks, and the results of the same statement order at
//! the other isolation levels.

mod anomalies;
mod hermitage;
mod orders;
#[cfg(test)]
mod tests;
pub(crate) mod view;

use std::sync::Arc;

use sql::{Access, Isolation, Latitude, Outcomes, Refusal, Run, Server, row_text};
use stdx::{Phrase, phrase};

use self::view::{LevelChip, Offer, SessionsView, StatementRow, TableRows, Wait};
use super::Session;
use consensus_playground::protocol::observation::Observed;
use consensus_playground::protocol::seen;
use consensus_playground::protocols::sql::{LEVELS, Node, Readings, SERVER};
use consensus_playground::world::World;

/// The display order of [`LEVELS`], as indexes: grouped by database, and from the weakest level to the
/// strongest.
const LEVEL_ORDER: [usize; LEVELS.len()] = [0, 1, 2, 6, 3, 4, 5];
/// The maximum number of keys drawn in the lock diagram of one index or table.
const KEYS_MAX: usize = 8;
/// The maximum number of committed rows that the figure lists for one table.
const ROWS_MAX: usize = 8;

/// The results for a whole branch, which stay the same while the user steps through it.
struct Branch {
    /// The cache key: the isolation level, and for each step its connection and the server's choice.
    key: (usize, Vec<(usize, usize)>),
    starts: Arc<Readings>,
    /// The branch's run, followed by the remaining statements in their written order.
    whole: Run,
    reading: Phrase,
    levels: Vec<LevelChip>,
    outcomes: Option<Offer>,
}

#[derive(Default)]
struct Cache {
    branch: Option<Branch>,
    orders: Option<orders::Progress>,
}

fn node_of(world: &World) -> Option<&Node> {
    world.config().scripted()?;
    Some(seen(&**Observed::node(world, SERVER)?))
}

/// Encodes a run as the value for the setup field `steps` (see [`Session::with_setup`]). The run will open at
/// its first deadlock, or else at its end.
fn opener(level: usize, run: &Run) -> String {
    let steps = run.steps().map(|step| format!(" {} {}", step.connection, step.choice));
    format!("{level} {}{}", decisive_step(run), String::from_iter(steps))
}

fn is_faulty(run: &Run) -> bool {
    let facts = run.facts();
    facts.has_deadlock || facts.serial == sql::Serial::Impossible
}

fn decisive_step(run: &Run) -> usize {
    run.first_deadlock().unwrap_or(run.steps().len())
}

/// The possible outcomes of continuing `run` with one statement from each connection in `order`, and then
/// with the remaining statements in their written order.
fn completed(run: Run, order: &[usize], latitude: Latitude) -> Result<Outcomes, Refusal> {
    let outcomes = Outcomes::of(run, order.iter().copied(), latitude)?;
    let run = outcomes.likeliest();
    let is_sent = |statement| run.steps().any(|step| step.statement == statement);
    let rest = Vec::from_iter(run.script().steps().filter(|it| !is_sent(it.0)).map(|it| it.1));
    rest.into_iter().try_fold(outcomes, |outcomes, connection| outcomes.step(connection))
}

fn isolation_name(isolation: Isolation) -> Phrase {
    match isolation {
        Isolation::ReadUncommitted => phrase!("read uncommitted"),
        Isolation::ReadCommitted => phrase!("read committed"),
        Isolation::RepeatableRead => phrase!("repeatable read"),
        _ => phrase!("serializable"),
    }
}

impl Branch {
    fn new(key: (usize, Vec<(usize, usize)>), end: &Node) -> Option<Branch> {
        let (chosen, starts) = (key.0, end.disk.0.clone()?);
        let whole = completed(end.run.clone(), &[], Latitude::Usual)
            .map_or(end.run.clone(), |it| it.likeliest().clone());
        let reading =
            starts.latest[chosen].as_ref().map(|it| it.script().reading()).unwrap_or_default();
        let mut branch = Branch { key, starts, whole, reading, levels: Vec::new(), outcomes: None };
        // Few people use read uncommitted, so the figure lists that level only while it is selected.
        let has_chip = |&it: &usize| it == chosen || LEVELS[it].1 != Isolation::ReadUncommitted;
        for level in LEVEL_ORDER.into_iter().filter(has_chip) {
            let outcomes = branch.outcomes_at(level);
            branch.levels.push(branch.chip(level, &outcomes));
            if level == chosen {
                branch.outcomes =
                    outcomes.ok().and_then(|it| next_outcome(level, &it, &branch.whole));
            }
        }
        Some(branch)
    }

    /// Runs the branch's statements in the same order at the given isolation level.
    fn outcomes_at(&self, level: usize) -> Result<Outcomes, Refusal> {
        let order = Vec::from_iter(self.whole.steps().map(|step| step.connection));
        // Dialects may differ in which statements count as steps, so for the written order use the level's
        // own script.
        let is_written = order.iter().copied().eq(self.whole.script().written_order());
        let latitude = match self.whole.conditions() {
            _ if level == self.key.0 => Latitude::Typed,
            Some(_) => Latitude::Races,
            None => Latitude::Usual,
        };
        completed(
            self.starts.latest[level].clone()?,
            if is_written { &[] } else { &order },
            latitude,
        )
    }

    /// Picks the outcome to display for a level other than the selected one. If the current run depends on an
    /// unusual choice by the server, a faulty outcome is preferred, because the likeliest outcome would
    /// wrongly suggest that the level is safe.
    fn representative<'a>(&self, outcomes: &'a Outcomes) -> &'a Run {
        let has_choice = self.whole.conditions().is_some();
        let faulty = outcomes.runs().iter().find(|it| has_choice && is_faulty(it));
        faulty.unwrap_or(outcomes.likeliest())
    }

    fn chip(&self, level: usize, outcomes: &Result<Outcomes, Refusal>) -> LevelChip {
        let is_chosen = level == self.key.0;
        let run = outcomes
            .as_ref()
            .map(|it| if is_chosen { &self.whole } else { self.representative(it) });
        let (label, mood, details) = match run.map(Run::verdict) {
            // Show a good result as neutral, because one statement order proves nothing about other orders.
            Ok(verdict) if verdict.mood == sql::Mood::Good => {
                (verdict.label, view::Mood::Neutral, verdict.sentence)
            }
            Ok(verdict) => (verdict.label, verdict.mood.into(), verdict.sentence),
            Err(why) => {
                (phrase!("refuses line {0}", why.line()), view::Mood::Neutral, why.description())
            }
        };
        let (database, isolation) = LEVELS[level];
        LevelChip {
            family: database.to_string(),
            name: isolation_name(isolation),
            label,
            details,
            mood,
            is_chosen,
            run: run.ok().map(|run| opener(level, run)),
        }
    }
}

/// A button that opens the next possible outcome of the same statement order; `None` if there is only one.
fn next_outcome(level: usize, outcomes: &Outcomes, present: &Run) -> Option<Offer> {
    let all = outcomes.distinct();
    let index = all.iter().position(|run| run.server().looks_like(present.server()));
    let index = index.filter(|_| all.len() > 1)?;
    let text = match outcomes.is_complete() {
        true => phrase!("The server may choose: outcome {0} of {1}", index + 1, all.len()),
        false => {
            phrase!("The server may choose: outcome {0} of at least {1}", index + 1, all.len())
        }
    };
    Some(Offer {
        text,
        mood: view::Mood::Neutral,
        button: phrase!("Show the next"),
        run: Some(opener(level, all[(index + 1) % all.len()])),
    })
}

fn scan_of(server: &Server, statement: usize) -> Phrase {
    server.access(statement).as_ref().map(Access::description).unwrap_or_default()
}

fn rows_of(present: &Run, whole: &Run, entries: Vec<sql::Entry>) -> Vec<StatementRow> {
    let mut entries = entries.into_iter();
    let row = |step: &sql::Step| {
        let (statement, entry) = (&whole.script().statements()[step.statement], entries.next());
        StatementRow {
            connection: step.connection,
            text: statement.text().to_owned(),
            line: statement.line(),
            scan: scan_of(whole.server(), step.statement),
            mood: entry.as_ref().map_or(view::Mood::Neutral, |it| it.mood.into()),
            result: entry.map(|it| it.result),
            is_next: present.next_statement(step.connection) == Some(step.statement),
        }
    };
    whole.steps().map(row).collect()
}

fn waits_of(server: &Server) -> Vec<Wait> {
    let connections = 0..server.script().connections().len();
    let waits = connections.flat_map(|from| {
        let label = server.awaited_lock(from).map(|lock| lock.request()).unwrap_or_default();
        server.blockers(from).into_iter().map(move |to| Wait { from, to, label: label.clone() })
    });
    waits.collect()
}

fn tables_of(server: &Server) -> Vec<TableRows> {
    let table = |(index, (name, rows)): (usize, (&str, Vec<sql::Row>))| TableRows {
        name: format!("{name} ({})", server.columns(index).join(", ")),
        rows: rows.iter().take(ROWS_MAX).map(|row| row_text(row)).collect(),
        count: rows.len(),
    };
    server.tables().into_iter().enumerate().map(table).collect()
}

impl Session {
    /// The cache of SQL results, updated for the current branch; `None` if the run is not an SQL run.
    fn sql_cache(&mut self) -> Option<&mut Cache> {
        let end = self.branch_end();
        let world = self.timeline.world_at(end.branch, end.index);
        let node = node_of(&world)?;
        let steps = node.run.steps().map(|step| (step.connection, step.choice)).collect();
        let key = (world.config().settings[0] as usize, steps);
        let cache: &mut Cache =
            self.sql.get_or_insert_with(|| Box::<Cache>::default()).downcast_mut()?;
        if cache.branch.as_ref().is_none_or(|branch| branch.key != key) {
            cache.branch = Branch::new(key, node);
        }
        Some(cache)
    }

    /// The figure of SQL sessions at the current step; `None` if the run is not an SQL run.
    pub(crate) fn sessions(&mut self) -> Option<SessionsView> {
        let present = node_of(self.world())?.run.clone();
        let Branch { whole, reading, levels, outcomes, .. } = self.sql_cache()?.branch.as_ref()?;
        let transcript = present.transcript();
        let server = transcript.deadlock.as_ref().unwrap_or(present.server());
        let verdict = (present.steps().len() == whole.steps().len()).then(|| present.verdict());
        let choices =
            whole.steps().take(decisive_step(whole)).filter(|step| step.choice > 0).count();
        Some(SessionsView {
            connections: present.script().connections().to_vec(),
            reading: reading.clone(),
            levels: levels.clone(),
            lines: server.lock_lines(KEYS_MAX).into_iter().map(Into::into).collect(),
            waits: waits_of(server),
            is_deadlock: transcript.deadlock.is_some(),
            tables: tables_of(present.server()),
            is_serial: verdict.as_ref().is_none_or(|it| it.facts.serial != sql::Serial::Impossible),
            verdict: verdict.map(|it| it.sentence),
            outcomes: outcomes.clone(),
            decisive_step: decisive_step(whole) + choices,
            rows: rows_of(&present, whole, transcript.entries),
        })
    }
}
