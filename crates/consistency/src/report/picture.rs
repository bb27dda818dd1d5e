//! The content of a picture of a history: the operations, their places and labels.

use serde::ser::SerializeMap;
use serde::{Serialize, Serializer};
use stdx::compact_sort;

use super::layout::layout;
use crate::formats::{Recorded, client_name};
use crate::history::{LABEL_MAX, label, label_width, short};
use crate::model::Model;
use crate::verdict::{Order, Verdict};

/// The most operations that are drawn.
pub const DRAWN_MAX: usize = 1_500;

/// The operations that a picture leaves out.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum Left {
    /// None.
    Nothing,
    /// Those on other keys than this one.
    OtherKeys(
        #[serde(serialize_with = "keyed")]
        #[cfg_attr(test, ts(type = "{ key: string }"))]
        String,
    ),
    /// Those before this number, from 1, and those behind the last that is drawn.
    Far {
        /// The number of the first that is drawn.
        from: usize,
        /// The number of all operations.
        of: usize,
    },
}

/// A text has no place for the tag beside it, a map has.
fn keyed<S: Serializer>(key: &str, serializer: S) -> Result<S::Ok, S::Error> {
    let mut map = serializer.serialize_map(Some(1))?;
    map.serialize_entry("key", key)?;
    map.end()
}

/// A picture as plain data; lengths are in pixels.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct PictureView {
    /// The clients, from the top.
    pub lanes: Vec<String>,
    /// The width.
    pub width: u32,
    /// The operations.
    pub bars: Vec<DrawnBar>,
    /// The operations that are not drawn.
    pub left: Left,
}

/// One operation in a picture.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct DrawnBar {
    /// Its place in the history.
    pub place: u32,
    /// The lane of its client, from the top.
    pub lane: usize,
    /// The left end.
    pub from: u32,
    /// The right end.
    pub to: u32,
    /// The moment at which it takes effect, if it does and real time allows it, in tenths of pixels.
    pub point: Option<u32>,
    /// Its number in the order, from 1.
    pub number: Option<u32>,
    /// The text that fits on it.
    pub label: String,
    /// The operation and its answer.
    pub text: String,
    /// The line on which it is called.
    pub line: u32,
    /// True if it never returned.
    pub open: bool,
    /// True if it is one of those that cannot be ordered.
    pub culprit: bool,
}

/// The operations that are drawn, by their places, and those that are not.
pub fn shown(recorded: &Recorded, model: Model, culprits: &[u32]) -> (Vec<usize>, Left) {
    let records = &recorded.history.records;
    let mut shown: Vec<usize> = (0..records.len()).collect();
    let mut left = Left::Nothing;
    // Each key is linearizable by itself or not (Herlihy and Wing 1990, theorem 1).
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
        // Around the last culprit, where it shows, with those from before; or the beginning.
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

/// The picture of a verdict on a history: of its order where it has one for all, and its culprits.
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
