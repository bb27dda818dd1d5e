//! All that may happen next in one state, in a fixed order: messages, calls, the rest.

mod timed;

use std::sync::Arc;

use language::Fairness;

use super::annex::Annex;
use super::base_state::BaseState;
use super::branch::Branch;
use super::effect::{Consequence, LostMessages, Memory};
use super::enabled::EnabledMoves;
use super::lies::Lie;
use super::moves::Move;
use super::reactions::Reactions;
use super::symmetry::{Flying, Sums};
use super::worlds::{Situation, Worlds};
use crate::explore::request::Plan;
use crate::explore::search::{Pruned, Visit};
use crate::model::budget::{Budget, Surprise};
use crate::model::ids::{ClientId, Endpoint, NodeId};
use crate::world::{Envelope, Status};

/// A transition in detail, for the search for fair cycles and for replays.
#[derive(Clone, Default)]
pub(in crate::explore) struct Transition {
    /// The move without the outcomes of its choices; `None` for the first start.
    pub step: Option<Move>,
    pub branch: Branch,
    /// The hash of the delivery, timer or action, which fairness applies to.
    pub event: u64,
    pub fairness: Fairness,
    /// False if a guard blocks the transition, which then has no successor.
    pub is_taken: bool,
    /// In the [abstraction](super::abstraction): whether a summary stays after its delivery, and the
    /// messages whose summaries gain copies.
    pub takes_extra_copy: bool,
    pub merged: Vec<u64>,
}

/// The transitions that an expansion generates.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Scope {
    All,
    /// The delivery of the oldest message.
    FirstMessage,
    /// All but the actions that need not happen.
    FairActions,
}

/// One state being expanded.
pub(super) struct Expansion<'a> {
    space: &'a Worlds,
    state: &'a Situation,
    enabled: &'a EnabledMoves,
    /// The sums of its messages' parts.
    network: Sums,
    /// The parts of what may still happen.
    rest: Sums,

    visit: Visit<'a, Worlds>,
    pruned: Pruned,
    goes_on: bool,
    /// Where they are asked for.
    transitions: Option<&'a mut Vec<Transition>>,
}

/// The caches that an expansion holds.
pub(super) struct Caches<'a> {
    /// That of its base state.
    pub memory: &'a mut Memory,
    pub reactions: &'a mut Reactions,
}

/// A move in a state: about which message, and what may still happen after it.
struct Step<'a> {
    step: &'a Move,
    /// The key of its cached effect.
    key: u64,
    message: Option<usize>,
    left: Budget,
    called: u32,
}

/// The change of the messages in flight: one goes, some are lost, and some come.
struct Change<'a> {
    without: Option<usize>,
    lost: Vec<usize>,
    sent: &'a [Arc<Flying>],
}

impl Change<'_> {
    fn messages<'a>(&'a self, state: &'a Situation) -> impl Iterator<Item = &'a Arc<Flying>> {
        let stays = |place: &usize| self.without != Some(*place) && !self.lost.contains(place);
        let kept = state.messages.iter().enumerate().filter(move |(place, _)| stays(place));
        kept.map(|(_, flying)| flying).chain(self.sent)
    }

    /// The same in pieces, if none is lost: by far the most.
    fn pieces<'a>(&'a self, state: &'a Situation) -> [&'a [Arc<Flying>]; 3] {
        let (before, after) = state.messages.split_at(self.without.unwrap_or(state.messages.len()));
        [before, after.get(1..).unwrap_or_default(), self.sent]
    }

    /// The least sum of the state after it, from those of the messages before, of the rest and of the base.
    #[inline]
    fn least_sum(&self, state: &Situation, [network, rest]: [&Sums; 2], base: &[u64]) -> u64 {
        let gone = self.without.iter().chain(&self.lost).map(|place| &state.messages[*place]);
        if let [base] = base {
            let sum = base.wrapping_add(network.0[0]).wrapping_add(rest.0[0]);
            let sum = self.sent.iter().fold(sum, |sum, flying| sum.wrapping_add(flying.parts[0]));
            return gone.fold(sum, |sum, flying| sum.wrapping_sub(flying.parts[0]));
        }
        let mut sums = *network;
        sums.add(base);
        self.sent.iter().for_each(|flying| sums.add(&flying.parts));
        gone.for_each(|flying| sums.take(&flying.parts));
        sums.least_with(&rest.0[..base.len()])
    }

    fn situation(
        &self,
        state: &Situation,
        base: Arc<BaseState>,
        left: Budget,
        called: u32,
        annex: Option<Arc<Annex>>,
    ) -> Situation {
        let gone = usize::from(self.without.is_some()) + self.lost.len();
        let mut messages = Vec::with_capacity(state.messages.len() + self.sent.len() - gone);
        if self.lost.is_empty() {
            self.pieces(state).into_iter().for_each(|piece| messages.extend_from_slice(piece));
        } else {
            messages.extend(self.messages(state).cloned());
        }
        let messages = messages.into_boxed_slice();
        Situation { base, messages, left, called, annex, is_fair: state.is_fair }
    }
}

