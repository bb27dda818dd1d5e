//! The content of the picture as typed data, which the page lays out. Steps that an axis of the given length
//! cannot separate are merged here, so the size of the data does not depend on the length of the run.
//!
//! `at` is a position on the axis. `lane` is an index among the visible lanes, or `None` for the network.

use serde::Serialize;
use stdx::{Phrase, phrase};

use super::Scene;
use super::axis::{Axis, BUCKET};
use super::lanes::{name_and_role, visible_lanes};
use crate::why::report::{Distance, Events, Message, RunReport};
use crate::why::{Cause, Code, Remedy};

/// The explanation of a violation for the page to draw: the headline, the causal past as a space-time
/// diagram, and the chance of failure on the same axis. All texts but those of `columns` are already
/// translated.
#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct WhyDiagram {
    headline: String,
    /// The parts of the headline that name the missing rule and the blamed step.
    keywords: Vec<String>,
    pub(super) decisive_step: Option<u32>,
    /// The step of the fault or delay that the blamed step mishandles.
    occasion: Option<u32>,
    /// The step from which to look for the most similar run that avoids the violation.
    escape_step: u32,
    /// Other steps whose code may be at fault: those of a race, and the one that made the violation
    /// unavoidable.
    suspects: Vec<u32>,
    code: Option<Code>,
    notes: Vec<String>,
    /// The step at which the chance of failure rises by the largest factor.
    turning_step: Option<u32>,
    remedy: Option<Remedy>,
    /// Why the property is false.
    reason: String,
    title: String,
    sample: String,
    rarity: Option<String>,
    axis_name: String,
    axis_length: i32,
    steps: u32,
    /// The steps that can be selected, each with its position and its description, which the page translates.
    #[cfg_attr(feature = "typescript", ts(as = "Vec<(u32, i32, stdx::Untranslated)>"))]
    columns: Vec<(u32, i32, Phrase)>,
    /// The steps whose numbers are printed on the axis, the most important first, as (step, position, whether
    /// to emphasise it).
    numbers: Vec<(u32, i32, bool)>,
    /// The points of the chart, as (position on the axis, chance of failure in per cent).
    curve: Vec<(i32, u32)>,
    /// The significant rises of the chart, as (step, position, chance of failure afterwards in per cent).
    jumps: Vec<(u32, i32, u32)>,
    no_escape: Option<CurveLabel>,
    distances: Vec<(i32, Distance)>,
    pub(super) lanes: Vec<Lane>,
    pub(super) events: Vec<Event>,
    pub(super) ticks: Vec<Tick>,
    arrows: Vec<Arrow>,
    violation: Callout,
    /// The label that points at the blamed step; `None` if no visible step is blamed.
    cause: Option<Callout>,
    method: String,
}

#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
struct CurveLabel {
    at: i32,
    text: String,
}

/// The row of one node or client in the diagram. `stops` are the intervals of the axis in which the node is
/// crashed or paused, and `epochs` are the intervals of its terms, ballots or views.
#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(super) struct Lane {
    name: String,
    role: Option<String>,
    is_node: bool,
    pub stops: Vec<(i32, i32)>,
    pub epochs: Vec<(i32, i32, u64)>,
}

/// A step that is drawn individually. It is *relevant* if it is in the causal past or is one of the axis's
/// key steps. Of the other steps, only faults are drawn.
#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(super) struct Event {
    pub step: u32,
    pub at: i32,
    lane: Option<usize>,
    text: String,
    is_fault: bool,
    is_relevant: bool,
    is_decisive: bool,
}

/// One mark that stands for several neighbouring steps, which are too close together to draw individually.
#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(super) struct Tick {
    at: i32,
    lane: Option<usize>,
    is_fault: bool,
    is_relevant: bool,
}

/// A message that arrives or is lost at `step`. `spacing` is the distance of that step from the previous one.
#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
struct Arrow {
    from: usize,
    to: usize,
    sent_step: u32,
    sent_at: i32,
    step: u32,
    at: i32,
    spacing: i32,
    text: String,
    period: u64,
    is_lost: bool,
    is_decisive: bool,
}

#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
struct Callout {
    at: i32,
    lane: Option<usize>,
    text: String,
}

