//! What a search has exercised and judged. Workers of a parallel search add theirs together.

use serde::{Deserialize, Serialize};

use crate::explore::request::liveness::Outlook;
use crate::world::Coverage;

/// The evidence on which a search's verdict rests.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Evidence {
    pub(in crate::explore) coverage: Coverage,
    /// A bit for each operation or other action on offer that has happened in some run.
    pub(in crate::explore) offers: u32,
    pub(in crate::explore) outlook: Outlook,
    /// True if a judged history had a result that other operations could have made wrong.
    pub(in crate::explore) has_telling_history: bool,
    /// The hash of each judged history in ascending order, with the reason if it stayed undecided.
    pub(in crate::explore) histories: Vec<(u64, Option<String>)>,
}

impl Evidence {
    /// Adds that of another part of the same search.
    pub fn add(&mut self, other: Evidence) {
        self.coverage.add(other.coverage);
        self.offers |= other.offers;
        self.has_telling_history |= other.has_telling_history;
        self.outlook.add(other.outlook);
        self.histories.extend(other.histories);
        self.histories.sort_unstable();
        self.histories.dedup_by_key(|(hash, _)| *hash);
    }

    /// The number of different histories that were judged.
    pub fn judged(&self) -> usize {
        self.histories.len()
    }

    /// The reason for each of them that stayed undecided.
    pub fn undecided(&self) -> impl Iterator<Item = &str> {
        self.histories.iter().filter_map(|(_, why)| why.as_deref())
    }
}
