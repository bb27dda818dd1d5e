//! Support for *designs*: user-defined protocols whose source code declares its own cluster, nondeterministic
//! choices, actions or properties.

use std::sync::Arc;

use language::{Design, Fairness, Handler};

use super::{Config, Refusal, Status, World};
use crate::model::action::{ActionKind, OUTCOMES_MAX};
use crate::model::budget::Budget;
use crate::model::ids::NodeId;
use crate::model::schedule::Schedule;
use crate::model::view::Field;
use crate::protocol::choice::{Record, next_outcomes};
use crate::protocol::definition::Declarations;
use crate::protocol::source_code::{ChangedPart, Notation, SourceCode};
use crate::protocol::tolerance::{FaultKind, Tolerance};
use crate::protocol::{ChoiceMade, Fault};
use stdx::meter::Meter;
use stdx::{Phrase, phrase};

impl Config {
    /// The name of a message kind or a field, which source code may have renamed.
    pub(crate) fn present_name<'a>(&'a self, name: &'a str) -> &'a str {
        self.code().map_or(name, |code| code.present_name(name))
    }

    /// Why source code refuses this number of nodes or these settings.
    pub(crate) fn source_refusal(&self) -> Option<Phrase> {
        if let Some(runs) = self.scripted() {
            let Fault { line, column, message } =
                runs.get(*self.settings.first()? as usize)?.as_ref().err()?;
            return Some(phrase!(
                "at this level, line {0}, column {1} of the SQL: {2}",
                line,
                column,
                message
            ));
        }
        self.code()?.refusal(self.nodes, &self.settings)
    }

    /// The declarations of the source code, if that defines the protocol.
    pub fn design(&self) -> Option<&Design> {
        Some(self.code()?.design(self.nodes, &self.settings))
    }

    /// The value of `budget(…)` in the source code.
    pub fn declared_budget(&self) -> Option<Budget> {
        self.code()?.budget(self.nodes, &self.settings)
    }

    /// The function of `cluster(constraint=…)`.
    pub(crate) fn constraint(&self) -> Option<&Handler> {
        self.code()?.program().constraint(self.design()?)
    }

    /// Changes a setting. If the number of nodes or the ordering of links still had the value that the source
    /// code declares, it changes to the value declared for the new setting.
    pub fn change_setting(&mut self, index: usize, value: u32) {
        let declared = |config: &Config| config.design().map(|it| (it.nodes, it.is_ordered));
        let former = declared(self);
        self.settings[index] = value;
        let Some(((nodes, is_ordered), new)) = former.zip(declared(self)) else { return };
        if nodes == Some(self.nodes) && self.sites.is_empty() {
            self.nodes = new.0.unwrap_or(self.nodes);
        }
        if is_ordered == self.network.ordered {
            self.network.ordered = new.1;
        }
    }

    /// True if the source code uses a feature for specifying designs, such as a declaration, a choice or an
    /// action.
    pub fn is_design(&self) -> bool {
        self.design().is_some_and(|design| design.is_declared)
    }

    pub fn code(&self) -> Option<&dyn SourceCode> {
        self.definition.as_ref()?.declarations.code.as_deref()
    }

    /// True if the protocol is user-defined and its declarations satisfy the predicate `is_so`.
    pub(crate) fn declares(&self, is_so: impl FnOnce(&Declarations) -> bool) -> bool {
        self.definition.as_ref().is_some_and(|definition| is_so(&definition.declarations))
    }

    /// The declared role of a node. In a larger cluster the last role repeats.
    pub fn role(&self, node: NodeId) -> Option<&str> {
        let roles = &self.design()?.roles;
        roles.get(node.index()).or(roles.last()).map(|role| &**role)
    }

    /// True if searches and sweeps may crash this node. Nodes beyond the declared roles are treated like the
    /// last declared one.
    pub fn may_crash(&self, node: NodeId) -> bool {
        let Some(Design { may_crash: Some(nodes), roles, .. }) = self.design() else {
            return self.scripted().is_none();
        };
        nodes.contains(&node.0) || nodes.contains(&node.0.min((roles.len() as u16).wrapping_sub(1)))
    }

    /// True if a crashed node comes back.
    pub fn restarts(&self) -> bool {
        self.design().is_none_or(|design| !design.stays_down)
    }

    /// The fairness assumed for an event once faults have stopped. It is weak for all events except the
    /// actions that source code defines, which may declare another.
    pub(crate) fn fairness(&self, event: &ActionKind) -> Fairness {
        match (event, self.design()) {
            (ActionKind::NodeAction { action, .. }, Some(design)) => {
                design.fairness((*action).into())
            }
            _ => Fairness::Weak,
        }
    }

