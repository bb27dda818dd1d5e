//! What nodes make of events, and checkers of that, remembered for all base states.

use std::cell::OnceCell;
use std::sync::Arc;

use super::base_state::{BaseState, BaseStates, locked};
use super::branch::Branches;
use super::effect::Reaction;
use super::moves::Move;
use super::shared_actions::{DecisionTrees, Leaf, Outcomes};
use super::sharing::Sharing;
use crate::explore::request::Plan;
use crate::model::command::OUTCOMES_MAX;
use crate::model::ids::NodeId;
use crate::world::{Envelope, GhostState, HandlerResult, KnownNodes, Stimulus};
use stdx::fingerprint_table::FingerprintTable;
use stdx::stable_hash::{hash_of, scramble};

/// A move, and the message that it is about.
type Event<'a> = (&'a Move, Option<&'a Envelope>);

/// The caches. All calls are about the base state that was entered last.
#[derive(Default)]
pub(super) struct Reactions {
    /// The results of handlers, one for each branch, by all that decides them.
    reactions: FingerprintTable<Arc<[Arc<Reaction>]>>,
    /// The ghost state after these, by all that decides it, for protocols that hash all of what checkers
    /// remember; `None` where they look at other nodes, too, or find something false.
    views: FingerprintTable<Option<GhostState>>,
    /// Ghost states by their hash, for the same protocols.
    checked: FingerprintTable<GhostState>,
    /// The base state's parts of those keys, made when first needed.
    handling_keys: Vec<Option<u64>>,
    observing_key: OnceCell<Option<u64>>,
    pub sharing: Sharing,
    nodes: KnownNodes,
    /// The results of actions on `everyone`.
    trees: DecisionTrees,
    /// The key and the branches of the last such action. They are valid for this base state only.
    shared: Option<(u64, Arc<[Arc<Reaction>]>)>,
}

impl Reactions {
    pub fn enter(&mut self, nodes: u16) {
        self.handling_keys.clear();
        self.handling_keys.resize(nodes.into(), None);
        self.observing_key = OnceCell::new();
        self.shared = None;
    }

