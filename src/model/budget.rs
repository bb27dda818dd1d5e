//! Budgets: how many events of each kind (operations, timeouts, faults) a run may contain. A budget bounds a
//! search, and a scenario can declare one.
//!
//! Delivering messages, in any order, uses no budget, and a message that is never delivered is in effect
//! lost. Other events are charged to the budget. The remaining budget is part of a search state, because the
//! same cluster has fewer possible continuations with less budget left.

use std::fmt;
use std::hash::{Hash, Hasher};
use stdx::{Phrase, phrase};

/// A kind of event that a [`Budget`] limits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum BudgetedEvent {
    /// A client calls an operation.
    Operation,
    /// A timer fires.
    Timer,
    /// A node crashes. Restarting is free.
    Crash,
    /// The network copies a message.
    Duplicate,
    /// A message is explicitly dropped, rather than just never delivered.
    Drop,
    /// A node is cut off. Healing is free.
    Cut,
    /// A client resends its request to the next node.
    Retry,
    /// A client stops waiting.
    GiveUp,
    /// Time passes.
    Wait,
    /// An operator commands a node.
    Command,
    /// A node's writes stop reaching its disk. Syncing them later uses no budget.
    Hold,
    /// The disk of a crashed node is lost.
    Disk,
    /// A node's clock jumps ahead.
    Jump,
    /// A node becomes Byzantine. Its forged messages use no budget.
    Liar,
}

/// Each kind of event with its keyword in the text of a budget.
const KINDS: [(BudgetedEvent, &str); 14] = [
    (BudgetedEvent::Operation, "operations"),
    (BudgetedEvent::Timer, "timers"),
    (BudgetedEvent::Crash, "crashes"),
    (BudgetedEvent::Duplicate, "duplicates"),
    (BudgetedEvent::Drop, "drops"),
    (BudgetedEvent::Cut, "cuts"),
    (BudgetedEvent::Retry, "retries"),
    (BudgetedEvent::GiveUp, "give-ups"),
    (BudgetedEvent::Wait, "waits"),
    (BudgetedEvent::Command, "commands"),
    (BudgetedEvent::Hold, "holds"),
    (BudgetedEvent::Disk, "disks"),
    (BudgetedEvent::Jump, "jumps"),
    (BudgetedEvent::Liar, "liars"),
];

/// The maximum number of events of one kind that a budget can allow.
pub const MOST: u8 = 99;

impl BudgetedEvent {
    pub fn all() -> impl Iterator<Item = BudgetedEvent> {
        KINDS.iter().map(|(kind, _)| *kind)
    }

    /// The name of this kind of event in messages to the user.
    pub(crate) fn name(self) -> &'static str {
        if self == BudgetedEvent::Liar { "byzantine" } else { KINDS[self as usize].1 }
    }

    /// False for the events of a healthy cluster.
    pub(crate) fn is_fault(self) -> bool {
        !matches!(
            self,
            BudgetedEvent::Operation
                | BudgetedEvent::Timer
                | BudgetedEvent::Wait
                | BudgetedEvent::Command
        )
    }

    /// The kind of event that a keyword such as `crashes` names.
    pub fn of_word(word: &str) -> Option<BudgetedEvent> {
        // Stored scenarios and the output of `--json` have `liars`.
        let word = if word == "byzantine" { "liars" } else { word };
        KINDS.iter().find(|(_, known)| *known == word).map(|(kind, _)| *kind)
    }
}

/// The number of events of each kind that a run may contain.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Budget([u8; KINDS.len()]);

impl Hash for Budget {
    /// A count of zero Byzantine nodes is not hashed, so that the seeds in stored tasks still produce the
    /// same runs.
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let kinds = BudgetedEvent::Liar as usize + usize::from(self.of(BudgetedEvent::Liar) > 0);
        self.0[..kinds].hash(hasher);
    }
}

impl Budget {
    /// The default budget of a search: enough for two clients' operations and an election after a crash.
    pub const USUAL: &'static str = "operations=2,timers=2,crashes=1";

    /// The default budget, parsed from [`Budget::USUAL`].
    pub fn usual() -> Self {
        Budget::parse(Budget::USUAL).unwrap_or_default()
    }

