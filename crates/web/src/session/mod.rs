//! The [`Session`]: the API through which the web page drives the simulator. A session holds the timeline of
//! one scenario, and returns everything that the page shows as plain data.
//!
//! A run is a list of actions. Step `n` is the state after `n` actions, and the timeline's cursor selects the
//! current branch and step. A *unit of work* is a deterministic measure of computation (see [`stdx::meter`]).
//!
//! This module uses no JavaScript type, so it can be tested natively; `wasm.rs` only converts the values.

mod action;
mod annotations;
pub(super) mod code;
mod compare;
pub(super) mod design;
mod error;
mod expectations;
mod export;
mod figure;
mod json;
mod lanes;
pub(super) mod lasso;
mod opening;
mod origin;
mod outlook;
pub(super) mod play;
mod prevention;
pub(super) mod sentence;
pub(super) mod setup;
pub(super) mod sites;
pub(super) mod situation;
pub(super) mod slides;
pub(super) mod sql;
mod stage;
pub(super) mod steps;
mod template;
mod typing;
pub(super) mod versions;
mod views;
mod writing;

pub use action::ActionRequest;
pub use error::SessionError;
pub use prevention::{MissedView, PreventionView};
pub use views::*;
#[cfg(target_arch = "wasm32")]
pub(crate) use writing::protocol_problems;
pub use writing::{ProtocolText, TextProblem, protocol_text, shipped_text};

use consensus_playground::model::ids::{ClientId, MessageId, NodeId};
#[cfg(target_arch = "wasm32")]
use consensus_playground::model::view::NodeView;
use consensus_playground::scenario::{Language, Words, print_network_of, print_workload};
use consensus_playground::timeline::{BranchId, Moment, Timeline};
use consensus_playground::world::bounds::ACTION_WORK_MAX;
use consensus_playground::world::{Violation, World, kind_name, workload};
use stdx::meter::Meter;
use stdx::{Phrase, Say, phrase};

/// An open scenario: its timeline of recorded actions, the user's annotations, and the caches behind the
/// views.
pub struct Session {
    timeline: Timeline,
    divergence: Option<Phrase>,
    /// The parsed moves and challenges (a `PlayState`). The type is erased, so that its drop code stays out
    /// of the WebAssembly module that the page loads first.
    play: Option<Box<dyn std::any::Any>>,
    /// The records of the latest edits in the Steps panel (a `Vec<EditMarks>`). The type is erased, so that
    /// its drop code stays out of the WebAssembly module that the page loads first.
    edits: Option<Box<dyn std::any::Any>>,
    /// The cached results for the figure of SQL sessions. The type is erased, so that its drop code stays out
    /// of the WebAssembly module that the page loads first.
    sql: Option<Box<dyn std::any::Any>>,
    annotations: annotations::Annotations,
    opening: opening::Opening,
    recent: Option<figure::RecentWorlds>,
    picture_cache: figure::PictureCache,
    pub(super) space_time: super::space_time::Cache,
}

impl Session {
    fn of(timeline: Timeline) -> Self {
        let (annotations, opening, picture_cache) = Default::default();
        Session {
            timeline,
            divergence: None,
            play: None,
            edits: None,
            sql: None,
            annotations,
            opening,
            recent: None,
            picture_cache,
            space_time: super::space_time::Cache::default(),
        }
    }

    /// The timeline, which holds all branches of the run and the cursor.
    pub fn timeline(&self) -> &Timeline {
        &self.timeline
    }

    /// Mutable access to the timeline, for seeking and playback.
    pub fn timeline_mut(&mut self) -> &mut Timeline {
        &mut self.timeline
    }

    /// A sentence that says where this run departs from the run recorded in its link, or from the run before
    /// its source code was edited. `None` if no difference was found.
    pub fn divergence(&self) -> Option<&Phrase> {
        self.divergence.as_ref()
    }

    fn world(&self) -> &World {
        self.timeline.world()
    }

    fn branch_end(&self) -> Moment {
        let Moment { branch, .. } = self.timeline.cursor();
        Moment { branch, index: self.timeline.length(branch) }
    }

