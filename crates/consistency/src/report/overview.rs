//! A whole history at a glance, however long it is: how its operations ended, and a strip with all of them.

use std::collections::BTreeMap;
use std::fmt::Write;

use serde::Serialize;

use super::picture::PictureView;
use crate::formats::{Format, Recorded};
use crate::history::{Answer, Record};

/// The width of the strip, in cells. Operations within one cell merge.
const CELLS: usize = 1000;
/// The most rows of the strip; further clients share them.
const ROWS_MAX: usize = 12;
/// The least width of a culprit, in cells.
const CULPRIT_CELLS: usize = 4;
/// The most culprits that have a picture of their own.
const CULPRITS_MAX: usize = 60;
/// The classes of the strip's paths, from the lowest.
const CLASSES: [&str; 3] = ["unsure", "done", "culprit"];

/// A history at a glance.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Overview {
    /// The number of operations that returned with a result.
    pub succeeded: u32,
    /// The number of those that failed.
    pub failed: u32,
    /// The number of those whose outcome nobody knows.
    pub unknown: u32,
    /// An SVG with a row for each client and a stroke for each operation, with classes and without styles.
    pub strip: String,
    /// The markup of a picture of the culprits alone; empty if they are none, many, or all operations.
    pub culprits: String,
}

pub(super) fn overview(recorded: &Recorded, culprits: &[u32]) -> Overview {
    let records = &recorded.history.records;
    let count = |answer: Answer| records.iter().filter(|it| it.answer == answer).count() as u32;
    let (aborted, unknown) = (count(Answer::Aborted), count(Answer::Unknown));
    // In etcd's logs a comparison that failed is among the failures, and is kept as a record.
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
    // A row ends with a cell that stays empty, and so ends every stroke.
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
