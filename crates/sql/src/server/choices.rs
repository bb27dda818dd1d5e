//! The choices that a server has before a statement, and their effects.

use super::Server;
use crate::anomaly::Search;
use crate::choice::{Choice, arrangement_count};
use crate::level::Isolation;
use crate::plan::{Plan, Route};
use crate::script::Statement;
use crate::statement::{Command, Control};
use crate::value::Row;

/// The most pause points that are tried among consecutive rows that match the same statements of other
/// connections. Such rows differ only in their order, so the first few represent the rest.
const PAUSES_PER_GROUP: usize = 6;

impl Server {
    /// The choices before a statement starts or resumes, except for pauses.
    pub(crate) fn choices(&self, number: usize) -> Vec<Choice> {
        let (script, statement) = (&self.script, &self.script.statements[number]);
        let (mut choices, is_starting) = (Vec::new(), !self.has_started(number));
        if let Some(timing) = script.timing.as_ref().filter(|it| is_starting && it.ticks[number])
            && self.timed_with(number).is_none()
        {
            let clock = &self.state.clock;
            choices.extend((timing.is_coarse && clock.is_new()).then_some(Choice::Haste));
            choices.extend((timing.span > 0 && !clock.has_delayed).then_some(Choice::Delay));
        }
        let Some(table) = statement.table() else { return choices };
        if self.takes_locks(number) && self.store().can_purge(table) {
            choices.push(Choice::Purge);
        }
        if !script.database.is_mysql() && self.on_table(table).all(|it| !self.has_started(it)) {
            if self.on_table(table).any(|it| self.depends_on_storage(it)) {
                let count = arrangement_count(self.store().rows(table).len());
                choices.extend((0..count).map(Choice::Arrangement));
            }
            // Below serializable, a scan of the table has the effect of a bitmap scan.
            if self.may_be_serializable() && !script.tables[table].indexes.is_empty() {
                choices.push(Choice::SmallTable);
            }
        }
        let is_planned =
            self.route(number).is_some() || self.twins(number).any(|it| self.has_started(it));
        if !is_planned {
            choices.extend(self.other_routes(number).into_iter().map(Choice::Route));
        }
        choices
    }

    pub(super) fn choose(&mut self, number: usize, choice: Choice) {
        let (script, table) = (&self.script, self.script.statements[number].table());
        match (choice, table, &script.timing) {
            (Choice::Arrangement(arrangement), Some(table), _) => {
                self.state.engine.0.rearrange(table, &script.tables[table], arrangement);
                self.chosen.arrangements.push((table, arrangement));
            }
            (Choice::SmallTable, Some(table), _) => {
                let scans =
                    self.on_table(table).filter(|&it| script.statements[it].scan().is_some());
                self.set_route(Vec::from_iter(scans), Route::Table);
            }
            (Choice::Purge, Some(table), _) => self.state.engine.0.purge_table(table),
            (Choice::Haste, ..) => self.state.clock.is_hasty = true,
            (Choice::Delay, _, Some(timing)) => self.state.clock.delay(timing),
            (Choice::Route(route), ..) => self.set_route(Vec::from_iter(self.twins(number)), route),
            (Choice::Pause(locks), ..) => self.chosen.pause = Some(locks),
            _ => unreachable!("a server makes only the choices that it has offered"),
        }
    }

    fn set_route(&mut self, statements: Vec<usize>, route: Route) {
        self.state.routes.extend(statements.iter().map(|&it| (it, route)));
        self.chosen.routes.extend(statements.iter().map(|&it| (it, route)));
    }

    /// The route that the server has chosen for a statement instead of the usual one.
    pub(super) fn route(&self, statement: usize) -> Option<Route> {
        self.chosen.routes.get(&statement).copied()
    }

    fn has_started(&self, statement: usize) -> bool {
        self.state.replies[statement].is_some() || self.is_running(statement)
    }

    fn on_table(&self, table: usize) -> impl Iterator<Item = usize> {
        let statements = &self.script.statements;
        (0..statements.len()).filter(move |&it| statements[it].table() == Some(table))
    }

    /// The statements that look for rows in the same way as this one, and so get the same plan.
    fn twins(&self, number: usize) -> impl Iterator<Item = usize> {
        let statements = &self.script.statements;
        (0..statements.len()).filter(move |&it| statements[it].search == statements[number].search)
    }