    /// The value of `crash_loses_messages`, if it is declared.
    pub(crate) fn crash_loses_messages(&self) -> Option<bool> {
        self.design()?.crash_loses_messages
    }

    /// The status that decides what happens to messages for a node. With `crash_loses_messages` declared
    /// false, a crashed node counts as paused, so its messages wait.
    pub(super) fn receiving(&self, status: Status) -> Status {
        let waits = status == Status::Down && self.crash_loses_messages() == Some(false);
        if waits { Status::Paused } else { status }
    }

    /// The action that calls an entry of the descriptor's commands at a node. It has the argument only if
    /// the entry takes one.
    pub fn command(&self, node: NodeId, command: u8, argument: NodeId) -> ActionKind {
        let handler =
            self.code().and_then(|code| code.program().commands.get(usize::from(command)));
        match handler {
            _ if self.is_action(command) => ActionKind::NodeAction { node, action: command },
            Some(handler) if handler.inputs.is_empty() => {
                ActionKind::PlainCommand { node, command }
            }
            _ => ActionKind::Command { node, command, argument },
        }
    }

    /// True if this entry of the descriptor's commands is a step that a node may take at any time.
    pub(crate) fn is_action(&self, command: u8) -> bool {
        match self.code() {
            Some(code) => code.program().is_action(command.into()),
            None => self.scripted().is_some(),
        }
    }
}

impl World {
    /// The lines that the last action printed.
    pub fn printed(&self) -> &[String] {
        self.record().map_or(&[], |record| &record.printed)
    }

    /// The choices of the last action; before the first one, those of the start.
    pub fn choices(&self) -> &[ChoiceMade] {
        self.record().map_or(&[], |record| &record.choices)
    }

    pub(crate) fn record(&self) -> Option<&Record> {
        self.record.as_deref()
    }

    /// The index of a message's kind, unless it is a request or a reply.
    pub(crate) fn protocol_kind(&self, message: &super::Envelope) -> Option<u8> {
        let super::Payload::Protocol(content) = &message.payload else { return None };
        Some(self.machine.message_kind(content))
    }

    /// The ghost variables of source code.
    pub fn ghost_fields(&self) -> Vec<Field> {
        self.config.code().map_or_else(Vec::new, |code| code.ghost_fields(&self.variables))
    }

    /// Calls [`World::changed_parts_in`] with the notation of the source code.
    pub fn changed_parts(
        &self,
        before: &World,
        node: Option<NodeId>,
        field: &str,
    ) -> Vec<ChangedPart> {
        self.changed_parts_in(Notation::Source, before, node, field)
    }

    /// See [`SourceCode::changed_parts`].
    pub(crate) fn changed_parts_in(
        &self,
        notation: Notation,
        before: &World,
        node: Option<NodeId>,
        field: &str,
    ) -> Vec<ChangedPart> {
        let Some(code) = self.config.code() else { return Vec::new() };
        let (old, new) = (before.members(), self.members());
        code.changed_parts(
            notation,
            node,
            field,
            [before.cluster(&old, &[], &[]), self.cluster(&new, &[], &[])],
        )
    }

    /// The name of each `sometimes_` function, and whether it is true now.
    pub fn reached(&self) -> Vec<(String, bool)> {
        let all = self.config.design().into_iter().flat_map(|design| &design.sometimes);
        all.map(|property| (format!("sometimes_{}", property.name), self.is_true(property)))
            .collect()
    }

    /// True if a property of source code is true now.
    pub(crate) fn is_true(&self, property: &Handler) -> bool {
        let (_meter, members) = (Meter::start(super::bounds::ACTION_WORK_MAX), self.members());
        self.config.code().is_some_and(|code| {
            code.is_true(property, self.cluster(&members, &[], &[])) == Ok(true)
        })
    }

