//! The steps of a run in words.

use stdx::{Phrase, phrase};

use crate::lock::{Extent, Lock};
use crate::reply::{Failure, Reply};
use crate::run::{Run, Step};
use crate::server::{Move, Server};
use crate::statement::Command;
use crate::verdict::Mood;
use crate::wording::{self, names};

/// The results of a run's steps, as they stand after the last one.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Transcript {
    /// One for each step.
    pub entries: Vec<Entry>,
    /// The last step as a sentence, without its full stop.
    pub sentence: Phrase,
    /// If the last step had a deadlock, the server just before the victim's rollback.
    pub deadlock: Option<Server>,
}

/// The result of one step.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Entry {
    /// A clause whose subject is the connection, such as "waits for T2; inserts 1 row after step 4".
    pub result: Phrase,
    /// The severity of the result: `Bad` for an error, and `Warning` for a wait.
    pub mood: Mood,
}

/// The facts about a statement that later states no longer show.
#[derive(Clone, Default)]
struct Record {
    blockers: Vec<usize>,
    /// The step in which it got its reply, from one.
    finished_at: usize,
    gap: Option<Lock>,
    /// True for a write or a locking read outside a transaction, which releases its locks at once.
    is_autocommitted: bool,
}

impl Run {
    /// Describes the steps so far in words.
    pub fn transcript(&self) -> Transcript {
        let mut records = vec![Record::default(); self.script().statements.len()];
        let (mut server, mut deadlock, mut clauses) =
            (Server::clone(&self.start), None, Vec::new());
        for (number, step) in (1..).zip(self.steps()) {
            (deadlock, clauses) = (None, Vec::new());
            let before = server.clone();
            for &made in &step.moves {
                if matches!(made, Move::Abort(_)) && deadlock.is_none() {
                    deadlock = Some(server.clone());
                }
                server.repeat(made);
                if matches!(made, Move::Choose(..)) {
                    continue;
                }
                let statement = made.statement();
                let record = &mut records[statement];
                if let Some(reply) =
                    server.reply(statement).filter(|_| server.script().is_step(statement))
                {
                    record.finished_at = number;
                    let command = &server.script().statements[statement].command;
                    record.is_autocommitted = matches!(reply, Reply::Rows(_) | Reply::Affected(_))
                        && matches!(command, Command::Data(data) if data.locking().is_some())
                        && !server.is_in_transaction(server.connection_of(statement));
                    clauses.push(clause(
                        &server,
                        statement,
                        wording::reply(&server, statement, &reply),
                    ));
                } else if record.blockers.is_empty() && !matches!(made, Move::Type(_)) {
                    record.blockers = server.blockers(server.connection_of(statement));
                }
            }
            records[step.statement].gap = only_new_gap(&before, &server, step.connection);
            clauses.extend(unfinished(&server, step));
        }
        let entry = |(number, step): (usize, &Step)| {
            entry(&server, step.statement, &records[step.statement], number)
        };
        let entries = (1..).zip(self.steps()).map(entry).collect();
        let events = clauses.into_iter().reduce(|first, next| phrase!("{0}; {1}", first, next));
        let sentence = match &deadlock {
            Some(stuck) => phrase!("{0}. {1}", cycle(stuck), events.unwrap_or_default()),
            None => events.unwrap_or_default(),
        };
        Transcript { entries, sentence, deadlock }
    }
}

fn clause(server: &Server, statement: usize, predicate: Phrase) -> Phrase {
    phrase!("{0} {1}", names(server.script(), &[server.connection_of(statement)]), predicate)
}

/// The clause for a step whose statement has no reply yet.
fn unfinished(server: &Server, step: &Step) -> Option<Phrase> {
    let (script, connection) = (server.script(), step.connection);
    let predicate = match server.awaited_lock(connection) {
        _ if server.reply(step.statement).is_some() => return None,
        Some(lock) if server.waiting(connection) == Some(step.statement) => {
            let blockers = names(script, &server.blockers(connection));
            phrase!("waits for {0}, because it needs {1}", blockers, lock.need())
        }
        _ if server.paused().contains(&step.statement) => {
            phrase!("starts a statement, which is still running")
        }
        _ => phrase!("is still waiting, so its next statement queues"),
    };
    Some(clause(server, step.statement, predicate))
}

fn cycle(server: &Server) -> Phrase {
    let mut members =
        Vec::from_iter(server.deadlock().into_iter().map(|it| server.connection_of(it)));
    members.sort_unstable();
    let awaited = Vec::from_iter(members.iter().filter_map(|&it| server.awaited_lock(it)));
    let members = names(server.script(), &members);
    match &awaited[..] {
        [one, other]
            if [one, other].iter().all(|it| it.extent == Extent::InsertIntention)
                && one.gap() == other.gap()
                && (&one.table, &one.index) == (&other.table, &other.index) =>
        {
            phrase!(
                "Deadlock: {0} both lock the gap {1}, and each insert waits for the other’s lock",
                members,
                one.gap()
            )
        }
        _ => phrase!("Deadlock: {0} wait for each other’s locks", members),
    }
}

/// The gap that a step has locked, if that is its only new lock.
fn only_new_gap(before: &Server, after: &Server, connection: usize) -> Option<Lock> {
    let own = |server: &Server| {
        Vec::from_iter(server.locks().into_iter().filter(|it| it.0 == connection).map(|it| it.1))
    };
    let (old, new) = (own(before), own(after));
    let added =
        (new.len() == old.len() + 1).then(|| new.into_iter().find(|it| !old.contains(it)))?;
    added.filter(Lock::is_gap)
}

fn entry(server: &Server, statement: usize, record: &Record, step: usize) -> Entry {
    let (script, connection) = (server.script(), server.connection_of(statement));
    let waits = |blockers: &[usize]| phrase!("waits for {0}", names(script, blockers));
    let Some(reply) = server.reply(statement) else {
        let result = match server.waiting(connection) == Some(statement) {
            true => waits(&server.blockers(connection)),
            false if server.paused().contains(&statement) => phrase!("is still running"),
            false => phrase!("is queued"),
        };
        return Entry { result, mood: Mood::Warning };
    };
    let mut result = wording::reply(server, statement, &reply);
    if record.finished_at > step {
        result = phrase!("{0} after step {1}", result, record.finished_at);
    } else if let Some(lock) = &record.gap {
        result = phrase!("{0}; {1}", result, phrase!("locks the gap {0}", lock.gap()));
    }
    if record.is_autocommitted {
        result = phrase!("{0} (autocommit)", result);
    }
    if server.has_waited(statement) {
        result = phrase!("{0}; {1}", waits(&record.blockers), result);
    }
    let mood = match reply {
        Reply::Failed(Failure::Aborted) => Mood::Warning,
        Reply::Failed(_) => Mood::Bad,
        _ if server.has_waited(statement) => Mood::Warning,
        _ => Mood::Neutral,
    };
    Entry { result, mood }
}
