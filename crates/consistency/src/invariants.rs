//! Decides the invariants of particular workloads, such as a bank's constant total, independently of
//! any model.
//!
//! Source: Jepsen's checkers for the same workloads. Cost: O(n log n) in the size of the history. A
//! history that could not have violated an invariant is reported as not applicable.

use stdx::{Phrase, compact_sort, phrase};

use crate::history::evidence::NO_WRITE;
use crate::history::label::client_phrase;
use crate::history::{Answer, Command, History, Record, Step, Text};
use crate::verdict::{Verdict, Violation};

/// A correctness condition of a particular Jepsen or Maelstrom workload.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Invariant {
    /// Bank: every read of all accounts finds the same total, and no negative balance.
    Total,
    /// Counter: every read lies within the bounds given by the acknowledged and the attempted additions.
    Counter,
    /// No added item is lost: the final read of a set contains it, or a queue eventually returns it.
    Lasting,
    /// No generated id is returned twice.
    Unique,
    /// No long fork: of two reads of the same keys, one saw all the writes that the other saw.
    Unforked,
    /// Jepsen's `sequential` workload: a read that sees a client's write also sees that client's
    /// earlier writes.
    Gapless,
    /// Jepsen's `comments` workload: a read that sees a write also sees all writes that returned before
    /// that write began.
    Foregone,
}

/// The workload parameters that invariants depend on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Bounds {
    /// The expected sum of all accounts; `None` takes the sum from the first read.
    pub total: Option<i64>,
    /// True if negative balances are allowed.
    pub negative: bool,
    /// The number of keys in each read of the long-fork workload; `None` accepts any number.
    pub group: Option<usize>,
}

impl Invariant {
    /// Checks this invariant. Counters, sets, queues and banks under different keys are checked separately.
    pub fn judge(self, history: &History, bounds: &Bounds) -> Verdict {
        let records = &history.records;
        if self == Invariant::Unique || records.iter().all(|record| record.key == records[0].key) {
            return self.check_key(history, bounds);
        }
        let key = |index: &u32| &records[*index as usize].key;
        let mut indices: Vec<u32> = (0..records.len() as u32).collect();
        compact_sort::by(&mut indices, |one, other| key(one).cmp(key(other)));
        let (mut verdict, mut part) = (Verdict::NotApplicable(NO_WRITE), history.without_records());
        for indices in indices.chunk_by(|one, other| key(one) == key(other)) {
            part.records = indices.iter().map(|index| records[*index as usize].clone()).collect();
            match self.check_key(&part, bounds) {
                holds @ Verdict::Holds(_) if verdict == Verdict::NotApplicable(NO_WRITE) => {
                    verdict = holds
                }
                // A key that was read but never written does not make the whole history inconclusive.
                Verdict::Holds(_) | Verdict::NotApplicable(NO_WRITE) => {}
                Verdict::Violated(mut violation) => {
                    violation.culprits.iter_mut().for_each(|at| *at = indices[*at as usize]);
                    return Verdict::Violated(violation);
                }
                undecided => verdict = undecided,
            }
        }
        verdict
    }

    fn check_key(self, history: &History, bounds: &Bounds) -> Verdict {
        let is_of_queue =
            |record: &Record| matches!(record.command, Command::Enqueue(_) | Command::Dequeue);
        let found = match self {
            Invariant::Total => check_bank(history, bounds),
            Invariant::Counter => check_counter(history),
            Invariant::Lasting if history.records.iter().any(is_of_queue) => check_queue(history),
            Invariant::Lasting => check_set(history),
            Invariant::Unique => check_unique_ids(history),
            Invariant::Unforked => check_long_fork(history, bounds),
            Invariant::Gapless => check_sequential(history),
            Invariant::Foregone => check_comments(history),
        };
        match found {
            Ok(()) => Verdict::Holds(Vec::new()),
            Err(verdict) => verdict,
        }
    }
}

/// `Ok` if an invariant holds; otherwise the verdict, which is a violation or inconclusive.
type CheckResult = Result<(), Verdict>;

fn violated(history: &History, mut culprits: Vec<u32>, why: Phrase) -> CheckResult {
    let explanation = why;
    compact_sort::numbers(&mut culprits);
    culprits.dedup();
    let ends = culprits.iter().filter_map(|index| history.records[*index as usize].returned);
    let at = ends.max().unwrap_or_default();
    Err(Verdict::Violated(Violation { culprits, at, explanation, ..Violation::default() }))
}

