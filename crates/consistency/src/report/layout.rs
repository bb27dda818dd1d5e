//! Lays out a history as a timeline, stretching time so that every label fits.
//!
//! Events keep their order. Each linearization point is drawn as early within its operation as the
//! order allows; points between the same two events are spaced evenly.

use std::collections::BTreeMap;

use stdx::compact_sort;

use crate::history::Record;

/// The minimum distance between two events on the timeline, in pixels.
const GAP: u32 = 7;
/// The extra width in pixels over which the bar of an operation that never returned fades out.
const FADE: u32 = 46;

/// The horizontal bar that represents one operation on the timeline.
pub struct Bar {
    /// The operation's index in the history.
    pub record: usize,
    /// The row of the operation's client, counted from the top.
    pub lane: usize,
    /// The x coordinate of the bar's left end, in pixels.
    pub from: u32,
    /// The x coordinate of the bar's right end, in pixels.
    pub to: u32,
    /// The x coordinate of the operation's linearization point, if it has one, in tenths of a pixel.
    pub point: Option<u32>,
}

/// The geometry of a history's timeline.
pub struct Layout {
    /// One bar for each operation shown.
    pub bars: Vec<Bar>,
    /// The client of each row, from the top.
    pub lanes: Vec<u32>,
    /// The timeline's total width, in pixels.
    pub width: u32,
}

/// Lays out the records with the indices `shown`. `width` gives the width of a record's label. `order`
/// is the linearization, or empty if none is known.
pub fn layout(
    records: &[Record],
    shown: &[usize],
    width: impl Fn(usize) -> u32,
    order: &[u32],
) -> Layout {
    // Assign rows in order of each client's first call, so that a replacement for a crashed client
    // appears further down.
    let mut by_call = shown.to_vec();
    compact_sort::by_number(&mut by_call, |index| records[*index].call);
    let (mut lanes, mut clients) = (Vec::new(), BTreeMap::new());
    for index in by_call {
        let client = records[index].client;
        clients.entry(client).or_insert_with(|| {
            lanes.push(client);
            lanes.len() - 1
        });
    }
    // Each event is (time, is a return, index of the bar).
    let mut events: Vec<(u64, bool, usize)> = Vec::new();
    for (bar, index) in shown.iter().enumerate() {
        events.push((records[*index].call, false, bar));
        events.extend(records[*index].returned.map(|returned| (returned, true, bar)));
    }
    compact_sort::by_number(&mut events, |(_, is_return, _)| u64::from(*is_return));
    compact_sort::by_number(&mut events, |(moment, ..)| *moment);
    let mut bars: Vec<Bar> = shown
        .iter()
        .map(|index| {
            let lane = clients[&records[*index].client];
            Bar { record: *index, lane, from: 0, to: 0, point: None }
        })
        .collect();
    let mut positions = Vec::with_capacity(events.len() + 1);
    let mut at = GAP;
    for (_, is_return, bar) in &events {
        let bar = &mut bars[*bar];
        if *is_return {
            at = at.max(bar.from + width(bar.record));
            bar.to = at;
        } else {
            bar.from = at;
            bar.to = at + width(bar.record) + FADE;
        }
        positions.push(at);
        at += GAP;
    }
    let width = bars.iter().map(|bar| bar.to).max().unwrap_or(0).max(at) + GAP;
    positions.push(width);
    points(&mut bars, records, &events, &positions, order);
    Layout { bars, lanes, width }
}

/// Gives each bar in `order` its linearization point. Sets none if the order contradicts real time.
fn points(
    bars: &mut [Bar],
    records: &[Record],
    events: &[(u64, bool, usize)],
    positions: &[u32],
    order: &[u32],
) {
    let mut by_record: Vec<usize> = (0..bars.len()).collect();
    compact_sort::by_number(&mut by_record, |bar| bars[*bar].record as u64);
    // Each entry is (event, bar): the bar's point goes just after that event, the latest call so far in
    // the order.
    let mut after: Vec<(usize, usize)> = Vec::new();
    let mut latest = 0;
    for record in order {
        let found = by_record.binary_search_by_key(&(*record as usize), |bar| bars[*bar].record);
        let Ok(found) = found else { continue };
        let bar = by_record[found];
        let record = &records[*record as usize];
        // Count the events up to this call, including any others at the same time.
        let called = events.partition_point(|(moment, ..)| *moment <= record.call);
        latest = latest.max(called.saturating_sub(1));
        if record.returned.is_some_and(|returned| returned <= events[latest].0) {
            return;
        }
        after.push((latest, bar));
    }
    for together in after.chunk_by(|one, other| one.0 == other.0) {
        let (from, to) = (positions[together[0].0] * 10, positions[together[0].0 + 1] * 10);
        let parts = together.len() as u32 + 1;
        for (part, (_, bar)) in (1..).zip(together) {
            bars[*bar].point = Some(from + (to - from) * part / parts);
        }
    }
    // Extend the bar of an operation that never returned so that it covers its linearization point.
    for bar in bars {
        if let (Some(point), None) = (bar.point, records[bar.record].returned) {
            bar.to = bar.to.max(point / 10 + GAP);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Text;
    use crate::{Answer, Command};

    fn record(client: u32, call: u64, returned: u64) -> Record {
        let returned = Some(returned).filter(|returned| *returned > 0);
        let (command, answer) = (Command::Read, Answer::Unknown);
        Record { client, session: 0, key: Text::from(""), command, answer, call, returned }
    }

    #[test]
    fn labels_fit_and_events_keep_their_order() {
        let records = [record(3, 0, 3), record(1, 1, 2), record(1, 4, 0)];
        let found = layout(&records, &[0, 1, 2], |index| [200, 50, 80][index], &[]);
        assert_eq!(found.lanes, [3, 1]);
        let [one, two, three] = &found.bars[..] else { panic!() };
        assert_eq!((one.lane, two.lane, three.lane), (0, 1, 1));
        assert!(one.to - one.from >= 200 && two.to - two.from >= 50);
        assert!(one.from < two.from && two.to < one.to && one.to < three.from);
        assert!(three.to - three.from > 80 && three.to < found.width);
    }

    #[test]
    fn points_lie_inside_and_in_order() {
        let records = [record(0, 0, 5), record(1, 1, 4), record(2, 2, 3), record(3, 6, 0)];
        let order = [2, 0, 1, 3];
        let found = layout(&records, &[0, 1, 2, 3], |_| 30, &order);
        let points: Vec<u32> =
            order.iter().map(|index| found.bars[*index as usize].point.unwrap()).collect();
        assert!(points.is_sorted_by(|one, other| one < other), "{points:?}");
        for bar in &found.bars {
            assert!((bar.from * 10..bar.to * 10).contains(&bar.point.unwrap()));
        }
        // An order that puts the last operation first contradicts real time, so it gets no
        // linearization points.
        let found = layout(&records, &[0, 1, 2, 3], |_| 30, &[3, 0, 1, 2]);
        assert!(found.bars.iter().all(|bar| bar.point.is_none()));
    }
}
