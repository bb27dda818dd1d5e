//! The `#:` lines of a task: its directives, and the gaps between `solution` or `answer` and `end`.

use crate::scenario::TextError;
use crate::scenario::line_reader::Parsed;
use stdx::stable_hash::hash_of;
use stdx::worded;

/// Directives that become lines of the scenario's header.
pub const OF_SCENARIO: [&str; 8] =
    ["task", "task.zh", "title", "title.zh", "nodes", "clients", "network", "set"];
/// Directives that become options of each search; `offer` is the released name of `allow`.
pub const OF_SEARCH: [&str; 4] = ["allow", "offer", "silent", "states"];
const OTHERS: [&str; 5] = ["budget", "always", "reach", "id", "checksum"];
const REPEATABLE: [&str; 6] = ["set", "allow", "offer", "silent", "always", "reach"];
/// The most directives. Each may cost a search, which begins when a link is opened.
const DIRECTIVES_MAX: usize = 40;

pub struct Directive<'a> {
    pub number: u32,
    pub keyword: &'a str,
    pub value: &'a str,
}

pub struct Markup<'a> {
    directives: Vec<Directive<'a>>,
    pub checksum: String,
    /// The text with empty gaps and its checksum; `None` if it has a checksum already.
    pub handout: Option<String>,
}

pub fn error<T>(line: u32, message: String) -> Parsed<T> {
    Err(TextError { line, column: 1, message })
}

/// True if a protocol's text is a task.
pub fn is_task(source: &str) -> bool {
    source.lines().any(|line| line.starts_with("#: task "))
}

fn directive(number: u32, line: &str) -> Option<Directive<'_>> {
    let rest = line.trim().strip_prefix("#:")?.trim_start();
    let (keyword, value) = rest.split_once(' ').unwrap_or((rest, ""));
    Some(Directive { number, keyword, value: value.trim_start() })
}

fn indent_of(line: &str) -> &str {
    &line[..line.len() - line.trim_start().len()]
}

impl<'a> Markup<'a> {
    pub fn read(source: &'a str) -> Parsed<Self> {
        let mut markup = Markup { directives: Vec::new(), checksum: String::new(), handout: None };
        let (mut given, mut has_gap) = (String::new(), false);
        let mut lines = (1..).zip(source.lines());
        while let Some((number, line)) = lines.next() {
            match directive(number, line) {
                Some(Directive { keyword: "solution" | "answer", value: "", .. }) => {
                    let indent = indent_of(line);
                    skip_gap(&mut lines, number, indent)?;
                    let empty = if indent.is_empty() { "" } else { "pass" };
                    given.extend([indent, "#: answer\n", indent, empty, "\n", indent, "#: end\n"]);
                    has_gap = true;
                }
                Some(found) if found.keyword == "checksum" => markup.add(found)?,
                found => {
                    found.map(|found| markup.add(found)).transpose()?;
                    given.extend([line.trim_end(), "\n"]);
                }
            }
        }
        if !has_gap {
            return error(1, "expected “#: solution” and “#: end” around the lines to hide".into());
        }
        let given = given.trim();
        let checksum = format!("{:012x}", hash_of(given) >> 16);
        match markup.first("checksum") {
            Some(line) if line.value == checksum => {}
            Some(line) => {
                return error(line.number, "the task was changed outside its gaps".to_owned());
            }
            None => markup.handout = Some(format!("{given}\n\n#: checksum {checksum}\n")),
        }
        Ok(Markup { checksum, ..markup })
    }

    fn add(&mut self, directive: Directive<'a>) -> Parsed<()> {
        let Directive { number, keyword, value } = directive;
        let known = [&OF_SCENARIO[..], &OF_SEARCH, &OTHERS].concat();
        let message = if keyword == "solution" {
            "expected nothing behind “#: solution”".to_owned()
        } else if !known.contains(&keyword) {
            worded!(
                "a task has no line “{0}”; expected “{1}”",
                keyword,
                format!("solution, {}", known.join(", "))
            )
        } else if value.is_empty() {
            worded!("expected a value behind “{0}”", keyword)
        } else if self.first(keyword).is_some() && !REPEATABLE.contains(&keyword) {
            worded!("expected “{0}” only once", keyword)
        } else if self.directives.len() == DIRECTIVES_MAX {
            worded!("a task has at most {0} lines with “#:”", DIRECTIVES_MAX)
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

/// Reads up to the end of a gap. Its content must not change the meaning of the given lines, as a new
/// function or an open string would.
fn skip_gap(lines: &mut dyn Iterator<Item = (u32, &str)>, start: u32, indent: &str) -> Parsed<()> {
    let (mut content, mut is_first) = (String::new(), true);
    for (number, line) in lines {
        match directive(number, line) {
            Some(Directive { keyword: "end", .. }) if is_closed(&content) => return Ok(()),
            Some(Directive { keyword: "end", .. }) => {
                return error(
                    number,
                    "expected all quotes and brackets to close in the gap".into(),
                );
            }
            Some(_) => break,
            None => content.extend([line, "\n"]),
        }
        if line.trim().is_empty() || line.trim_start().starts_with('#') {
            continue;
        }
        if !line.starts_with(indent) || (is_first && indent_of(line) != indent) {
            return error(number, "expected this line to be indented like its gap".to_owned());
        }
        is_first = false;
    }
    error(start, "expected “#: end” at the end of this gap".to_owned())
}

/// True if code leaves no string and no bracket open.
fn is_closed(code: &str) -> bool {
    const QUOTES: [&[u8]; 4] = [b"\"\"\"", b"'''", b"\"", b"'"];
    let (mut rest, mut quote, mut depth) = (code.as_bytes(), None, 0);
    while let Some(byte) = rest.first() {
        let mut length = 1;
        match (quote, byte) {
            (Some(_), b'\\') => length = 2,
            (Some(open), _) if rest.starts_with(open) => (length, quote) = (open.len(), None),
            (Some(_), _) => {}
            (None, b'#') => length = rest.iter().take_while(|byte| **byte != b'\n').count(),
            (None, b'(' | b'[' | b'{') => depth += 1,
            (None, b')' | b']' | b'}') => depth -= 1,
            (None, _) => {
                quote = QUOTES.into_iter().find(|quote| rest.starts_with(quote));
                length = quote.map_or(1, <[u8]>::len);
            }
        }
        rest = rest.get(length..).unwrap_or_default();
    }
    quote.is_none() && depth == 0
}
