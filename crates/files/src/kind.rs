//! The kind of an input, from its content and its name.

mod code;
mod data;
mod link;
pub(crate) mod office;
#[cfg(test)]
mod tests;

use stdx::text_file;

pub use code::{has_task_directive, opens_scenario};
pub use link::is_packed_run;
pub use office::is_spreadsheet;

/// The part of an input that decides its kind.
pub(crate) const HEAD_BYTES: usize = 1 << 18;
pub(crate) const MODULE_START: &[u8] = b"\0asm";

/// What an input holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// The text of a scenario.
    Scenario,
    /// The source code of a protocol or a design.
    Source,
    /// Source code with the directives of a task.
    Task,
    /// A chapter of a course.
    Chapter,
    /// Markdown, HTML, reStructuredText, a notebook, or other text with links.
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
    /// An SVG picture that the playground drew.
    Picture,
    /// Anything else.
    Unknown,
    /// SQL with the statements of several connections.
    Sql,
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
            Kind::Sql => "SQL",
            Kind::Unknown => "content of an unknown kind",
        }
    }
}

/// Classifies an input by the start of its content, which may be cut anywhere. The name, which may be empty,
/// decides only if the content is ambiguous or damaged.
pub fn classify(name: &str, head: &[u8]) -> Kind {
    if head.starts_with(MODULE_START) {
        return Kind::Module;
    }
    let decoded = text_file::decode_lossy(&head[..head.len().min(HEAD_BYTES)]);
    let text = text_file::plain(&decoded);
    let named = by_name(name);
    // The rows of an INSERT could pass for a table of operations.
    let defines_table = || text.to_ascii_lowercase().contains("create table");
    if named == Some(Kind::Sql) && defines_table() && !opens_scenario(&text) {
        return Kind::Sql;
    }
    let found = markup(text.trim_start())
        .or_else(|| data::is_notebook(text.trim_start()).then_some(Kind::Document))
        .or_else(|| code::kind(&text, named))
        .or_else(|| data::kind(text.trim_start(), named))
        .or_else(|| link::is_one_link(&text, named).then_some(Kind::Link))
        .or(named);
    match found {
        Some(Kind::Source) if has_task_directive(&text) => Kind::Task,
        Some(kind) => kind,
        None if is_document(&text) => Kind::Document,
        None => Kind::Unknown,
    }
}

/// Never the kind of an output: a name alone must not let the writer replace a file.
fn by_name(name: &str) -> Option<Kind> {
    let name = name.to_ascii_lowercase();
    let (_, extension) = name.strip_suffix(".gz").unwrap_or(&name).rsplit_once('.')?;
    Some(match extension {
        "py" => Kind::Source,
        "sql" => Kind::Sql,
        "wasm" => Kind::Module,
        "scenario" => Kind::Scenario,
        "edn" | "jsonl" | "ndjson" => Kind::ForeignHistory,
        "md" | "markdown" | "mdx" | "qmd" | "html" | "htm" | "xhtml" | "rst" | "rest" | "ipynb" => {
            Kind::Document
        }
        _ => return None,
    })
}

/// Recognises HTML and SVG. Outputs that people stored name no generator, so their markup identifies them.
fn markup(text: &str) -> Option<Kind> {
    let has_line = |start: &str, part: &str| {
        text.lines().any(|line| line.starts_with(start) && line.contains(part))
    };
    if text.starts_with("<svg xmlns=\"http://www.w3.org/2000/svg\" ") {
        let tag = text.lines().next()?;
        let is_ours = tag.contains("\"round\" paint-order=\"stroke\" role=\"img\" font-family=")
            || tag.contains("\" role=\"img\" aria-labelledby=\"title description\" lang=");
        return is_ours.then_some(Kind::Picture);
    }
    let start: String = text.chars().take(14).map(|c| c.to_ascii_lowercase()).collect();
    if start != "<!doctype html" && !start.starts_with("<html") {
        return None;
    }
    let is_report = has_line("<p class=\"key\"><span>operation</span>", "of-culprit")
        || has_line("<body><", " is-report\"") && text.contains(".history-foot");
    let is_replay = has_line("<meta http-equiv=", "default-src 'none'")
        && has_line("<span class=\"quiet\" id=\"where\">", "");
    Some(match (is_report, is_replay) {
        (true, _) => Kind::Report,
        (_, true) => Kind::Replay,
        _ => Kind::Document,
    })
}

fn is_document(text: &str) -> bool {
    const SIGNS: [&str; 7] =
        ["```", "~~~", "<consensus-playground", "<pre", "<code", ":: consensus", "](http"];
    let is_block = |line: &str| line.starts_with([' ', '\t']) && opens_scenario(line);
    !text.contains('\0')
        && (SIGNS.iter().any(|sign| text.contains(sign))
            || text.lines().any(is_block)
            || text.split_whitespace().any(link::has_link))
}
