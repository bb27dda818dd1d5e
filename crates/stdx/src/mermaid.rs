//! Sequence diagrams in Mermaid's notation.

/// The most arrows and notes of a diagram that can still be read.
const ROWS_MAX: usize = 500;

/// The most bytes of those. Mermaid refuses a text of more than 50,000 characters.
const BYTES_MAX: usize = 40_000;

/// The most characters of a label.
const LABEL_CHARS_MAX: usize = 100;

/// A diagram that is being written.
pub struct Diagram {
    participants: Vec<String>,
    rows: Vec<String>,
    bytes: usize,
    left_out: usize,
}

/// A label without the characters that Mermaid reads as notation.
fn label(text: &str) -> String {
    let mut label = String::new();
    for (place, c) in text.trim().chars().enumerate() {
        match c {
            _ if place == LABEL_CHARS_MAX => return label + "…",
            '#' | ';' | '<' | '>' | '%' | '$' | '&' => label += &format!("#{};", u32::from(c)),
            c if c.is_control() => label.push(' '),
            c => label.push(c),
        }
    }
    if label.is_empty() { "?".to_owned() } else { label }
}

impl Diagram {
    /// A diagram of these participants. Others join when they are first named.
    pub fn new(participants: Vec<String>) -> Self {
        Diagram { participants, rows: Vec::new(), bytes: 0, left_out: 0 }
    }

    /// The id of a participant. Its name cannot serve as one, because it may be a keyword or hold an arrow.
    fn id(&mut self, name: &str) -> String {
        let place = self.participants.iter().position(|known| known == name).unwrap_or_else(|| {
            self.participants.push(name.to_owned());
            self.participants.len() - 1
        });
        format!("p{place}")
    }

    /// True if further arrows and notes are only counted.
    pub fn is_full(&self) -> bool {
        self.rows.len() >= ROWS_MAX || self.bytes >= BYTES_MAX
    }

    fn add(&mut self, text: &str, head: impl FnOnce(&mut Self) -> String) {
        if self.is_full() {
            self.left_out += 1;
            return;
        }
        let row = format!("{}: {}", head(self), label(text));
        self.bytes += row.len();
        self.rows.push(row);
    }

    fn over_all(&self) -> String {
        format!("Note over p0,p{}", self.participants.len().saturating_sub(1))
    }

    /// Adds a message that arrived or was lost.
    pub fn arrow(&mut self, from: &str, to: &str, text: &str, is_lost: bool) {
        let arrow = if is_lost { "--x" } else { "->>" };
        self.add(text, |diagram| format!("{}{arrow}{}", diagram.id(from), diagram.id(to)));
    }

    /// Adds a note over one participant, or over all.
    pub fn note(&mut self, over: Option<&str>, text: &str) {
        self.add(text, |diagram| match over {
            Some(name) => format!("Note over {}", diagram.id(name)),
            None => diagram.over_all(),
        });
    }

    /// The lines of the diagram.
    pub fn lines(mut self) -> Vec<String> {
        if self.left_out > 0 {
            self.rows.push(format!("{}: … and {} more", self.over_all(), self.left_out));
        }
        let names = self.participants.iter().enumerate();
        let names = names.map(|(place, name)| format!("participant p{place} as {}", label(name)));
        let rows = names.chain(self.rows).map(|row| format!("    {row}"));
        std::iter::once("sequenceDiagram".to_owned()).chain(rows).collect()
    }
}
