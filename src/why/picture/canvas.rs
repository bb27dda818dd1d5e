//! SVG shapes and text, with a record of the space that is taken so that no two texts overlap.

use std::fmt::Write;

use consistency::report::escaped;

/// A colour in CSS hexadecimal notation.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Colour(pub &'static str);

pub(super) const PAPER: Colour = Colour("#fbfaf6");
pub(super) const PANEL: Colour = Colour("#ffffff");
pub(super) const GRID: Colour = Colour("#dbd7ca");
pub(super) const GREY: Colour = Colour("#c2c0b8");
pub(super) const SOFT: Colour = Colour("#5e5d57");
pub(super) const INK: Colour = Colour("#1b1c20");
pub(super) const RED: Colour = Colour("#b3231a");
pub(super) const TINT: Colour = Colour("#f1ded9");
pub(super) const FAULT: Colour = Colour("#9a5200");
pub(super) const SEARCH: Colour = Colour("#0b7285");
const PERIODS: [Colour; 7] = [
    Colour("#f6e08d"),
    Colour("#b3d4f5"),
    Colour("#bfe3b4"),
    Colour("#dccbf5"),
    Colour("#f8c79e"),
    Colour("#aee5e0"),
    Colour("#f3c9e4"),
];

/// The colour of a term or ballot, as in the page's animation; white for 0, which means none.
pub(super) fn period_colour(period: u64) -> Colour {
    period.checked_sub(1).map_or(PANEL, |index| PERIODS[(index % 7) as usize])
}

pub(super) type Point = (i32, i32);

#[derive(Clone, Copy, Debug)]
pub(super) struct Rect {
    pub x: i32,
    pub y: i32,
    pub width: i32,
    pub height: i32,
}

impl Rect {
    pub fn around((x, y): Point, width: i32, height: i32) -> Rect {
        Rect { x: x - width / 2, y: y - height / 2, width, height }
    }

