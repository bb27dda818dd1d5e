//! The kind of an input, from its content and its name.

/// What an input holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Kind {
    /// The text of a scenario.
    Scenario,
    /// The source code of a protocol or a design.
    Source,
    /// Source code with the directives of a task.
    Task,
    /// A chapter of a course.
    Chapter,
    /// Markdown, HTML, reStructuredText, or other text with links.
    Document,
    /// A client history in the JSON lines that `--history` writes.
    History,
    /// A client history in any other format.
    ForeignHistory,
    /// A run that `--record` wrote.
    Recording,
    /// A trace of another program.
    ForeignRecording,
    /// A WebAssembly module.
    Module,
    /// A run that the page exported as JSON.
    Export,
    /// A run that the page exported as an HTML replay.
    Replay,
    /// One link or address of the playground.
    Link,
    /// The page that `history --html` writes.
    Report,
    /// An SVG picture.
    Picture,
    /// Anything else.
    Unknown,
}

impl Kind {
    /// The kind in words, with its article.
    pub fn description(self) -> &'static str {
        match self {
            Kind::Scenario => "a scenario",
            Kind::Source => "source code",
            Kind::Task => "a task",
            Kind::Chapter => "a chapter",
            Kind::Document => "a document",
            Kind::History => "a history",
            Kind::ForeignHistory => "a history from another program",
            Kind::Recording => "a recording",
            Kind::ForeignRecording => "a trace from another program",
            Kind::Module => "a WebAssembly module",
            Kind::Export => "an exported run",
            Kind::Replay => "an exported replay",
            Kind::Link => "a link",
            Kind::Report => "an HTML report",
            Kind::Picture => "an SVG picture",
            Kind::Unknown => "content of an unknown kind",
        }
    }
}

/// Classifies an input by its name, which may be empty, and the start of its content.
pub fn classify(name: &str, head: &[u8]) -> Kind {
    let text = String::from_utf8_lossy(&head[..head.len().min(1 << 16)]);
    let mut lines = text.lines().map(str::trim);
    let first = lines.find(|line| !line.is_empty() && !line.starts_with('#')).unwrap_or_default();
    match name.rsplit('.').next().unwrap_or_default() {
        _ if head.starts_with(b"\0asm") => Kind::Module,
        _ if first.starts_with("{\"history\"") => Kind::History,
        _ if first.starts_with("{\"trace\"") => Kind::Recording,
        _ if first.starts_with("<svg") => Kind::Picture,
        _ if first.starts_with("protocol ") => Kind::Scenario,
        _ if first.starts_with("chapter ") => Kind::Chapter,
        _ if text.starts_with("<!doctype html>\n<html lang=\"en\">\n<meta") => Kind::Report,
        "wasm" => Kind::Module,
        "md" | "html" | "rst" => Kind::Document,
        "py" if text.contains("#: task") => Kind::Task,
        "py" => Kind::Source,
        "edn" | "csv" | "json" | "jsonl" => Kind::ForeignHistory,
        _ if text.starts_with("v1.") || text.contains("#v1.") => Kind::Link,
        _ => Kind::Unknown,
    }
}
