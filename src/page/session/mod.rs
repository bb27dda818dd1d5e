//! A person's session with a scenario: a timeline, and everything a page shows of it as plain data.
//!
//! This is the page's whole contract with the core, free of any JavaScript type so that it is
//! tested natively; `wasm.rs` only converts.

mod action;
// Only the browser edits annotations.
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
mod annotations;
#[cfg(any(test, target_arch = "wasm32"))]
pub(super) mod code;
mod compare;
#[cfg(any(test, target_arch = "wasm32"))]
pub(super) mod design;
mod error;
mod expectations;
mod export;
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
mod figure;
#[cfg(any(test, target_arch = "wasm32"))]
mod json;
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
mod lanes;
#[cfg(any(test, target_arch = "wasm32"))]
pub(super) mod lasso;
mod opening;
#[cfg(any(test, target_arch = "wasm32"))]
mod outlook;
#[cfg(any(test, target_arch = "wasm32"))]
pub(super) mod play;
mod prevention;
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(super) mod sentence;
#[cfg(any(test, target_arch = "wasm32"))]
pub(super) mod setup;
#[cfg(any(test, target_arch = "wasm32"))]
pub(super) mod sites;
#[cfg(any(test, target_arch = "wasm32"))]
pub(super) mod situation;
#[cfg(any(test, target_arch = "wasm32"))]
pub(super) mod slides;
#[cfg(any(test, target_arch = "wasm32"))]
pub(super) mod sql;
mod stage;
#[cfg(any(test, target_arch = "wasm32"))]
pub(super) mod steps;
#[cfg(any(test, target_arch = "wasm32"))]
mod template;
#[cfg(any(test, target_arch = "wasm32"))]
mod typing;
#[cfg(any(test, target_arch = "wasm32"))]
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

use crate::model::ids::{ClientId, MessageId, NodeId};
#[cfg(target_arch = "wasm32")]
use crate::model::view::NodeView;
use crate::scenario::{Language, Words, print_network_of, print_workload};
use crate::timeline::{BranchId, Moment, Timeline};
use crate::world::bounds::ACTION_WORK_MAX;
use crate::world::{Violation, World, kind_name, workload};
use stdx::meter::Meter;
use stdx::{Phrase, Say, phrase};

/// A session.
pub struct Session {
    timeline: Timeline,
    divergence: Option<Phrase>,
    /// The state of `play.rs`. Its type is hidden, so that the code which drops it is not in the first load.
    #[cfg(any(test, target_arch = "wasm32"))]
    play: Option<Box<dyn std::any::Any>>,
    /// The marks of `steps/`. The hidden type keeps their code out of the first load.
    #[cfg(any(test, target_arch = "wasm32"))]
    edits: Option<Box<dyn std::any::Any>>,
    /// The cache of `sql/`. The hidden type keeps its code out of the first load.
    #[cfg(any(test, target_arch = "wasm32"))]
    sql: Option<Box<dyn std::any::Any>>,
    annotations: annotations::Annotations,
    opening: opening::Opening,
    recent: Option<figure::RecentWorlds>,
    picture_cache: figure::PictureCache,
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(super) space_time: super::space_time::Cache,
}

impl Session {
    fn of(timeline: Timeline) -> Self {
        let (annotations, opening, picture_cache) = Default::default();
        Session {
            timeline,
            divergence: None,
            #[cfg(any(test, target_arch = "wasm32"))]
            play: None,
            #[cfg(any(test, target_arch = "wasm32"))]
            edits: None,
            #[cfg(any(test, target_arch = "wasm32"))]
            sql: None,
            annotations,
            opening,
            recent: None,
            picture_cache,
            #[cfg(any(test, target_arch = "wasm32"))]
            space_time: super::space_time::Cache::default(),
        }
    }

    /// The timeline.
    pub fn timeline(&self) -> &Timeline {
        &self.timeline
    }

    /// The timeline, for playing.
    pub fn timeline_mut(&mut self) -> &mut Timeline {
        &mut self.timeline
    }

    /// The place where the replay of a link differed from the recorded run.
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

    /// The scenario as the page shows it.
    pub fn about(&self) -> About {
        let scenario = self.timeline.scenario();
        let (sheet, config) = (scenario.sheet(), &scenario.config);
        About {
            protocol: sheet.id,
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
            workloads: workload::carried(sheet)
                .map(|workload| WorkloadView { id: workload.id, text: workload.text })
                .collect(),
            settings: sheet
                .settings
                .iter()
                .zip(&config.settings)
                .map(|(setting, value)| SettingValue {
                    id: setting.id,
                    value: setting.print(*value),
                })
                .collect(),
            rules_off: (sheet.rules.iter().enumerate())
                .filter(|(place, _)| {
                    !config.rules.contains(crate::model::ids::RuleId(*place as u8))
                })
                .map(|(_, rule)| rule.id)
                .collect(),
        }
    }

