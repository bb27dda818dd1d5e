//! The time that `NOW()` gives.
//!
//! Time passes only in a script that can notice it. Otherwise each order of the statements would leave
//! different timestamps in the rows, and a search could merge none of its states.

use jiff::SignedDuration;
use jiff::civil::{DateTime, datetime};

use crate::expression::{Expression, Operator};
use crate::schema::Table;
use crate::script::{Script, Statement};
use crate::statement::{Action, Scan, Verb};
use crate::types::Type;

/// The time at which the setup statements run.
pub(crate) const START: DateTime = datetime(2030, 1, 1, 0, 0, 0, 0);
/// The longest delay in seconds, a hundred years, which keeps the time within the range of dates.
const DELAY_MAX: i64 = 100 * 365 * 86_400;

/// The ways in which a script depends on the passing of time.
#[derive(Clone, Debug)]
pub(crate) struct Timing {
    /// For each statement, whether it needs a time of its own.
    pub ticks: Vec<bool>,
    /// True if the script truncates a time somewhere, so that two statements can get the same timestamp.
    pub is_coarse: bool,
    /// The sum of all intervals, in seconds.
    pub span: i64,
}

/// The simulated clock of a run, which assigns times to statements.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Clock {
    elapsed: SignedDuration,
    pub is_hasty: bool,
    pub has_delayed: bool,
    /// The time since the setup for each statement that has one, in the order of the statements.
    times: Vec<(usize, SignedDuration)>,
}

impl Clock {
    pub fn is_new(&self) -> bool {
        self.times.is_empty()
    }

    pub fn delay(&mut self, timing: &Timing) {
        self.elapsed += SignedDuration::from_secs(timing.span);
        self.has_delayed = true;
    }

    /// Assigns a time to a statement: that of the statement `earlier` if given, or else the clock's next
    /// time.
    pub fn stamp(&mut self, statement: usize, earlier: Option<usize>) {
        let time = earlier.and_then(|it| self.elapsed_at(it)).unwrap_or_else(|| {
            self.elapsed += SignedDuration::from_micros(if self.is_hasty { 1 } else { 1_000_000 });
            self.elapsed
        });
        self.times.insert(self.times.partition_point(|it| it.0 < statement), (statement, time));
    }

    fn elapsed_at(&self, statement: usize) -> Option<SignedDuration> {
        self.times.iter().find(|it| it.0 == statement).map(|it| it.1)
    }

    pub fn now(&self, statement: usize) -> DateTime {
        self.elapsed_at(statement).map_or(START, |it| START.saturating_add(it))
    }
}

impl Timing {
    /// Analyses how a script depends on time. `None` if it reads no clock, or no result depends on a
    /// comparison of times.
    pub fn of(script: &Script) -> Option<Timing> {
        let all = &script.statements;
        let reads = Vec::from_iter(all.iter().map(|it| reads_clock(script, it)));
        if !reads.contains(&true) || !all.iter().any(|it| tests_time(script, it)) {
            return None;
        }
        // In PostgreSQL, the first statement of a transaction fixes the time of the later ones.
        let ticks = |number: usize| match script.database.is_mysql() {
            true => reads[number],
            false => {
                let is_own = |it: &usize| all[*it].connection == all[number].connection;
                all[number].data().is_some()
                    && (number..all.len()).filter(is_own).any(|it| reads[it])
            }
        };
        let is_coarse = |kind: Type| matches!(kind, Type::Timestamp { digits: ..6 });
        let mut timing = Timing {
            ticks: (0..all.len()).map(ticks).collect(),
            is_coarse: script.tables.iter().flat_map(|it| &it.columns).any(|it| is_coarse(it.kind)),
            span: 0,
        };
        for part in script.setup.iter().chain(all).flat_map(Statement::parts) {
            match part {
                Expression::Apply(Operator::AddSeconds(seconds), _) => {
                    timing.span = (timing.span + seconds.abs()).min(DELAY_MAX);
                }
                Expression::Now { digits } => timing.is_coarse |= *digits < 6,
                _ => {}
            }
        }
        Some(timing)
    }
}

fn is_now(part: &Expression) -> bool {
    matches!(part, Expression::Now { .. })
}

fn reads_clock(script: &Script, statement: &Statement) -> bool {
    let by_column = statement.table().is_some_and(|table| {
        let mut columns = script.tables[table].columns.iter();
        let is_insert = matches!(statement.data().map(|it| &it.action), Some(Action::Insert(_)));
        let is_update = !statement.assignments().is_empty();
        columns.any(|it| is_insert && it.default.any(&is_now) || is_update && it.is_set_on_update)
    });
    by_column || statement.parts().into_iter().any(is_now)
}

fn tests_time(script: &Script, statement: &Statement) -> bool {
    let table = statement.table().map(|it| &script.tables[it]);
    let has_time = |table: &Table, column: usize| {
        table.columns.get(column).is_some_and(|it| it.kind.is_time())
    };
    let is_time = |part: &Expression| match part {
        Expression::Column(it) | Expression::Proposed(it) => {
            table.is_some_and(|t| has_time(t, *it))
        }
        Expression::Variable(slot) => statement.time_slots.contains(slot),
        other => is_now(other),
    };
    let compares = |part: &Expression| {
        use Operator::{Compare, Extreme, In};
        matches!(part, Expression::Apply(Compare(..) | In(_) | Extreme(..), _))
            && part.any(&is_time)
    };
    let is_key = table.is_some_and(|table| {
        let mut unique = table.indexes.iter().filter(|it| it.is_unique).flat_map(|it| &it.columns);
        unique.any(|&it| has_time(table, it))
    });
    let by_scan = statement.scan().zip(table).is_some_and(|(Scan { order, verb, .. }, table)| {
        // MySQL counts only changed rows, so the reply to an update that sets only times depends on the
        // clock.
        let sets_only_times = script.database.is_mysql()
            && matches!(verb, Verb::Update(all) if all.iter().all(|it| has_time(table, it.column)));
        sets_only_times || order.iter().any(|key| key.value.any(&is_time))
    });
    is_key || by_scan || statement.parts().into_iter().any(compares)
}
