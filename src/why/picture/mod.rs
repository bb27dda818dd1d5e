//! Draws an analysis as `why --svg` writes it: a chart of the chance of failure above a space-time diagram of
//! the run, on a shared axis of steps. The size of the file does not grow with the length of the run.

mod axis;
mod canvas;
mod chart;
pub mod diagram;
mod lanes;
#[cfg(test)]
mod tests;

use stdx::{Phrase, Say, phrase};

use super::report::{Event, Events, Jump, RunReport};
use axis::Axis;
use canvas::{Anchor, Canvas, Colour, Font, INK, Label, RED, SEARCH, SOFT};
use chart::Chart;
use lanes::{Lanes, lane_name, visible_lanes};

/// The text and colour of a paragraph below the space-time diagram.
type Note = (String, Colour);

/// The data and layout that all parts of the picture share.
struct Scene<'a> {
    run: &'a RunReport,
    events: &'a Events,
    translate: &'a dyn Fn(&Phrase) -> String,
    axis: Axis,
    /// The indexes into `events.lanes` of the nodes and clients that are drawn.
    lanes: &'a [usize],
    margin: i32,
    /// The x coordinates of the left and right ends of the step axis, in pixels.
    left: i32,
    right: i32,
    /// The font size of ordinary text, in pixels.
    size: i32,
}

const WIDTH: i32 = 1280;
/// The intended height of the picture in pixels. It grows if the lanes need more room.
const HEIGHT: i32 = 760;

/// The picture as an SVG file, with every text passed through `translate` before it is measured.
pub fn svg(run: &RunReport, events: &Events, translate: &dyn Fn(&Phrase) -> String) -> String {
    let (width, height) = (WIDTH, HEIGHT);
    let (size, margin, right) = (15, 18, width - 150);
    let lanes = visible_lanes(events);
    let names = lanes
        .iter()
        .map(|lane| Font::bold(size + 1, INK).width(&lane_name(events, *lane, translate)));
    let left = margin + 22 + names.fold(2 * size, i32::max).min(width / 8);
    let axis = Axis::new(run, events, left, right);
    let scene = Scene { run, events, translate, axis, lanes: &lanes, margin, left, right, size };
    let mut canvas = Canvas::new(width);

    let title = scene.say(&run.summary);
    let headline = Label::new(&title, Font::plain(20, RED), width - 2 * margin, 4);
    let mut top = canvas.paragraph(&headline, (margin, margin)) + 14;
    top = scene.heading(&mut canvas, top) + 20;
    let share = if lanes.len() > 5 { 24 } else { 31 };
    let chart = Chart { scene: &scene, top, bottom: top + ((height - top) * share / 100).max(104) };
    let mut notes = chart.draw(&mut canvas);
    notes.extend(scene.notes());
    let font = |colour| Font::plain(if colour == SOFT { 11 } else { size.min(13) }, colour);
    let label = |(text, colour): &Note| Label::new(text, font(*colour), width - 2 * margin, 12);
    let notes: Vec<Label> = notes.iter().map(label).collect();
    let notes_height = notes.iter().map(|note| note.height() + 2).sum::<i32>() + 4;

    let lanes = scene.lanes(&lanes, chart.bottom + 28, height - notes_height);
    let end = notes.iter().fold(lanes.bottom, |y, note| canvas.paragraph(note, (margin, y)) + 2);
    lanes.draw(&mut canvas);
    canvas.finish(end + margin, &title)
}

