//! The released summary of a node, and its conversion from a node's picture.

use serde::Serialize;

use crate::model::picture::{CellState, NodePicture, StoredValue};
use crate::model::text;
use crate::model::view::LogCell;
use stdx::worded;

/// The most cells of a card.
pub const CARD_CELLS_MAX: usize = 14;

/// A node's card.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Card {
    /// Its activity: `leads`, `voted for n5`. Empty where its role says as much.
    #[serde(serialize_with = "text::name")]
    pub activity: String,
    /// The answers that it counts, where it counts some.
    pub tally: Option<Tally>,
    /// The end of its log, or its copy of the data. Values side by side under one key have one index.
    pub cells: Vec<LogCell>,
    /// The number of cells that are left out.
    pub skipped: u64,
}

/// Answers, counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Tally {
    /// Those it has.
    pub count: u32,
    /// Those it needs.
    pub needed: u32,
}

impl Card {
    /// A card of a node that does this.
    pub fn of(activity: impl Into<String>) -> Self {
        Card { activity: activity.into(), ..Card::default() }
    }

    /// The card of a node that counts answers.
    pub fn counting(activity: impl Into<String>, count: u32, needed: u32) -> Self {
        Card { tally: Some(Tally { count, needed }), ..Card::of(activity) }
    }

    pub(crate) fn of_picture(picture: NodePicture) -> Self {
        let NodePicture { activity, tally, entries, log_length, values, .. } = picture;
        let tally =
            (tally.needed > 0).then_some(Tally { count: tally.count, needed: tally.needed });
        let card = Card { tally, ..Card::of(activity) };
        if log_length == 0 {
            return card.with_data(cells_of(&values));
        }
        let mut cells = Vec::new();
        for entry in entries {
            let text = if entry.state == CellState::Missing { String::new() } else { entry.text };
            let committed = entry.state == CellState::Settled;
            cells.push(LogCell { index: entry.first, period: entry.colour, text, committed });
        }
        card.with_log(log_length, cells)
    }

    /// With the end of a log that has `length` entries, of which `cells` are the last ones at least.
    pub fn with_log(mut self, length: u64, mut cells: Vec<LogCell>) -> Self {
        cells.drain(..cells.len().saturating_sub(CARD_CELLS_MAX));
        self.skipped = length.saturating_sub(cells.len() as u64);
        self.cells = cells;
        self
    }

    /// With a copy of data; of much, what changed last.
    pub fn with_data(mut self, cells: Vec<LogCell>) -> Self {
        self.cells = cells;
        self.keep_newest(CARD_CELLS_MAX);
        self
    }

    /// Leaves out all but the newest cells.
    pub fn keep_newest(&mut self, most: usize) {
        while self.cells.len() > most {
            let oldest = (0..self.cells.len()).min_by_key(|place| self.cells[*place].period);
            self.cells.remove(oldest.unwrap_or_default());
            self.skipped += 1;
        }
    }
}

/// Values in the released form of cells.
pub(crate) fn cells_of(values: &[StoredValue]) -> Vec<LogCell> {
    let cell = |value: &StoredValue| {
        let home = value.hint_for.map(|home| format!("→{home}")).unwrap_or_default();
        let text = match &*value.key {
            "" => value.text.clone(),
            key => worded!("{0}={1}{2}", key, value.text, home),
        };
        LogCell { index: value.index, period: value.colour, text, committed: value.is_committed }
    };
    values.iter().map(cell).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cell(index: u64, period: u64) -> LogCell {
        LogCell { index, period, text: String::new(), committed: false }
    }

    #[test]
    fn of_a_log_the_end_is_kept_and_of_data_the_newest() {
        let places = |card: &Card| card.cells.iter().map(|cell| cell.index).collect::<Vec<_>>();
        let log = Card::of("leads").with_log(100, (81..=100).map(|place| cell(place, 1)).collect());
        assert_eq!(places(&log), (87..=100).collect::<Vec<_>>());
        assert_eq!(log.skipped, 86);
        let mut data =
            Card::default().with_data((1..=5).map(|key| cell(key, 10 - key % 3)).collect());
        assert_eq!((data.cells.len(), data.skipped), (5, 0));
        data.keep_newest(2);
        assert_eq!((places(&data), data.skipped), (vec![3, 4], 3));
    }
}
