//! Replays an earlier run up to a chosen point, so that the user can continue differently (“Do otherwise from
//! here”).
//!
//! Requests, faults and deliveries happen in the same order. Only messages that the new programs really sent
//! are delivered, so the verdict is about a run that took place, even where they behave differently.

use std::collections::BTreeMap;
use std::time::Duration;

use super::live::{Order, Watch};
use super::network::Due;
use super::{Clock, Host, Stop, is_client};
use crate::message::{Body, Message, Name, shortened};
use crate::trace::{Event, Kind};

/// The most events that can be replayed. The journal holds their messages in memory.
const EVENTS_MAX: usize = 200_000;

/// The most differences between the two runs that are reported individually. Later ones mostly follow from
/// those.
const DIFFERENCES_MAX: usize = 20;

/// How much later than in the earlier run a real-time program may send a message, in microseconds.
const GRACE: u64 = 2_000_000;

/// The shorter wait that replaces `GRACE` once the two runs differ, in microseconds.
const SHORT_GRACE: u64 = 50_000;

/// A message, and the node that wrote it.
#[derive(Clone)]
pub(super) struct Sent {
    pub number: u64,
    pub by: Name,
    pub message: Message,
}

/// How closely two messages on the same link match.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Likeness {
    /// The messages have exactly the same text.
    Text,
    /// Equal but for the numbers of requests, which depend on the order of a program's threads.
    Content,
    /// Of one type, or answers to one request of a client.
    Purpose,
}

impl Sent {
    fn likeness(&self, other: &Sent) -> Option<Likeness> {
        let (own, theirs) = (&self.message.body, &other.message.body);
        let has_purpose = match is_client(&self.message.dest) {
            true => own.in_reply_to() == theirs.in_reply_to(),
            false => own.kind() == theirs.kind(),
        };
        if !has_purpose || self.by != other.by || self.message.dest != other.message.dest {
            None
        } else if own == theirs {
            Some(Likeness::Text)
        } else if own.says_the_same(theirs) {
            Some(Likeness::Content)
        } else {
            Some(Likeness::Purpose)
        }
    }
}

/// A decision of the host, or a message that followed from one.
pub(super) enum Move {
    Due(Due),
    /// The client with this number sent an automatic request.
    Ask(u16),
    Order(Order),
    Send(Sent),
}

/// A line of the journal.
pub(super) struct Entry {
    /// The number of events before it.
    events: usize,
    time: u64,
    made: Move,
}

impl Entry {
    fn sent(&self) -> Option<&Sent> {
        if let Move::Send(sent) = &self.made { Some(sent) } else { None }
    }
}

/// The journal of an earlier run, split at the point where the new run stops following it.
pub(super) struct Script {
    before: Vec<Entry>,
    after: Vec<Entry>,
    /// True if clients were sending requests automatically.
    pub asks: bool,
}

/// The messages of the new run, compared with those of the earlier one.
#[derive(Default)]
struct Comparison {
    /// The new number of each earlier message.
    numbers: BTreeMap<u64, u64>,
    /// New messages that match no earlier one yet.
    unmatched: Vec<Sent>,
    /// The number of entries of the new journal that were looked at.
    read: usize,
    differences: usize,
}

