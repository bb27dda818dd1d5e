//! A compact overview of a history of any length: counts of outcomes, and a miniature timeline.

use std::collections::BTreeMap;
use std::fmt::Write;

use serde::Serialize;

use super::picture::PictureView;
use crate::formats::{Format, Recorded};
use crate::history::{Answer, Record};

/// The horizontal resolution of the miniature timeline. Operations within one cell are drawn together.
const CELLS: usize = 1000;
/// The maximum number of rows in the miniature timeline; further clients share rows.
const ROWS_MAX: usize = 12;
/// The minimum width, out of `CELLS`, of a violating operation's stroke in the miniature timeline.
const CULPRIT_CELLS: usize = 4;
/// A violation's operations get a separate timeline only if there are at most this many.
const CULPRITS_MAX: usize = 60;
/// The CSS classes of the miniature timeline's layers, from bottom to top.
const CLASSES: [&str; 3] = ["unsure", "done", "culprit"];

/// The counts of a history's outcomes, and a miniature timeline of all its operations.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Overview {
    /// The number of operations that returned with a result.
    pub succeeded: u32,
    /// The number of operations that failed.
    pub failed: u32,
    /// The number of operations whose outcome is unknown.
    pub unknown: u32,
    /// An SVG with a row for each client and a stroke for each operation, with classes and without styles.
    pub strip: String,
    /// The markup of a timeline of only the operations that prove the violation. Empty if there are
    /// none or too many, or if they are the whole history.
    pub culprits: String,
}

pub(super) fn overview(recorded: &Recorded, culprits: &[u32]) -> Overview {
    let records = &recorded.history.records;
    let count = |answer: Answer| records.iter().filter(|it| it.answer == answer).count() as u32;
    let (aborted, unknown) = (count(Answer::Aborted), count(Answer::Unknown));
    // etcd's logs report a refused compare-and-set as a failure, so it must not count as a success too.
    let refused = if recorded.format == Format::Etcd { count(Answer::Refused) } else { 0 };
    let few: Vec<usize> = culprits.iter().map(|index| *index as usize).collect();
    let has_own = (1..=CULPRITS_MAX).contains(&few.len()) && few.len() < records.len();
    let own = has_own.then(|| PictureView::of(recorded, &few, &[], culprits));
    Overview {
        succeeded: records.len() as u32 - aborted - refused - unknown,
        failed: recorded.failed.max(aborted + refused),
        unknown,
        strip: strip(records, &few),
        culprits: own.map_or(String::new(), |own| own.markup(false, &|bar| Some(bar.text.clone()))),
    }
}

fn strip(records: &[Record], culprits: &[usize]) -> String {
    let (mut first, mut last, mut clients) = (u64::MAX, 0, BTreeMap::new());
    for record in records {
        first = first.min(record.call);
        last = last.max(record.returned.unwrap_or(record.call));
        let next = clients.len();
        clients.entry(record.client).or_insert(next);
    }
    let rows = clients.len().clamp(1, ROWS_MAX);
    let span = u128::from(last.saturating_sub(first).max(1));
    let cell = |time: u64| (u128::from(time - first) * (CELLS as u128 - 1) / span) as usize;
    // Pad each row, so that a widened mark at the last cell stays within its row.
    let width = CELLS + CULPRIT_CELLS;
    let mut filled = vec![false; CLASSES.len() * rows * width];
    let mut fill = |class: usize, record: &Record, least: usize| {
        let start = (class * rows + clients[&record.client] % rows) * width;
        let from = cell(record.call);
        let to = record.returned.map_or(CELLS - 1, cell).max(from + least - 1);
        filled[start + from..=start + to].fill(true);
    };
    for record in records {
        fill(usize::from(!matches!(record.answer, Answer::Unknown | Answer::Aborted)), record, 1);
    }
    for index in culprits {
        fill(2, &records[*index], CULPRIT_CELLS);
    }
    let mut svg = format!("<svg viewBox=\"0 0 {width} {rows}\" preserveAspectRatio=\"none\">");
    for (class, layer) in CLASSES.iter().zip(filled.chunks(rows * width)) {
        let _ = write!(svg, "<path class=\"{class}\" d=\"");
        for (y, row) in layer.chunks(width).enumerate() {
            let mut x = 0;
            for stroke in row.chunk_by(|one, other| one == other) {
                if stroke[0] {
                    let _ = write!(svg, "M{x} {y}.5h{}", stroke.len());
                }
                x += stroke.len();
            }
        }
        svg += "\"/>";
    }
    svg + "</svg>"
}
