//! The `#:` lines of a task: its directives, and the gaps between `solution` or `answer` and `end`.

use super::gap::{self, Gap};
use super::{Refusal, assumptions};
use crate::scenario::line_reader::Parsed;
use crate::scenario::{TextError, program};
use stdx::stable_hash::hash_of;
use stdx::{Phrase, phrase, text_file};

/// Directives that become lines of the scenario's header.
pub const OF_SCENARIO: [&str; 8] =
    ["task", "task.zh", "title", "title.zh", "nodes", "clients", "network", "set"];
/// Directives that become options of each search. Stored tasks have `offer` for `allow`.
pub const OF_SEARCH: [&str; 4] = ["allow", "offer", "silent", "states"];
const OTHERS: [&str; 6] = ["budget", "always", "reach", "readonly", "id", "checksum"];
const REPEATABLE: [&str; 7] = ["set", "allow", "offer", "silent", "always", "reach", "readonly"];
/// The maximum number of directives in a task. Each may cost a search, which begins when a link is opened.
const DIRECTIVES_MAX: usize = 40;

pub struct Directive<'a> {
    pub number: u32,
    pub keyword: &'a str,
    pub value: &'a str,
}

pub struct Markup<'a> {
    directives: Vec<Directive<'a>>,
    /// The text with empty gaps, without a checksum.
    pub outline: String,
    pub checksum: String,
    /// The text with empty gaps and its checksum; `None` if it has a checksum already.
    pub handout: Option<String>,
}

pub fn error<T>(line: u32, message: Phrase) -> Parsed<T> {
    Err(TextError { line, column: 1, message })
}

/// True if a protocol's text is a task, or what is left of one.
pub fn is_task(source: &str) -> bool {
    files::has_task_directive(&text_file::plain(source))
}

pub(super) fn directive(number: u32, line: &str) -> Option<Directive<'_>> {
    let rest = line.trim().strip_prefix("#:")?.trim_start();
    let (keyword, value) = rest.split_once(' ').unwrap_or((rest, ""));
    Some(Directive { number, keyword, value: value.trim_start() })
}

fn indent_of(line: &str) -> &str {
    &line[..line.len() - line.trim_start().len()]
}

/// The first line outside the gaps at which a text differs from an outline, and what the outline has there.
#[cfg(not(target_arch = "wasm32"))]
pub fn difference<'a>(source: &str, outline: &'a str) -> Option<(u32, Option<&'a str>)> {
    let source = text_file::plain(source);
    let (mut found, mut expected) = (given_lines(&source), given_lines(outline));
    let mut last = 1;
    loop {
        let (here, there) = (found.next(), expected.next().map(|(_, line)| line));
        last = here.map_or(last, |(number, _)| number);
        match here.map(|(_, line)| line) {
            line if line != there => return Some((last, there)),
            None => return None,
            Some(_) => {}
        }
    }
}

/// The lines outside the gaps with their numbers, including the `#: end` line of each gap. Blank lines and
/// the checksum are left out.
#[cfg(not(target_arch = "wasm32"))]
fn given_lines(source: &str) -> impl Iterator<Item = (u32, &str)> {
    let mut is_in_gap = false;
    (1..).zip(source.lines().map(str::trim_end)).filter(move |(number, line)| {
        let keyword = directive(*number, line).map(|found| found.keyword);
        is_in_gap =
            matches!(keyword, Some("solution" | "answer")) || is_in_gap && keyword != Some("end");
        !is_in_gap && !line.is_empty() && keyword != Some("checksum")
    })
}

impl<'a> Markup<'a> {
    pub fn read(source: &'a str) -> Result<Self, Refusal> {
        let (outline, checksum) = (String::new(), String::new());
        let mut markup = Markup { directives: Vec::new(), outline, checksum, handout: None };
        let (mut given, mut gaps, mut answer_line) = (String::new(), Vec::new(), None);
        let mut lines = (1..).zip(source.lines());
        while let Some((number, line)) = lines.next() {
            match directive(number, line) {
                Some(Directive {
                    keyword: keyword @ ("solution" | "answer"), value: "", ..
                }) => {
                    let indent = indent_of(line);
                    gaps.push(read_gap(&mut lines, number, indent)?);
                    let empty = if indent.is_empty() { "" } else { "pass" };
                    given.extend([indent, "#: answer\n", indent, empty, "\n", indent, "#: end\n"]);
                    answer_line = answer_line.or((keyword == "answer").then_some(number));
                }
                Some(found) if found.keyword == "checksum" => markup.add(found)?,
                found => {
                    found.map(|found| markup.add(found)).transpose()?;
                    given.extend([line.trim_end(), "\n"]);
                }
            }
        }
        if gaps.is_empty() {
            let message = "expected “#: solution” and “#: end” around the lines to hide".into();
            return Ok(error(1, message)?);
        }
        let given = given.trim();
        let checksum = format!("{:012x}", hash_of(given) >> 16);
        // Only the students' version marks its gaps with `#: answer`, and that version has a checksum.
        let changed = match markup.first("checksum") {
            Some(line) => (line.value != checksum).then_some(line.number),
            None => {
                markup.handout = Some(format!("{given}\n\n#: checksum {checksum}\n"));
                answer_line
            }
        };
        if let Some(line) = changed {
            let message = "the task was changed outside its gaps".to_owned();
            return Err(Refusal::Changed(TextError { line, column: 1, message: message.into() }));
        }
        markup.check_readonly(given, &gaps)?;
        check_assumptions(given, source, &gaps).map_err(Refusal::Forbidden)?;
        Ok(Markup { outline: given.to_owned(), checksum, ..markup })
    }

