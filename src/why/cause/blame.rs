//! From the turning point of a run to the step of code to blame.
//!
//! A design has to tolerate faults and delays, so they are only the *occasion* of a violation.
//!
//! | The turning point is | The cause is |
//! |---|---|
//! | a fault or a delay, and then a message is ignored for good | the step that ignores it |
//! | a crash, a loss or a partition, and then a message is repeated | the step that handles the copy |
//! | a restart that sends messages | that restart |
//! | another crash, loss or partition | the step that left the run open to that fault |
//! | a duplicate or a retry | the step that handles the copy |
//! | a wait or a jump of a clock | the first step that runs other lines because of it |
//! | a request or a command | the next step of code |
//! | a choice between branches, which models a failure | the step that handles its message |
//! | the winner of a race, unless it only reads too early | the loser |
//! | the violation, on the answer to a repeated message | the step that answered |
//! | any other step of code | that step |

use super::code::{Behaviour, CodeReader};
use super::race::{Race, RaceSearch};
use super::turning_point::TurningPoint;
use crate::model::action::ActionKind;
use crate::model::ids::Endpoint;
use crate::timeline::BranchId;
use crate::why::inputs::Origin;
use crate::why::run::Run;
use crate::why::script::kind_at;
use crate::why::successors::{after, variants};
use crate::world::{Envelope, World};

/// The number of steps examined on each side of the step that made the violation unavoidable.
const WINDOW_STEPS: u64 = 200;
/// The maximum number of outcomes of a step's random choices whose executed lines are compared.
const OUTCOMES_MAX: usize = 16;

#[derive(Default)]
pub(super) struct Blame {
    pub step: Option<u64>,
    pub occasion: Option<u64>,
    pub race: Option<Race>,
}

/// A message's sender, receiver and content hash. It omits the id, so that a duplicate equals its original.
type Content = (Endpoint, Endpoint, u64);

fn content(envelope: &Envelope) -> Content {
    (envelope.from, envelope.to, envelope.hash)
}

/// What the rules for assigning blame need to know about one step of the run.
struct Step {
    number: u64,
    kind: ActionKind,
    /// True if a node handles a message, a timer, a request or an action.
    is_code: bool,
    changes_fields: bool,
    changes_timers: bool,
    /// The message that the step delivers, if any, with the index of its kind and the step that sent it.
    received: Option<(Content, u8, u64)>,
    sent: Vec<Content>,
}

impl Step {
    fn new(before: &World, kind: &ActionKind, after: &World) -> Self {
        let stops_or_starts = matches!(kind, ActionKind::Crash(_) | ActionKind::Restart(_));
        let node = after.node_step(before, kind).filter(|_| !stops_or_starts).map(|it| it.node);
        let received = kind.message().filter(|_| node.is_some()).and_then(|id| {
            let envelope = before.envelope(id)?;
            Some((content(envelope), before.message(id)?.kind, envelope.sent_step))
        });
        let new = after.envelopes().filter(|it| before.envelope(it.id).is_none());
        Step {
            number: after.step(),
            kind: kind.clone(),
            is_code: node.is_some(),
            changes_fields: after
                .touched_nodes()
                .any(|it| before.fields_hash(it) != after.fields_hash(it)),
            changes_timers: node.is_some_and(|it| before.timers(it) != after.timers(it)),
            received,
            sent: new.map(content).collect(),
        }
    }

    fn has_effect(&self) -> bool {
        self.changes_fields || self.changes_timers || !self.sent.is_empty()
    }

    fn content(&self) -> Option<Content> {
        self.received.map(|it| it.0)
    }

    fn is_timeout(&self) -> bool {
        matches!(self.kind, ActionKind::Fire { .. } | ActionKind::Retry(_))
    }
}

/// The steps of a run around its turning point, the step after which the violation is unavoidable.
pub(super) struct Window<'a> {
    run: &'a Run,
    reader: Option<&'a dyn CodeReader>,
    steps: Vec<Step>,
}

impl<'a> Window<'a> {
    pub fn new(run: &'a Run, reader: Option<&'a dyn CodeReader>, centre: u64) -> Self {
        let first = centre.saturating_sub(WINDOW_STEPS);
        let (mut world, mut steps) = (run.timeline.world_at(BranchId(0), first), Vec::new());
        for number in first + 1..=run.futures.length.min(centre + WINDOW_STEPS) {
            let after = run.timeline.world_from(&world, BranchId(0), number);
            steps.push(Step::new(&world, kind_at(&run.timeline, number), &after));
            world = after;
        }
        Window { run, reader, steps }
    }

    fn step(&self, number: u64) -> Option<&Step> {
        self.steps.get(number.checked_sub(self.steps.first()?.number)? as usize)
    }

    fn before(&self, number: u64) -> impl DoubleEndedIterator<Item = &Step> {
        self.steps.iter().filter(move |step| step.number < number)
    }