    /// The scenario's title, description and configuration.
    pub fn about(&self) -> About {
        let scenario = self.timeline.scenario();
        let (descriptor, config) = (scenario.descriptor(), &scenario.config);
        About {
            protocol: descriptor.id,
            title: by_language(&self.title(self.branch_end())),
            about: by_language(&scenario.about),
            nodes: config.nodes,
            clients: config.clients,
            seed: config.seed.to_string(),
            pace: scenario.pace,
            open_at: scenario.open_at,
            network: print_network_of(&config.network).to_string(),
            network_text: print_network_of(&config.network),
            workload: config.workload.as_ref().map(|it| print_workload(it).to_string()),
            workloads: workload::carried(descriptor)
                .map(|workload| WorkloadView { id: workload.id, text: workload.text })
                .collect(),
            settings: descriptor
                .settings
                .iter()
                .zip(&config.settings)
                .map(|(setting, value)| SettingValue {
                    id: setting.id,
                    value: setting.print(*value),
                })
                .collect(),
            rules_off: (descriptor.rules.iter().enumerate())
                .filter(|(place, _)| {
                    !config.rules.contains(consensus_playground::model::ids::RuleId(*place as u8))
                })
                .map(|(_, rule)| rule.id)
                .collect(),
        }
    }

    /// The current position in the timeline: branch, step and simulated time.
    pub fn cursor(&self) -> CursorView {
        let Moment { branch, index } = self.timeline.cursor();
        CursorView {
            branch: branch.0,
            index,
            length: self.timeline.length(branch),
            now_ms: self.timeline.moment_ms(),
            branches: self.timeline.branches().len(),
        }
    }

    /// All branches of the timeline, ordered by id.
    pub fn branches(&self) -> Vec<BranchView> {
        let view = |(id, branch): (u32, &consensus_playground::timeline::Branch)| BranchView {
            id,
            parent: branch.parent().map(|(parent, _)| parent.0),
            at: branch.parent().map_or(0, |(_, at)| at),
            length: self.timeline.length(BranchId(id)),
            end_ms: branch.end_ms(),
        };
        (0..).zip(self.timeline.branches()).map(view).collect()
    }

    /// The messages in flight as a flat array with nine numbers per message: id, sender, receiver, kind, send
    /// time in milliseconds, due time in milliseconds, 1 if the message will be lost, 1 if it is obsolete
    /// (can no longer affect its receiver), and the step that sent it.
    pub fn messages(&self) -> Vec<i32> {
        let (world, _meter) = (self.world(), Meter::start(ANSWER_WORK_MAX));
        let mut numbers = Vec::new();
        world.for_each_message(&mut |info| {
            numbers.extend_from_slice(&[
                info.id.0 as i32,
                i32::from(info.from.code()),
                i32::from(info.to.code()),
                i32::from(info.kind),
                info.sent_ms as i32,
                info.due_ms.min(i32::MAX as u64) as i32,
                i32::from(info.lost),
                i32::from(world.is_dead(info.id)),
                info.sent_step as i32,
            ]);
        });
        numbers
    }

    /// The label and fields of the message with this id; `None` if that message is not in flight. With `at`,
    /// the message is looked up at that step of the current branch, which takes a replay from a checkpoint.
    /// With `in_words`, Python values are formatted for readers.
    pub fn label(&self, id: u32, at: Option<u64>, in_words: bool) -> Option<LabelView> {
        let Moment { branch, index: end } = self.branch_end();
        let replayed = at.map(|index| self.timeline.world_at(branch, index.min(end)));
        let (world, id) = (replayed.as_ref().unwrap_or(self.world()), MessageId(id));
        let mut view = {
            let _meter = Meter::start(ANSWER_WORK_MAX);
            let (info, label) = (world.message(id)?, world.message_label(id)?);
            LabelView {
                short: label.short,
                fields: label.fields,
                kind: kind_name(world.descriptor(), info.kind),
                period: world.message_period(id),
            }
        };
        if in_words {
            world.put_fields_in_words(id, &mut view.fields);
        }
        Some(view)
    }