    /// Refuses a gap that changes a field which the requirements rely on.
    fn check_readonly(&self, given: &str, gaps: &[Gap]) -> Result<(), Refusal> {
        for line in self.all(&["readonly"]) {
            for field in line.value.split([' ', ',']).filter(|field| !field.is_empty()) {
                if !gap::names(given, field) {
                    error(line.number, phrase!("no line outside the gaps uses “my.{0}”", field))?;
                }
                if let Some(line) = gaps.iter().find_map(|gap| gap.change_of(field)) {
                    let message = phrase!("an answer may read “my.{0}”, but not change it", field);
                    return Err(Refusal::Forbidden(TextError { line, column: 1, message }));
                }
            }
        }
        Ok(())
    }

    fn add(&mut self, directive: Directive<'a>) -> Parsed<()> {
        let Directive { number, keyword, value } = directive;
        let known = [&OF_SCENARIO[..], &OF_SEARCH, &OTHERS].concat();
        let message = if keyword == "solution" {
            "expected nothing behind “#: solution”".into()
        } else if !known.contains(&keyword) {
            phrase!(
                "a task has no line “{0}”; expected “{1}”",
                keyword,
                Phrase::data(&format!("solution, {}", known.join(", ")))
            )
        } else if value.is_empty() {
            phrase!("expected a value behind “{0}”", keyword)
        } else if self.first(keyword).is_some() && !REPEATABLE.contains(&keyword) {
            phrase!("expected “{0}” only once", keyword)
        } else if self.directives.len() == DIRECTIVES_MAX {
            phrase!("a task has at most {0} lines with “#:”", DIRECTIVES_MAX)
        } else {
            self.directives.push(directive);
            return Ok(());
        };
        error(number, message)
    }

    pub fn first(&self, keyword: &str) -> Option<&Directive<'a>> {
        self.directives.iter().find(|line| line.keyword == keyword)
    }

    pub fn all(&self, keywords: &[&str]) -> impl Iterator<Item = &Directive<'a>> {
        self.directives.iter().filter(|line| keywords.contains(&line.keyword))
    }
}

/// Refuses an answer that changes what the searches try, or the history that properties read.
fn check_assumptions(given: &str, source: &str, gaps: &[Gap]) -> Parsed<()> {
    let (Ok(given), Ok(answer)) = (program::read(given), program::read(source)) else {
        // The mistake is reported when the task or its handout is read.
        return Ok(());
    };
    let has_ghost = given.config.design().is_some_and(|design| design.ghost.is_some());
    let name = assumptions::changed(&given, &answer);
    let line = |name: &str| gaps.iter().find_map(|gap| gap.line_with(name));
    match name.as_deref().or((has_ghost && line("ghost").is_some()).then_some("ghost")) {
        Some(name) => error(
            line(name).unwrap_or(1),
            phrase!("only the lines outside the gaps may use “{0}”", name),
        ),
        None => Ok(()),
    }
}

/// Reads up to the end of a gap. Its content must not change the meaning of the given lines, as a new
/// function or an open string would.
fn read_gap(lines: &mut dyn Iterator<Item = (u32, &str)>, start: u32, indent: &str) -> Parsed<Gap> {
    let (mut content, mut is_first) = (String::new(), true);
    for (number, line) in lines {
        match directive(number, line) {
            Some(Directive { keyword: "end", .. }) => {
                let open =
                    || error(number, "expected all quotes and brackets to close in the gap".into());
                return Gap::read(&content, start + 1).map_or_else(open, Ok);
            }
            Some(_) => break,
            None => content.extend([line, "\n"]),
        }
        if line.trim().is_empty() || line.trim_start().starts_with('#') {
            continue;
        }
        if !line.starts_with(indent) || (is_first && indent_of(line) != indent) {
            return error(number, "expected this line to be indented like its gap".into());
        }
        is_first = false;
    }
    error(start, "expected “#: end” at the end of this gap".into())
}
