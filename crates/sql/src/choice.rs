//! The choices that a real server makes, and that the text of a script does not decide.

use stdx::{Phrase, phrase};

use crate::plan::Route;
use crate::script::Script;

/// How much of a real server's nondeterminism a step or a search explores. Each value includes the earlier
/// ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Latitude {
    /// Explores which transaction is the victim of a deadlock, and the order in which waiters wake.
    Usual,
    /// Also explores query plans, purging and the passing of time: all that can vary when someone types the
    /// script by hand.
    Typed,
    /// Also explores other physical orders of PostgreSQL's initial rows.
    Storage,
    /// Also explores statements that run concurrently and interleave.
    Races,
}

impl Latitude {
    /// All values, from the narrowest.
    pub const ALL: [Latitude; 4] =
        [Latitude::Usual, Latitude::Typed, Latitude::Storage, Latitude::Races];
}

/// A departure from the usual behaviour, just before a statement starts or goes on. Several choices for
/// one statement are made in the order of this list, so that each combination is tried once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Choice {
    /// PostgreSQL stores the initial rows of the statement's table in the order with this number.
    Arrangement(u8),
    /// PostgreSQL knows that the statement's table is small, and never uses its indexes to find rows.
    SmallTable,
    /// InnoDB removes the deleted keys of the statement's table that no snapshot needs.
    Purge,
    /// All statements of the run are sent within one second.
    Haste,
    /// More time passes than all intervals of the script together.
    Delay,
    Route(Route),
    /// The statement pauses after taking this many locks, and other statements overtake it.
    Pause(usize),
}

impl Choice {
    pub fn latitude(self) -> Latitude {
        match self {
            Choice::Arrangement(_) => Latitude::Storage,
            Choice::Pause(_) => Latitude::Races,
            _ => Latitude::Typed,
        }
    }

    /// True if this choice may be made after `earlier`, for the same statement.
    pub fn follows(self, earlier: Choice) -> bool {
        self > earlier && std::mem::discriminant(&self) != std::mem::discriminant(&earlier)
    }

    /// The choice as a clause that can follow "if".
    pub fn clause(self, script: &Script, statement: usize) -> Phrase {
        let (database, statement) = (script.database, &script.statements[statement]);
        let table = || &script.tables[statement.table().expect("only time concerns no table")];
        let columns = |index: usize| {
            let index = &table().indexes[index];
            let names =
                index.columns[..index.declared].iter().map(|&it| &*table().columns[it].name);
            Phrase::data(&Vec::from_iter(names).join(", "))
        };
        match self {
            Choice::Arrangement(_) => {
                phrase!("PostgreSQL stores the rows of {0} in another order", table().name)
            }
            Choice::Purge => phrase!("MySQL has purged a deleted key of {0}", table().name),
            Choice::Haste => phrase!("the statements run within one second"),
            Choice::Delay => phrase!("enough time passes before line {0}", statement.line()),
            Choice::Route(Route::Index(index)) => {
                phrase!("{0} uses the index on {1}", database, columns(index))
            }
            Choice::Route(Route::WholeIndex(index)) => {
                phrase!("MySQL scans the whole index on {0}", columns(index))
            }
            Choice::Route(Route::Bitmap(_)) => {
                phrase!("PostgreSQL reads the rows of {0} in their order of storage", table().name)
            }
            Choice::SmallTable | Choice::Route(Route::Table) => {
                phrase!("{0} scans the whole table {1}", database, table().name)
            }
            Choice::Pause(_) => {
                phrase!("another statement overtakes the one in line {0}", statement.line())
            }
        }
    }
}

/// The number of alternative physical orders that are tried for a table with `rows` initial rows.
pub(crate) fn arrangement_count(rows: usize) -> u8 {
    match rows {
        0 | 1 => 0,
        3 => 5,
        _ => 1,
    }
}

/// Reorders rows. Arrangement 0 reverses them, which swaps every pair. The others add rotations, so that all
/// orders of three rows are covered.
pub(crate) fn arrange<T>(rows: &mut [T], arrangement: u8) {
    if arrangement < 3 {
        rows.reverse();
    }
    rows.rotate_left([0, 1, 2, 1, 2][usize::from(arrangement)]);
}