    /// The stimulus of a move with its key, if it changes one node alone.
    #[inline(always)]
    pub fn key<'a>(
        &mut self,
        base: &BaseState,
        (step, message): Event<'a>,
    ) -> Option<(u64, Stimulus<'a>)> {
        let stimulus = match step {
            Move::Act(kind) => Stimulus::of(kind, &base.split)?,
            _ => Stimulus::Message(message?),
        };
        let (node, event) = stimulus.identity()?;
        let own =
            self.handling_keys[node.index()].get_or_insert_with(|| base.split.handling_key(node));
        Some((scramble(*own ^ event), stimulus))
    }

    #[inline]
    fn view_key(&self, base: &BaseState, reaction: &Reaction) -> Option<u64> {
        let own = (*self.observing_key.get_or_init(|| base.split.observing_key()))?;
        Some(own.wrapping_add(reaction.handled.observing_key))
    }

    /// What [`Reactions::of`] has returned for a key.
    #[inline]
    pub fn known(&self, key: u64) -> Option<&[Arc<Reaction>]> {
        let shared = || self.shared.as_ref().filter(|it| it.0 == key).map(|it| &it.1);
        self.reactions.get(key).or_else(shared).map(|all| &**all)
    }

    /// What [`Reactions::observed`] would return, if that is known to be a ghost state.
    #[inline]
    pub fn known_view<'a>(
        &'a self,
        base: &'a BaseState,
        reaction: &Reaction,
    ) -> Option<&'a GhostState> {
        if reaction.handled.is_unseen {
            return Some(base.split.checked());
        }
        self.views.get(self.view_key(base, reaction)?)?.as_ref()
    }

    /// The ghost state after a handler; `None` where something false is found.
    pub fn observed(&mut self, base: &BaseState, reaction: &Reaction) -> Option<GhostState> {
        if reaction.handled.is_unseen {
            return Some(base.split.checked().clone());
        }
        let Some(key) = self.view_key(base, reaction) else {
            return base.split.observed(&reaction.handled).0;
        };
        let known = self.views.get(key).cloned();
        if let Some(Some(checked)) = known {
            return Some(checked);
        }
        let (checked, read_other_node) = base.split.observed(&reaction.handled);

        // Many transitions yield the same ghost state, so it is interned.
        let checked = checked
            .map(|checked| self.checked.get_or_make(checked.hash(), || checked.clone()).clone());
        if known.is_none() {
            let view = checked.clone().filter(|_| !read_other_node);
            self.views.get_or_make(key, || view);
        }
        checked
    }

    /// The results of a handler, computed once. An action has none where it has no effect.
    pub fn of(
        &mut self,
        bases: &BaseStates,
        base: &BaseState,
        event: Event<'_>,
        plan: &Plan,
    ) -> Option<Arc<[Arc<Reaction>]>> {
        let ((key, stimulus), (step, _)) = (self.key(base, event)?, event);
        if let Some(known) = self.reactions.get(key) {
            return Some(Arc::clone(known));
        }
        if matches!(stimulus, Stimulus::Command(_, it, _) if base.split.config().is_shared_action(it))
        {
            return self.of_shared_action(bases, base, (key, stimulus), step, plan);
        }
        let (mut all, mut branches) = (Vec::new(), Branches::new());
        while let Some(outcomes) = branches.take() {
            let result = base.split.handled(key, stimulus, &outcomes, &mut self.nodes)?;
            all.extend(reaction(bases, base, step, plan, result, &mut branches));
        }
        Some(Arc::clone(self.reactions.get_or_make(key, || all.into())))
    }

    /// The enabled branches of an action on `everyone`; see [`super::shared_actions`].
    fn of_shared_action(
        &mut self,
        bases: &BaseStates,
        base: &BaseState,
        (key, stimulus): (u64, Stimulus<'_>),
        step: &Move,
        plan: &Plan,
    ) -> Option<Arc<[Arc<Reaction>]>> {
        let nodes: Vec<u64> = ((0..).map(NodeId).zip(&mut self.handling_keys))
            .map(|(id, key)| *key.get_or_insert_with(|| base.split.handling_key(id)))
            .collect();
        let (mut all, mut next) = (Vec::new(), Some(Outcomes::default()));
        for _ in 0..OUTCOMES_MAX {
            let Some(outcomes) = next.take() else { break };
            let root = key ^ outcomes.hash;
            let leaf = if let Some(leaf) = self.trees.get(root, &nodes) {
                leaf
            } else {
                let result = base.split.handled(key, stimulus, &outcomes.list, &mut self.nodes)?;
                let (record, mut branches) = (result.0.record.clone(), Branches::new());
                branches.take();
                let reaction = reaction(bases, base, step, plan, result, &mut branches);
                let next =
                    branches.take().map(|it| Outcomes { hash: hash_of(&it), list: it.into() });
                let accessed = record.as_ref().map_or(&[][..], |record| &record.accessed);
                self.trees.insert(root, &nodes, accessed, Leaf { reaction, next })
            };
            all.extend(leaf.reaction.clone());
            next.clone_from(&leaf.next);
        }
        if next.is_some() {
            locked(&bases.evidence).has_large_choice = true;
        }
        Some(Arc::clone(&self.shared.insert((key, all.into())).1))
    }
}

/// The transition for a handler's result and the messages that it sent; `None` for a disabled action.
fn reaction(
    bases: &BaseStates,
    base: &BaseState,
    step: &Move,
    plan: &Plan,
    (mut handled, sent): (HandlerResult, Vec<Arc<Envelope>>),
    branches: &mut Branches,
) -> Option<Arc<Reaction>> {
    let sent = bases.known(sent);
    let lost = plan.loses_any().then(|| bases.lost_at(base.split.hash_after(&handled)));
    let change = bases.node_change(base, &handled);
    let is_idle = sent.is_empty() && change[0] == 0 && !handled.writes_ghost;
    let (evidence, fixed) = (&mut *locked(&bases.evidence), base.split.outcomes_set(handled.node));
    let branch = branches.ran(handled.record.take().as_deref(), fixed, evidence);
    if is_idle && branch.timers.is_empty() && step.is_action() {
        evidence.coverage.miss(handled.coverage.missed());
        return None;
    }
    evidence.coverage.add(handled.coverage);
    evidence.offers |= step.offers(plan);
    Some(Arc::new(Reaction { handled, branch, is_idle, sent, change, lost }))
}
