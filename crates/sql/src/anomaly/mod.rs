//! Names the anomaly of a run that no serial order explains.
//!
//! The names are those of Berenson et al. (1995), except for "stale read". Each anomaly but the dirty read
//! is a cycle of two transactions, and contains a change that a statement has missed. Longer cycles have
//! no name.

mod dependencies;
mod search;

use std::collections::BTreeMap;

use stdx::{Phrase, phrase};

use self::dependencies::{Dependencies, Dependency};
use self::search::Effect;
pub(crate) use self::search::Search;
use crate::run::Run;
use crate::wording::names;

/// The way in which a run differs from all serial orders. If several apply, the first in this list is
/// reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Anomaly {
    /// A transaction has overwritten a change that its query had missed.
    LostUpdate,
    /// A row has begun or ceased to match a condition, and only some of a transaction's statements saw that.
    Phantom,
    /// Two queries of a transaction have returned different versions of one row.
    NonRepeatableRead,
    /// A query has missed a change of a row, and a write of the same transaction has found that change.
    StaleRead,
    /// A transaction has seen another's change of one row, and missed its change of a second row.
    ReadSkew,
    /// Two transactions have each missed a change by the other.
    WriteSkew,
    /// A query has returned a change that was not committed.
    DirtyRead,
}

impl Anomaly {
    /// The name in lower case.
    pub fn name(self) -> Phrase {
        match self {
            Anomaly::DirtyRead => phrase!("dirty read"),
            Anomaly::LostUpdate => phrase!("lost update"),
            Anomaly::Phantom => phrase!("phantom"),
            Anomaly::NonRepeatableRead => phrase!("non-repeatable read"),
            Anomaly::StaleRead => phrase!("stale read"),
            Anomaly::ReadSkew => phrase!("read skew"),
            Anomaly::WriteSkew => phrase!("write skew"),
        }
    }
}

/// The anomaly of two dependencies that form a cycle. `missed` is a missed change.
fn cycle(missed: &Dependency, other: &Dependency, on_row: &[&Dependency]) -> Option<Anomaly> {
    if !other.is_seen {
        let is_mutual = (other.reader, other.writer) == (missed.writer, missed.reader);
        return is_mutual.then_some(Anomaly::WriteSkew);
    }
    if (other.reader, other.writer) != (missed.reader, missed.writer) {
        return None;
    }
    let is_used_by_write = other.is_write && !missed.is_write;
    let is_reread = |it: &&Dependency| {
        it.is_seen && !it.is_write && (missed.statement..other.statement).contains(&it.statement)
    };
    let overwrites = is_used_by_write
        && missed.statement < other.statement
        && !on_row.iter().any(is_reread)
        && other.effect == Effect::Changes
        && other.columns.iter().any(|it| missed.columns.contains(it));
    Some(match (missed.effect, other.effect) {
        _ if missed.row != other.row => Anomaly::ReadSkew,
        (Effect::Enters, _) => Anomaly::Phantom,
        _ if overwrites => Anomaly::LostUpdate,
        _ if is_used_by_write => Anomaly::StaleRead,
        (Effect::Changes, Effect::Changes) => Anomaly::NonRepeatableRead,
        _ => Anomaly::Phantom,
    })
}

/// Finds the cycle whose anomaly comes first in `Anomaly`. To avoid comparing all pairs, each missed change
/// is compared only with the dependencies on its own row, and with one seen and one missed change between the
/// same two transactions.
fn first_cycle(all: &[Dependency]) -> Option<(Anomaly, &Dependency, &Dependency)> {
    let (mut by_row, mut firsts) = (BTreeMap::<_, Vec<&Dependency>>::new(), BTreeMap::new());
    for it in all {
        by_row.entry((it.reader, it.writer, &it.row)).or_default().push(it);
        firsts.entry((it.reader, it.writer, it.is_seen)).or_insert(it);
    }
    let cycles = all.iter().filter(|it| !it.is_seen).flat_map(|missed| {
        let Dependency { reader, writer, ref row, .. } = *missed;
        let elsewhere = [(reader, writer, true), (writer, reader, false)].map(|it| firsts.get(&it));
        let on_row = &by_row[&(reader, writer, row)];
        let others = on_row.iter().chain(elsewhere.into_iter().flatten());
        others.filter_map(move |&other| Some((cycle(missed, other, on_row)?, missed, other)))
    });
    cycles.min_by_key(|it| it.0)
}

impl Run {
    /// Returns the run's anomaly, and a sentence that describes the steps involved. Meant for a run without a
    /// serial order: in other runs, equal values may make a cycle harmless.
    pub(crate) fn anomaly(&self) -> Option<(Anomaly, Phrase)> {
        let Dependencies { all, dirty_read } = Dependencies::of(self);
        let name = |statement| names(self.script(), &[self.server.connection_of(statement)]);
        let step = |statement| self.steps().take_while(|it| it.statement != statement).count() + 1;
        let cycle = first_cycle(&all);
        if let Some(lost) = self.server.lost_update()
            && cycle.is_none_or(|it| it.0 != Anomaly::LostUpdate)
        {
            let table = &self.script().tables[self.script().statements[lost.write].table()?];
            let sentence = phrase!(
                "Lost update: {0} reads {1} in step {2}, another connection changes it, and {0} overwrites \
                 that change in step {3}.",
                name(lost.write),
                Phrase::data(&table.columns[lost.column].name),
                step(lost.read),
                step(lost.write)
            );
            return Some((Anomaly::LostUpdate, sentence));
        }
        let Some((anomaly, missed, other)) = cycle else {
            let sentence = phrase!(
                "Dirty read: in step {0}, {1} sees a change that is not committed.",
                step(dirty_read?),
                name(dirty_read?)
            );
            return Some((Anomaly::DirtyRead, sentence));
        };
        let (reader, writer) = (name(missed.statement), name(missed.writer));
        let (missed, other) = (step(missed.statement), step(other.statement));
        let sentence = match anomaly {
            Anomaly::LostUpdate => phrase!(
                "Lost update: {0} misses {1}’s change in step {2}, and overwrites it in step {3}.",
                reader,
                writer,
                missed,
                other
            ),
            Anomaly::Phantom => phrase!(
                "Phantom: {1} adds or removes a matching row. {0} sees that in step {3}, but not in \
                 step {2}.",
                reader,
                writer,
                missed,
                other
            ),
            Anomaly::NonRepeatableRead => phrase!(
                "Non-repeatable read: {0} sees {1}’s change of a row in step {3}, but not in step {2}.",
                reader,
                writer,
                missed,
                other
            ),
            Anomaly::StaleRead => phrase!(
                "Stale read: {0}’s query in step {2} misses a change by {1} that its write in step {3} \
                 finds.",
                reader,
                writer,
                missed,
                other
            ),
            Anomaly::ReadSkew if missed == other => phrase!(
                "Read skew: after its wait in step {2}, {0} sees one of {1}’s changes and misses another.",
                reader,
                writer,
                missed
            ),
            Anomaly::ReadSkew => phrase!(
                "Read skew: {0} misses one of {1}’s changes in step {2}, and sees another in step {3}.",
                reader,
                writer,
                missed,
                other
            ),
            Anomaly::DirtyRead => unreachable!("no cycle is a dirty read"),
            Anomaly::WriteSkew => phrase!(
                "Write skew: {0} misses {1}’s change in step {2}, and {1} misses {0}’s in step {3}.",
                reader,
                writer,
                missed,
                other
            ),
        };
        Some((anomaly, sentence))
    }
}
