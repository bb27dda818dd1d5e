//! Recognises the texts that people write: scenarios, chapters and source code, also with mistakes.

use super::Kind;

/// The usual first words of a scenario's lines. They only weigh a text against prose, so some may be absent.
const KEYWORDS: &str = "protocol title about nodes clients seed pace open-at budget network link waiting \
    workload set without disk note expect run at step settle wait deliver drop duplicate delay timeout crash \
    restart pause resume cut heal partition clock rule invoke command action choose move \
    challenge setback job start solution";
const SOURCE_STARTS: [&str; 8] = [
    "def ",
    "class ",
    "cluster(",
    "disk(",
    "memory(",
    "message(",
    "ghost(",
    "from consensus_playground ",
];
const LINES_MAX: usize = 40;

pub(super) fn kind(text: &str, named: Option<Kind>) -> Option<Kind> {
    let lines: Vec<&str> =
        statements(text).take_while(|line| line.trim() != "program").take(LINES_MAX).collect();
    let has_fence = text.lines().any(|line| line.starts_with("```") || line.starts_with("~~~"));
    let is_indented = lines.first().is_some_and(|line| line.starts_with([' ', '\t']));
    // Markdown's headings look like comments, so a document can seem to begin with its first block.
    if named == Some(Kind::Document) && (has_fence || is_indented) {
        None
    } else if is_chapter(&lines, named) {
        Some(Kind::Chapter)
    } else if is_scenario(&lines, named) {
        Some(Kind::Scenario)
    } else {
        is_source(text, &lines, has_fence).then_some(Kind::Source)
    }
}

/// True if a text begins as every valid scenario does: with `protocol` and a name.
pub fn opens_scenario(text: &str) -> bool {
    let first = words(statements(text).next().unwrap_or_default());
    matches!(first[..], ["protocol", _] | ["protocol", "written" | "wasm", _])
}

/// True if source code is a task, or the remains of one.
pub fn has_task_directive(source: &str) -> bool {
    source.lines().filter_map(|line| line.trim().strip_prefix("#:")).any(|directive| {
        let directive = directive.trim_start();
        matches!(
            directive.split_once(' ').unwrap_or((directive, "")),
            ("task" | "checksum" | "reach", _) | ("solution" | "answer", "")
        )
    })
}

/// The lines without comments, if anything is left of them.
fn statements(text: &str) -> impl Iterator<Item = &str> {
    let lines = text.lines().map(|line| line.split('#').next().unwrap_or_default().trim_end());
    lines.filter(|line| !line.is_empty())
}

fn words(line: &str) -> Vec<&str> {
    line.split_whitespace().collect()
}

/// The first word, without the language of `title.zh`.
fn keyword(line: &str) -> &str {
    line.split_whitespace().next().unwrap_or_default().trim_end_matches(".zh")
}

fn resembles(word: &str, keyword: &str) -> bool {
    word.len().abs_diff(keyword.len()) <= 2 && strsim::osa_distance(word, keyword) <= 2
}

fn is_sentence(line: &str) -> bool {
    line.ends_with(['.', '。', '?', '!', ','])
        || words(line).len() > 3 && !line.contains(|c: char| c.is_ascii_digit())
}

fn is_scenario_line(line: &str) -> bool {
    match keyword(line) {
        "title" | "about" | "note" | "expect" | "invoke" | "hint" | "say" | "goal" => true,
        word => KEYWORDS.split(' ').any(|known| known == word) && !is_sentence(line),
    }
}

fn is_scenario(lines: &[&str], named: Option<Kind>) -> bool {
    let Some((first, rest)) = lines.split_first() else { return false };
    let known = rest.iter().filter(|line| is_scenario_line(line)).count();
    let is_mostly_known = 2 * known > rest.len();
    if named.is_some() {
        return opens_scenario(first) && is_mostly_known;
    }
    if opens_scenario(first) {
        let prose = rest.iter().filter(|line| !is_scenario_line(line) && is_sentence(line));
        return prose.count() <= known;
    }
    if resembles(keyword(first), "protocol") {
        return !is_sentence(first) && is_mostly_known
            || rest.is_empty() && words(first).len() <= 2;
    }
    // The first line is missing or misplaced.
    is_scenario_line(first) && (is_mostly_known || rest.is_empty() && words(first).len() == 2)
}

fn is_chapter(lines: &[&str], named: Option<Kind>) -> bool {
    let Some((first, rest)) = lines.split_first() else { return false };
    let is_item = |line: &&str| matches!(words(line)[..], ["lesson" | "challenge", _]);
    let has_title = rest.first().is_some_and(|line| keyword(line) == "title");
    let has_item = lines.iter().any(is_item);
    match words(first)[..] {
        ["chapter", _] if named.is_none() && !rest.iter().any(|line| is_sentence(line)) => true,
        [word, ..] if resembles(word, "chapter") => has_title || has_item,
        ["protocol", ..] => false,
        _ => named.is_none() && has_item && (has_title || keyword(first) == "title"),
    }
}

fn is_source(text: &str, lines: &[&str], has_fence: bool) -> bool {
    let has_definition =
        text.lines().any(|line| SOURCE_STARTS.iter().any(|start| line.starts_with(start)));
    match lines.first() {
        _ if text.starts_with("#!") => text.lines().take(1).any(|line| line.contains("python")),
        Some(first) if first.starts_with("\"\"\"") => has_definition || text.contains("import "),
        _ if has_fence => false,
        _ if text.starts_with("#:") && has_task_directive(text) => true,
        // Either of the first two lines may hold the mistake.
        _ => has_definition && lines.iter().take(2).any(|line| is_python(line)),
    }
}

fn is_python(line: &str) -> bool {
    let rest = line.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || c == '_');
    match &line[..line.len() - rest.len()] {
        "" => line.starts_with("'''") || line.starts_with("@dataclass"),
        "def" | "class" | "import" | "from" => !line.ends_with([';', '.', '{']),
        _ => rest.starts_with('(') || rest.trim_start().starts_with('='),
    }
}
