//! "Try every order", in slices.

use sql::{Run, Serial};
use stdx::{Phrase, phrase};

use super::view::{Mood, Offer};
use super::{Cache, Session, opener};
use crate::explore::sql_orders::{OrderSearch, Tally};
use crate::page::session::SessionError;

/// The states of one slice. The page repeats slices until its frame's time is used up.
const SLICE_STATES: u64 = 8;

pub(super) enum Progress {
    Running(Box<OrderSearch>),
    Done(Box<Tally>),
}

/// The button's words and run: the opposite of the present run, or else an example of a fault.
fn example<'a>(tally: &'a Tally, present: &Run) -> Option<(Phrase, &'a Run)> {
    let facts = present.facts();
    let is_faulty = facts.has_deadlock || facts.serial == Serial::Impossible;
    match is_faulty {
        true if tally.not_serializable.count == 0 => {
            Some((phrase!("Show one that does not"), tally.safe.example.as_ref()?))
        }
        true => Some((phrase!("Show a safe one"), tally.safe.example.as_ref()?)),
        false => {
            let faulty =
                tally.not_serializable.example.as_ref().or(tally.deadlock.example.as_ref());
            Some((phrase!("Show one"), faulty?))
        }
    }
}

impl Session {
    /// Advances the search for all orders of a run of SQL; `None` until it has ended.
    pub(crate) fn orders(&mut self) -> Result<Option<Offer>, SessionError> {
        let Some(Cache { branch: Some(branch), orders }) = self.sql_cache() else {
            return Err(SessionError::request("the run has no SQL".into()));
        };
        let begun = || Progress::Running(Box::new(OrderSearch::new(branch.whole.start())));
        let progress = orders.get_or_insert_with(begun);
        if let Progress::Running(search) = progress
            && let Some(tally) = search.advance(SLICE_STATES)
        {
            *progress = Progress::Done(Box::new(tally));
        }
        let Progress::Done(tally) = progress else { return Ok(None) };
        let (button, run) = example(tally, &branch.whole).unzip();
        let conclusion = tally.conclusion();
        let mood = match (conclusion.is_violated(), conclusion.holds()) {
            (true, _) => Mood::Bad,
            (_, true) => Mood::Good,
            _ => Mood::Neutral,
        };
        let (text, button) = (tally.summary(), button.unwrap_or_default());
        Ok(Some(Offer { text, mood, button, run: run.map(|run| opener(branch.key.0, run)) }))
    }
}