    /// The words for the kinds, in the order in which they are printed.
    pub fn words() -> impl Iterator<Item = &'static str> {
        KINDS.iter().map(|(_, word)| *word)
    }

    /// The number of events of each kind, in the order of `Budget::words`.
    pub fn numbers(&self) -> impl Iterator<Item = u8> {
        self.0.into_iter()
    }

    /// True if it allows no event.
    pub fn is_empty(&self) -> bool {
        *self == Budget::default()
    }

    /// The number of events of a kind.
    pub fn of(&self, kind: BudgetedEvent) -> u8 {
        self.0[kind as usize]
    }

    /// Returns the budget with another number for one kind.
    pub fn with(mut self, kind: BudgetedEvent, number: u8) -> Self {
        self.0[kind as usize] = number;
        self
    }

    /// This budget with only the kinds of event for which `is_kept` returns true.
    pub(crate) fn retained(self, is_kept: impl Fn(BudgetedEvent) -> bool) -> Self {
        BudgetedEvent::all()
            .filter(|kind| !is_kept(*kind))
            .fold(self, |rest, kind| rest.with(kind, 0))
    }

    /// The budget of these numbers, in the order of [`Budget::words`]; missing ones are zero.
    pub fn of_numbers(numbers: &[u8]) -> Self {
        let mut budget = Budget::default();
        budget.0.iter_mut().zip(numbers).for_each(|(place, number)| *place = *number);
        budget
    }

    /// Returns the budget after spending one event of this kind; `None` if none is left.
    pub fn less(mut self, kind: BudgetedEvent) -> Option<Self> {
        let left = &mut self.0[kind as usize];
        *left = left.checked_sub(1)?;
        Some(self)
    }

    /// A bit mask of the kinds of event for which the two budgets differ.
    pub(crate) fn differences(&self, other: &Budget) -> u16 {
        self.0
            .iter()
            .zip(other.0)
            .rev()
            .fold(0, |bits, (own, other)| bits << 1 | u16::from(*own != other))
    }

    /// Formats the budget for messages to the user, such as `timers=2, byzantine=1`.
    pub fn in_words(&self) -> String {
        let kinds = BudgetedEvent::all().filter(|kind| self.of(*kind) > 0);
        kinds
            .map(|kind| format!("{}={}", kind.name(), self.of(kind)))
            .collect::<Vec<_>>()
            .join(", ")
    }

    /// Sets the count to one for each kind of event that the budget `text` mentions, even as `crashes=0`.
    pub(crate) fn with_named(self, text: &str) -> Self {
        let words = text.split(',').filter_map(|part| part.trim().split_once('='));
        let kinds =
            words.filter_map(|(word, _)| BudgetedEvent::of_word(word.trim_start_matches('+')));
        kinds.fold(self, |named, kind| named.with(kind, 1))
    }

    /// The budget that an option asks for: `+crashes=1,drops=1` adds to this one, and other text replaces it.
    pub(crate) fn changed_by(mut self, text: &str) -> Result<Self, Phrase> {
        if !Budget::is_addition(text) {
            return match text.split(',').any(Budget::is_addition) {
                true => Err(phrase!("“+” before the whole budget, found “{0}”", text)),
                false => Budget::parse(text),
            };
        }
        for part in text.split(',').map(str::trim) {
            let added =
                Budget::parse(part.strip_prefix('+').filter(|it| !it.is_empty()).unwrap_or(part))?;
            self.0
                .iter_mut()
                .zip(added.0)
                .for_each(|(own, added)| *own = own.saturating_add(added));
            if self.numbers().any(|number| number > MOST) {
                return Err(phrase!("a sum of at most {0}, found “{1}”", MOST, part));
            }
        }
        Ok(self)
    }

    pub(crate) fn is_addition(text: &str) -> bool {
        text.trim_start().starts_with('+')
    }

    /// Reads numbers by kind, such as `timers=3,crashes=1`; kinds that are not named have none.
    ///
    /// # Errors
    /// Says what was expected.
    pub fn parse(text: &str) -> Result<Self, Phrase> {
        let mut budget = Budget::default();
        for part in text.split(',').map(str::trim).filter(|part| !part.is_empty()) {
            let kinds = || KINDS.map(|(kind, _)| kind.name()).join(", ");
            let Some((word, number)) = part.split_once('=') else {
                return Err(phrase!("a budget such as timers=3, found “{0}”", part));
            };
            let Some(kind) = BudgetedEvent::of_word(word) else {
                return Err(phrase!("a kind of event ({0}), found “{1}”", kinds(), word));
            };
            match number.parse() {
                Ok(number) if number <= MOST => budget = budget.with(kind, number),
                _ => return Err(format!("0 to {MOST} {word}, found “{number}”").into()),
            }
        }
        Ok(budget)
    }
}

impl fmt::Display for Budget {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut is_first = true;
        for (kind, word) in KINDS {
            if self.of(kind) > 0 {
                write!(f, "{}{word}={}", if is_first { "" } else { "," }, self.of(kind))?;
                is_first = false;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_plus_adds_to_a_budget() {
        let changed =
            |text| Budget::parse("timers=2").unwrap().changed_by(text).map(|it| it.to_string());
        assert_eq!(changed("+timers=1, +drops=1,cuts=1").unwrap(), "timers=3,drops=1,cuts=1");
        assert_eq!(changed("drops=1").unwrap(), "drops=1");
        for wrong in ["+", "++drops=1", "+timers=98", "timers=1,+drops=1", "+wonders=1"] {
            assert!(changed(wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn a_budget_is_read_as_it_is_printed() {
        let budget = Budget::parse("timers=3, crashes=1,jumps=99").unwrap();
        assert_eq!(Budget::parse(&budget.to_string()), Ok(budget));
        assert_eq!(budget.of(BudgetedEvent::Timer), 3);
        assert_eq!(budget.less(BudgetedEvent::Crash).unwrap().less(BudgetedEvent::Crash), None);
        for wrong in ["timers", "timers=100", "timers=-1", "wonders=1"] {
            assert!(Budget::parse(wrong).is_err(), "{wrong}");
        }
        for (place, (kind, _)) in KINDS.iter().enumerate() {
            assert_eq!(*kind as usize, place);
        }
    }
}
