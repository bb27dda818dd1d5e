//! Schedules that provoke anomalies, adapted from Martin Kleppmann's Hermitage (CC BY 4.0).
//!
//! Whether an anomaly occurs is read from the statements' replies and waits, independently of our checker.

use sql::{Reply, Run};

use self::Evidence::{Any, Commits, DoesNotWait, Replies};

const SETUP: &str = "CREATE TABLE t (id INT PRIMARY KEY, value INT);
INSERT INTO t VALUES (1, 10), (2, 20);";

/// The result that a statement must have for the run to show the anomaly.
#[derive(Clone, Copy)]
enum Evidence {
    Any,
    /// The text of the statement's [`Reply`] contains this string.
    Replies(&'static str),
    DoesNotWait,
    Commits,
}

/// One step of a schedule: the 1-based connection, its SQL statement, and the result that shows the anomaly.
type Step = (u8, &'static str, Evidence);

/// Statements in the order in which they are sent.
#[derive(Clone, Copy)]
pub(super) struct Schedule(&'static [Step]);

pub(super) struct Test {
    pub anomaly: &'static str,
    pub schedule: Schedule,
    /// A variant of the schedule in which the reading transaction also writes.
    pub with_write: Option<Schedule>,
}

impl Schedule {
    /// The schedule as an SQL script, preceded by the table's creation and a `BEGIN` for each connection.
    pub fn script(self) -> String {
        let connections = self.0.iter().map(|step| step.0).max().unwrap_or(0);
        let begins = (1..=connections).map(|it| format!("T{it}: BEGIN;\n"));
        let steps = self.0.iter().map(|(it, statement, _)| format!("T{it}: {statement};\n"));
        format!("{SETUP}\n\n{}", String::from_iter(begins.chain(steps)))
    }

    /// True if a whole run of [`Schedule::script`] shows the anomaly.
    pub fn shows_anomaly(self, run: &Run) -> bool {
        self.0.iter().zip(run.steps()).all(|((.., evidence), step)| {
            let reply = run.server().reply(step.statement);
            match evidence {
                Any => true,
                Replies(text) => reply.is_some_and(|it| it.to_string().contains(text)),
                DoesNotWait => !run.server().has_waited(step.statement),
                Commits => reply == Some(Reply::Done) && !has_failed(run, step.connection),
            }
        })
    }
}

/// True if any statement of the connection failed. A successful `COMMIT` alone proves nothing, because it
/// also succeeds after an error has rolled the transaction back.
fn has_failed(run: &Run, connection: usize) -> bool {
    let mut steps = run.steps().filter(|step| step.connection == connection);
    steps.any(|step| matches!(run.server().reply(step.statement), Some(Reply::Failed(_))))
}

const ALL: &str = "SELECT * FROM t";
const FIRST: &str = "SELECT value FROM t WHERE id = 1";
const SECOND: &str = "SELECT value FROM t WHERE id = 2";
const THIRDS: &str = "SELECT * FROM t WHERE value % 3 = 0";
const DELETE: &str = "DELETE FROM t WHERE value = 20";

macro_rules! put {
    ($id:literal, $value:literal) => {
        concat!("UPDATE t SET value = ", $value, " WHERE id = ", $id)
    };
}

const fn commit(connection: u8) -> Step {
    (connection, "COMMIT", Commits)
}

pub(super) const TESTS: [Test; 10] = [
    Test {
        anomaly: "G0",
        schedule: Schedule(&[
            (1, put!(1, 11), Any),
            (2, put!(1, 12), DoesNotWait),
            (2, put!(2, 22), Any),
            (1, put!(2, 21), Any),
            commit(1),
            commit(2),
        ]),
        with_write: None,
    },
    Test {
        anomaly: "G1a",
        schedule: Schedule(&[
            (1, put!(1, 101), Any),
            (2, ALL, Replies("101")),
            (1, "ROLLBACK", Any),
            (2, ALL, Any),
            commit(2),
        ]),
        with_write: None,
    },
    Test {
        anomaly: "G1b",
        schedule: Schedule(&[
            (1, put!(1, 101), Any),
            (2, ALL, Replies("101")),
            (1, put!(1, 11), Any),
            commit(1),
            (2, ALL, Any),
            commit(2),
        ]),
        with_write: None,
    },
    Test {
        anomaly: "G1c",
        schedule: Schedule(&[
            (1, put!(1, 11), Any),
            (2, put!(2, 22), Any),
            (1, SECOND, Replies("[22]")),
            (2, FIRST, Replies("[11]")),
            commit(1),
            commit(2),
        ]),
        with_write: None,
    },
    Test {
        anomaly: "OTV",
        schedule: Schedule(&[
            (1, put!(1, 11), Any),
            (1, put!(2, 19), Any),
            (2, put!(1, 12), Any),
            commit(1),
            (3, ALL, Replies("[(1, 12), (2, 19)]")),
            (2, put!(2, 18), Any),
            (3, ALL, Any),
            commit(2),
            commit(3),
        ]),
        with_write: None,
    },
    Test {
        anomaly: "PMP",
        schedule: Schedule(&[
            (1, THIRDS, Replies("[]")),
            (2, "INSERT INTO t VALUES (3, 30)", Any),
            commit(2),
            (1, THIRDS, Replies("[(3, 30)]")),
            commit(1),
        ]),
        with_write: Some(Schedule(&[
            (1, "UPDATE t SET value = value + 10", Any),
            (2, "SELECT * FROM t WHERE value = 20", Any),
            (2, DELETE, Any),
            commit(1),
            (2, ALL, Replies(", 20)")),
            commit(2),
        ])),
    },
    Test {
        anomaly: "P4",
        schedule: Schedule(&[
            (1, FIRST, Replies("[10]")),
            (2, FIRST, Replies("[10]")),
            (1, put!(1, 11), Any),
            (2, put!(1, 12), Any),
            commit(1),
            commit(2),
        ]),
        with_write: None,
    },
    Test {
        anomaly: "G-single",
        schedule: Schedule(&[
            (1, FIRST, Replies("[10]")),
            (2, ALL, Any),
            (2, put!(1, 12), Any),
            (2, put!(2, 18), Any),
            commit(2),
            (1, SECOND, Replies("[18]")),
            commit(1),
        ]),
        with_write: Some(Schedule(&[
            (1, FIRST, Replies("[10]")),
            (2, ALL, Any),
            (2, put!(1, 12), Any),
            (2, put!(2, 18), Any),
            commit(2),
            (1, DELETE, Replies("0 affected")),
            (1, SECOND, Any),
            commit(1),
        ])),
    },
    Test {
        anomaly: "G2-item",
        schedule: Schedule(&[
            (1, ALL, Replies("[(1, 10), (2, 20)]")),
            (2, ALL, Replies("[(1, 10), (2, 20)]")),
            (1, put!(1, 11), Any),
            (2, put!(2, 21), Any),
            commit(1),
            commit(2),
        ]),
        with_write: None,
    },
    Test {
        anomaly: "G2",
        schedule: Schedule(&[
            (1, THIRDS, Replies("[]")),
            (2, THIRDS, Replies("[]")),
            (1, "INSERT INTO t VALUES (3, 30)", Any),
            (2, "INSERT INTO t VALUES (4, 42)", Any),
            commit(1),
            commit(2),
        ]),
        with_write: None,
    },
];