    pub fn overlaps(self, other: Rect) -> bool {
        self.x < other.x + other.width
            && other.x < self.x + self.width
            && self.y < other.y + other.height
            && other.y < self.y + self.height
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Anchor {
    Start,
    Middle,
    End,
}

#[derive(Clone, Copy)]
pub(super) struct Font {
    pub size: i32,
    pub is_bold: bool,
    pub colour: Colour,
}

/// True for CJK characters and emoji, after each of which a line may break.
fn is_wide(character: char) -> bool {
    character >= '\u{2e80}'
}

impl Font {
    pub fn plain(size: i32, colour: Colour) -> Font {
        Font { size, is_bold: false, colour }
    }

    pub fn bold(size: i32, colour: Colour) -> Font {
        Font { size, is_bold: true, colour }
    }

    pub fn line_height(self) -> i32 {
        self.size * 4 / 3
    }

    /// The estimated width of a character, in hundredths of a pixel. The viewer chooses the font, so the
    /// estimate follows DejaVu Sans, which is a wide one.
    fn advance(self, character: char) -> i32 {
        let percent = match character {
            _ if is_wide(character) => return 102 * self.size,
            'i' | 'j' | 'l' | 'I' | '\'' | '’' => 30,
            ' ' | '.' | ',' | ':' | ';' | '·' => 32,
            'f' | 'r' | 't' | '(' | ')' | '[' | ']' | '-' => 41,
            'c' | 's' | 'z' | '“' | '”' | '"' | '_' => 54,
            'm' | 'M' | 'W' | '%' | '@' | '…' | '—' => 97,
            'a'..='v' | 'x' | 'y' | '0'..='9' => 63,
            'A'..='Z' => 73,
            _ => 84,
        };
        percent * self.size * if self.is_bold { 112 } else { 100 } / 100
    }

    pub fn width(self, text: &str) -> i32 {
        text.chars().fold(99, |sum: i32, next| sum.saturating_add(self.advance(next))) / 100
    }

    /// The length in bytes of the longest prefix of `text` that fits into `width` pixels.
    fn fitting(self, text: &str, width: i32) -> usize {
        let mut left = 100 * width;
        let overflow = text.char_indices().find(|(_, character)| {
            left -= self.advance(*character);
            left < 0
        });
        overflow.map_or(text.len(), |(at, _)| at)
    }

    /// The text, cut with an ellipsis if it is too wide.
    pub fn truncated(self, text: &str, width: i32) -> String {
        if self.fitting(text, width) == text.len() {
            return text.to_owned();
        }
        format!("{}…", text[..self.fitting(text, width - self.width("…"))].trim_end())
    }

    /// The text in at most `most` lines; the last may be truncated.
    pub fn wrapped(self, mut text: &str, width: i32, most: usize) -> Vec<String> {
        let mut lines = Vec::new();
        while lines.len() + 1 < most && self.width(text) > width {
            let end = self.fitting(text, width);
            let breaks = text.char_indices().skip(1).take_while(|(at, _)| *at <= end);
            let may_begin = |next| next == ' ' || is_wide(next) && !"，。；：、）".contains(next);
            let end = breaks.filter(|(_, next)| may_begin(*next)).last().map_or(end, |(at, _)| at);
            lines.push(text[..end].to_owned());
            text = text[end..].trim_start();
        }
        if !text.is_empty() {
            lines.push(self.truncated(text, width));
        }
        lines
    }
}

/// Lines of text that are placed together.
pub(super) struct Label {
    pub lines: Vec<String>,
    pub font: Font,
    /// A suffix, such as a percentage, that is drawn in bold red after the last line.
    pub value: String,
}

impl Label {
    pub fn new(text: &str, font: Font, width: i32, most_lines: usize) -> Label {
        Label { lines: font.wrapped(text, width, most_lines), font, value: String::new() }
    }

    pub fn line(text: String, font: Font) -> Label {
        Label { lines: vec![text], font, value: String::new() }
    }

    pub fn width(&self) -> i32 {
        let widths = self.lines.iter().map(|line| self.font.width(line));
        let value = Font::bold(self.font.size, RED).width(&self.value);
        widths.clone().fold(widths.clone().next_back().unwrap_or(0) + value, i32::max)
    }

    pub fn height(&self) -> i32 {
        self.lines.len() as i32 * self.font.line_height()
    }

    /// The label's bounding box when it is vertically centred on `(x, y)` and horizontally aligned by
    /// `anchor`.
    pub fn bounds(&self, (x, y): Point, anchor: Anchor) -> Rect {
        let (width, height) = (self.width(), self.height());
        Rect { x: x - width * anchor as i32 / 2, y: y - height / 2, width, height }
    }
}

pub(super) struct Canvas {
    pub width: i32,
    shapes: String,
    /// The SVG markup of the texts. It is written after the shapes, so that no shape hides a text.
    texts: String,
    taken: Vec<Rect>,
}

// Writing to a string cannot fail, so the results of `write!` are dropped.
impl Canvas {
    pub fn new(width: i32) -> Canvas {
        Canvas { width, shapes: String::new(), texts: String::new(), taken: Vec::new() }
    }

    pub fn reserve(&mut self, rect: Rect) {
        self.taken.push(rect);
    }

    pub fn is_free(&self, rect: Rect) -> bool {
        let padded = Rect { x: rect.x - 4, width: rect.width + 8, ..rect };
        rect.x >= 2
            && rect.x + rect.width <= self.width - 2
            && !self.taken.iter().any(|other| other.overlaps(padded))
    }

    pub fn stroke(&mut self, path: &str, colour: Colour, width: i32) {
        let paint = colour.0;
        let _ =
            writeln!(self.shapes, r#"<path d="{path}" stroke="{paint}" stroke-width="{width}"/>"#);
    }

    pub fn dashed(&mut self, path: &str, colour: Colour) {
        let paint = colour.0;
        let _ =
            writeln!(self.shapes, r#"<path d="{path}" stroke="{paint}" stroke-dasharray="2 5"/>"#);
    }

    pub fn fill(&mut self, path: &str, colour: Colour) {
        let paint = colour.0;
        let _ = writeln!(self.shapes, r#"<path d="{path}Z" fill="{paint}"/>"#);
    }

    pub fn circle(&mut self, (x, y): Point, radius: i32, fill: Colour, edge: Colour) {
        let (fill, edge) = (fill.0, edge.0);
        let _ = writeln!(
            self.shapes,
            r#"<circle cx="{x}" cy="{y}" r="{radius}" fill="{fill}" stroke="{edge}"/>"#
        );
    }

    pub fn cross(&mut self, (x, y): Point, radius: i32, colour: Colour, width: i32) {
        let (x, y, side) = (x - radius, y - radius, 2 * radius);
        self.stroke(&format!("M{x} {y}l{side} {side}m0 -{side}l-{side} {side}"), colour, width);
    }

    /// Draws a label in a box with rounded corners.
    pub fn pill(&mut self, label: &Label, rect: Rect, fill: Colour) {
        let Rect { x, y, width, height } = rect;
        let (paint, edge) = (fill.0, label.font.colour.0);
        let _ = write!(self.texts, r#"<rect x="{x}" y="{y}" width="{width}" height="{height}" "#);
        let _ =
            writeln!(self.texts, r#"rx="10" fill="{paint}" stroke="{edge}" stroke-width="2"/>"#);
        self.reserve(rect);
        self.write(label, (x + width / 2, y + height / 2), Anchor::Middle, None);
    }

    /// Draws a label. `halo` is the colour of an outline that keeps the text readable where lines cross it.
    pub fn write(&mut self, label: &Label, at: Point, anchor: Anchor, halo: Option<Colour>) {
        let (bounds, Font { size, is_bold, colour }) = (label.bounds(at, anchor), label.font);
        self.reserve(bounds);
        let (fill, red) = (colour.0, RED.0);
        let anchor = ["start", "middle", "end"][anchor as usize];
        let mut style = format!(r#"font-size="{size}" text-anchor="{anchor}" fill="{fill}""#);
        if is_bold {
            style += r#" font-weight="600""#;
        }
        if let Some(halo) = halo {
            let _ = write!(style, r#" stroke="{}" stroke-width="4""#, halo.0);
        }
        for (index, line) in label.lines.iter().enumerate() {
            let y = bounds.y + index as i32 * label.font.line_height() + size;
            let _ = write!(self.texts, r#"<text x="{}" y="{y}" {style}>{}"#, at.0, escaped(line));
            if index + 1 == label.lines.len() && !label.value.is_empty() {
                let value = escaped(&label.value);
                let _ =
                    write!(self.texts, r#"<tspan fill="{red}" font-weight="600">{value}</tspan>"#);
            }
            self.texts += "</text>\n";
        }
    }

    /// Draws a label at the first of `places` where it overlaps nothing. Returns false if there is none.
    pub fn place(&mut self, label: &Label, places: &[(Point, Anchor)]) -> bool {
        let free = places.iter().find(|(at, anchor)| self.is_free(label.bounds(*at, *anchor)));
        if let Some((at, anchor)) = free {
            self.write(label, *at, *anchor, Some(PAPER));
        }
        free.is_some()
    }

    /// Draws a label with its top left corner at `(x, top)`, and returns the y coordinate of its bottom.
    pub fn paragraph(&mut self, label: &Label, (x, top): Point) -> i32 {
        self.write(label, (x, top + label.height() / 2), Anchor::Start, None);
        top + label.height()
    }

    pub fn finish(self, height: i32, title: &str) -> String {
        let Canvas { width, shapes, texts, .. } = self;
        let (title, paper) = (escaped(title), PAPER.0);
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" \
             viewBox=\"0 0 {width} {height}\" fill=\"none\" stroke-linecap=\"round\" \
             stroke-linejoin=\"round\" paint-order=\"stroke\" role=\"img\" \
             font-family=\"system-ui, sans-serif\">\n<title>{title}</title>\n\
             <rect width=\"100%\" height=\"100%\" fill=\"{paper}\"/>\n{shapes}{texts}</svg>\n"
        )
    }
}
