//! Selects, labels and positions the operations for a history's timeline.

use serde::ser::SerializeMap;
use serde::{Serialize, Serializer};
use stdx::compact_sort;

use super::layout::layout;
use crate::formats::{Recorded, client_name};
use crate::history::{LABEL_MAX, label, label_width, short};
use crate::model::Model;
use crate::verdict::{Order, Verdict};

/// The maximum number of operations drawn on a timeline.
pub const DRAWN_MAX: usize = 1_500;

/// The operations that a picture leaves out.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum Left {
    /// No operation is left out.
    Nothing,
    /// Only the operations on this key are drawn.
    OtherKeys(
        #[serde(serialize_with = "keyed")]
        #[cfg_attr(test, ts(type = "{ key: string }"))]
        String,
    ),
    /// The history is too long, so only one stretch of it is drawn.
    Far {
        /// The position of the first operation of the drawn stretch, starting at 1.
        from: usize,
        /// The total number of operations, drawn or not.
        of: usize,
    },
}

/// Serialises a string as `{"key": …}`, because serde can add an enum's tag to a map but not to a string.
fn keyed<S: Serializer>(key: &str, serializer: S) -> Result<S::Ok, S::Error> {
    let mut map = serializer.serialize_map(Some(1))?;
    map.serialize_entry("key", key)?;
    map.end()
}

/// A history's timeline as serialisable data. Lengths are in pixels.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct PictureView {
    /// The client name of each row, from the top.
    pub lanes: Vec<String>,
    /// The timeline's total width, in pixels.
    pub width: u32,
    /// One bar for each operation drawn.
    pub bars: Vec<DrawnBar>,
    /// The operations that are not drawn.
    pub left: Left,
}

/// The labelled bar that represents one operation on the timeline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct DrawnBar {
    /// The operation's index in the history.
    pub place: u32,
    /// The row of the operation's client, counted from the top.
    pub lane: usize,
    /// The x coordinate of the bar's left end, in pixels.
    pub from: u32,
    /// The x coordinate of the bar's right end, in pixels.
    pub to: u32,
    /// The x coordinate of the operation's linearization point, if it has one, in tenths of a pixel.
    pub point: Option<u32>,
    /// The operation's position in the order that the checker found, starting at 1.
    pub number: Option<u32>,
    /// The operation's description, shortened to fit on the bar.
    pub label: String,
    /// A longer description of the operation and its result.
    pub text: String,
    /// The line of the file on which the operation is called.
    pub line: u32,
    /// True if the operation never returned.
    pub open: bool,
    /// True if the operation is among those that prove the violation.
    pub culprit: bool,
}

/// Selects the operations to draw. Returns their indices, and a description of the omitted ones.
pub fn shown(recorded: &Recorded, model: Model, culprits: &[u32]) -> (Vec<usize>, Left) {
    let records = &recorded.history.records;
    let mut shown: Vec<usize> = (0..records.len()).collect();
    let mut left = Left::Nothing;
    // Linearizability is decided per key (Herlihy and Wing 1990), so only the violating key needs drawing.
    let first = culprits.first().map(|place| &records[*place as usize].key);
    if let Some(key) = first.filter(|key| model == Model::Linearizable && !key.is_empty()) {
        let is_alike = |place: &usize| records[*place].key == *key;
        if culprits.iter().all(|place| is_alike(&(*place as usize))) {
            shown.retain(is_alike);
            if shown.len() < records.len() {
                left = Left::OtherKeys(key.to_string());
            }
        }
    }
    if shown.len() > DRAWN_MAX {
        // Draw the stretch around the violation's last operation, plus its earlier operations. Without
        // a violation, draw the start.
        let mut before: Vec<usize> = culprits.iter().map(|place| *place as usize).collect();
        before.retain(|place| shown.binary_search(place).is_ok());
        before.truncate(DRAWN_MAX / 4);
        compact_sort::by(&mut before, Ord::cmp);
        let last = before.last().and_then(|last| shown.binary_search(last).ok()).unwrap_or(0);
        let end = (last + DRAWN_MAX / 2).clamp(DRAWN_MAX, shown.len());
        let from = end - (DRAWN_MAX - before.len());
        left = Left::Far { from: from + 1, of: shown.len() };
        before.retain(|place| *place < shown[from]);
        before.extend(&shown[from..end]);
        shown = before;
    }
    (shown, left)
}

/// A timeline of the history that marks the verdict's culprits, and its order if there is exactly one.
pub(super) fn picture(recorded: &Recorded, model: Model, verdict: Option<&Verdict>) -> PictureView {
    let (orders, culprits): (&[Order], &[u32]) = match verdict {
        Some(Verdict::Holds(orders)) => (orders, &[]),
        Some(Verdict::Violated(violation)) => {
            (std::slice::from_ref(&violation.longest), &violation.culprits)
        }
        _ => (&[], &[]),
    };
    let order = match orders {
        [order] => &order.records[..],
        _ => &[],
    };
    let (shown, left) = shown(recorded, model, culprits);
    PictureView { left, ..PictureView::of(recorded, &shown, order, culprits) }
}

impl PictureView {
    /// Lays out the operations `shown`, with the `order` in which they take effect as far as it is known, and
    /// the `culprits` that cannot be ordered. All three are indices into the history.
    pub fn of(recorded: &Recorded, shown: &[usize], order: &[u32], culprits: &[u32]) -> Self {
        let records = &recorded.history.records;
        let width = |place: usize| label_width(&short(&label(&records[place]), LABEL_MAX));
        let found = layout(records, shown, width, order);
        let mut numbers = vec![0; records.len()];
        for (number, place) in (1..).zip(order) {
            numbers[*place as usize] = number;
        }
        let mut is_culprit = vec![false; records.len()];
        for place in culprits {
            is_culprit[*place as usize] = true;
        }
        let bars = found.bars.into_iter().map(|bar| {
            let (place, text) = (bar.record, label(&records[bar.record]));
            DrawnBar {
                place: place as u32,
                lane: bar.lane,
                from: bar.from,
                to: bar.to,
                point: bar.point,
                number: Some(numbers[place]).filter(|number| *number > 0),
                label: short(&text, LABEL_MAX),
                text: short(&text, 400),
                line: recorded.lines.get(place).copied().unwrap_or_default(),
                open: records[place].returned.is_none(),
                culprit: is_culprit[place],
            }
        });
        PictureView {
            bars: bars.collect(),
            lanes: found.lanes.iter().map(|client| client_name(recorded, *client)).collect(),
            width: found.width,
            left: Left::Nothing,
        }
    }
}
