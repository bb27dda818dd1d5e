//! Recognises the files that programs write: histories, traces and exported runs.

use super::Kind;

pub(super) fn kind(text: &str, named: Option<Kind>) -> Option<Kind> {
    let mut lines = text.lines();
    let first = lines.next()?;
    let is_json = text.starts_with(['{', '['])
        && text.trim_start_matches(['{', '[', ' ', '\t', '\r', '\n']).starts_with('"');
    // Only the exact spelling of our writers counts, because the writer looks closer at these two kinds.
    if first.starts_with("{\"history\":1,\"") || first == "{\"history\":1}" {
        const RECORD: &str = "{\"client\":";
        let is_ours = |line: &str| match line.strip_prefix(RECORD) {
            Some(rest) => !rest.starts_with(' '),
            None => RECORD.starts_with(line),
        };
        return Some(if lines.all(is_ours) { Kind::History } else { Kind::ForeignHistory });
    }
    if first.starts_with("{\"trace\":1,\"") && first.contains("\"nodes\":[") {
        return Some(Kind::Recording);
    }
    if is_json && text.contains("\"consensus-playground/run\"") {
        return Some(Kind::Export);
    }
    // A log has its marks in any line, and documents and code may quote such lines.
    let may_be_log = !matches!(named, Some(Kind::Document | Kind::Source))
        && !text.lines().any(|line| line.starts_with("```"));
    if is_json && has_fields(first, &["trace", "nodes"])
        || (is_json || may_be_log) && is_trace(text)
    {
        return Some(Kind::ForeignRecording);
    }
    let is_history = is_json && is_json_history(text)
        || is_edn_history(text)
        || is_table(text, may_be_log)
        || is_event(first)
        || may_be_log && text.lines().any(is_logged_event);
    is_history.then_some(Kind::ForeignHistory)
}

/// A Jupyter notebook, whose cells may quote any other kind.
pub(super) fn is_notebook(text: &str) -> bool {
    text.starts_with('{') && has_fields(text, &["cells", "cell_type"])
}

fn has_fields(json: &str, names: &[&str]) -> bool {
    names.iter().all(|name| {
        json.split(&format!("\"{name}\"")).skip(1).any(|rest| rest.trim_start().starts_with(':'))
    })
}

/// A trace of etcd/raft or CCF, or a ShiViz log.
fn is_trace(text: &str) -> bool {
    let is_raft = |line: &str| {
        line.starts_with('{')
            && (has_fields(line, &["nid", "role"]) || has_fields(line, &["current_view"]))
    };
    let is_clock = |line: &str| {
        let (host, clock) = line.trim_end().split_once(" {").unwrap_or_default();
        clock.ends_with('}') && has_fields(clock, &[host])
    };
    text.lines().next().is_some_and(|first| first.contains("(?<clock>"))
        || text.lines().any(|line| is_raft(line) || is_clock(line))
}

fn is_json_history(text: &str) -> bool {
    const FIELDS: [[&str; 2]; 5] = [
        ["client", "call"],
        ["call", "do"],
        ["process", "type"],
        ["type", "f"],
        ["ClientId", "Input"],
    ];
    text.starts_with("{\"history\"") || FIELDS.iter().any(|names| has_fields(text, names))
}

fn is_edn_history(text: &str) -> bool {
    let mut lines = text.lines().map(|line| line.trim_start_matches(['[', '(', ' ', '\t']));
    let first = lines.find(|line| !line.is_empty() && !line.starts_with(';')).unwrap_or_default();
    (first.starts_with('{') || first.starts_with("#jepsen"))
        && (text.contains(":type :") || text.contains(":process "))
}

/// CSV or TSV with the fields of our histories, or of Jepsen's. Excel may first name the separator.
fn is_table(text: &str, may_have_titles: bool) -> bool {
    let lines = text.lines().filter(|line| !line.starts_with("sep="));
    // A line that starts with a bar belongs to a table of Markdown.
    lines
        .take(if may_have_titles { 20 } else { 1 })
        .any(|line| !line.starts_with('|') && is_table_header(line))
}

fn is_table_header(header: &str) -> bool {
    let has = |name: &&str| {
        let mut cells = header.split([',', ';', '\t', '|']);
        cells.any(|cell| cell.trim_matches([' ', '"', ':']).eq_ignore_ascii_case(name))
    };
    [["client", "call", "return", "do"], ["process", "type", "f", "value"]]
        .into_iter()
        .any(|names| names.into_iter().filter(has).count() >= 3)
}

/// A line of Jepsen's `history.txt`, or of Plume's format.
fn is_event(line: &str) -> bool {
    matches!(line.split_whitespace().nth(1), Some(":invoke" | ":ok" | ":fail" | ":info"))
        || (line.starts_with("r(") || line.starts_with("w(")) && line.split(',').count() == 4
}

fn is_logged_event(line: &str) -> bool {
    let (before, event) = line.split_once("jepsen.util").unwrap_or_default();
    !before.contains(['"', '`']) && is_event(event.trim_start_matches([' ', '-', ':']))
}
