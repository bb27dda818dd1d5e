//! One sentence for each step of a run: who received what, what changed, and what was sent.
//!
//! A sentence depends only on the action and on the worlds before and after it. The change is in the
//! protocol's own words if it has any ([`crate::protocol::wording`]), or else taken from its figure.

pub(crate) mod brief;
mod clients;
pub mod difference;
mod effects;
mod environment;
mod handler;
mod sends;
pub mod upcoming;

pub(crate) use handler::choice;

use crate::model::action::ActionKind;
use crate::model::ids::{MessageId, RuleSet};
use crate::protocol::Answer;
use crate::protocol::wording::{Form, NodeStep, Wording, quoted};
use crate::world::bounds::ACTION_WORK_MAX;
use crate::world::{Payload, World};
use stdx::meter::Meter;
use stdx::{Phrase, phrase};

/// An action with the worlds before and after it.
#[derive(Clone, Copy)]
pub struct Transition<'a> {
    pub before: &'a World,
    pub action: &'a ActionKind,
    pub after: &'a World,
}

pub struct Sentence {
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

/// A transition with the protocol's wording, which may be costly to compute.
pub struct WordedStep<'a> {
    transition: Transition<'a>,
    /// `None` if no handler ran.
    step: Option<NodeStep<'a>>,
    wording: Option<Wording>,
}

impl<'a> Transition<'a> {
    pub fn worded(self) -> WordedStep<'a> {
        self.worded_for_figure(true)
    }

    /// Without `shows_data`, the wording leaves out logs and values, although the run has clients.
    pub fn worded_for_figure(self, shows_data: bool) -> WordedStep<'a> {
        let _meter = Meter::start(ACTION_WORK_MAX);
        let step = self.after.node_step(self.before, self.action);
        let step = step.map(|step| NodeStep { has_data: step.has_data && shows_data, ..step });
        let wording = step.as_ref().and_then(|step| crate::protocols::wording(self.after, step));
        WordedStep { transition: self, step, wording }
    }

    /// True for a significant step that changes the state of a node.
    pub fn changes_a_node(self) -> bool {
        let Transition { before, after, .. } = self;
        after.touched_nodes().any(|node| before.fields_hash(node) != after.fields_hash(node))
            && self.worded().is_significant()
    }

    /// The event and the node's choices, without their effects.
    pub fn event(self) -> Phrase {
        let event = match self.after.node_step(self.before, self.action) {
            Some(step) if self.action.message().is_some() => handler::opening(self, &step, true),
            _ => upcoming::upcoming(self.before, self.action),
        };
        match handler::choice(self.after) {
            Some(choice) => phrase!("{0}, and it {1}", event, choice),
            None => event,
        }
    }
}

impl WordedStep<'_> {
    pub fn sentence(&self) -> Sentence {
        let _meter = Meter::start(ACTION_WORK_MAX);
        let (transition, generic) = (self.transition, Wording::new(Form::Generic));
        match &self.step {
            Some(step) => {
                handler::sentence(transition, step, self.wording.as_ref().unwrap_or(&generic))
            }
            None => clients::sentence(transition)
                .unwrap_or_else(|| environment::sentence(transition).into()),
        }
    }

    /// The rules that the protocol's wording cites and the node follows; `None` if the wording does not
    /// select any rules itself.
    pub fn named_rules(&self) -> Option<RuleSet> {
        let followed = self.transition.after.rules_of(self.step.as_ref()?.node);
        Some(RuleSet(self.wording.as_ref()?.rules?.0 & followed.0))
    }

    /// False for a step that a playing run need not report. No figure is made, so this is cheap.
    pub fn is_significant(&self) -> bool {
        let Transition { before, action, after } = self.transition;
        let _meter = Meter::start(ACTION_WORK_MAX);
        if after.violations().len() > before.violations().len() {
            return true;
        }
        match (&self.step, action) {
            (Some(step), _) => {
                handler::is_significant(self.transition, step, self.wording.as_ref())
            }
            (_, ActionKind::Wait) => false,
            // The effect of a choice is reported at the step that uses it.
            (_, ActionKind::Choose { .. }) => false,
            // A crashed or isolated node loses every heartbeat.
            (_, ActionKind::Drop(id)) => {
                before.message(*id).is_some_and(|it| !it.lost || it.from.node().is_none())
            }
            (_, ActionKind::Deliver(_)) => after.history().differs_from(before.history()),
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
            let has_and = |clause: &Phrase| clause.as_str().contains(" and ");
            match front.last().is_some_and(has_and) {
                true => phrase!("{0}, and {1}", Phrase::list(front), *last),
                // Chinese joins verbs and nouns with different words, so the template differs from a list's.
                false => phrase!("{1} and {0}", *last, Phrase::list(front)),
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Transition;
    use crate::scenario::text;
    use crate::timeline::{BranchId, Timeline};

    #[test]
    fn significance_does_not_depend_on_how_the_worlds_were_replayed() {
        let scenario = "protocol raft\nnodes 3\npace manual\ntimeout n1 election\nsettle
invoke A put x 1 to n2\nsettle";
        let [one, other] =
            [(); 2].map(|()| Timeline::open(text::parse(scenario).unwrap()).unwrap());
        let branch = BranchId(0);
        for index in 0..one.length(branch) {
            let before = &one.world_at(branch, index);
            let action = one.action(branch, index).unwrap();
            let mut applied = before.clone();
            applied.apply(action).unwrap();
            let [shared, apart] = [&applied, &other.world_at(branch, index + 1)].map(|after| {
                Transition { before, action: &action.kind, after }.worded().is_significant()
            });
            assert_eq!(shared, apart, "step {}", index + 1);
        }
    }
}
