//! A script that has been read for one database.

use stdx::{Phrase, phrase};

use crate::client::Variable;
use crate::clock::Timing;
use crate::expression::Expression;
use crate::level::Database;
use crate::refusal::{Position, Refusal};
use crate::schema::Table;
use crate::statement::{Action, Assignment, Command, Data, Scan, Verb};
use crate::wording::names;

/// The version of the rules by which a script runs. A stored run keeps its edition, so that it replays as it
/// was recorded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Edition {
    /// Only `BEGIN` begins a transaction, no time passes, and statements are planned as they are written.
    First,
    /// The rules for every new run, and for every search.
    Second,
}

/// Tables, their initial rows, and the statements of the connections.
#[derive(Debug)]
pub struct Script {
    pub(crate) database: Database,
    pub(crate) tables: Vec<Table>,
    pub(crate) setup: Vec<Statement>,
    pub(crate) statements: Vec<Statement>,
    pub(crate) connections: Vec<String>,
    /// How the script depends on time; `None` if no time passes in it.
    pub(crate) timing: Option<Timing>,
    pub(crate) edition: Edition,
}

/// One statement of a connection.
#[derive(Debug)]
pub struct Statement {
    pub(crate) position: Position,
    pub(crate) connection: usize,
    pub(crate) text: String,
    pub(crate) command: Command,
    /// The condition of `IF … THEN`.
    pub(crate) guard: Option<Expression>,
    /// The values of earlier replies that the statement uses, by slot.
    pub(crate) variables: Vec<Variable>,
    /// The slots of the variables that hold a time.
    pub(crate) time_slots: Vec<usize>,
    /// True for `SELECT … INTO`.
    pub(crate) stores_row: bool,
    /// True if the statement is a step of its own. False if it is sent along with its connection's next
    /// statement, as `BEGIN` usually is.
    pub(crate) is_step: bool,
    /// True if no `BEGIN` precedes the statement, but a `COMMIT` or `ROLLBACK` follows it.
    pub(crate) implies_begin: bool,
    /// The index of the first statement that searches for rows in the same way as this one, and so shares its
    /// plan.
    pub(crate) search: usize,
    /// The columns that the statement overwrites with a constant, whatever their value.
    pub(crate) blind: Vec<usize>,
}

impl Script {
    /// Reads pasted SQL in the dialect of a database.
    pub fn read(text: &str, database: Database) -> Result<Script, Refusal> {
        Script::read_as(text, database, Edition::Second)
    }

    /// Reads the SQL of a stored run.
    pub fn read_as(text: &str, database: Database, edition: Edition) -> Result<Script, Refusal> {
        crate::read::script(text, database, edition)
    }

    /// The earliest edition in which the text runs as this script does.
    pub fn edition(&self) -> Edition {
        self.edition
    }

    /// The connections that have a transaction without a `BEGIN`.
    pub fn implied_transactions(&self) -> Vec<usize> {
        let implies = |&it: &usize| self.statements_of(it).any(|it| it.implies_begin);
        (0..self.connections.len()).filter(implies).collect()
    }

    /// The statements of one connection.
    pub fn statements_of(&self, connection: usize) -> impl Iterator<Item = &Statement> {
        self.statements.iter().filter(move |it| it.connection == connection)
    }

    /// Describes, in whole sentences, which server is modelled and how the text was interpreted.
    pub fn reading(&self) -> Phrase {
        let share = |connection| {
            let count = self.statements_of(connection).count();
            phrase!("{0|statement|statements} for {1}", count, names(self, &[connection]))
        };
        let shares = Vec::from_iter((0..self.connections.len()).map(share));
        let version = Phrase::data(self.database.version());
        let sentence = phrase!("The model of {0} got {1}.", version, Phrase::list(&shares));
        match &self.implied_transactions()[..] {
            [] => sentence,
            implied => phrase!(
                "{0} In {1}, a COMMIT or ROLLBACK implies the missing BEGIN.",
                sentence,
                names(self, implied)
            ),
        }
    }

    /// True if a connection's statement can give the column of an existing row a new value.
    pub(crate) fn changes(&self, table: usize, column: usize) -> bool {
        let is_automatic = self.tables[table].columns[column].is_set_on_update;
        let on_table = self.statements.iter().filter(|it| it.table() == Some(table));
        on_table.flat_map(Statement::assignments).any(|it| is_automatic || it.column == column)
    }

    /// True if a statement's condition tests a column that changes, as an optimistic lock does.
    pub(crate) fn tests_changing_column(&self, statement: &Statement) -> bool {
        statement.table().zip(statement.filter()).is_some_and(|(table, filter)| {
            filter
                .any(&|it| matches!(it, Expression::Column(column) if self.changes(table, *column)))
        })
    }

    /// The database whose dialect and behaviour apply.
    pub fn database(&self) -> Database {
        self.database
    }

