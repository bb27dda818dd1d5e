//! The upper half of the picture: the chance of failure at each step with its largest rises, the number of
//! steps left to the violation, and the step numbers.

use stdx::phrase;

use super::canvas::{Anchor, Canvas, Font, GRID, INK, Label, PAPER, RED, Rect, SEARCH, SOFT, TINT};
use super::{Note, Scene};
use crate::why::report::Jump;

pub(super) struct Chart<'a> {
    pub scene: &'a Scene<'a>,
    /// The y coordinates of 100 % (`top`) and 0 % (`bottom`), in pixels.
    pub top: i32,
    pub bottom: i32,
}

impl Chart<'_> {
    /// Draws the chart. Labels that did not fit are returned as notes to print below the picture.
    pub fn draw(&self, canvas: &mut Canvas) -> Vec<Note> {
        let Scene { run, .. } = self.scene;
        self.curve(canvas);
        self.step_numbers(canvas);
        self.distances(canvas);
        for jump in &run.jumps {
            let at = (self.scene.axis.x(jump.step), self.y(jump.after));
            canvas.circle(at, 5, RED, RED);
            canvas.reserve(Rect::around(at, 10, 10));
        }
        let mut notes = Vec::new();
        let unplaced = run.no_escape_from.filter(|step| !self.no_escape(canvas, *step));
        for jump in run.jumps.iter().rev() {
            if !self.jump_label(canvas, jump) {
                notes.insert(0, (self.scene.jump_note(jump), INK));
            }
        }
        if let Some(step) = unplaced {
            notes.push((self.scene.no_escape_note(step), RED));
        }
        notes
    }

    fn y(&self, percent: u32) -> i32 {
        self.bottom - (self.bottom - self.top) * percent as i32 / 100
    }

    fn curve(&self, canvas: &mut Canvas) {
        let Scene { run, axis, left, right, size, .. } = self.scene;
        let sampled = run.curve.iter().filter(|share| share.futures > 0);
        let mut points = sampled.map(|share| (axis.x(share.step), self.y(share.percent())));
        let mut path = String::new();
        if let Some((start, mut y)) = points.next() {
            let mut x = start;
            path = format!("M{x} {y}");
            for (next_x, next_y) in points {
                path += &format!("H{next_x}V{next_y}");
                canvas.reserve(Rect { x, y: y - 1, width: next_x - x, height: 2 });
                canvas.reserve(Rect::around((next_x, (y + next_y) / 2), 2, (y - next_y).abs()));
                (x, y) = (next_x, next_y);
            }
            canvas.fill(&format!("{path}V{}H{start}", self.bottom), TINT);
        }
        for percent in [0, 50, 100] {
            let y = self.y(percent);
            canvas.stroke(&format!("M{left} {y}H{right}"), GRID, 1);
            let label = Label::line(format!("{percent}%"), Font::plain(size - 2, SOFT));
            canvas.write(&label, (left - 8, y), Anchor::End, None);
        }
        canvas.stroke(&path, RED, 3);
    }

    fn step_numbers(&self, canvas: &mut Canvas) {
        let Scene { axis, left, size, .. } = self.scene;
        let y = self.bottom + 17;
        let font = Font::plain(size - 2, SOFT);
        let name = Label::line(self.scene.say(&phrase!("step")), font);
        canvas.place(&name, &[((left - 8, y + 1), Anchor::End)]);
        let mut number = |step: u32, font| {
            let label = Label::line(step.to_string(), font);
            let x = axis.x(step).min(canvas.width - label.width() / 2 - 3);
            canvas.place(&label, &[((x, y), Anchor::Middle)]);
        };
        axis.key_steps.iter().for_each(|step| number(*step, Font::bold(size - 2, INK)));
        axis.round_steps().for_each(|step| number(step, font));
    }

    /// Plots the number of steps left to the violation, scaled to the largest. Exact values are filled dots,
    /// and upper bounds are hollow.
    fn distances(&self, canvas: &mut Canvas) {
        let Scene { run, axis, size, .. } = self.scene;
        let largest = run.distances.iter().map(|distance| distance.steps).fold(1, u32::max) as i32;
        let point = |step, steps: u32| {
            (axis.x(step), self.bottom - (self.bottom - self.top - 8) * steps as i32 / largest)
        };
        let radius = (canvas.width / 4 / axis.length().max(1) as i32).clamp(2, 4);
        for distance in &run.distances {
            let at = point(distance.step, distance.steps);
            canvas.circle(at, radius, if distance.is_exact { SEARCH } else { PAPER }, SEARCH);
            canvas.reserve(Rect::around(at, 2, 6));
        }
        let mut next_x = 0;
        for distance in run.distances.iter().filter(|distance| distance.steps > 0) {
            let (x, y) = point(distance.step, distance.steps);
            let text = format!("{}{}", if distance.is_exact { "" } else { "≤" }, distance.steps);
            let label = Label::line(text, Font::bold(size - 3, SEARCH));
            if x >= next_x && canvas.place(&label, &[((x - 3, y - 13), Anchor::Start)]) {
                next_x = x + 2 * label.width() + size;
            }
        }
    }

    fn no_escape(&self, canvas: &mut Canvas, step: u32) -> bool {
        let Scene { axis, right, size, .. } = self.scene;
        let text = self.scene.say(&phrase!("no sampled future escapes"));
        let (font, room) = (Font::bold(*size, RED), right - axis.x(step) - 16);
        let label = Label::new(&text, font, room, 4);
        let at = ((axis.x(step) + right) / 2, self.y(72).max(self.top + 8 + label.height() / 2));
        let fits = room >= 5 * size && canvas.is_free(label.bounds(at, Anchor::Middle));
        if fits {
            canvas.write(&label, at, Anchor::Middle, Some(TINT));
        }
        fits
    }

    /// Labels a rise in the chance of failure with its step's description. If there is no room, writes only
    /// the percentage and returns false.
    fn jump_label(&self, canvas: &mut Canvas, jump: &Jump) -> bool {
        let Scene { axis, left, size, .. } = self.scene;
        let (x, y) = (axis.x(jump.step), self.y(jump.after));
        let (text, font) = (self.scene.say(&jump.text), Font::plain(*size, INK));
        let value = format!(" {}%", jump.after);
        let sides = [(-1, Anchor::End, x - left), (1, Anchor::Start, canvas.width - x)];
        for shift in [0, -7, 7, -13, 13, -23, 23, -28, 34, -34, -46] {
            for (side, anchor, room) in sides {
                let lines = font.wrapped(&text, room - 16 - 4 * size, 3);
                let label = Label { lines, font, value: value.clone() };
                let at = (x + 13 * side, y + shift);
                let bounds = label.bounds(at, anchor);
                let is_inside =
                    bounds.y + bounds.height <= self.bottom && bounds.y >= self.top - 22;
                if label.lines.len() < 3 && is_inside && canvas.is_free(bounds) {
                    let is_below_curve = side > 0 && shift > 0;
                    canvas.write(&label, at, anchor, (!is_below_curve).then_some(PAPER));
                    if shift.abs() > 13 {
                        canvas.stroke(&format!("M{x} {y}l{} {shift}", 10 * side), RED, 1);
                    }
                    return true;
                }
            }
        }
        let places = [((x - 10, y), Anchor::End), ((x - 10, y - 11), Anchor::End)];
        canvas.place(&Label::line(value, Font::bold(*size, RED)), &places);
        false
    }
}