    fn may_be_serializable(&self) -> bool {
        let sets_it = |statement: &Statement| match statement.command {
            Command::Control(
                Control::Begin { modes, .. }
                | Control::SetTransaction(modes)
                | Control::SetSession(modes),
            ) => modes.isolation == Some(Isolation::Serializable),
            _ => false,
        };
        self.isolation == Isolation::Serializable || self.script.statements.iter().any(sets_it)
    }

    fn takes_locks(&self, number: usize) -> bool {
        let data = self.script.statements[number].data();
        data.is_some_and(|it| it.locking().is_some() || self.may_be_serializable())
    }

    /// True if the order in which a statement finds its rows can change a lock or a result.
    fn depends_on_order(&self, number: usize) -> bool {
        let statements = &self.script.statements;
        let mut variables = statements.iter().flat_map(|it| &it.variables);
        self.takes_locks(number)
            || statements[number].scan().is_some_and(|it| it.limit.is_some() || it.offset > 0)
            || variables.any(|it| it.first_row_of() == Some(number))
    }

    fn depends_on_storage(&self, number: usize) -> bool {
        let Some(scan) = self.script.statements[number].scan() else { return false };
        self.depends_on_order(number) && !scan.has_definite_order(&self.script.tables[scan.table])
    }

    fn other_routes(&self, number: usize) -> Vec<Route> {
        let (statement, variables) = (&self.script.statements[number], self.variables(number));
        let Some((data, scan)) = statement.data().zip(statement.scan()) else { return Vec::new() };
        if variables.contains(&None) || !self.twins(number).any(|it| self.depends_on_order(it)) {
            return Vec::new();
        }
        let (table, scope) = (&self.script.tables[scan.table], self.scope(number, &variables));
        Plan::other_routes(table, scan, data.output.as_ref(), scope, &|| {
            self.store().rows(scan.table)
        })
    }

    /// The unfinished statements of other connections that can be affected by a statement's locks or changes.
    fn rivals(&self, number: usize) -> Vec<usize> {
        let Some(table) = self.script.statements[number].table() else { return Vec::new() };
        let is_rival = |&other: &usize| {
            let connection = self.connection_of(other);
            let sees_changes = self.isolation_of(connection) == Some(Isolation::ReadUncommitted);
            connection != self.connection_of(number)
                && self.state.replies[other].is_none()
                && (self.takes_locks(other) || sees_changes)
        };
        self.on_table(table).filter(is_rival).collect()
    }

    /// The pauses to try for a statement that, from this state, goes on to lock these rows.
    pub(crate) fn pauses(&self, number: usize, locked: &[Row]) -> Vec<Choice> {
        // One connection never needs to pause, because a statement that runs without a pause can close a
        // cycle of waits.
        if locked.len() < 2 || self.state.paused.len() + 1 >= self.script.connections.len() {
            return Vec::new();
        }
        let rivals = self.rivals(number);
        let concerns = |rival: usize, row: &Row| {
            let (statement, variables) = (&self.script.statements[rival], self.variables(rival));
            statement.data().zip(statement.table()).is_some_and(|(data, table)| {
                let (table, scope) = (&self.script.tables[table], self.scope(rival, &variables));
                Search { data, table, scope }.finds(row)
            })
        };
        let concerned = |row: &Row| Vec::from_iter(rivals.iter().map(|&it| concerns(it, row)));
        let groups = Vec::from_iter(locked.iter().map(concerned));
        let is_tried = |&locks: &usize| {
            let is_alike = |before: &Vec<bool>| *before == groups[locks];
            locks < PAUSES_PER_GROUP
                || !groups[locks - PAUSES_PER_GROUP..locks].iter().all(is_alike)
        };
        let points = (1..locked.len()).filter(|_| !rivals.is_empty()).filter(is_tried);
        points.map(Choice::Pause).collect()
    }

    /// In PostgreSQL, the earlier statement of the open transaction whose time this statement shares.
    pub(super) fn timed_with(&self, number: usize) -> Option<usize> {
        let transaction =
            self.transaction_of(number).filter(|_| !self.script.database.is_mysql())?;
        let is_timed = |&it: &usize| self.script.statements[it].data().is_some();
        (0..number).filter(is_timed).find(|&it| self.owner(it) == Some(transaction))
    }
}