    /// The present moment.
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

    /// All branches.
    pub fn branches(&self) -> Vec<BranchView> {
        let view = |(id, branch): (u32, &crate::timeline::Branch)| BranchView {
            id,
            parent: branch.parent().map(|(parent, _)| parent.0),
            at: branch.parent().map_or(0, |(_, at)| at),
            length: self.timeline.length(BranchId(id)),
            end_ms: branch.end_ms(),
        };
        (0..).zip(self.timeline.branches()).map(view).collect()
    }

    /// The messages in flight, nine numbers each: id, sender, receiver, kind, sent and due in
    /// milliseconds, whether it will be lost, whether it is dead, and when it was sent.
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

    /// A message in flight in words.
    pub fn label(&self, id: u32) -> Option<LabelView> {
        let _meter = Meter::start(ANSWER_WORK_MAX);
        let (info, label) =
            (self.world().message(MessageId(id))?, self.world().message_label(MessageId(id))?);
        Some(LabelView {
            short: label.short,
            fields: label.fields,
            kind: kind_name(self.world().sheet(), info.kind),
            period: self.world().message_period(MessageId(id)),
        })
    }

    /// The nodes, with the ends of their logs; [`Session::inspect`] has all of one.
    pub fn nodes(&self) -> Vec<NodeFrame> {
        let (world, _meter) = (self.world(), Meter::start(ACTION_WORK_MAX));
        let frame = |id: NodeId| {
            let (clock_ms, clock_rate) = world.clock(id);
            let timer = |info: crate::world::TimerInfo| TimerFrame {
                name: world.sheet().timers[usize::from(info.timer.0)].name,
                timer: info.timer.0,
                span_ms: info.span_ms,
                due_ms: info.due_ms,
            };
            let mut view = world.node_view(id);
            // Side by side, only the ends of long logs fit; all of one is told by `inspect`.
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

    /// The clients.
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

    /// For each node the nodes that it cannot reach.
    pub fn cuts(&self) -> Vec<Vec<u16>> {
        self.world()
            .cuts()
            .iter()
            .map(|set| set.nodes().iter().map(|node| node.0).collect())
            .collect()
    }

    /// The last action and its effects.
    pub fn last(&self) -> LastView {
        let (world, Moment { branch, index }) = (self.world(), self.timeline.cursor());
        let (last, sheet) = (world.last(), world.sheet());
        let violated = (world.violations().iter())
            .filter(|violation| violation.step == index)
            .map(|violation| sheet.invariants[usize::from(violation.invariant)].id)
            .collect();
        if index == 0 {
            return LastView { violated, ..LastView::default() };
        }
        let names = |set: crate::model::ids::RuleSet| {
            set.iter().filter_map(|rule| Some(sheet.rules.get(usize::from(rule.0))?.id)).collect()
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

    /// The rules that hold now.
    pub fn rules(&self) -> Vec<RuleState> {
        let (world, sheet) = (self.world(), self.world().sheet());
        let (rules, nodes) = (world.rules(), 0..world.config().nodes);
        let off_at = |rule| {
            let keeps = |node: &u16| world.rules_of(NodeId(*node)).contains(rule);
            if !rules.contains(rule) {
                Vec::new()
            } else {
                nodes.clone().filter(|node| !keeps(node)).collect()
            }
        };
        let state = |(place, rule): (usize, &crate::protocol::Rule)| RuleState {
            id: rule.id,
            on: rules.contains(crate::model::ids::RuleId(place as u8)),
            off_at: off_at(crate::model::ids::RuleId(place as u8)),
        };
        sheet.rules.iter().enumerate().map(state).collect()
    }

    /// How many rules are off that a reader must know of: those that an invariant needs, and those that were
    /// switched off during the run. A scenario may begin without others, to be simpler.
    #[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
    pub(crate) fn notable_rules_off(&self) -> usize {
        let world = self.world();
        let rules = (0..world.sheet().rules.len() as u8).map(crate::model::ids::RuleId);
        let at_start = self.timeline.scenario().config.rules;
        let off = rules.filter(|rule| !world.rules().contains(*rule));
        off.filter(|rule| at_start.contains(*rule) || world.is_safety_rule(*rule)).count()
    }

    /// The invariants and whether they hold.
    pub fn checks(&self) -> Vec<CheckState> {
        let (world, sheet) = (self.world(), self.world().sheet());
        let state = |(place, invariant): (usize, &crate::protocol::Invariant)| CheckState {
            id: invariant.id,
            violated: (world.violations().iter())
                .find(|violation| usize::from(violation.invariant) == place)
                .map(violation_view),
        };
        sheet.invariants.iter().enumerate().map(state).collect()
    }

    /// All narration of the present branch.
    pub fn notes(&self) -> Vec<NoteView> {
        let Moment { branch, .. } = self.timeline.cursor();
        let view = |note: crate::timeline::Note| NoteView {
            index: note.index,
            en: note.words.get(&Language::En).cloned(),
            zh: note.words.get(&Language::Zh).cloned(),
        };
        self.notes_of(branch).into_iter().map(view).collect()
    }

    /// The narration that applies at the present moment.
    pub fn note(&self) -> Option<NoteView> {
        let index = self.timeline.cursor().index;
        self.notes().into_iter().take_while(|note| note.index <= index).last()
    }

    /// The same in one of a world's two views of a node.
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

    /// The bounds that were reached, in words.
    pub fn bounds(&self) -> Vec<Phrase> {
        let mut reached = self.world().coverage().reached_limits();
        if self.timeline.cursor().index >= crate::scenario::bounds::ACTIONS_MAX {
            reached.push(format!("{} actions", crate::scenario::bounds::ACTIONS_MAX).into());
        }
        reached.extend(self.limit());
        reached
    }

    /// The diagram's records of the actions `from..to` along a branch, nine numbers each: clock,
    /// code, first and second party, kind of message, its id, when it was sent, flags (1: made an
    /// invariant false; 2: some link is cut afterwards), the invariant made false.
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

    /// The status of each node at a moment: 0 up, 1 paused, 2 crashed.
    pub fn statuses(&self, branch: u32, index: u64) -> Vec<u8> {
        let branch = BranchId(branch.min(self.timeline.branches().len() as u32 - 1));
        let code = |status: crate::world::Status| status as u8;
        self.timeline.statuses(branch, index).into_iter().map(code).collect()
    }

    /// The client operations along a branch, to its end.
    pub fn operations(&self, branch: u32) -> Vec<OperationView> {
        let branch = BranchId(branch.min(self.timeline.branches().len() as u32 - 1));
        let end = self.timeline.length(branch);
        let world = self.timeline.world_at(branch, end);
        let view = |record: &crate::history::OperationRecord| OperationView {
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

    /// The history up to the present moment, as lines that [`consistency::formats::read`] takes;
    /// the operations are those of [`Session::operations`], in the same order, after any that were
    /// open before the run.
    ///
    /// # Errors
    /// Why that is no history that can be judged.
    pub fn history(&self) -> Result<String, SessionError> {
        let world = self.world();
        let (history, object) = crate::history::from_world(world)
            .map_err(|why| SessionError::new("refused", "no-history", why.into()))?;
        Ok(consistency::formats::write(&history, object))
    }

    /// The action that leads from `index` to the next moment, in one line.
    pub fn describe(&self, branch: u32, index: u64) -> Phrase {
        let branch = BranchId(branch.min(self.timeline.branches().len() as u32 - 1));
        match self.timeline.action(branch, index) {
            // There is an action, so the moment before it exists.
            Some(action) => self.timeline.world_at(branch, index).describe(&action.kind),
            None => Phrase::default(),
        }
    }

    /// The actions `from..to` of the present branch, a line each, for reading aloud.
    pub fn transcript(&self, from: u64, to: u64) -> Vec<Phrase> {
        let Moment { branch, .. } = self.timeline.cursor();
        let length = self.timeline.length(branch);
        let from = from.min(length);
        let to = to.min(length).min(from + TRANSCRIPT_LINES_MAX);
        let mut world = self.timeline.world_at(branch, from);
        let mut lines = Vec::new();
        for index in from..to {
            let Some(action) = self.timeline.action(branch, index) else { break };
            // A checkpoint follows each costly action, so none is replayed.
            world = self.timeline.world_from(&world, branch, index);
            lines.push(phrase!("{0} ms: {1}", action.at_ms, world.describe(&action.kind)));
        }
        lines
    }
}

/// The most units of work for an answer that a page waits for. Beyond it, a label shows “…”, no message
/// counts as obsolete, and a link has no digests.
const ANSWER_WORK_MAX: u64 = 1_000_000;

/// The most log entries of each node in [`Session::nodes`].
const FRAME_CELLS_MAX: usize = 16;

/// The most lines that one call of [`Session::transcript`] gives.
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