impl Host<'_> {
    /// Writes a move into the journal, if the run keeps one.
    pub(super) fn note(&mut self, made: impl FnOnce() -> Move) {
        let (events, time) = (self.events, self.time());
        // Timers that fire make entries without events.
        let has_room =
            |journal: &&mut Vec<Entry>| events <= EVENTS_MAX && journal.len() < 5 * EVENTS_MAX;
        if let Some(journal) = self.journal.as_mut().filter(has_room) {
            journal.push(Entry { events, time, made: made() });
            self.replayable = EVENTS_MAX;
        } else {
            self.replayable = self.replayable.min(events);
        }
    }

    /// Builds the script that replays the first `events` events of this run.
    pub(super) fn script(&mut self, events: Option<usize>, asks: bool) -> Result<Script, String> {
        let most = self.events.min(self.replayable);
        let events = events
            .filter(|events| *events <= most)
            .ok_or_else(|| format!("expected an event within the first {most} events"))?;
        let mut before = self.journal.take().unwrap_or_default();
        let mut end = before.partition_point(|entry| entry.events < events);
        if matches!(self.clock, Clock::Host(_)) {
            // A turn cannot be stopped halfway.
            end += before[end..].iter().map_while(Entry::sent).count();
        }
        Ok(Script { after: before.split_off(end), before, asks })
    }

    /// Replays the entries of a script, and reports where the programs behave differently.
    pub(super) fn replay(&mut self, script: &Script, watch: &mut Watch) -> Result<(), Stop> {
        let mut comparison = Comparison::default();
        self.punctual_since = u64::MAX;
        for entry in &script.before {
            let woken = self.catch_up(entry.time);
            self.survive(woken, watch)?;
            let done = self.repeat(entry, &mut comparison, watch);
            self.survive(done, watch)?;
        }
        self.collect(&mut comparison);
        for sent in std::mem::take(&mut comparison.unmatched) {
            // A program may be ahead of the chosen moment: while it starts, or in real time.
            let later = script.after.iter().filter_map(Entry::sent);
            if !later.filter_map(|other| other.likeness(&sent)).any(|it| it != Likeness::Purpose) {
                self.differ(&mut comparison, &sent, None, Some(&sent.message.body));
            }
        }
        self.punctual_since = self.now();
        let (key, template) = match comparison.differences {
            0 => ("same", "Replayed up to here: the programs sent the same messages."),
            _ => (
                "different",
                "Replayed up to here. Messages that differ from the earlier run: {count}.",
            ),
        };
        let event = self.event(Kind::Replayed);
        self.record(event.saying(key, template, &[("count", &comparison.differences)]));
        Ok(())
    }

    /// Moves the host's clock to a time, and wakes nodes whose timers the earlier run did not have.
    fn catch_up(&mut self, time: u64) -> Result<(), Stop> {
        if (self.is_stopped)() {
            return Err(Stop::Interrupted);
        }
        if matches!(self.clock, Clock::Host(now) if now < time) {
            self.clock = Clock::Host(time);
            for node in 0..self.nodes.len() {
                if self.nodes[node].wake.is_some_and(|at| at < time) {
                    self.happen(Due::Wake(node))?;
                }
            }
        }
        Ok(())
    }

    fn repeat(
        &mut self,
        entry: &Entry,
        comparison: &mut Comparison,
        watch: &mut Watch,
    ) -> Result<(), Stop> {
        let renumbered = |number: &u64| comparison.numbers.get(number).copied();
        match &entry.made {
            Move::Due(Due::Message(number)) => {
                renumbered(number).map_or(Ok(()), |number| self.happen(Due::Message(number)))
            }
            Move::Due(due) => self.happen(due.clone()),
            Move::Ask(client) => self.ask_one_of(&[*client]),
            Move::Order(order) => {
                let msg = order.msg.as_ref().and_then(renumbered);
                match self.obey(&Order { msg, ..order.clone() }, watch) {
                    // The command was rejected in the earlier run too, or its message is missing, which has
                    // been reported as a difference.
                    Err(Stop::Input(_)) => Ok(()),
                    done => done,
                }
            }
            Move::Send(earlier) => self.expect(earlier, entry.time, comparison),
        }
    }

    fn collect(&self, comparison: &mut Comparison) {
        let new = &self.journal.as_deref().unwrap_or_default()[comparison.read..];
        comparison.unmatched.extend(new.iter().filter_map(Entry::sent).cloned());
        comparison.read += new.len();
    }

    /// Waits for the message of the new run that takes the place of an earlier one.
    fn expect(
        &mut self,
        earlier: &Sent,
        time: u64,
        comparison: &mut Comparison,
    ) -> Result<(), Stop> {
        let grace = if comparison.differences == 0 { GRACE } else { SHORT_GRACE };
        // Counted from the host's last move, so that many missing messages share one wait.
        let moved = self.journal.iter().flatten().rfind(|entry| entry.sent().is_none());
        let mut until = time.max(moved.map_or(0, |entry| entry.time)) + grace;
        let mut is_over = matches!(self.clock, Clock::Host(_));
        let best = loop {
            self.collect(comparison);
            let candidates = comparison.unmatched.iter().enumerate();
            let best =
                candidates.filter_map(|(place, new)| Some((earlier.likeness(new)?, place))).min();
            match best {
                // Another thread of the program may be about to send the right one.
                Some((Likeness::Purpose, _)) => until = until.min(self.time() + SHORT_GRACE),
                Some(_) => break best,
                None => {}
            }
            if is_over || (self.is_stopped)() {
                break best;
            }
            let wait = until.saturating_sub(self.time()).min(SHORT_GRACE);
            self.listen(Duration::from_micros(wait))?;
            is_over = wait == 0;
        };
        let new = best.map(|(_, place)| comparison.unmatched.remove(place));
        comparison.numbers.extend(new.as_ref().map(|new| (earlier.number, new.number)));
        if best.is_none_or(|(likeness, _)| likeness == Likeness::Purpose) {
            let body = new.as_ref().map(|new| &new.message.body);
            self.differ(comparison, earlier, Some(&earlier.message.body), body);
        }
        Ok(())
    }

    fn differ(
        &mut self,
        comparison: &mut Comparison,
        link: &Sent,
        was: Option<&Body>,
        body: Option<&Body>,
    ) {
        comparison.differences += 1;
        if comparison.differences > DIFFERENCES_MAX {
            return;
        }
        let (node, to) = (link.by.clone(), link.message.dest.clone());
        let words =
            |body: Option<&Body>| body.map_or("nothing".to_owned(), |body| shortened(body.text()));
        self.record(Event {
            text: Some(format!(
                "{node} sends {to} {}; earlier it sent {}",
                words(body),
                words(was)
            )),
            node: Some(node),
            to: Some(to),
            body: body.cloned(),
            was: was.cloned(),
            ..self.event(Kind::Differs)
        });
    }
}
