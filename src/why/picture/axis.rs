//! The step axis that the chart and the lanes share. It is not to scale: steps that matter get more room.

use crate::why::report::{Events, Message, RunReport};

/// A step is drawn with its message and label if it is at least this many pixels wide.
const DETAIL_WIDTH: i32 = 3;
/// Steps that are too narrow to draw one by one share one mark for every this many pixels.
pub(super) const BUCKET: i32 = 4;

/// The index in `events.steps` of a message's arrival, if that is in the causal past.
pub(super) fn causal_arrival(events: &Events, message: &Message) -> Option<usize> {
    let index = message.ended?.checked_sub(1)? as usize;
    (!message.is_lost && events.steps.get(index)?.is_cause).then_some(index)
}

pub(super) struct Axis {
    /// The x coordinate of each step in pixels, from step 0 on.
    xs: Vec<i32>,
    /// The steps to emphasise, in this order: the violation, the blamed step, the steps of switched-off
    /// rules, and the steps that raise the chance of failure.
    pub key_steps: Vec<u32>,
    /// True if most steps are too narrow to be drawn one by one.
    pub is_dense: bool,
    /// For each step from step 1 on, whether it only sets a choice of a later step, and so gets no room.
    is_folded: Vec<bool>,
}

impl Axis {
    pub fn new(run: &RunReport, events: &Events, left: i32, right: i32) -> Axis {
        let length = events.steps.len();
        let mut key_steps = Vec::new();
        let rules = run.missing_rules.iter().map(|rule| rule.step);
        let jumps = run.jumps.iter().map(|jump| jump.step);
        for step in [length as u32, run.suspect].into_iter().chain(rules).chain(jumps) {
            if (1..=length).contains(&(step as usize)) && !key_steps.contains(&step) {
                key_steps.push(step);
            }
        }

        let is_dense = length as i32 > (right - left) / DETAIL_WIDTH;
        let mut weights = vec![2u64; length];
        if is_dense {
            // A third of the axis goes to the key steps and the steps of the causal past just before them.
            let each = ((right - left) as usize / 60 / key_steps.len().max(1)).clamp(1, 8);
            let extra = (length / (each * key_steps.len()).max(1)) as u64;
            for step in &key_steps {
                let last = *step as usize - 1;
                let causes =
                    (0..=last).rev().filter(|at| *at == last || events.steps[*at].is_cause);
                causes.take(each).for_each(|at| weights[at] = 2 + extra);
            }
        } else {
            for (weight, event) in weights.iter_mut().zip(&events.steps) {
                *weight += 2 * u64::from(event.is_cause);
            }
            // An arrow between nodes needs room for its label.
            for message in events.messages.iter().filter(|it| it.from.max(it.to) < events.nodes) {
                if let Some(at) = causal_arrival(events, message) {
                    weights[at] = 9;
                }
            }
            key_steps.iter().for_each(|step| weights[*step as usize - 1] += 1 + length as u64 / 6);
        }

        let mut is_folded: Vec<bool> = events.steps.iter().map(|event| event.is_choice).collect();
        key_steps.iter().for_each(|step| is_folded[*step as usize - 1] = false);
        weights.iter_mut().zip(&is_folded).filter(|it| *it.1).for_each(|(weight, _)| *weight = 0);

        let (total, mut sum) = (weights.iter().sum::<u64>(), 0);
        let mut xs = vec![left];
        for weight in weights {
            sum += weight;
            xs.push(left + (sum * (right - left) as u64 / total) as i32);
        }
        Axis { xs, key_steps, is_dense, is_folded }
    }

    pub fn length(&self) -> u32 {
        self.xs.len() as u32 - 1
    }

    pub fn x(&self, step: u32) -> i32 {
        self.xs[step.min(self.length()) as usize]
    }

    /// The pixels between a step and the one before it.
    pub fn room(&self, step: u32) -> i32 {
        self.x(step) - self.x(step.saturating_sub(1))
    }

    pub fn is_detailed(&self, step: u32) -> bool {
        !self.is_dense || self.room(step) >= DETAIL_WIDTH || self.key_steps.contains(&step)
    }

    fn is_shown(&self, step: u32) -> bool {
        !self.is_folded[step as usize - 1]
    }

    /// The evenly spaced steps whose numbers are printed on the axis, such as 5, 10 and 15.
    pub fn round_steps(&self) -> impl Iterator<Item = u32> {
        let most = if self.is_dense { 10 } else { 30 };
        let mut intervals = (0..9).flat_map(|power| [1, 5].map(|digit| digit * 10u32.pow(power)));
        let interval =
            intervals.find(|interval| self.length() / interval <= most).unwrap_or(u32::MAX);
        (1..=self.length() / interval)
            .map(move |index| index * interval)
            .filter(|step| self.is_shown(*step))
    }

    /// The steps that are far enough apart on the axis for the user to select with a mouse.
    pub fn selectable(&self) -> impl Iterator<Item = u32> {
        (1..=self.length()).filter(|step| self.is_shown(*step)).filter(|step| {
            self.is_detailed(*step) || self.x(*step) / BUCKET != self.x(step - 1) / BUCKET
        })
    }
}