    /// The schedule of transactions, if source code shows one.
    pub fn schedule(&self) -> Option<Result<Schedule, &'static str>> {
        let (_meter, members) = (Meter::start(super::bounds::ACTION_WORK_MAX), self.members());
        self.config.code()?.schedule(self.cluster(&members, &[], &[]))
    }

    /// The extent to which the protocol claims to tolerate this kind of fault at this node, in the current
    /// state.
    pub(crate) fn tolerance(&self, fault: FaultKind, node: NodeId) -> Result<Tolerance, Phrase> {
        let (_meter, members) = (Meter::start(super::bounds::ACTION_WORK_MAX), self.members());
        let cluster = self.cluster(&members, &[], &[]);
        match self.config.code() {
            Some(code) => code.tolerance(fault, node, cluster),
            None => Ok(self.machine.tolerance(fault, node, cluster)),
        }
    }

    /// Why a property of source code is false now.
    pub fn reason_against(&self, property: &Handler) -> Option<Phrase> {
        self.config.code()?.reason(property, self.cluster(&self.members(), &[], &[]))
    }

    /// The actions of a design that would have an effect now, for some outcome of their choices.
    pub fn possible_actions(&self) -> Vec<ActionKind> {
        let (end, mut possible) = (self.descriptor.commands.len(), Vec::new());
        let declared = self.config.design().map_or(0, |design| design.actions);
        let first = if self.config.scripted().is_some() { 0 } else { end - declared };
        let mut work = 0;
        for node in (0..self.config.nodes).map(NodeId) {
            let actions =
                (first..end).map(|place| ActionKind::NodeAction { node, action: place as u8 });
            possible.extend(actions.filter(|kind| self.may_have_effect(node, kind, &mut work)));
        }
        possible
    }

    /// The possible actions that a fair run cannot put off for ever.
    pub(crate) fn obligatory_actions(&self) -> Vec<ActionKind> {
        let mut actions = self.possible_actions();
        actions.retain(|action| self.config.fairness(action) != Fairness::None);
        actions
    }

    /// True if the action has an effect for some outcome of its choices. `work` accumulates the cost of
    /// trying them. Once it exceeds `ACTION_WORK_MAX`, any allowed action is assumed to have an effect.
    pub(crate) fn may_have_effect(&self, node: NodeId, kind: &ActionKind, work: &mut u64) -> bool {
        let mut next = self.check(kind).ok().map(|()| Vec::new());
        while let Some(outcomes) = next {
            if *work > super::bounds::ACTION_WORK_MAX {
                return true;
            }
            let mut world = self.clone().searched();
            world.set_outcomes(&outcomes);
            if world.apply(&kind.clone().at(0)).is_ok() && world.last.refused.is_none() {
                return true;
            }
            *work += world.work() - self.work();
            next = world.choices().get(self.outcomes_set(node)..).and_then(next_outcomes);
        }
        false
    }

    /// Marks the world as belonging to a search. Choices then take their first outcome, and invariants that
    /// read messages are left for the search to check, because it stores the messages separately.
    pub(crate) fn searched(mut self) -> Self {
        self.is_searched = true;
        self
    }

    /// The number of a node's next choices whose outcomes are set.
    pub fn outcomes_set(&self, node: NodeId) -> usize {
        self.nodes[node.index()].outcomes.len()
    }

    pub(crate) fn set_outcomes(&mut self, outcomes: &[(NodeId, u16)]) {
        for (node, outcome) in outcomes {
            let slot = Arc::make_mut(&mut self.nodes[node.index()]);
            slot.outcomes.push(*outcome);
            slot.touch();
        }
    }

    /// The outcomes of the last action's choices that were preset rather than drawn at random.
    pub(super) fn outcomes_taken(&self) -> Vec<(NodeId, u16)> {
        let set = self.choices().iter().filter(|choice| !choice.is_drawn);
        set.map(|choice| (choice.node, choice.outcome)).collect()
    }

    /// Starts the cluster again from the beginning, with these outcomes for the choices that its nodes make
    /// at the start. Nothing else may have happened in it yet.
    pub(crate) fn start_anew(&mut self, outcomes: &[(NodeId, u16)]) {
        // This cannot fail, because the present world was made from the same configuration.
        let Ok(mut new) = World::unstarted(self.descriptor, self.machine, Arc::clone(&self.config))
        else {
            return;
        };
        (new.step, new.now_ms, new.cost, new.is_searched) =
            (self.step, self.now_ms, self.cost, self.is_searched);
        new.network.continue_ids(&self.network);
        new.set_outcomes(outcomes);
        new.start_all();
        *self = new;
    }

    /// Refuses a command or action that the protocol does not declare in this form.
    pub(super) fn check_command(
        &self,
        kind: &ActionKind,
        node: NodeId,
        command: u8,
        argument: NodeId,
    ) -> Result<(), Refusal> {
        let is_declared = usize::from(command) < self.descriptor.commands.len()
            && self.config.command(node, command, argument) == *kind;
        if is_declared { Ok(()) } else { Err(Refusal::NoSuchName) }
    }

    pub(super) fn check_choice(&self, node: NodeId) -> Result<(), Refusal> {
        self.known_status(node)?;
        match self.outcomes_set(node) < OUTCOMES_MAX.into() {
            true => Ok(()),
            false => Err(Refusal::Bound("outcomes set ahead", OUTCOMES_MAX.into())),
        }
    }

    pub(super) fn check_initial_choice(&self, node: NodeId) -> Result<(), Refusal> {
        self.known_status(node)?;
        // The step count equals the number of preset outcomes only while no other action has happened.
        super::refusal::changes_something(
            self.step == self.outcomes_taken().len() as u64
                && self.choices().iter().any(|choice| choice.node == node && choice.is_drawn),
        )
    }
}