/// The base state after a move, when it is asked for.
type Ask<'a> = &'a mut dyn FnMut() -> Arc<BaseState>;

impl<'a> Expansion<'a> {
    pub fn new(
        space: &'a Worlds,
        state: &'a Situation,

        visit: Visit<'a, Worlds>,
        transitions: Option<&'a mut Vec<Transition>>,
    ) -> Self {
        let (network, rest) =
            (state.network(), space.bases.renamings.rest(&state.left, state.called));
        Expansion {
            space,
            state,
            enabled: state.base.enabled(&space.bases, space.plan()),
            network,
            rest,
            visit,
            pruned: Pruned::default(),
            goes_on: true,
            transitions,
        }
    }

    /// Looks at all that may happen.
    pub fn take(&mut self, caches: &mut Caches<'_>, scope: Scope) -> Pruned {
        if self.state.timing().is_some_and(|timing| self.split_or_wait(timing, scope)) {
            return self.pruned;
        }
        if scope == Scope::FirstMessage {
            self.deliver(caches, 0);
            return self.pruned;
        }
        self.messages(caches);
        if let &Situation { is_fair: true, left, called, .. } = self.state {
            for &(ref step, key) in &self.enabled.fair {
                if scope == Scope::All || self.fairness(step) != Fairness::None {
                    self.act(caches, &Step { step, key, message: None, left, called });
                }
            }
            return self.pruned;
        }
        self.calls(caches);
        self.lies(caches);
        self.pruned.equal += self.enabled.equal;
        self.pruned.budget += self.enabled.never;
        let moves = &self.enabled.moves;
        for (place, (step, cost, bit)) in moves.iter().enumerate() {
            // Each offer happens once; of equal ones the first goes first.
            let is_left = |bit: u32| bit != 0 && self.state.called & bit == 0;
            let is_first_left = |(other, _, bit): &(Move, _, u32)| other == step && is_left(*bit);
            let is_over = self.state.called & bit != 0;
            if is_over || (*bit != 0 && moves[..place].iter().any(is_first_left)) {
                self.pruned.equal += u64::from(!is_over);
                self.pruned.budget += u64::from(is_over);
                continue;
            }
            let left = match cost {
                Some(surprise) => self.price(*surprise),
                None => Some(self.state.left),
            };
            if let Some(left) = left {
                let called = self.state.called | bit;
                // Small numbers, which no hash of a message or call is.
                self.act(caches, &Step { step, key: place as u64, message: None, left, called });
            }
        }
        self.pruned
    }

    /// The budget after a surprise; `None`, and counted, where it is used up.
    fn price(&mut self, surprise: Surprise) -> Option<Budget> {
        let left = self.state.left.less(surprise);
        self.pruned.budget += u64::from(left.is_none());
        left
    }

    /// Makes a move.
    fn act(&mut self, caches: &mut Caches<'_>, step: &Step<'_>) {
        let state = self.state;
        if state
            .timing()
            .is_some_and(|timing| !self.goes_on || self.act_in_time(caches, step, timing))
        {
            return;
        }
        self.act_as(
            caches,
            step,
            step.step,
            step.message.map(|place| &*state.messages[place].envelope),
        );
    }