    /// The current state of every node. Each log is cut down to its last `FRAME_CELLS_MAX` entries.
    pub fn nodes(&self) -> Vec<NodeFrame> {
        let (world, _meter) = (self.world(), Meter::start(ACTION_WORK_MAX));
        let frame = |id: NodeId| {
            let (clock_ms, clock_rate) = world.clock(id);
            let timer = |info: consensus_playground::world::TimerInfo| TimerFrame {
                name: world.descriptor().timers[usize::from(info.timer.0)].name,
                timer: info.timer.0,
                span_ms: info.span_ms,
                due_ms: info.due_ms,
            };
            let mut view = world.node_view(id);
            // The nodes are drawn side by side, so only the tail of a long log fits. The inspector shows
            // more.
            for log in &mut view.logs {
                let before = log.cells.len().saturating_sub(FRAME_CELLS_MAX);
                log.cells.drain(..before);
                log.skipped += before as u64;
            }
            NodeFrame {
                name: id.to_string(),
                status: world.status(id),
                disk_held: world.is_disk_held(id),
                clock_ms,
                clock_rate,
                timers: world.timers(id).into_iter().map(timer).collect(),
                view,
                newest: self.newest(id),
            }
        };
        (0..world.config().nodes).map(NodeId).map(frame).collect()
    }

    /// The current state of every client.
    pub fn clients(&self) -> Vec<ClientFrame> {
        let world = self.world();
        let records = world.history().records();
        let frame = |id: ClientId| {
            let info = world.client(id)?;
            let last = records.iter().rev().find(|record| {
                record.client == id
                    && (record.completion.is_some() || record.gave_up_step.is_some())
            });
            Some(ClientFrame {
                name: id.to_string(),
                contact: info.contact.0,
                open: info.open.map(|(id, operation)| OpenFrame {
                    id: id.0,
                    text: operation.to_string(),
                    brief: operation.brief(),
                }),
                last: last.map(|record| LastFrame {
                    text: record.operation.to_string(),
                    brief: record.operation.brief(),
                    outcome: record.completion.as_ref().map(|done| done.outcome.said()),
                }),
            })
        };
        (0..world.config().clients).map(ClientId).filter_map(frame).collect()
    }

    /// For each node, the nodes to which its outgoing link is cut.
    pub fn cuts(&self) -> Vec<Vec<u16>> {
        self.world()
            .cuts()
            .iter()
            .map(|set| set.nodes().iter().map(|node| node.0).collect())
            .collect()
    }

    /// The action that led to the current step, and its effects.
    pub fn last(&self) -> LastView {
        let (world, Moment { branch, index }) = (self.world(), self.timeline.cursor());
        let (last, descriptor) = (world.last(), world.descriptor());
        let violated = (world.violations().iter())
            .filter(|violation| violation.step == index)
            .map(|violation| descriptor.invariants[usize::from(violation.invariant)].id)
            .collect();
        if index == 0 {
            return LastView { violated, ..LastView::default() };
        }
        let names = |set: consensus_playground::model::ids::RuleSet| {
            set.iter()
                .filter_map(|rule| Some(descriptor.rules.get(usize::from(rule.0))?.id))
                .collect()
        };
        // Describing an action needs the previous step's world. The figure's cache usually has that world;
        // otherwise the run is replayed from a checkpoint.
        let before = self.recent_worlds().iter().rfind(|it| it.step() == index - 1);
        let text = match before.zip(self.timeline.action(branch, index - 1)) {
            Some((before, action)) => before.describe(&action.kind),
            None => self.describe(branch.0, index - 1),
        };
        LastView {
            text,
            touched: last.touched.map(|node| node.0),
            applied: names(last.applied),
            missed: names(last.missed),
            refused: last.refused.clone(),
            sent: last.sent.iter().map(|id| id.0).collect(),
            violated,
        }
    }

    /// For each rule of the protocol, whether it is switched on at the current step.
    pub fn rules(&self) -> Vec<RuleState> {
        let (world, descriptor) = (self.world(), self.world().descriptor());
        let (rules, nodes) = (world.rules(), 0..world.config().nodes);
        let off_at = |rule| {
            let keeps = |node: &u16| world.rules_of(NodeId(*node)).contains(rule);
            if !rules.contains(rule) {
                Vec::new()
            } else {
                nodes.clone().filter(|node| !keeps(node)).collect()
            }
        };
        let state = |(place, rule): (usize, &consensus_playground::protocol::Rule)| RuleState {
            id: rule.id,
            on: rules.contains(consensus_playground::model::ids::RuleId(place as u8)),
            off_at: off_at(consensus_playground::model::ids::RuleId(place as u8)),
        };
        descriptor.rules.iter().enumerate().map(state).collect()
    }