/// Passes if the history could have shown a violation; otherwise the check is not applicable, for the
/// given reason.
fn require_evidence(has_evidence: bool, otherwise: &'static str) -> CheckResult {
    if has_evidence { Ok(()) } else { Err(Verdict::NotApplicable(otherwise)) }
}

const UNSEEN: &str = "no read found any item";

/// The operations that returned, each with its index and return time.
fn returned(history: &History) -> impl Iterator<Item = (u32, u64, &Record)> {
    let end = |(index, record): (u32, &'_ Record)| record.returned.map(|end| (index, end));
    (0..).zip(&history.records).filter_map(move |(index, record)| {
        end((index, record)).map(|(index, end)| (index, end, record))
    })
}

fn client(history: &History, index: u32) -> Phrase {
    client_phrase(history, history.records[index as usize].client)
}

fn integer(text: Option<&Text>) -> Option<i64> {
    text.map_or(Some(0), |text| text.parse().ok())
}

const NO_NUMBER: Verdict = Verdict::NotApplicable("an amount is no whole number of 64 bits");

fn check_bank(history: &History, bounds: &Bounds) -> CheckResult {
    let mut expected = bounds.total.map(|total| (total, None));
    let mut is_compared = false;
    for (index, _, record) in returned(history) {
        let (Command::Transaction(steps), Answer::Done) = (&record.command, &record.answer) else {
            continue;
        };
        let mut sum = 0_i64;
        // A read that returned no accounts is recorded as a transaction without steps.
        let mut is_read = steps.is_empty();
        for step in steps {
            let Step::Read(key, Some(value)) = step else { continue };
            is_read = true;
            if value.is_none() {
                let why =
                    phrase!("{0} read {1}=nil, which is no balance.", client(history, index), key);
                return violated(history, vec![index], why);
            }
            let Some(balance) = integer(value.as_ref()) else { return Err(NO_NUMBER) };
            sum = sum.saturating_add(balance);
            if balance < 0 && !bounds.negative {
                let who = client(history, index);
                let why = phrase!("{0} read {1}={2}, less than nothing.", who, key, balance);
                return violated(history, vec![index], why);
            }
        }
        if !is_read || steps.iter().any(|step| matches!(step, Step::Read(_, None))) {
            continue;
        }
        if steps.is_empty() && expected.is_none_or(|(total, _)| total == 0) {
            return violated(
                history,
                vec![index],
                phrase!("{0} found no account.", client(history, index)),
            );
        }
        is_compared |= expected.is_some();
        let (total, first) = *expected.get_or_insert((sum, Some(index)));
        if sum != total {
            let who = client(history, index);
            let why = match first {
                Some(first) => {
                    let first = client(history, first);
                    phrase!(
                        "{0} found {1} in all accounts after {2} had found {3}.",
                        who,
                        sum,
                        first,
                        total
                    )
                }
                None => phrase!("{0} found {1} in all accounts, which hold {2}.", who, sum, total),
            };
            return violated(history, first.into_iter().chain([index]).collect(), why);
        }
    }
    require_evidence(
        expected.is_some() && (is_compared || bounds.total.is_none()),
        "nobody read all accounts",
    )?;
    require_evidence(
        is_compared,
        "the accounts were read only once, and no total amount is given",
    )?;
    let is_write = |step: &Step| matches!(step, Step::Write(..) | Step::Transfer(..));
    let mut writers = history.records.iter().filter(
        |record| matches!(&record.command, Command::Transaction(steps) if steps.iter().any(is_write)),
    );
    // If the user gave the expected total, reads can be checked against it even without any transfer.
    let is_of_initial = bounds.total.is_some() && writers.clone().next().is_none();
    let is_moved =
        writers.any(|record| !matches!(record.answer, Answer::Aborted | Answer::Refused));
    require_evidence(is_moved || is_of_initial, NO_WRITE)
}

/// Times in ascending order, each with the sum of all amounts up to that time.
struct PrefixSums(Vec<(u64, i64)>);

impl PrefixSums {
    fn new(mut amounts: Vec<(u64, i64)>) -> Self {
        compact_sort::by_number(&mut amounts, |(moment, _)| *moment);
        let mut sum = 0_i64;
        for (_, amount) in &mut amounts {
            sum = sum.saturating_add(*amount);
            *amount = sum;
        }
        PrefixSums(amounts)
    }

    /// The sum of the amounts strictly before this time.
    fn before(&self, moment: u64) -> i64 {
        let count = self.0.partition_point(|(other, _)| *other < moment);
        count.checked_sub(1).map_or(0, |last| self.0[last].1)
    }
}

fn check_counter(history: &History) -> CheckResult {
    let (mut certain, mut called, mut ended) =
        (Vec::new(), [Vec::new(), Vec::new()], [Vec::new(), Vec::new()]);
    for record in &history.records {
        let Command::Add(amount) = &record.command else { continue };
        if record.answer == Answer::Aborted {
            continue;
        }
        let Some(amount) = integer(Some(amount)) else { return Err(NO_NUMBER) };
        // An unacknowledged increment raises only the upper bound, and an unacknowledged decrement
        // lowers only the lower bound.
        let side = usize::from(amount > 0);
        called[side].push((record.call, amount));
        if let Some(end) = record.returned {
            certain.push((end, amount));
            ended[side].push((end, amount));
        }
    }
    let (certain, called, ended) =
        (PrefixSums::new(certain), called.map(PrefixSums::new), ended.map(PrefixSums::new));
    let (mut is_read, mut is_added) = (false, !certain.0.is_empty());
    for (index, end, record) in returned(history) {
        let (Command::Read, Answer::Found(value)) = (&record.command, &record.answer) else {
            continue;
        };
        let Some(found) = integer(value.as_ref()) else { return Err(NO_NUMBER) };
        is_read = true;
        is_added |= found != 0;
        let sure = certain.before(record.call);
        let open =
            |side: usize| called[side].before(end).saturating_sub(ended[side].before(record.call));
        let (least, most) = (sure.saturating_add(open(0)), sure.saturating_add(open(1)));
        if found < least || found > most {
            let who = client(history, index);
            let why = phrase!(
                "{0} read {1}, where the counter was from {2} to {3}.",
                who,
                value.as_deref().unwrap_or("nil"),
                least,
                most
            );
            return violated(history, vec![index], why);
        }
    }
    require_evidence(is_read, "nobody read the counter")?;
    require_evidence(is_added, NO_WRITE)
}

fn check_unique_ids(history: &History) -> CheckResult {
    let mut ids: Vec<(&Text, u32)> = returned(history)
        .filter_map(|(index, _, record)| match &record.command {
            Command::Add(id) if record.answer == Answer::Done => Some((id, index)),
            _ => None,
        })
        .collect();
    compact_sort::by(&mut ids, |one, other| one.0.cmp(other.0));
    match ids.windows(2).find(|pair| pair[0].0 == pair[1].0) {
        Some(pair) => {
            let (one, other) = (client(history, pair[0].1), client(history, pair[1].1));
            let why = phrase!("{0} got the id {1}, which {2} had got.", other, pair[0].0, one);
            violated(history, vec![pair[0].1, pair[1].1], why)
        }
        None => require_evidence(ids.len() > 1, "fewer than two ids were given out"),
    }
}

/// The items added to a set, sorted, each with the index of the record that added it.
struct Additions<'a>(Vec<(&'a Text, u32)>);

