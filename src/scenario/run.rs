//! Expands a scenario's steps into actions. The page, the command line, links and tests all use this code.

use super::bounds::ACTIONS_MAX;
use super::{MessageVerb, Pace, Selector, Step};
use crate::model::action::{Action, ActionKind};
use crate::model::ids::MessageId;
use crate::world::{MessageInfo, Refusal, Schedule, World};
use stdx::{Phrase, Say, phrase};

/// The maximum number of deliveries in one `settle` step. After that the step fails, because the network
/// never becomes quiet.
const SETTLE_MAX: u32 = 10_000;

/// Why a step could not be carried out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StepError {
    /// The action it stands for is impossible at that moment.
    Refused(Refusal),
    /// No such message is in flight.
    NoMessage,
    /// Fewer such messages are in flight than it asks for.
    FewerMessages(usize),
    /// No further event is scheduled.
    NothingLeft,
    /// A `settle` step reached its limit with messages still in flight.
    NeverSettles,
    /// More actions than a run may have.
    TooManyActions,
}

impl Say for StepError {
    fn said(&self) -> Phrase {
        match self {
            StepError::Refused(refusal) => refusal.said(),
            StepError::NoMessage => "no such message is in flight at this step".into(),
            StepError::FewerMessages(count) => {
                phrase!("only {0} such messages are in flight at this step", count)
            }
            StepError::NothingLeft => "nothing more happens by itself".into(),
            StepError::NeverSettles => {
                phrase!("after {0} deliveries messages are still in flight", SETTLE_MAX)
            }
            StepError::TooManyActions => {
                phrase!("a run has at most {0} actions", ACTIONS_MAX)
            }
        }
    }
}

stdx::printed_as_said!(StepError);

impl From<Refusal> for StepError {
    fn from(refusal: Refusal) -> Self {
        StepError::Refused(refusal)
    }
}

/// Holds the world to which a step's actions are applied. An implementation may also record the actions, or
/// write them to a transcript.
pub trait Driver {
    /// The world as it is.
    fn world(&self) -> &World;
    /// Applies an action to it.
    ///
    /// # Errors
    /// An impossible action is refused and changes nothing.
    fn apply(&mut self, action: &Action) -> Result<(), Refusal>;
}

impl Driver for World {
    fn world(&self) -> &World {
        self
    }

    fn apply(&mut self, action: &Action) -> Result<(), Refusal> {
        World::apply(self, action)
    }
}

/// Carries out one step. A step keeps no state outside the world, so even time that passes with nothing due
/// is applied as an action.
///
/// # Errors
/// Why the step is impossible; the actions before the failing one have been applied.
pub fn step(driver: &mut dyn Driver, pace: Pace, step: &Step) -> Result<(), StepError> {
    let mut rest = Unfolding::of(driver.world(), step)?;
    while rest.advance(driver, pace)? {}
    Ok(())
}

/// The part of a step that is still to be carried out, so that a long one can be interrupted.
pub enum Unfolding {
    /// All that is due by a moment, in milliseconds.
    Until(u64),
    /// This many more actions, picked by the schedule.
    Steps(u32),
    /// At most so many deliveries.
    Settle(u32),
    /// These actions, the last one first.
    Actions(Vec<Action>),
}

impl Unfolding {
    /// Prepares to carry out `step`, starting from `world`.
    pub fn of(world: &World, step: &Step) -> Result<Self, StepError> {
        let now_ms = world.now_ms();
        let actions = match step {
            Step::Run(span_ms) => return Ok(Self::Until(now_ms + u64::from(*span_ms))),
            Step::At(moment_ms) => return Ok(Self::Until(*moment_ms)),
            Step::Steps(count) => return Ok(Self::Steps(*count)),
            Step::Settle => return Ok(Self::Settle(SETTLE_MAX)),
            Step::Note(..) | Step::Expect(_) => Vec::new(),
            Step::Wait(span_ms) => vec![ActionKind::Wait.at(now_ms + u64::from(*span_ms))],
            Step::Act(kind) => {
                let mut kinds = world.prelude(kind);
                kinds.push(kind.clone());
                kinds.into_iter().rev().map(|kind| kind.at(now_ms)).collect()
            }
            Step::Message(verb, selector) => {
                let messages = chosen(world, selector)?.into_iter().rev();
                messages.map(|message| verb_on(*verb, message).at(now_ms)).collect()
            }
        };
        Ok(Self::Actions(actions))
    }