    /// Counts the switched-off rules that a reader must be told about: rules that an invariant depends on,
    /// and rules that were switched off during the run. Other rules do not count, because a scenario may
    /// start without them only to be simpler.
    pub(crate) fn notable_rules_off(&self) -> usize {
        let world = self.world();
        let rules =
            (0..world.descriptor().rules.len() as u8).map(consensus_playground::model::ids::RuleId);
        let at_start = self.timeline.scenario().config.rules;
        let off = rules.filter(|rule| !world.rules().contains(*rule));
        off.filter(|rule| at_start.contains(*rule) || world.is_safety_rule(*rule)).count()
    }

    /// Each invariant of the protocol, with its violation if one has occurred up to the current step.
    pub fn checks(&self) -> Vec<CheckState> {
        let (world, descriptor) = (self.world(), self.world().descriptor());
        let state =
            |(place, invariant): (usize, &consensus_playground::protocol::Invariant)| CheckState {
                id: invariant.id,
                violated: (world.violations().iter())
                    .find(|violation| usize::from(violation.invariant) == place)
                    .map(violation_view),
            };
        descriptor.invariants.iter().enumerate().map(state).collect()
    }

    /// All notes (the narration that accompanies a run) on the current branch, ordered by step.
    pub fn notes(&self) -> Vec<NoteView> {
        let Moment { branch, .. } = self.timeline.cursor();
        let view = |note: consensus_playground::timeline::Note| NoteView {
            index: note.index,
            en: note.words.get(&Language::En).cloned(),
            zh: note.words.get(&Language::Zh).cloned(),
        };
        self.notes_of(branch).into_iter().map(view).collect()
    }

    /// The latest note at or before the current step; `None` if there is none.
    pub fn note(&self) -> Option<NoteView> {
        let index = self.timeline.cursor().index;
        self.notes().into_iter().take_while(|note| note.index <= index).last()
    }