impl<'a> Additions<'a> {
    fn new(history: &'a History) -> Self {
        let item = |(index, record): (u32, &'a Record)| match &record.command {
            Command::Add(item) if record.answer != Answer::Aborted => Some((item, index)),
            _ => None,
        };
        let mut all: Vec<_> = (0..).zip(&history.records).filter_map(item).collect();
        compact_sort::by(&mut all, |one, other| one.0.cmp(other.0));
        all.dedup_by(|one, other| one.0 == other.0);
        Additions(all)
    }

    /// The position of an item among the sorted additions; `None` if it was never added.
    fn index(&self, item: &Text) -> Option<usize> {
        self.0.binary_search_by(|(other, _)| (*other).cmp(item)).ok()
    }
}

/// The completed reads of a whole set, each with its record index and its items.
fn reads(history: &History) -> impl Iterator<Item = (u32, &Record, &Vec<Text>)> {
    returned(history).filter_map(|(index, _, record)| match (&record.command, &record.answer) {
        (Command::ReadAll, Answer::Items(items)) => Some((index, record, items)),
        _ => None,
    })
}

const UNREAD: Verdict = Verdict::NotApplicable("nobody read the whole set");

fn unwritten(history: &History, reader: u32, item: &Text) -> CheckResult {
    let why = phrase!("{0} read {1}, which nobody had written.", client(history, reader), item);
    violated(history, vec![reader], why)
}