    /// Makes a move whose effect is that of `like`, which is about this message.
    fn act_as(
        &mut self,
        caches: &mut Caches<'_>,
        step: &Step<'_>,
        like: &Move,
        envelope: Option<&Envelope>,
    ) {
        if !self.goes_on {
            return;
        }
        let (space, state) = (self.space, self.state);
        let (bases, plan) = (&space.bases, space.plan());
        let is_allowed = state.annex.as_ref().is_none_or(|annex| annex.allows(like))
            && !self.waits_for_messages(like);
        if is_allowed && space.is_direct {
            let known = &mut *caches.reactions;
            let done = self.act_directly(known, step, like, envelope).or_else(|| {
                let reactions = known.of(bases, &state.base, (like, envelope), plan)?;
                reactions.iter().try_for_each(|it| known.observed(&state.base, it).map(drop))?;
                self.act_directly(known, step, like, envelope)
            });
            if done.is_some() {
                return;
            }
        }
        let mut _kept_alive = Vec::new();
        let places = match is_allowed {
            true => caches.memory.places(step.key).unwrap_or_else(|| {
                caches.memory.insert(step.key, |all| {
                    _kept_alive =
                        bases.effects(&state.base, like, envelope, plan, caches.reactions, all)
                })
            }),
            false => 0..0,
        };
        if places.is_empty() && state.is_fair && !like.is_action() {
            // A timer that is not due yet must still fire at some time.
            self.record(step, &Branch::default(), false);
        }
        for effect in &mut caches.memory.effects[places] {
            let mut known = None;
            self.branch(step, like, &effect.consequence(), &mut || {
                let made = || bases.core_after(&state.base, effect, like, envelope, plan);
                let Some(base) = known.take().or_else(made) else {
                    unreachable!("what was possible in a base is possible in it again")
                };
                Arc::clone(known.insert(base))
            });
            if let Some(base) = known.filter(|base| Arc::as_ptr(base) != effect.base.as_ptr()) {
                effect.base = Arc::downgrade(&base);
            }
        }
    }

    /// Makes a move without the base state's memory, if its reactions and their verdicts are known. In many
    /// designs few states share a base state, and remembering costs more than two lookups.
    fn act_directly(
        &mut self,
        known: &mut Reactions,
        step: &Step<'_>,
        like: &Move,
        envelope: Option<&Envelope>,
    ) -> Option<()> {
        let (bases, base) = (&self.space.bases, &self.state.base);
        let (key, _) = known.key(base, (like, envelope))?;
        let reactions = known.known(key)?;
        // No branch may be taken unless all can.
        if !reactions.iter().skip(1).all(|reaction| known.known_view(base, reaction).is_some()) {
            return None;
        }
        for reaction in reactions.iter() {
            let checked = known.known_view(base, reaction)?;
            let mut sum = base.sums[0].wrapping_add(reaction.change[0]);
            if reaction.handled.writes_ghost {
                sum = sum.wrapping_add(base.split.checked_change(checked));
            }
            let after = &mut || {
                if !known.sharing.pays() {
                    return Arc::new(base.after(&[sum], reaction, checked));
                }
                let after = bases.after_reaction(base, &[sum], reaction, checked);
                known.sharing.looked_up(Arc::strong_count(&after) > 1);
                after
            };
            self.branch(step, like, &reaction.consequence(&[sum]), after);
        }
        Some(())
    }

    /// Takes one branch of a move.
    fn branch(&mut self, step: &Step<'_>, like: &Move, effect: &Consequence<'_>, base: Ask<'_>) {
        if !self.goes_on {
            return;
        }
        let (space, state) = (self.space, self.state);
        let (bases, plan) = (&space.bases, space.plan());
        let Consequence { sums, branch, mut sent, .. } = *effect;
        let annex = space.annex_after(state, like, branch);
        let kept: Vec<_>;
        if let Some(broken) = annex.as_ref().map(|it| &it.broken_links).filter(|it| !it.is_empty())
        {
            kept = sent.iter().filter(|it| !broken.lose(&it.envelope)).cloned().collect();
            sent = &kept;
        }
        let is_same_core = sums[0] == state.base.sums[0];
        let mut left = step.left;
        if space.copies.blocks(state, like, sent, !is_same_core) && space.abstraction.is_none() {
            let Some(less) = self.price(Surprise::Retry) else {
                space.copies.note_blocked(state);
                return self.record(step, branch, false);
            };
            left = less;
        }
        space.note_transition(state, &left);
        if let Some(handler) = branch.handler
            && (state.is_fair || self.transitions.is_none())
        {
            space.count(handler, state.is_fair);
        }
        // A message that is used up is missed by liveness, and makes way on an ordered link.
        let is_missed = || {
            step.message
                .is_some_and(|used| plan.needs_messages() || state.messages[used].is_ordered)
                || state.is_fair
                || (!branch.timers.is_empty()
                    && state.annex.as_ref().is_some_and(|it| it.has_due_times()))
        };
        if plan.reductions.idle && sent.is_empty() && is_same_core && !is_missed() {
            self.pruned.idle += 1;
            return;
        }
        let lost = match effect.touched {
            _ if let Some(node) = like.loses_inbox(space.origin()) => (0..state.messages.len())
                .filter(|place| state.messages[*place].to == node)
                .collect(),
            Some(touched) if !is_same_core => lost(plan, state, step, touched, base),
            _ => Vec::new(),
        };
        self.pruned.dead += (effect.lost + lost.len()) as u64;
        let change = Change { without: step.message, lost, sent };
        let is_same = left == state.left && step.called == state.called;
        let other;
        let rest = if is_same {
            &self.rest
        } else {
            other = bases.renamings.rest(&left, step.called);
            &other
        };
        let least = change.least_sum(state, [&self.network, rest], sums);
        let fingerprint = state.fingerprint(least.wrapping_add(order(self, &change)), &annex);
        let mut make = || change.situation(state, base(), left, step.called, annex.clone());
        self.record(step, branch, true);
        self.goes_on = (self.visit)(
            branch.step(step.step).as_ref().unwrap_or(step.step),
            fingerprint,
            &mut make,
        );
    }