    /// Applies the next action; false if the step is over.
    pub fn advance(&mut self, driver: &mut dyn Driver, pace: Pace) -> Result<bool, StepError> {
        let world = driver.world();
        let Some(action) = self.next(world, pace)? else { return Ok(false) };
        if world.step() >= ACTIONS_MAX {
            return Err(StepError::TooManyActions);
        }
        world.within_bounds()?;
        driver.apply(&action)?;
        Ok(true)
    }

    fn next(&mut self, world: &World, pace: Pace) -> Result<Option<Action>, StepError> {
        Ok(match self {
            Self::Until(until_ms) => {
                let due =
                    world.next_action(Schedule::ByTime).filter(|next| next.at_ms <= *until_ms);
                due.or_else(|| (world.now_ms() < *until_ms).then(|| ActionKind::Wait.at(*until_ms)))
            }
            Self::Steps(0) => None,
            Self::Steps(count) => {
                *count -= 1;
                Some(world.next_action(pace.schedule()).ok_or(StepError::NothingLeft)?)
            }
            Self::Settle(count) => {
                let Some(message) = next_deliverable(world) else { return Ok(None) };
                *count = count.checked_sub(1).ok_or(StepError::NeverSettles)?;
                Some(ActionKind::Deliver(message).at(world.now_ms()))
            }
            Self::Actions(actions) => actions.pop(),
        })
    }
}

/// The messages in flight that a selector selects: a single one, or all that match.
fn chosen(world: &World, selector: &Selector) -> Result<Vec<MessageId>, StepError> {
    let found = matching(world, selector);
    match (found.len(), selector.is_single()) {
        (0, _) => Err(StepError::NoMessage),
        (_, false) => Ok(found),
        (count, true) => match found.get(selector.nth as usize) {
            Some(message) => Ok(vec![*message]),
            None => Err(StepError::FewerMessages(count)),
        },
    }
}

/// The action that a verb stands for.
pub fn verb_on(verb: MessageVerb, message: MessageId) -> ActionKind {
    match verb {
        MessageVerb::Deliver => ActionKind::Deliver(message),
        MessageVerb::Drop => ActionKind::Drop(message),
        MessageVerb::Duplicate => ActionKind::Duplicate(message),
        MessageVerb::Delay(by_ms) => ActionKind::Delay { message, by_ms },
    }
}

/// The messages in flight that fit, oldest first.
pub fn matching(sim: &World, selector: &Selector) -> Vec<MessageId> {
    let mut found = Vec::new();
    let fits = |info: &MessageInfo| {
        selector.from.is_none_or(|from| from == info.from)
            && selector.to.is_none_or(|to| to == info.to)
            && selector.kind.is_none_or(|kind| kind == info.kind)
    };
    sim.for_each_message(&mut |info| {
        if fits(info) {
            found.push(info.id);
        }
    });
    found
}

/// The selector that means exactly this message at this moment.
pub fn selector_of(sim: &World, message: MessageId) -> Option<Selector> {
    let info = sim.message(message)?;
    let mut selector =
        Selector { from: Some(info.from), to: Some(info.to), kind: Some(info.kind), nth: 0 };
    let place = matching(sim, &selector).iter().position(|id| *id == message)?;
    selector.nth = place as u32;
    Some(selector)
}

/// The oldest message that can be delivered now.
pub(crate) fn next_deliverable(sim: &World) -> Option<MessageId> {
    let mut found = None;
    sim.for_each_message(&mut |info| {
        if found.is_none() && sim.check(&ActionKind::Deliver(info.id)).is_ok() {
            found = Some(info.id);
        }
    });
    found
}