fn check_set(history: &History) -> CheckResult {
    let additions = Additions::new(history);
    let mut all: Vec<_> = reads(history).collect();
    if all.is_empty() {
        return Err(UNREAD);
    }
    compact_sort::by_number(&mut all, |(_, record, _)| record.call);
    // For each item, the earliest time at which its addition was acknowledged or a read returned it.
    let mut known: Vec<u64> = additions
        .0
        .iter()
        .map(|(_, index)| history.records[*index as usize].returned.unwrap_or(u64::MAX))
        .collect();
    let mut seen = vec![0_u32; known.len()];
    for (number, (index, record, items)) in (1..).zip(&all) {
        for item in *items {
            let Some(at) = additions.index(item) else { return unwritten(history, *index, item) };
            if seen[at] == number {
                let why = phrase!("{0} read {1} twice in one set.", client(history, *index), item);
                return violated(history, vec![*index], why);
            }
            seen[at] = number;
            known[at] = known[at].min(record.returned.unwrap_or(u64::MAX));
        }
    }
    // Stale reads are allowed, so an item counts as lost only if the final read lacks it.
    let Some((last, record, _)) = all.last() else { return Ok(()) };
    for (at, (item, index)) in additions.0.iter().enumerate() {
        if seen[at] < all.len() as u32 && known[at] < record.call {
            let (who, writer) = (client(history, *last), client(history, *index));
            let why =
                phrase!("{0} did not find {1} at the end, which {2} had added.", who, item, writer);
            return violated(history, vec![*index, *last], why);
        }
    }
    require_evidence(seen.contains(&(all.len() as u32)), UNSEEN)
}

/// Checks that every acknowledged enqueue is dequeued, and that every dequeued item has an attempted
/// enqueue. Duplicate deliveries are allowed.
fn check_queue(history: &History) -> CheckResult {
    let item = |(index, record): (u32, &'_ Record)| match (&record.command, &record.answer) {
        (Command::Enqueue(item), _) | (Command::Dequeue, Answer::Found(Some(item))) => {
            Some((item.clone(), index))
        }
        _ => None,
    };
    let mut all: Vec<(Text, u32)> = (0..).zip(&history.records).filter_map(item).collect();
    compact_sort::by(&mut all, |one, other| one.0.cmp(&other.0));
    let answer = |index: u32| &history.records[index as usize].answer;
    let mut is_dequeued = false;
    for same in all.chunk_by(|one, other| one.0 == other.0) {
        let taken =
            same.iter().filter(|(_, index)| matches!(answer(*index), Answer::Found(_))).count();
        if taken == same.len() {
            return unwritten(history, same[0].1, &same[0].0);
        }
        let mut acknowledged = same.iter().filter(|(_, index)| *answer(*index) == Answer::Done);
        if let Some((item, index)) = acknowledged.nth(taken) {
            let who = client(history, *index);
            let why = phrase!("{0} is lost: {1} enqueued it, and it never came out.", item, who);
            return violated(history, vec![*index], why);
        }
        is_dequeued |= taken > 0;
    }
    require_evidence(is_dequeued, "no item went through the queue")
}

fn check_comments(history: &History) -> CheckResult {
    let additions = Additions::new(history);
    let call = |index: u32| history.records[index as usize].call;
    let mut ends: Vec<(u64, u32)> = additions
        .0
        .iter()
        .zip(0..)
        .filter_map(|((_, index), at)| Some((history.records[*index as usize].returned?, at)))
        .collect();
    compact_sort::sort(&mut ends);
    for (reader, _, items) in reads(history) {
        let mut found = Vec::with_capacity(items.len());
        for item in items {
            let Some(at) = additions.index(item) else { return unwritten(history, reader, item) };
            found.push(at as u32);
        }
        compact_sort::numbers(&mut found);
        found.dedup();
        // The read must contain every write that returned before the latest write it saw was called.
        let latest = found.iter().max_by_key(|at| call(additions.0[**at as usize].1));
        let Some((seen, latest)) = latest.map(|at| additions.0[*at as usize]) else { continue };
        let must = &ends[..ends.partition_point(|(end, _)| *end < call(latest))];
        let ended = |at: &&u32| {
            let end = history.records[additions.0[**at as usize].1 as usize].returned;
            end.is_some_and(|end| end < call(latest))
        };
        if found.iter().filter(ended).count() == must.len() {
            continue;
        }
        let missed = must.iter().map(|(_, at)| at).find(|at| found.binary_search(at).is_err());
        if let Some((missed, writer)) = missed.map(|at| additions.0[*at as usize]) {
            let who = client(history, reader);
            let why = phrase!(
                "{0} read {1} without {2}, which had been written before.",
                who,
                seen,
                missed
            );
            return violated(history, vec![writer, latest, reader], why);
        }
    }
    require_evidence(has_items(history), UNSEEN)
}

