//! The "Try every order" button: an incremental search over all interleavings of the SQL statements.

use sql::{OrderSearch, Refusal, Run, Tally};
use stdx::{Phrase, phrase};

use super::view::{Mood, Offer};
use super::{Cache, Session, is_faulty, opener};
use crate::session::SessionError;

/// The number of states that one call explores. The page repeats the call until its frame's time is used up.
const SLICE_STATES: u64 = 8;

pub(super) enum Progress {
    Running(Box<OrderSearch>),
    Done(Box<Tally>),
    Refused(Refusal),
}

/// The label of a button and the run that it opens: a safe order if the current run is faulty, and otherwise
/// a faulty order. `None` if the search found no such order.
fn example<'a>(tally: &'a Tally, present: &Run) -> Option<(Phrase, &'a Run)> {
    match is_faulty(present) {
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
    /// Advances the search over all statement orders by one slice. Returns `None` until the search has
    /// finished.
    pub(crate) fn orders(&mut self) -> Result<Option<Offer>, SessionError> {
        let Some(Cache { branch: Some(branch), orders }) = self.sql_cache() else {
            return Err(SessionError::request("the run has no SQL".into()));
        };
        let progress =
            orders.get_or_insert_with(|| match branch.starts.latest[branch.key.0].clone() {
                Ok(start) => Progress::Running(Box::new(OrderSearch::new(start))),
                Err(refusal) => Progress::Refused(refusal),
            });
        if let Progress::Running(search) = progress {
            match search.advance(SLICE_STATES) {
                Ok(Some(tally)) => *progress = Progress::Done(Box::new(tally.clone())),
                Ok(None) => {}
                Err(refusal) => *progress = Progress::Refused(refusal),
            }
        }
        let tally = match progress {
            Progress::Running(_) => return Ok(None),
            Progress::Done(tally) => tally,
            Progress::Refused(why) => {
                let text =
                    phrase!("the model cannot run one of the orders; {0}", why.description());
                return Ok(Some(Offer {
                    text,
                    mood: Mood::Neutral,
                    button: Phrase::default(),
                    run: None,
                }));
            }
        };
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