    /// The state of a node at the current step and at the previous one, as the function `view` describes it.
    /// `None` if the node does not exist.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn inspect_by(
        &self,
        node: u16,
        view: fn(&World, NodeId) -> NodeView,
    ) -> Option<Inspection> {
        let Moment { branch, index } = self.timeline.cursor();
        if node >= self.world().config().nodes {
            return None;
        }
        let _meter = Meter::start(ACTION_WORK_MAX);
        let before: Option<NodeView> = index
            .checked_sub(1)
            .map(|before| view(&self.timeline.world_at(branch, before), NodeId(node)));
        Some(Inspection { now: view(self.world(), NodeId(node)), before })
    }

    /// A description of each resource limit that the run has reached, such as the maximum number of actions.
    pub fn bounds(&self) -> Vec<Phrase> {
        let mut reached = self.world().coverage().reached_limits();
        if self.timeline.cursor().index >= consensus_playground::scenario::bounds::ACTIONS_MAX {
            reached.push(
                format!("{} actions", consensus_playground::scenario::bounds::ACTIONS_MAX).into(),
            );
        }
        reached.extend(self.limit());
        reached
    }

    /// The actions `from..to` of a branch for the space-time diagram, as a flat array with nine numbers per
    /// action: time in milliseconds, action code, first and second party (such as sender and receiver),
    /// message kind, message id, the step that sent the message, flags (1: violated an invariant; 2: some
    /// link is cut afterwards), and the index of the violated invariant or -1.
    pub fn diagram(&self, branch: u32, from: u64, to: u64) -> Vec<i32> {
        let branch = BranchId(branch.min(self.timeline.branches().len() as u32 - 1));
        let to = to.min(self.timeline.length(branch));
        let mut numbers = Vec::with_capacity(9 * to.saturating_sub(from) as usize);
        for index in from..to {
            let Some(event) = self.timeline.event(branch, index) else { break };
            numbers.extend_from_slice(&[
                event.at_ms as i32,
                event.code as i32,
                event.first,
                event.second,
                event.kind,
                event.message,
                event.sent_step,
                i32::from(event.violated.is_some()) + 2 * i32::from(event.is_cut),
                event.violated.map_or(-1, i32::from),
            ]);
        }
        numbers
    }

    /// The status of each node after `index` actions of a branch: 0 up, 1 paused, 2 crashed.
    pub fn statuses(&self, branch: u32, index: u64) -> Vec<u8> {
        let branch = BranchId(branch.min(self.timeline.branches().len() as u32 - 1));
        let code = |status: consensus_playground::world::Status| status as u8;
        self.timeline.statuses(branch, index).into_iter().map(code).collect()
    }

    /// All client operations on a branch, including those after the current step.
    pub fn operations(&self, branch: u32) -> Vec<OperationView> {
        let branch = BranchId(branch.min(self.timeline.branches().len() as u32 - 1));
        let end = self.timeline.length(branch);
        let world = self.timeline.world_at(branch, end);
        let view = |record: &consensus_playground::history::OperationRecord| OperationView {
            client: record.client.0,
            text: record.operation.to_string(),
            call_index: record.call_step,
            call_ms: record.call_ms,
            return_index: record.completion.as_ref().map(|done| done.return_step),
            return_ms: record.completion.as_ref().map(|done| done.return_ms),
            outcome: record.completion.as_ref().map(|done| done.outcome.said()),
            gave_up_index: record.gave_up_step,
        };
        world.history().records().iter().map(view).collect()
    }

    /// The history of client operations up to the current step, in a text format that
    /// [`consistency::formats::read`] parses. The operations are in the same order as in
    /// [`Session::operations`], after any that were already pending when the run began.
    ///
    /// # Errors
    ///
    /// Returns the code `no-history`, with the reason, if the run has no history that can be checked.
    pub fn history(&self) -> Result<String, SessionError> {
        let world = self.world();
        let (history, object) = consensus_playground::history::from_world(world)
            .map_err(|why| SessionError::new("refused", "no-history", why.into()))?;
        Ok(consistency::formats::write(&history, object))
    }

    /// A one-line description of the action that leads from step `index` to the next step; empty if the
    /// branch has no such action.
    pub fn describe(&self, branch: u32, index: u64) -> Phrase {
        let branch = BranchId(branch.min(self.timeline.branches().len() as u32 - 1));
        match self.timeline.action(branch, index) {
            // The branch has an action at `index`, so the world before that action exists.
            Some(action) => self.timeline.world_at(branch, index).describe(&action.kind),
            None => Phrase::default(),
        }
    }

    /// One line of text for each of the actions `from..to` of the current branch, for screen readers. Returns
    /// at most `TRANSCRIPT_LINES_MAX` lines.
    pub fn transcript(&self, from: u64, to: u64) -> Vec<Phrase> {
        let Moment { branch, .. } = self.timeline.cursor();
        let length = self.timeline.length(branch);
        let from = from.min(length);
        let to = to.min(length).min(from + TRANSCRIPT_LINES_MAX);
        let mut world = self.timeline.world_at(branch, from);
        let mut lines = Vec::new();
        for index in from..to {
            let Some(action) = self.timeline.action(branch, index) else { break };
            // The timeline stores a checkpoint after each costly action, so this call replays only cheap
            // ones.
            world = self.timeline.world_from(&world, branch, index);
            lines.push(phrase!("{0} ms: {1}", action.at_ms, world.describe(&action.kind)));
        }
        lines
    }
}

/// The maximum units of work for one synchronous call from the page. Beyond this limit, a message label shows
/// “…”, no message counts as obsolete, and a link omits the digests that locate a diverging replay.
const ANSWER_WORK_MAX: u64 = 1_000_000;

/// The maximum number of entries per log that [`Session::nodes`] returns.
const FRAME_CELLS_MAX: usize = 16;

/// The maximum number of lines that one call of [`Session::transcript`] returns.
const TRANSCRIPT_LINES_MAX: u64 = 1000;

fn by_language(words: &Words) -> LanguageWords {
    LanguageWords { en: words.get(&Language::En).cloned(), zh: words.get(&Language::Zh).cloned() }
}

fn violation_view(Violation { step, at_ms, why, .. }: &Violation) -> ViolationView {
    let (mut state, mut account) = (None, Vec::new());
    match (why.template(), why.values()) {
        (Some("{0} State: {1}."), [sentence, values]) => {
            state = Some((sentence.clone(), values.as_str().to_owned()))
        }
        (Some("{0} This fails: {1}." | "{0} This fails at {1}: {2}."), [_, parts @ ..]) => {
            account = parts.to_vec()
        }
        _ => {}
    }
    ViolationView { index: *step, at_ms: *at_ms, why: why.clone(), state, account }
}