/// True if some read found an item.
fn has_items(history: &History) -> bool {
    reads(history).any(|(.., items)| items.iter().any(|item| !item.is_empty()))
}

fn check_sequential(history: &History) -> CheckResult {
    for (reader, _, items) in reads(history) {
        let seen = items.iter().skip_while(|item| item.is_empty());
        if seen.clone().any(|item| item.is_empty()) {
            let who = client(history, reader);
            let why = phrase!("{0} read a later write of a client without an earlier one.", who);
            return violated(history, vec![reader], why);
        }
    }
    require_evidence(has_items(history), UNSEEN)
}

/// A read of several keys: all keys read, the keys that had a value, and the read's record index.
type Group<'a> = (Vec<&'a Text>, Vec<&'a Text>, u32);

fn check_long_fork(history: &History, bounds: &Bounds) -> CheckResult {
    let (mut written, mut read) = (Vec::new(), Vec::new());
    let mut groups: Vec<Group<'_>> = Vec::new();
    for (index, record) in (0..).zip(&history.records) {
        let Command::Transaction(steps) = &record.command else { continue };
        let (mut keys, mut seen) = (Vec::new(), Vec::new());
        for step in steps {
            match step {
                Step::Write(key, value) if record.answer != Answer::Aborted => {
                    written.push((key, value.as_ref()))
                }
                Step::Read(key, Some(found)) if record.returned.is_some() => {
                    keys.push(key);
                    read.extend(found.as_ref().map(|value| (key, value, index)));
                    seen.extend(found.as_ref().map(|_| key));
                }
                _ => {}
            }
        }
        if keys.is_empty() {
            continue;
        }
        if bounds.group.is_some_and(|group| group != keys.len()) {
            return Err(Verdict::NotApplicable(
                "a transaction read more or fewer keys than a group has",
            ));
        }
        compact_sort::by(&mut keys, Ord::cmp);
        compact_sort::by(&mut seen, Ord::cmp);
        groups.push((keys, seen, index));
    }
    compact_sort::by(&mut written, Ord::cmp);
    if written.windows(2).any(|pair| pair[0].0 == pair[1].0) {
        return Err(Verdict::NotApplicable("a key was written more than once"));
    }
    compact_sort::by_number(&mut groups, |(_, seen, _)| seen.len() as u64);
    compact_sort::by(&mut groups, |one, other| one.0.cmp(&other.0));
    let mut is_compared = false;
    for pair in groups.windows(2).filter(|pair| pair[0].0 == pair[1].0) {
        let [(keys, fewer, one), (_, more, other)] = pair else { continue };
        is_compared |= keys.len() > 1 && !more.is_empty();
        let missed = fewer.iter().find(|key| more.binary_search(key).is_err());
        if let Some(missed) = missed {
            let ahead = more.iter().find(|key| fewer.binary_search(key).is_err());
            let (one_client, other_client) = (client(history, *one), client(history, *other));
            let ahead = ahead.map_or("", |key| key);
            let why = phrase!(
                "{0} saw the write of {1} without that of {2}, and \
                 {3} the other way round: a long fork.",
                one_client,
                missed,
                ahead,
                other_client
            );
            return violated(history, vec![*one, *other], why);
        }
    }
    let is_unwritten =
        |(key, value, _): &(&Text, &Text, u32)| written.binary_search(&(key, Some(value))).is_err();
    if let Some((_, value, reader)) = read.into_iter().find(is_unwritten) {
        return unwritten(history, reader, value);
    }
    require_evidence(is_compared, "no group of written keys was read twice")
}
