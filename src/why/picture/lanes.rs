//! The lower half of the picture: a space-time diagram with the causal past of the violation in black and the
//! rest in grey.

use stdx::{Phrase, compact_sort, phrase};

use super::Scene;
use super::axis::{BUCKET, causal_arrival};
use super::canvas::{
    Anchor, Canvas, Colour, FAULT, Font, GREY, GRID, INK, Label, PANEL, PAPER, Point, RED, Rect,
    SOFT, period_colour,
};
use crate::why::report::{Events, Message};

/// The maximum number of lanes (rows for nodes and clients) to draw. A note says how many were left out.
pub(super) const LANES_MAX: usize = 16;

/// The indexes of the lanes to draw. If there are too many, those that acted last in the causal past are
/// kept. A client gets a lane only if a reply to it is in the causal past, or if it takes the last step;
/// otherwise its requests are labelled where they arrive.
pub(super) fn visible_lanes(events: &Events) -> Vec<usize> {
    let mut is_needed: Vec<bool> =
        (0..events.lanes.len()).map(|lane| lane < events.nodes).collect();
    for message in &events.messages {
        is_needed[message.to] |= causal_arrival(events, message).is_some();
    }
    let causes = events.steps.iter().rev().filter(|event| event.is_cause);
    let needed = causes.filter_map(|event| event.lane).filter(|lane| is_needed[*lane]);
    let last = events.steps.last().and_then(|event| event.lane);
    let mut lanes = Vec::new();
    for lane in last.into_iter().chain(needed).chain(0..events.nodes) {
        if lanes.len() < LANES_MAX && !lanes.contains(&lane) {
            lanes.push(lane);
        }
    }
    compact_sort::by_number(&mut lanes, |lane| *lane as u64);
    lanes
}

/// The display name and the role of a lane. The role is `None` if `translate` replaces the node's id by a
/// name.
pub(super) fn name_and_role(
    events: &Events,
    lane: usize,
    translate: &dyn Fn(&Phrase) -> String,
) -> (String, Option<String>) {
    let id = &events.lanes[lane];
    let name = if lane < events.nodes { translate(&id.into()) } else { id.clone() };
    let role =
        events.roles.get(lane).filter(|_| name == *id).map(|role| translate(&role.as_str().into()));
    (name, role)
}

/// The caption of a lane: an id with its role, such as `n2 cache`, or a display name, such as `Cache`.
pub(super) fn lane_name(
    events: &Events,
    lane: usize,
    translate: &dyn Fn(&Phrase) -> String,
) -> String {
    match name_and_role(events, lane, translate) {
        (name, Some(role)) => format!("{name} {role}"),
        (name, None) => name,
    }
}

/// A message as a quadratic Bézier curve.
struct Arrow<'a> {
    message: &'a Message,
    step: u32,
    points: [Point; 3],
    colour: Colour,
}

impl Arrow<'_> {
    fn at(&self, percent: i32) -> Point {
        let ([from, via, to], rest) = (self.points, 100 - percent);
        let mix =
            |a, b, c| (rest * rest * a + 2 * rest * percent * b + percent * percent * c) / 10_000;
        (mix(from.0, via.0, to.0), mix(from.1, via.1, to.1))
    }

    /// Draws the arrow. Its head is `size` pixels long, and the tip stays `gap` pixels from the receiving
    /// event.
    fn draw(&self, canvas: &mut Canvas, width: i32, size: i32, gap: i32) {
        let [from, via, to] = self.points;
        let path = format!("M{} {}Q{} {} {} {}", from.0, from.1, via.0, via.1, to.0, to.1);
        canvas.stroke(&path, self.colour, width);
        if self.message.is_lost {
            return canvas.cross(to, size / 2, self.colour, 2);
        }
        let (dx, dy) = (to.0 - via.0, to.1 - via.1);
        let length = (dx * dx + dy * dy).isqrt().max(1);
        let corner = |back: i32, side: i32| {
            let (x, y) = (dx * back + dy * side, dy * back - dx * side);
            format!("{} {}", to.0 - x / length, to.1 - y / length)
        };
        let (base, half) = (gap + size, size / 2);
        let head = format!("M{}L{}L{}", corner(gap, 0), corner(base, half), corner(base, -half));
        canvas.fill(&head, self.colour);
    }
}