    fn messages(&mut self, caches: &mut Caches<'_>) {
        let (state, plan) = (self.state, self.space.plan());
        let copied = state.left.less(Surprise::Duplicate);
        let dropped = state.left.less(Surprise::Drop);
        for (place, flying) in state.messages.iter().enumerate() {
            let envelope = &flying.envelope;
            let before = &state.messages[..place];
            let is_ordered = flying.is_ordered;
            let equal = || before.iter().filter(|other| other.hash == flying.hash);
            if plan.reductions.equal && !is_ordered && equal().next().is_some() {
                self.pruned.equal += 1;
                continue;
            }
            let (hash, called) = (flying.hash, state.called);
            let stream = || self.space.origin().config().stream_of(envelope);
            if let Some(left) = copied.filter(|_| stream().is_none()) {
                let step =
                    Step { step: &Move::Duplicate(hash), key: hash, message: None, left, called };
                if !is_ordered {
                    let sent = [Arc::clone(flying)];
                    self.remain(&step, &Change { without: None, lost: Vec::new(), sent: &sent });
                } else if self.can_arrive(envelope, before) {
                    self.act_as(caches, &step, &Move::Deliver(hash), Some(envelope));
                }
            }
            // As in a run by time, a crash or a cut loses messages. Elsewhere that equals never arriving.
            let is_free = !self.enabled.is_whole
                && (is_ordered || plan.needs_messages())
                && (state.base.split.is_undeliverable(envelope) || is_orphan(state, envelope));
            if let Some(left) = if is_free { Some(state.left) } else { dropped } {
                let suffix = |link| {
                    (place + 1..state.messages.len())
                        .filter(|later| state.messages[*later].envelope.link() == Some(link))
                        .collect()
                };
                let change = Change {
                    without: Some(place),
                    lost: stream().map_or_else(Vec::new, suffix),
                    sent: &[],
                };
                let older = if is_ordered { equal().count() as u64 } else { 0 };
                let step = &Move::Drop(hash.wrapping_add(older));
                self.remain(&Step { step, key: hash, message: None, left, called }, &change);
            }
            self.deliver(caches, place);
        }
    }

    fn deliver(&mut self, caches: &mut Caches<'_>, index: usize) {
        let &Situation { ref messages, left, called, .. } = self.state;
        if self.can_arrive(&messages[index].envelope, &messages[..index]) {
            let key = messages[index].hash;
            self.act(
                caches,
                &Step { step: &Move::Deliver(key), key, message: Some(index), left, called },
            );
        }
    }

    /// The guard of `messages_outrun_timers`: no time passes while a message could arrive.
    fn waits_for_messages(&self, step: &Move) -> bool {
        let Situation { base, messages, is_fair, .. } = self.state;
        *is_fair
            && matches!(step, Move::Act(_) | Move::Wait)
            && !step.is_action()
            && base.split.config().design().is_some_and(|it| it.messages_outrun_timers())
            && messages.iter().any(|it| base.split.could_arrive(&it.envelope))
    }

    fn fairness(&self, step: &Move) -> Fairness {
        match step {
            Move::Act(kind) => self.space.origin().config().fairness(kind),
            _ => Fairness::Weak,
        }
    }

    /// Lists a transition, if the caller asks for the details.
    #[inline]
    fn record(&mut self, step: &Step<'_>, branch: &Branch, is_taken: bool) {
        let Some(all) = self.transitions.take() else { return };
        all.push(Transition {
            step: Some(step.step.clone()),
            branch: branch.clone(),
            event: step.key,
            fairness: self.fairness(step.step),
            is_taken,
            ..Transition::default()
        });
        self.transitions = Some(all);
    }