    fn after(&self, number: u64) -> impl DoubleEndedIterator<Item = &Step> {
        self.steps.iter().filter(move |step| step.number > number)
    }

    /// True if a step is in the causal past of the violation.
    fn is_cause(&self, step: &Step) -> bool {
        self.run.events.steps[step.number as usize - 1].is_cause
    }

    fn sender(&self, step: &Step) -> Option<&Step> {
        self.step(step.received?.2)
    }

    /// True for a timeout that retransmits: it sends without changing any field, or it repeats an earlier
    /// message.
    fn is_retry(&self, step: &Step) -> bool {
        let is_old = |message| self.before(step.number).any(|it| it.sent.contains(message));
        step.is_timeout() && step.sent.iter().any(|it| !step.changes_fields || is_old(it))
    }

    /// If `step` handles a message that was handled before, returns the duplication or retry that sent it
    /// again.
    fn repetition(&self, step: &Step) -> Option<&Step> {
        let message = step.content()?;
        self.before(step.number).find(|it| it.content() == Some(message))?;
        let copies = |it: &&Step| matches!(it.kind, ActionKind::Duplicate(_)) || self.is_retry(it);
        self.before(step.number).filter(copies).rfind(|it| it.sent.contains(&message))
    }

    pub fn blame(&self, point: &mut TurningPoint) -> Blame {
        let is_liveness = self.run.futures.failure.is_liveness();
        let blamed = |step, occasion| Blame { step, occasion, race: None };
        if let Some(fault) = point.fault {
            return blamed(
                self.around_fault(point.step, fault),
                self.first_fault(point.step, fault),
            );
        }
        // A livelock never becomes unavoidable: the run fails only for as long as it repeats its loop.
        if is_liveness && point.step == self.run.futures.length {
            let start = self.run.timeline.loop_of(BranchId(0));
            return blamed(start.and_then(|(start, _)| self.ignored_message(start)), None);
        }
        let turn = self.step(point.step);
        if let Some(next) = turn.and_then(|it| self.after_input(it, &mut point.oracle.work)) {
            return blamed(Some(next), Some(point.step));
        }
        match turn.filter(|it| it.is_code && !self.is_retry(it)) {
            Some(step) => self.at_code(step, point),
            None => {
                let step =
                    self.ignored_message(point.step).or_else(|| self.consequence(point.step));
                blamed(step, turn.filter(|it| self.is_occasion(it)).map(|it| it.number))
            }
        }
    }

    /// The step to blame when the faults up to the step `fault` make the violation unavoidable, and the run
    /// was vulnerable to them from the step `turn` on.
    fn around_fault(&self, turn: u64, fault: u64) -> Option<u64> {
        // Repeated messages are blamed only for safety violations. Without progress, timers always
        // retransmit.
        let is_safety = !self.run.futures.failure.is_liveness();
        let is_repeated =
            |it: &&Step| is_safety && self.is_cause(it) && self.repetition(it).is_some();
        let repeated = || self.after(fault).find(is_repeated);
        let restart = self.step(fault).filter(|it| matches!(it.kind, ActionKind::Restart(_)));
        let recovery = restart.filter(|it| turn == 0 || !it.sent.is_empty());
        let exposure = self.step(turn).filter(|it| it.is_code && !self.is_retry(it));
        (self.ignored_message(fault))
            .or_else(|| repeated().or(recovery).map(|it| it.number))
            .or_else(|| exposure.map(|it| self.exposure(it, self.first_fault(turn, fault))))
            .or_else(|| self.consequence(turn))
    }

    /// If `step` models the environment (a request, a command, or a random choice between branches), returns
    /// the step of protocol code that responds to it.
    fn after_input(&self, step: &Step, work: &mut u64) -> Option<u64> {
        let mut later = self.after(step.number);
        let response = match self.run.curve.inputs.origin(step.number as u32) {
            Origin::User => later.find(|it| it.is_code),
            _ if step.is_code && self.chooses_a_branch(step, work) => {
                later.find(|it| self.sender(it).is_some_and(|it| it.number == step.number))
            }
            _ => None,
        };
        Some(response?.number)
    }

    /// True if different outcomes of the step's random choices would execute different source lines.
    fn chooses_a_branch(&self, step: &Step, work: &mut u64) -> bool {
        let before = self.run.timeline.world_at(BranchId(0), step.number - 1).fork(0);
        let action = step.kind.clone().at(0);
        let all = variants(&before, &action, work).unwrap_or_default();
        let accepted = all.iter().filter(|(_, after)| after.last().refused.is_none());
        let mut paths = accepted
            .take(OUTCOMES_MAX)
            .map(|(actions, after)| Behaviour::of(self.reader, &before, actions, after).path);
        paths.next().is_some_and(|first| paths.any(|other| other != first))
    }

