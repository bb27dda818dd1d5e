//! One sentence for each step of a run: who received what, what changed, and what was sent.
//!
//! A sentence depends only on the action and on the worlds before and after it. The change is in the
//! protocol's own words if it has any ([`crate::protocol::wording`]), or else taken from its figure.

mod clients;
pub(crate) mod difference;
mod effects;
mod environment;
mod handler;
mod sends;
pub(crate) mod upcoming;

use crate::model::action::ActionKind;
use crate::model::ids::MessageId;
use crate::protocol::Answer;
use crate::protocol::wording::quoted;
use crate::world::bounds::ACTION_WORK_MAX;
use crate::world::{Payload, World};
use stdx::meter::Meter;
use stdx::{Phrase, phrase};

/// An action with the worlds before and after it.
#[derive(Clone, Copy)]
pub(crate) struct Transition<'a> {
    pub before: &'a World,
    pub action: &'a ActionKind,
    pub after: &'a World,
}

pub(crate) struct Sentence {
    /// The sentence without its full stop.
    pub body: Phrase,
    /// The main change, which is a part of `body`.
    pub marked: Option<Phrase>,
}

impl From<Phrase> for Sentence {
    fn from(body: Phrase) -> Self {
        Sentence { body, marked: None }
    }
}

impl Transition<'_> {
    pub fn sentence(self) -> Sentence {
        let _meter = Meter::start(ACTION_WORK_MAX);
        match self.after.node_step(self.before, self.action) {
            Some(step) => handler::sentence(self, &step),
            None => clients::sentence(self).unwrap_or_else(|| environment::sentence(self).into()),
        }
    }

    /// The event and the node's choices, without their effects.
    pub fn event(self) -> Phrase {
        let event = match self.after.node_step(self.before, self.action) {
            Some(step) if self.action.message().is_some() => handler::opening(self, &step),
            _ => upcoming::upcoming(self.before, self.action),
        };
        match handler::choice(self.after) {
            Some(choice) => phrase!("{0}, and it {1}", event, choice),
            None => event,
        }
    }

    /// False if the sentence does not explain the rules that were applied.
    pub fn cites_rules(self) -> bool {
        let _meter = Meter::start(ACTION_WORK_MAX);
        let step = self.after.node_step(self.before, self.action);
        step.and_then(|step| crate::protocols::wording(self.after, &step))
            .is_none_or(|it| it.cites_rules)
    }

    /// False for a step that a playing run need not report. No figure is made, so this is cheap.
    pub fn is_significant(self) -> bool {
        let Transition { before, action, after } = self;
        let _meter = Meter::start(ACTION_WORK_MAX);
        if after.violations().len() > before.violations().len() {
            return true;
        }
        match (after.node_step(before, action), action) {
            (Some(step), _) => handler::is_significant(self, &step),
            (_, ActionKind::Wait) => false,
            // A crashed or isolated node loses every heartbeat.
            (_, ActionKind::Drop(id)) => {
                before.message(*id).is_some_and(|it| !it.lost || it.from.node().is_none())
            }
            (_, ActionKind::Deliver(_)) => !after.history().is_same(before.history()),
            _ => true,
        }
    }
}

/// The label of a message in flight, in quotation marks.
fn label(world: &World, id: MessageId) -> Phrase {
    use crate::model::operation::Outcome::{Found, Siblings};
    let text = world.message_label(id).map(|label| label.short).unwrap_or_default();
    let is_client_text = world.envelope(id).is_some_and(|envelope| match &envelope.payload {
        Payload::Protocol(_) => false,
        Payload::Request(_) | Payload::RepeatedRequest(_) => true,
        Payload::Reply(reply) => {
            matches!(reply.answer, Answer::Done { outcome: Found(_) | Siblings(_), .. })
        }
    });
    if is_client_text { quoted(text) } else { phrase!("“{0}”", text) }
}

/// Joins clauses with one subject: "n2 receives …, locks … and sends …".
fn series(clauses: &[Phrase]) -> Phrase {
    match clauses {
        [] | [_] => Phrase::list(clauses),
        [front @ .., last] => {
            let has_and = |clause: &Phrase| clause.english().contains(" and ");
            match front.last().is_some_and(has_and) {
                true => phrase!("{0}, and {1}", Phrase::list(front), *last),
                // Chinese joins verbs and nouns with different words, so the template differs from a list's.
                false => phrase!("{1} and {0}", *last, Phrase::list(front)),
            }
        }
    }
}