impl WhyDiagram {
    /// Builds the diagram of a run. `epochs` has the term, ballot or view of the acting node after each step.
    pub fn new(
        run: &RunReport,
        events: &Events,
        epochs: &[u64],
        axis_length: u32,
        translate: &dyn Fn(&Phrase) -> String,
    ) -> Self {
        let (cause, remedy) = (run.cause.as_ref(), run.remedy.as_ref());
        let (lanes, right) = (&visible_lanes(events), axis_length.clamp(100, 8000) as i32);
        let axis = Axis::new(run, events, 0, right);
        let scene =
            Scene { run, events, translate, axis, lanes, margin: 0, left: 0, right, size: 0 };
        let (axis, steps) = (&scene.axis, scene.axis.length());
        let numbered = axis.round_steps().filter(|step| !axis.key_steps.contains(step));
        let sampled = run.curve.iter().filter(|share| share.futures > 0);
        let callout = |step| {
            let text = match cause.and_then(|it| it.code.as_ref()) {
                _ if remedy.is_some() => phrase!("missing rule"),
                Some(code) => phrase!("line {0}", code.line),
                None => phrase!("main suspect"),
            };
            let text = scene.say(&text);
            Some(Callout { at: axis.x(step), lane: scene.lane_of(step)?, text })
        };
        let (marked, ticks) = scene.marks();
        let decisive_step = cause.and_then(|it| it.step);
        let rule_name = remedy.map(|it| phrase!("“{0}”", it.rule));
        let step_name = match remedy {
            Some(_) => decisive_step.map(|step| phrase!("step {0}", step)),
            None => cause.and_then(Cause::location),
        };
        let key =
            phrase!("The lanes show the causal past of the violation, and other faults in grey.");
        WhyDiagram {
            headline: scene.say(&run.summary),
            keywords: rule_name.iter().chain(&step_name).map(|it| scene.say(it)).collect(),
            decisive_step,
            occasion: cause.and_then(|it| it.occasion),
            escape_step: cause.and_then(Cause::last_chance).unwrap_or(steps),
            suspects: (cause.iter())
                .flat_map(|it| it.race.into_iter().flatten().chain(it.unavoidable_from))
                .filter(|step| {
                    *step > 0 && !scene.event(*step).is_fault && scene.event(*step).lane.is_some()
                })
                .collect(),
            code: cause.and_then(|it| it.code.clone()),
            notes: cause.iter().flat_map(|it| &it.notes).map(|note| scene.say(note)).collect(),
            turning_step: run.turning_step,
            remedy: remedy.map(|it| Remedy {
                text: Phrase::data(&scene.say(&it.text)),
                outcome: Phrase::data(&scene.say(&it.outcome)),
                ..it.clone()
            }),
            reason: scene.say(&run.reason),
            title: scene.title(),
            sample: scene.say(&phrase!("{0}: a sample, not a proof", run.sample)),
            rarity: scene.rarity_note(),
            axis_name: scene.say(&phrase!("step")),
            axis_length: right,
            steps,
            columns: (axis.selectable())
                .map(|step| (step, axis.x(step), scene.event(step).text.clone()))
                .collect(),
            numbers: (axis.key_steps.iter().copied().chain(numbered))
                .map(|step| (step, axis.x(step), axis.key_steps.contains(&step)))
                .collect(),
            curve: sampled.map(|share| (axis.x(share.step), share.percent())).collect(),
            jumps: run.jumps.iter().map(|it| (it.step, axis.x(it.step), it.after)).collect(),
            no_escape: run.no_escape_from.map(|step| scene.no_escape(step)),
            distances: run.distances.iter().map(|it| (axis.x(it.step), *it)).collect(),
            lanes: lanes.iter().map(|lane| scene.lane(*lane, epochs)).collect(),
            events: marked,
            ticks,
            arrows: events.messages.iter().filter_map(|message| scene.arrow(message)).collect(),
            violation: Callout {
                at: axis.x(steps),
                lane: scene.lane_of(steps).flatten(),
                text: scene.violation_text(),
            },
            cause: decisive_step.and_then(callout),
            method: scene.method(key),
        }
    }
}