    fn is_occasion(&self, step: &Step) -> bool {
        step.is_timeout() || step.kind == ActionKind::Wait || self.run.is_fault(step.number)
    }

    fn first_fault(&self, turn: u64, last: u64) -> Option<u64> {
        (turn + 1..=last).find(|step| self.run.is_fault(*step))
    }

    fn at_code(&self, step: &Step, point: &mut TurningPoint) -> Blame {
        let race = RaceSearch { run: self.run, reader: self.reader }
            .latest(step.number, &mut point.oracle);
        let is_message = |number| self.step(number).is_some_and(|it| it.received.is_some());
        let loser = race.as_ref().filter(|race| match race.winner == step.number {
            true => race.is_winner_unaffected || race.is_winner_a_writer,
            // A late message overwrote the effect of a newer one, and the rest of the run only reveals that.
            false => race.is_winner_unaffected && is_message(race.winner) && is_message(race.loser),
        });
        let is_symptom = step.number == self.run.futures.length && self.repetition(step).is_none();
        let sender = self.sender(step).filter(|it| is_symptom && self.repetition(it).is_some());
        let blamed = loser.and_then(|race| self.step(race.loser)).or(sender).unwrap_or(step);
        let occasion = self.repetition(blamed).map(|it| it.number);
        Blame { step: Some(blamed.number), occasion, race }
    }

    /// The step to blame for leaving the run vulnerable to `fault`. That is `step`, unless it handles a
    /// message from the node that then crashes, in which case it is the step that sent the message.
    fn exposure(&self, step: &Step, fault: Option<u64>) -> u64 {
        let crashed = fault.and_then(|it| match kind_at(&self.run.timeline, it) {
            ActionKind::Crash(node) => Some(Endpoint::Node(*node)),
            _ => None,
        });
        let is_from_crashed = step.content().is_some_and(|(from, ..)| Some(from) == crashed);
        self.sender(step).filter(|it| is_from_crashed && it.is_code).unwrap_or(step).number
    }

    /// For a liveness violation, the first step after `since` that receives a message without any effect. An
    /// ignored retry is preferred, since its sender is waiting. A timer's message that never has an effect is
    /// taken for a heartbeat and skipped.
    fn ignored_message(&self, since: u64) -> Option<u64> {
        let kind = |step: &Step| step.received.map(|it| it.1);
        let matters =
            |own: &Step| self.steps.iter().any(|it| it.has_effect() && kind(it) == kind(own));
        let is_timed = |step: &&Step| self.sender(step).is_some_and(Step::is_timeout);
        let is_liveness = self.run.futures.failure.is_liveness();
        let ignored =
            || self.after(since).filter(|it| is_liveness && kind(it).is_some() && !it.has_effect());
        let retry = ignored().filter(is_timed).find(|it| matters(it));
        Some(retry.or_else(|| ignored().find(|it| !is_timed(it)))?.number)
    }

    /// The step of protocol code to blame when the turning point `turn` is a fault, a wait or a retry.
    fn consequence(&self, turn: u64) -> Option<u64> {
        let is_relevant = |it: &&Step| it.is_code && self.is_cause(it);
        let is_start = |it: &&Step| matches!(it.kind, ActionKind::ChooseAtStart { .. });
        let Some(turn) = self.step(turn).filter(|it| !is_start(it)) else {
            let last = self.steps.iter().rfind(is_relevant).map(|it| it.number);
            return last.filter(|_| self.run.futures.length <= WINDOW_STEPS);
        };
        let handles = |it: &&Step| it.content().is_some_and(|it| turn.sent.contains(&it));
        let mut handlers = self.after(turn.number).filter(handles);
        let handler =
            self.after(turn.number).filter(handles).find(|it| self.repetition(it).is_some());
        (handler.or_else(|| handlers.next()).map(|it| it.number))
            .or_else(|| self.diverted_by(turn))
            .or_else(|| self.after(turn.number).find(is_relevant).map(|it| it.number))
            .or_else(|| self.before(turn.number).rfind(is_relevant).map(|it| it.number))
    }

    /// The first later step that would execute different source lines if `turn` were left out and no more
    /// time passed.
    fn diverted_by(&self, turn: &Step) -> Option<u64> {
        let mut world = self.run.timeline.world_at(BranchId(0), turn.number - 1);
        for step in self.after(turn.number).filter(|_| self.reader.is_some()) {
            let action = [step.kind.clone().at(0)];
            let next = after(&world, &action, &mut 0);
            let behaviour = next.as_ref().map(|it| Behaviour::of(self.reader, &world, &action, it));
            let original = || Behaviour::at(self.reader, &self.run.timeline, step.number);
            if step.is_code && behaviour.is_none_or(|it| it.path != original().path) {
                return Some(step.number);
            }
            world = next?;
        }
        None
    }
}