    /// True if a message can arrive while these older ones are in flight.
    fn can_arrive(&self, envelope: &Envelope, before: &[Arc<Flying>]) -> bool {
        // On a link that keeps the order only the oldest can arrive.
        let is_behind = self.space.keeps_order()
            && before
                .iter()
                .any(|it| it.is_ordered && (it.from, it.to) == (envelope.from, envelope.to));
        !is_behind && (self.enabled.is_whole || self.state.base.split.could_arrive(envelope))
    }

    fn lies(&mut self, caches: &mut Caches<'_>) {
        let Situation { base, messages, left, called, .. } = self.state;
        for Lie { step, envelope } in &self.enabled.lies {
            // Most lies are ignored, and checkers need not look at those.
            let event = (&Move::Deliver(envelope.hash), Some(&**envelope));
            let reactions = caches.reactions.of(&self.space.bases, base, event, self.space.plan());
            if reactions.is_some_and(|all| all.iter().all(|reaction| reaction.is_idle)) {
                self.pruned.idle += 1;
            } else if self.can_arrive(envelope, messages)
                && self.state.annex.as_ref().is_none_or(|it| !it.broken_links.lose(envelope))
            {
                let key = envelope.hash;
                let step = Step { step, key, message: None, left: *left, called: *called };
                self.act_as(caches, &step, &Move::Deliver(key), Some(envelope));
            }
        }
    }

    /// A move after which all but the messages is as it was.
    fn remain(&mut self, step: &Step<'_>, change: &Change<'_>) {
        if !self.goes_on {
            return;
        }
        let state = self.state;
        self.space.note_transition(state, &step.left);
        let rest = self.space.bases.renamings.rest(&step.left, step.called);
        let least = change.least_sum(state, [&self.network, &rest], &state.base.sums);
        let (base, branch) = (&state.base, &Branch::default());
        let annex = self.space.annex_after(state, step.step, branch);
        let fingerprint = state.fingerprint(least.wrapping_add(order(self, change)), &annex);
        let mut make =
            || change.situation(state, Arc::clone(base), step.left, step.called, annex.clone());
        self.record(step, branch, true);
        self.goes_on = (self.visit)(step.step, fingerprint, &mut make);
    }

    fn calls(&mut self, caches: &mut Caches<'_>) {
        for client in &self.enabled.callers {
            if let Some(left) = self.price(Surprise::Operation) {
                self.call(caches, *client, left);
            }
        }
    }

    fn call(&mut self, caches: &mut Caches<'_>, client: ClientId, left: Budget) {
        let (state, plan) = (self.state, self.space.plan());
        for offer in 0..plan.offers.len() {
            let bit = 1_u32 << offer;
            if state.called & bit != 0 || (plan.reductions.equal && self.is_taken_first(offer)) {
                continue;
            }
            for node in (0..state.base.split.config().nodes).map(NodeId) {
                let step = &Move::Call { client, node, offer: offer as u8 };
                let called = state.called | bit;
                self.act(caches, &Step { step, key: step.key(), message: None, left, called });
            }
        }
    }

    /// True if an equal operation stands before it on offer and has not been called.
    fn is_taken_first(&self, offer: usize) -> bool {
        let offers = &self.space.plan().offers;
        let is_left = |other: usize| self.state.called & 1 << other == 0;
        (0..offer).any(|other| offers[other] == offers[offer] && is_left(other))
    }
}

/// True if a message may be lost because its sender has crashed.
fn is_orphan(state: &Situation, envelope: &Envelope) -> bool {
    let world = &state.base.split;
    !state.is_fair
        && world.config().crash_loses_messages() == Some(true)
        && envelope.from.node().is_some_and(|node| world.status(node) == Status::Down)
}

/// The order of messages after a step, where a link keeps it.
fn order(turn: &Expansion<'_>, change: &Change<'_>) -> u64 {
    match turn.space.keeps_order() {
        true if change.lost.is_empty() => turn.space.order_of(&change.pieces(turn.state)),
        true => turn.space.order_of(&[&change.messages(turn.state).cloned().collect::<Vec<_>>()]),
        false => 0,
    }
}

/// The places of the messages that are lost from now on.
fn lost(
    plan: &Plan,
    state: &Situation,
    step: &Step<'_>,
    (touched, before): (Endpoint, &LostMessages),
    base: Ask<'_>,
) -> Vec<usize> {
    let (mut lost, mut known) = (Vec::new(), None);
    for (place, flying) in state.messages.iter().enumerate() {
        let is_concerned = flying.to == touched && Some(place) != step.message;
        let asks = || plan.loses(&base().split, &flying.envelope);
        if is_concerned
            && LostMessages::loses(known.get_or_insert_with(|| before.known()), flying.hash, asks)
        {
            lost.push(place);
        }
    }
    lost
}