impl Scene<'_> {
    fn is_relevant(&self, step: u32) -> bool {
        self.event(step).is_cause || self.axis.key_steps.contains(&step)
    }

    fn no_escape(&self, step: u32) -> CurveLabel {
        let text = self.say(&phrase!("no sampled future escapes"));
        CurveLabel { at: self.axis.x(step), text }
    }

    fn visible_index(&self, lane: usize) -> Option<usize> {
        self.lanes.iter().position(|visible| *visible == lane)
    }

    /// The index of a step's lane among the visible lanes. `Some(None)` for a step without a lane, such as a
    /// network event; `None` if the step does not exist or its lane is hidden.
    fn lane_of(&self, step: u32) -> Option<Option<usize>> {
        match self.events.steps.get(step.wrapping_sub(1) as usize)?.lane {
            Some(lane) => self.visible_index(lane).map(Some),
            None => Some(None),
        }
    }

    fn epoch_spans(&self, lane: usize, epochs: &[u64]) -> Vec<(i32, i32, u64)> {
        let mut spans = vec![(0, self.right, 0)];
        for (step, epoch) in (1..).zip(epochs).filter(|it| self.event(it.0).lane == Some(lane)) {
            if let Some(last) = spans.last_mut().filter(|last| last.2 != *epoch) {
                last.1 = self.axis.x(step);
                spans.push((self.axis.x(step), self.right, *epoch));
            }
        }
        spans.retain(|(from, to, epoch)| from < to && *epoch > 0);
        spans
    }

    fn lane(&self, lane: usize, epochs: &[u64]) -> Lane {
        let (mut stops, mut is_stopped) = (Vec::<(i32, i32)>::new(), false);
        for (step, event) in (1..).zip(&self.events.steps) {
            if event.lane != Some(lane) || event.is_stopped == is_stopped {
                continue;
            }
            is_stopped = event.is_stopped;
            let at = self.axis.x(step);
            match stops.last_mut() {
                Some(last) if !is_stopped => last.1 = at,
                Some(last) if at < last.0 + BUCKET => last.1 = self.right,
                _ => stops.push((at, self.right)),
            }
        }
        let (name, role) = name_and_role(self.events, lane, self.translate);
        Lane {
            name,
            role,
            is_node: lane < self.events.nodes,
            stops,
            epochs: self.epoch_spans(lane, epochs),
        }
    }

    fn marks(&self) -> (Vec<Event>, Vec<Tick>) {
        let (mut events, mut ticks) = (Vec::new(), Vec::<Tick>::new());
        for step in 1..=self.axis.length() {
            let (is_fault, is_relevant) = (self.event(step).is_fault, self.is_relevant(step));
            // A step without a lane is still shown if it has a label, as a duplication or a blamed wait does.
            let has_label = !self.event(step).label.is_empty();
            let is_shown =
                |lane: &Option<usize>| is_fault || is_relevant && (lane.is_some() || has_label);
            let Some(lane) = self.lane_of(step).filter(is_shown) else {
                continue;
            };
            let at = self.axis.x(step);
            if self.axis.is_detailed(step) {
                let (text, is_decisive) =
                    (self.event_text(step), self.axis.key_steps.contains(&step));
                events.push(Event { step, at, lane, text, is_fault, is_relevant, is_decisive });
                events.extend(self.event(step).others.iter().filter_map(|(lane, label)| {
                    let (lane, text) = (Some(self.visible_index(*lane)?), self.say(label));
                    Some(Event { step, at, lane, text, is_fault, is_relevant, is_decisive: false })
                }));
                continue;
            }
            let at = at - at % BUCKET;
            let mut bucket = ticks.iter_mut().rev().take_while(|tick| tick.at == at);
            match bucket.find(|tick| (tick.lane, tick.is_fault) == (lane, is_fault)) {
                Some(tick) => tick.is_relevant |= is_relevant,
                None => ticks.push(Tick { at, lane, is_fault, is_relevant }),
            }
        }
        (events, ticks)
    }

    fn arrow(&self, message: &Message) -> Option<Arrow> {
        let (axis, sent) = (&self.axis, message.sent);
        let is_drawn = |step: &u32| (1..=axis.length()).contains(step) && axis.is_detailed(*step);
        let step = message.ended.filter(is_drawn).filter(|step| self.is_relevant(*step))?;
        let repeats_event = sent > 0 && self.event(sent).label == message.text;
        Some(Arrow {
            from: self.visible_index(message.from)?,
            to: self.visible_index(message.to)?,
            sent_step: sent,
            sent_at: axis.x(sent),
            step,
            at: axis.x(step),
            spacing: axis.room(step),
            text: if repeats_event { String::new() } else { self.say(&message.text) },
            period: message.period,
            is_lost: message.is_lost,
            is_decisive: axis.key_steps.contains(&step),
        })
    }
}