    /// The names of the connections, sorted.
    pub fn connections(&self) -> &[String] {
        &self.connections
    }

    /// The labelled statements, in their written order.
    pub fn statements(&self) -> &[Statement] {
        &self.statements
    }

    /// The statement and the connection of each step, in the written order. `BEGIN` and `SET` are not steps
    /// of their own where their timing cannot matter to another connection.
    pub fn steps(&self) -> impl Iterator<Item = (usize, usize)> {
        let steps = self.statements.iter().enumerate().filter(|(_, it)| it.is_step);
        steps.map(|(number, statement)| (number, statement.connection))
    }

    /// The connection of each step, in the written order.
    pub fn written_order(&self) -> impl Iterator<Item = usize> {
        self.steps().map(|(_, connection)| connection)
    }

    pub(crate) fn is_step(&self, statement: usize) -> bool {
        self.statements[statement].is_step
    }
}

impl Statement {
    /// The line on which the statement begins, from one.
    pub fn line(&self) -> u32 {
        self.position.line
    }

    /// The position of its connection in [`Script::connections`].
    pub fn connection(&self) -> usize {
        self.connection
    }

    /// The SQL on one line, without label, comments and semicolon.
    pub fn text(&self) -> &str {
        &self.text
    }

    pub(crate) fn data(&self) -> Option<&Data> {
        if let Command::Data(data) = &self.command { Some(data) } else { None }
    }

    pub(crate) fn scan(&self) -> Option<&Scan> {
        if let Action::Scan(scan) = &self.data()?.action { Some(scan) } else { None }
    }

    pub(crate) fn table(&self) -> Option<usize> {
        match &self.data()?.action {
            Action::Compute(_) => None,
            Action::Scan(scan) => Some(scan.table),
            Action::Insert(insert) => Some(insert.table),
        }
    }

    /// The `WHERE` of a query, a write or an upsert.
    pub(crate) fn filter(&self) -> Option<&Expression> {
        match &self.data()?.action {
            Action::Compute(filter) | Action::Scan(Scan { filter, .. }) => filter.as_ref(),
            Action::Insert(insert) => insert.upsert.as_ref()?.filter.as_ref(),
        }
    }

    /// The assignments to an existing row.
    pub(crate) fn assignments(&self) -> &[Assignment] {
        match self.data().map(|it| &it.action) {
            Some(Action::Scan(Scan { verb: Verb::Update(all), .. })) => all,
            Some(Action::Insert(insert)) => {
                insert.upsert.as_ref().and_then(|it| it.assignments.as_deref()).unwrap_or_default()
            }
            _ => &[],
        }
    }

    /// True for an upsert that only sets columns to their present values, as `SET name = EXCLUDED.name` does
    /// for a conflict in `name`. Clients use it to insert a row unless it exists.
    pub(crate) fn keeps_existing_row(&self, tables: &[Table]) -> bool {
        let Some(Action::Insert(insert)) = self.data().map(|it| &it.action) else { return false };
        let Some(upsert) = &insert.upsert else { return false };
        let is_in_key = |column: usize| {
            let mut keys = upsert.indexes.iter().map(|&it| &tables[insert.table].indexes[it]);
            keys.any(|it| it.columns[..it.declared].contains(&column))
        };
        self.assignments().iter().all(|it| match it.value {
            Expression::Column(column) => column == it.column,
            Expression::Proposed(column) => column == it.column && is_in_key(column),
            _ => false,
        })
    }

    /// The assignments to new rows.
    pub(crate) fn insertions(&self) -> impl Iterator<Item = &Assignment> {
        let rows = match self.data().map(|it| &it.action) {
            Some(Action::Insert(insert)) => &insert.rows[..],
            _ => &[],
        };
        rows.iter().flatten()
    }

    /// True if the reply tells the client something about this column of the rows that it has found.
    pub(crate) fn reads(&self, column: usize) -> bool {
        let Some(output) = self.data().and_then(|it| it.output.as_ref()) else { return false };
        let is_query = self.data().is_some_and(|it| !it.is_write());
        output
            .inputs()
            .into_iter()
            .chain(self.filter().filter(|_| is_query))
            .any(|it| it.uses(column))
    }

    /// All expressions of the statement, with their parts.
    pub(crate) fn parts(&self) -> Vec<&Expression> {
        let assigned = self.assignments().iter().chain(self.insertions()).map(|it| &it.value);
        let order = self.scan().into_iter().flat_map(|it| &it.order).map(|it| &it.value);
        let output =
            self.data().and_then(|it| it.output.as_ref()).into_iter().flat_map(|it| it.inputs());
        let all = self.guard.iter().chain(self.filter()).chain(assigned).chain(order).chain(output);
        all.flat_map(Expression::parts).collect()
    }
}
