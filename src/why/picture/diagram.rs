//! The content of the picture as typed data, which the page lays out. Steps that an axis of the given length
//! cannot separate are merged here, so the size of the data does not depend on the length of the run.
//!
//! `at` is a position on the axis. `lane` is an index among the visible lanes, or `None` for the network.

use serde::Serialize;
use stdx::phrase;

use super::Scene;
use super::axis::{Axis, BUCKET};
use super::canvas::RED;
use super::lanes::visible_lanes;
use crate::why::report::{Distance, Events, Jump, Message, RunReport};

/// The share of failing futures and the lanes of a run, on one axis. Only `columns` is not translated.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct WhyDiagram {
    title: String,
    sample: String,
    rarity: Option<String>,
    axis_name: String,
    axis_length: i32,
    steps: u32,
    /// The steps that can be selected, each with its position and its description in English.
    columns: Vec<(u32, i32, String)>,
    /// The numbered steps, the most important first, each with its position and whether it is decisive.
    numbers: Vec<(u32, i32, bool)>,
    /// Positions with their share in per cent.
    curve: Vec<(i32, u32)>,
    jumps: Vec<CurveLabel>,
    no_escape: Option<CurveLabel>,
    distances: Vec<(i32, Distance)>,
    pub(super) lanes: Vec<Lane>,
    pub(super) events: Vec<Event>,
    pub(super) ticks: Vec<Tick>,
    arrows: Vec<Arrow>,
    violation: Callout,
    missing_rules: Vec<Callout>,
    /// The paragraphs below the lanes, each with whether it reports a failure.
    notes: Vec<(String, bool)>,
}

/// The `caption` replaces a `text` that does not fit beside the curve.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct CurveLabel {
    step: u32,
    at: i32,
    percent: u32,
    text: String,
    caption: String,
}

/// `stops` are the intervals in which a node is crashed or paused.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(super) struct Lane {
    name: String,
    is_node: bool,
    pub stops: Vec<(i32, i32)>,
}

/// A step with a mark of its own. Causes of the violation and jumps of the curve are relevant.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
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

/// Neighbouring steps that share one mark.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(super) struct Tick {
    at: i32,
    lane: Option<usize>,
    is_fault: bool,
    is_relevant: bool,
}

/// A message that arrives or is lost at `step`. `spacing` is the distance of that step from the previous one.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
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
    is_relevant: bool,
    is_decisive: bool,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct Callout {
    at: i32,
    lane: Option<usize>,
    text: String,
}

impl WhyDiagram {
    pub fn new(
        run: &RunReport,
        events: &Events,
        axis_length: u32,
        translate: &dyn Fn(&str) -> String,
    ) -> Self {
        let (lanes, right) = (&visible_lanes(events), axis_length.clamp(100, 8000) as i32);
        let axis = Axis::new(run, events, 0, right);
        let scene =
            Scene { run, events, translate, axis, lanes, margin: 0, left: 0, right, size: 0 };
        let (axis, steps) = (&scene.axis, scene.axis.length());
        let numbered = axis.round_steps().filter(|step| !axis.key_steps.contains(step));
        let sampled = run.curve.iter().filter(|share| share.futures > 0);
        let missing_rule = |step| {
            let text = scene.say(&phrase!("missing rule").english());
            Some(Callout { at: axis.x(step), lane: scene.lane_of(step)?, text })
        };
        let (marked, ticks) = scene.marks();
        WhyDiagram {
            title: scene.title(),
            sample: scene.say(&run.sample),
            rarity: scene.rarity_note(),
            axis_name: scene.say(&phrase!("step").english()),
            axis_length: right,
            steps,
            columns: (axis.selectable())
                .map(|step| (step, axis.x(step), scene.event(step).text.clone()))
                .collect(),
            numbers: (axis.key_steps.iter().copied().chain(numbered))
                .map(|step| (step, axis.x(step), axis.key_steps.contains(&step)))
                .collect(),
            curve: sampled.map(|share| (axis.x(share.step), share.percent())).collect(),
            jumps: run.jumps.iter().map(|jump| scene.jump(jump)).collect(),
            no_escape: run.no_escape_from.map(|step| scene.no_escape(step)),
            distances: run.distances.iter().map(|it| (axis.x(it.step), *it)).collect(),
            lanes: lanes.iter().map(|lane| scene.lane(*lane)).collect(),
            events: marked,
            ticks,
            arrows: events.messages.iter().filter_map(|message| scene.arrow(message)).collect(),
            violation: Callout {
                at: axis.x(steps),
                lane: scene.lane_of(steps).flatten(),
                text: scene.violation_text(),
            },
            missing_rules: run
                .missing_rules
                .iter()
                .filter_map(|it| missing_rule(it.step))
                .collect(),
            notes: scene.notes().into_iter().map(|(text, colour)| (text, colour == RED)).collect(),
        }
    }
}

impl Scene<'_> {
    fn jump(&self, jump: &Jump) -> CurveLabel {
        let (text, caption) = (self.say(&jump.text), self.jump_note(jump));
        CurveLabel {
            step: jump.step,
            at: self.axis.x(jump.step),
            percent: jump.after,
            text,
            caption,
        }
    }

    fn no_escape(&self, step: u32) -> CurveLabel {
        let text = self.say(&phrase!("no sampled future escapes").english());
        let caption = self.no_escape_note(step);
        CurveLabel { step, at: self.axis.x(step), percent: 100, text, caption }
    }

    fn visible_index(&self, lane: usize) -> Option<usize> {
        self.lanes.iter().position(|visible| *visible == lane)
    }

    /// `None` if the step is off the axis or its lane is hidden.
    fn lane_of(&self, step: u32) -> Option<Option<usize>> {
        match self.events.steps.get(step.wrapping_sub(1) as usize)?.lane {
            Some(lane) => self.visible_index(lane).map(Some),
            None => Some(None),
        }
    }

    fn lane(&self, lane: usize) -> Lane {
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
        Lane { name: self.events.lanes[lane].clone(), is_node: lane < self.events.nodes, stops }
    }

    fn marks(&self) -> (Vec<Event>, Vec<Tick>) {
        let (mut events, mut ticks) = (Vec::new(), Vec::<Tick>::new());
        for step in 1..=self.axis.length() {
            let (is_fault, is_relevant) = (self.event(step).is_fault, self.is_lit(step));
            let Some(lane) = self.lane_of(step).filter(|lane| is_fault || lane.is_some()) else {
                continue;
            };
            let at = self.axis.x(step);
            if self.axis.is_detailed(step) {
                let (text, is_decisive) =
                    (self.event_text(step), self.axis.key_steps.contains(&step));
                events.push(Event { step, at, lane, text, is_fault, is_relevant, is_decisive });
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
        let step = message.ended.filter(is_drawn)?;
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
            is_relevant: self.is_lit(step),
            is_decisive: axis.key_steps.contains(&step),
        })
    }
}