pub(super) struct Lanes<'a> {
    pub scene: &'a Scene<'a>,
    /// The index and y coordinate of each visible lane.
    pub rows: Vec<(usize, i32)>,
    pub top: i32,
    pub bottom: i32,
}

impl Lanes<'_> {
    pub fn draw(&self, canvas: &mut Canvas) {
        let Scene { run, axis, .. } = self.scene;
        let arrows = self.arrows();
        for jump in &run.jumps {
            let end =
                arrows.iter().find(|arrow| arrow.step == jump.step).map(|arrow| arrow.points[2]);
            let Some((x, y)) = end.or_else(|| self.point(jump.step)) else { continue };
            canvas.dashed(&format!("M{x} {}V{y}", self.top), RED);
        }
        self.rows.iter().for_each(|(lane, y)| self.lane(canvas, *lane, *y));
        let is_roomy = self.is_roomy();
        for (colour, width) in [(GREY, 1), (INK, 1 + i32::from(is_roomy)), (RED, 3)] {
            for arrow in arrows.iter().filter(|arrow| arrow.colour == colour) {
                let gap = if arrow.step == axis.length() { 11 } else { self.radius() };
                arrow.draw(canvas, width, 5 + 3 * width, gap);
            }
        }
        self.marks(canvas);
        self.violation(canvas);

        // Texts are placed by importance, and those that find no room are left out.
        let mut steps: Vec<u32> =
            (1..=axis.length()).filter(|step| axis.is_detailed(*step)).collect();
        compact_sort::by_number(&mut steps, |step| {
            let event = self.scene.event(*step);
            let ranks = [axis.key_steps.contains(step), event.is_fault, event.is_cause];
            compact_sort::pair(ranks.iter().take_while(|has| !**has).count() as u32, !step)
        });
        let dark = arrows.iter().filter(|arrow| arrow.colour != GREY);
        let ink: Vec<Point> = dark.flat_map(|arrow| (1..25).map(|at| arrow.at(4 * at))).collect();
        for step in steps {
            let is_key = axis.key_steps.contains(&step);
            if self.has_label(step) {
                self.event_label(canvas, step, &ink);
            }
            let arrow = arrows.iter().find(|arrow| arrow.step == step && arrow.colour != GREY);
            if let Some(arrow) = arrow.filter(|_| is_key || axis.room(step) >= 24) {
                self.message_label(canvas, arrow);
            }
        }
    }

    /// True if the step gets a text label. The last step never does, because it shows the violation's text.
    fn has_label(&self, step: u32) -> bool {
        let (axis, event) = (&self.scene.axis, self.scene.event(step));
        let is_notable = axis.key_steps.contains(&step) || event.is_cause || event.is_fault;
        step < axis.length()
            && axis.is_detailed(step)
            && (is_notable || self.is_roomy())
            && !self.scene.event_text(step).is_empty()
    }

    fn is_roomy(&self) -> bool {
        self.scene.right - self.scene.left >= 24 * self.scene.axis.length() as i32
    }

    fn radius(&self) -> i32 {
        if self.is_roomy() { 5 } else { 3 }
    }

    fn y(&self, lane: usize) -> Option<i32> {
        self.rows.iter().find(|row| row.0 == lane).map(|row| row.1)
    }

    /// The coordinates of a step's mark. Network events lie above the first lane. `None` if the step's lane
    /// is hidden or the step is beyond the axis.
    fn point(&self, step: u32) -> Option<Point> {
        if step > self.scene.axis.length() {
            return None;
        }
        let event = self.scene.events.steps.get(step.wrapping_sub(1) as usize);
        let y =
            event.and_then(|event| event.lane).map_or(Some(self.top + 9), |lane| self.y(lane))?;
        Some((self.scene.axis.x(step), y))
    }

    /// Draws a lane's name and its horizontal line, which is dashed while the node is crashed or paused.
    fn lane(&self, canvas: &mut Canvas, lane: usize, y: i32) {
        let Scene { events, axis, margin, left, right, size, .. } = self.scene;
        let is_node = lane < events.nodes;
        let (mut paths, mut from, mut is_stopped) =
            ([String::new(), String::new()], left - 10, false);
        for (step, event) in (1..).zip(&events.steps) {
            if event.lane == Some(lane) && event.is_stopped != is_stopped {
                if axis.x(step) >= from + BUCKET {
                    paths[usize::from(is_stopped)] += &format!("M{from} {y}H{}", axis.x(step));
                    from = axis.x(step);
                }
                is_stopped = event.is_stopped;
            }
        }
        paths[usize::from(is_stopped)] += &format!("M{from} {y}H{right}");
        canvas.stroke(&paths[0], if is_node { SOFT } else { GRID }, 1);
        canvas.dashed(&paths[1], FAULT);
        let width = left - 10 - margin;
        let (font, height) = match is_node {
            true => (Font::bold(size + 1, INK), 2 * size),
            false => (Font::plain(size - 1, SOFT), size + 7),
        };
        let name = Label::new(&lane_name(events, lane, self.scene.translate), font, width - 4, 1);
        canvas.pill(&name, Rect { x: *margin, y: y - height / 2, width, height }, PANEL);
    }

    fn arrows(&self) -> Vec<Arrow<'_>> {
        let Scene { events, axis, .. } = self.scene;
        let arrows = events.messages.iter().filter_map(|message| {
            let is_drawn =
                |step: &u32| (1..=axis.length()).contains(step) && axis.is_detailed(*step);
            let step = message.ended.filter(is_drawn)?;
            let from = (axis.x(message.sent), self.y(message.from)?);
            let mut to = (axis.x(step), self.y(message.to)?);
            if message.is_lost {
                to.1 += 14 * (from.1 - to.1).signum();
            }
            // The arrow of a late message curves along its sender's lane, clear of the messages that overtake
            // it.
            let via = match to.0 - from.0 {
                _ if from.1 == to.1 => ((from.0 + to.0) / 2, from.1 + 26),
                span if span > 260 && step - message.sent > 4 => {
                    (to.0 - span / 5, from.1 + (to.1 - from.1) / 5)
                }
                _ => ((from.0 + to.0) / 2, (from.1 + to.1) / 2),
            };
            let colour = match self.scene.is_lit(step) {
                true if step == axis.length() && !message.is_lost => RED,
                true => INK,
                false => GREY,
            };
            Some(Arrow { message, step, points: [from, via, to], colour })
        });
        arrows.collect()
    }

    /// Draws a dot for each event and a diamond for each fault. Steps that are too narrow share tick marks.
    fn marks(&self, canvas: &mut Canvas) {
        let Scene { run, events, axis, .. } = self.scene;
        for at in run.missing_rules.iter().filter_map(|rule| self.point(rule.step)) {
            canvas.circle(at, 9, RED, RED);
            canvas.circle(at, 7, PAPER, PAPER);
        }
        for (is_fault, is_lit, colour) in
            [(false, false, GREY), (true, false, GREY), (false, true, INK), (true, true, FAULT)]
        {
            let (mut ticks, mut last_ticks) = (String::new(), vec![0; events.lanes.len() + 1]);
            for (step, event) in (1..).zip(&events.steps) {
                let is_shown = (event.is_fault, self.scene.is_lit(step)) == (is_fault, is_lit)
                    && (is_fault || event.lane.is_some() || self.has_label(step));
                let Some((x, y)) = is_shown.then(|| self.point(step)).flatten() else { continue };
                if axis.is_detailed(step) {
                    match is_fault {
                        true => canvas.fill(&format!("M{x} {}l6 6l-6 6l-6 -6", y - 6), colour),
                        false => canvas.circle((x, y), self.radius(), colour, colour),
                    }
                    for other in event.others.iter().filter_map(|(lane, _)| self.y(*lane)) {
                        canvas.stroke(&format!("M{x} {y}V{other}"), colour, 1);
                        canvas.circle((x, other), self.radius(), colour, colour);
                    }
                    canvas.reserve(Rect::around((x, y), 4, 8));
                    continue;
                }
                let (x, reach) = (x - x % BUCKET, if is_fault { 6 } else { 3 });
                let last = &mut last_ticks[event.lane.unwrap_or(events.lanes.len())];
                if std::mem::replace(last, x) != x {
                    ticks += &format!("M{x} {}v{}", y - reach, 2 * reach);
                }
            }
            canvas.stroke(&ticks, colour, 2);
        }
    }

    fn violation(&self, canvas: &mut Canvas) {
        let Scene { run, axis, size, .. } = self.scene;
        let (x, y) = self.point(axis.length()).unwrap_or((axis.x(axis.length()), self.top + 9));
        canvas.circle((x, y), 11, RED, RED);
        canvas.cross((x, y), 4, PAPER, 3);
        canvas.reserve(Rect::around((x, y), 22, 22));
        let text = self.scene.violation_text();
        self.callout(canvas, &text, Font::bold(*size, RED), (x, y));
        for rule in &run.missing_rules {
            if let Some(at) = self.point(rule.step) {
                let text = self.scene.say(&phrase!("missing rule"));
                self.callout(canvas, &text, Font::plain(size - 1, RED), at);
            }
        }
    }

    /// Draws an important label: in the right margin if `(x, y)` is at the end of the axis, and otherwise
    /// above or below that point.
    fn callout(&self, canvas: &mut Canvas, text: &str, font: Font, (x, y): Point) {
        let room = canvas.width - x - 24;
        if x == self.scene.right && room > 80 {
            let label = Label::new(text, font, room, 3);
            let places = [0, 21, 31, 41, -21, -31, -41].map(|dy| ((x + 18, y + dy), Anchor::Start));
            canvas.place(&label, &places);
        } else {
            let label = Label::new(text, font, 14 * font.size, 1);
            let x = x.min(canvas.width - 4 - label.width() / 2);
            canvas.place(&label, &[20, -20, 37, -37].map(|dy| ((x, y + dy), Anchor::Middle)));
        }
    }

    /// Labels a step on the side where the label hides the fewest points of `ink`, which trace the dark
    /// arrows.
    fn event_label(&self, canvas: &mut Canvas, step: u32, ink: &[Point]) {
        let (event, text) = (self.scene.event(step), self.scene.event_text(step));
        let Some((x, y)) = self.point(step) else { return };
        let size =
            if self.is_roomy() { self.scene.size - 1 } else { (self.scene.size - 3).max(11) };
        let font = match (self.scene.is_lit(step), event.is_fault) {
            (true, true) => Font::bold(size, FAULT),
            (true, false) => Font::bold(size, INK),
            (false, _) => Font::plain(size, SOFT),
        };
        let label = Label::new(&text, font, 14 * size, 1);
        let reach = font.line_height() / 2 + 7;
        let mut places = vec![((x + 9, y), Anchor::Start), ((x - 9, y), Anchor::End)];
        if event.lane.is_some() {
            // Between crowded lanes, a label below its dot would seem to belong to the next lane.
            let has_room_below = !self.rows.iter().any(|row| (y + 1..y + 36).contains(&row.1));
            places.clear();
            for (dx, anchor) in [(0, Anchor::Middle), (-6, Anchor::Start), (6, Anchor::End)] {
                places.push(((x + dx, y - reach), anchor));
                places.extend(has_room_below.then_some(((x + dx, y + reach), anchor)));
            }
        }
        compact_sort::by_number(&mut places, |(at, anchor)| {
            let bounds = label.bounds(*at, *anchor);
            ink.iter().filter(|point| bounds.overlaps(Rect::around(**point, 2, 2))).count() as u64
        });
        canvas.place(&label, &places[..if self.is_roomy() { places.len() } else { 2 }]);
    }

    fn message_label(&self, canvas: &mut Canvas, arrow: &Arrow<'_>) {
        let Message { sent, text, .. } = arrow.message;
        if *sent > 0 && self.scene.event(*sent).label == *text {
            return;
        }
        let font = Font::bold((self.scene.size - 2).max(11), INK);
        let label = Label::new(&self.scene.say(text), font, 15 * font.size, 1);
        let (width, height) = (label.width() + 14, font.size + 9);
        let points = [50, 42, 58, 34, 66, 25, 75].map(|at| arrow.at(at));
        let shifted = |dx| points.map(|(x, y)| Rect::around((x + dx, y), width, height));
        let mut places = [0, -width / 6, width / 6].into_iter().flat_map(shifted);
        if let Some(rect) = places.find(|rect| canvas.is_free(*rect)) {
            canvas.pill(&label, rect, period_colour(arrow.message.period));
        }
    }
}