impl Scene<'_> {
    fn say(&self, text: impl Say) -> String {
        (self.translate)(&text.said())
    }

    /// Prefixes an already translated text with "Step N · ".
    fn at_step(&self, step: u32, text: &str) -> String {
        format!("{} · {text}", self.say(phrase!("Step {0}", step)))
    }

    fn event(&self, step: u32) -> &Event {
        &self.events.steps[step as usize - 1]
    }

    /// True if a step is drawn in full colour rather than grey: it is in the causal past, or it raises the
    /// chance of failure. The latter covers message losses, which are in no causal past.
    fn is_lit(&self, step: u32) -> bool {
        self.event(step).is_cause || self.run.jumps.iter().any(|jump| jump.step == step)
    }

    /// The label of a step: its effect, or the request that it receives if the sending client has no lane.
    fn event_text(&self, step: u32) -> String {
        let Scene { events, lanes, .. } = self;
        let arrival = events.messages.iter().find(|it| it.ended == Some(step) && !it.is_lost);
        match arrival.filter(|it| it.from >= events.nodes && !lanes.contains(&it.from)) {
            Some(request) => format!("{}: {}", events.lanes[request.from], self.say(&request.text)),
            None => self.say(&self.event(step).label),
        }
    }

    fn violation_text(&self) -> String {
        let effect = (self.axis.length() > 0).then(|| self.event_text(self.axis.length()));
        (effect.filter(|it| !it.is_empty())).unwrap_or_else(|| self.say(phrase!("violation")))
    }

    fn title(&self) -> String {
        self.say(phrase!("Share of futures that end in this violation"))
    }

    fn rarity_note(&self) -> Option<String> {
        self.run.is_rare.then(|| {
            let text = phrase!("For most of the run, random futures almost never fail.");
            let key = phrase!("Fewest further steps to the violation: ● exact, ○ upper bound.");
            match self.run.distances.is_empty() {
                true => self.say(text),
                false => format!("{} {}", self.say(text), self.say(key)),
            }
        })
    }

    fn jump_note(&self, Jump { step, before, after, text }: &Jump) -> String {
        self.at_step(*step, &format!("{before}% → {after}% · {}", self.say(text)))
    }

    fn no_escape_note(&self, step: u32) -> String {
        self.say(phrase!("From step {0} on, no sampled future escapes.", step))
    }

    /// Draws the chart's title and sample size at `top`, and returns the y coordinate below them.
    fn heading(&self, canvas: &mut Canvas, top: i32) -> i32 {
        let Scene { run, margin, size, .. } = *self;
        let room = canvas.width - 2 * margin;
        let title = Label::new(&self.title(), Font::bold(size + 1, INK), room, 2);
        let mut bottom = canvas.paragraph(&title, (margin, top));
        let sample = Label::new(&self.say(&run.sample), Font::plain(size - 1, SOFT), room, 3);
        let beside = ((margin + room, (top + bottom) / 2), Anchor::End);
        if !canvas.place(&sample, &[beside]) {
            bottom = canvas.paragraph(&sample, (margin, bottom));
        }
        if let Some(text) = self.rarity_note() {
            let label = Label::new(&text, Font::plain(size - 1, SEARCH), room, 4);
            bottom = canvas.paragraph(&label, (margin, bottom + 1));
        }
        bottom
    }

    /// The paragraphs below the diagram: the switched-off rules, the violation, the legend and the method.
    fn notes(&self) -> Vec<Note> {
        let mut notes = Vec::new();
        for rule in &self.run.missing_rules {
            let text = self.say(phrase!("Switched off: {0}", rule.text));
            notes.push((self.at_step(rule.step, &text), RED));
        }
        // A reason may end with the whole state of the nodes.
        let reason = Font::plain(13, RED).truncated(&self.say(&self.run.reason), 1100);
        notes.push((self.at_step(self.run.length, &reason), RED));
        let key = phrase!("Grey: not in the causal past of the violation.");
        notes.push((self.method(key.said()), SOFT));
        notes
    }

    /// The legend `key`, followed by sentences on how the diagram was drawn and how the chart was computed.
    fn method(&self, key: Phrase) -> String {
        let mut sentences = vec![key];
        if self.axis.is_dense {
            sentences.push(phrase!("The axis is stretched at the decisive steps."));
        }
        let hidden = self.events.lanes.len() - self.lanes.len();
        if hidden > 0 && self.lanes.len() == lanes::LANES_MAX {
            sentences.push(phrase!("Lanes not shown: {0}.", hidden));
        }
        if !self.run.curve.is_empty() {
            sentences.push(phrase!("Futures: {0}.", self.run.fault_model));
        }
        if !self.run.distances.is_empty() {
            sentences.push(phrase!("Search: {0}.", self.run.search_model));
        }
        let sentences: Vec<String> = sentences.iter().map(|text| self.say(text)).collect();
        sentences.join(" ")
    }

    /// Spaces the lanes between the y coordinates `top` and `bottom`, or further down if they need more room.
    /// A client's lane gets less room than a node's.
    fn lanes(&self, lanes: &[usize], top: i32, bottom: i32) -> Lanes<'_> {
        let weight = |lane: &usize| if *lane < self.events.nodes { 5 } else { 2 };
        let total: i32 = lanes.iter().skip(1).map(weight).sum();
        let has_network = self.events.steps.iter().any(|it| it.is_fault && it.lane.is_none());
        let mut y = top + if has_network { 44 } else { 27 };
        let gaps = lanes.len().max(1) as i32 - 1;
        let least = if lanes.len() > 4 { 2 } else { 5 };
        let spare = (bottom - 28 - y - 28 * gaps).clamp(least * total, 20 * total);
        let mut rows = Vec::new();
        for lane in lanes {
            if !rows.is_empty() {
                y += 28 + spare * weight(lane) / total;
            }
            rows.push((*lane, y));
        }
        Lanes { scene: self, rows, top, bottom: y + 28 }
    }
}
