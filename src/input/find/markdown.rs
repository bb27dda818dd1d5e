//! Finds scenarios in Markdown's code blocks.

use std::borrow::Cow;
use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, CowStr, Event, Options, Parser, Tag, TagEnd};

use super::{Block, CODE_DIRECTIVES, LANGUAGE, Lines, Point, rst};

/// The beginnings of lines below which MkDocs reads indented text like the rest.
const INDENTING: [&str; 3] = ["!!!", "???", "==="];
/// The deepest nesting of blocks that is followed.
const DEPTH_MAX: usize = 8;

/// The code in Markdown.
#[derive(Default)]
pub(super) struct Code {
    pub(super) blocks: Vec<Block>,
    /// The code blocks that are not scenarios. A published page shows the markup in them as text.
    pub(super) samples: Vec<Range<Point>>,
}

pub(super) fn code(markdown: &str) -> Code {
    let mut found = Code::default();
    take_blocks(markdown, 0, DEPTH_MAX, &mut found);
    found
}

/// Finds the scenarios in Markdown's blocks of code: those that say so, and those that look like one.
/// `before` is how many lines the document has before this part of it.
fn take_blocks(markdown: &str, before: usize, depth: usize, found: &mut Code) {
    let original = Lines::of(markdown);
    let markdown = &*without_containers(markdown);
    let lines = Lines::of(markdown);
    let mut text = String::new();
    let mut info: Option<CowStr<'_>> = None;
    for (event, range) in Parser::new_ext(markdown, Options::empty()).into_offset_iter() {
        let points = || lines.point(range.start, before)..lines.point(range.end, before);
        match event {
            Event::Code(_) => found.samples.push(points()),
            Event::Start(Tag::CodeBlock(kind)) => {
                text.clear();
                info = match kind {
                    CodeBlockKind::Fenced(info) => Some(info),
                    CodeBlockKind::Indented => None,
                };
            }
            Event::Text(part) => text.push_str(&part),
            Event::End(TagEnd::CodeBlock) => {
                let first = before + lines.at(range.start);
                let last = before + lines.at(range.end.max(range.start + 1) - 1);
                // A fenced block has an opening line that is not part of its text; an indented block has
                // none.
                let mut opening = if info.is_some() { first } else { first - 1 };
                let is_ours = info.as_deref().is_some_and(|info| language(info) == LANGUAGE);
                // MyST writes a directive's options before its text.
                while is_ours && text.starts_with(':') {
                    text.drain(..text.find('\n').map_or(text.len(), |end| end + 1));
                    opening += 1;
                }
                // Site generators write admonitions as indented or fenced blocks, whose content is ordinary
                // Markdown.
                let holds_blocks = info.as_deref().is_none_or(|info| info.starts_with('{'));
                let above = &original.text[..original.start(first - before)];
                if !is_ours && !is_container(info.as_deref(), above) {
                    found.samples.push(points());
                }
                if is_ours || files::opens_scenario(&text) {
                    let fence = is_ours.then(|| points().start);
                    found.blocks.push(Block { opening, last, text: text.clone(), fence });
                } else if info.as_deref() == Some("{eval-rst}") {
                    found.blocks.extend(rst::blocks(&text, opening));
                } else if holds_blocks && depth > 0 {
                    take_blocks(&text, opening, depth - 1, found);
                }
            }
            _ => {}
        }
    }
}

/// True if a generator reads the content of a code block like the rest. `info` is `None` for indented text.
fn is_container(info: Option<&str>, above: &str) -> bool {
    let Some(info) = info else {
        let opening = above.trim_end().rsplit('\n').next().unwrap_or_default().trim_start();
        return opening.starts_with('<') || INDENTING.iter().any(|mark| opening.starts_with(mark));
    };
    let directive = info.strip_prefix('{').and_then(|rest| rest.split('}').next());
    directive.is_some_and(|name| !name.starts_with(['.', ' ']) && !CODE_DIRECTIVES.contains(&name))
}

/// Blanks the opening lines of containers, which would hide their blocks from CommonMark.
fn without_containers(markdown: &str) -> Cow<'_, str> {
    let mut lines: Vec<&str> = markdown.split_inclusive('\n').collect();
    let (mut below, mut is_changed) = ("", false);
    // HTML hides fences down to the next empty line.
    let mut hides = false;
    for line in lines.iter_mut().rev() {
        let start = line.trim_start();
        if start.is_empty() {
            hides = false;
            continue;
        }
        hides |= is_opening(start);
        let holds = match start.starts_with('<') {
            true => hides,
            false => INDENTING.iter().any(|mark| start.starts_with(mark)) && is_indented(below),
        };
        if holds {
            *line = if line.ends_with('\n') { "\n" } else { "" };
            is_changed = true;
        } else {
            below = line;
        }
    }
    if is_changed { Cow::Owned(lines.concat()) } else { Cow::Borrowed(markdown) }
}

/// True if a line opens a fence and names a language.
fn is_opening(line: &str) -> bool {
    let info = ["```", "~~~"].iter().find_map(|mark| line.strip_prefix(mark));
    info.is_some_and(|info| !info.trim().is_empty())
}

fn is_indented(line: &str) -> bool {
    line.starts_with("    ") || line.starts_with('\t')
}

/// The language that a fence names, in the ways of several generators.
fn language(info: &str) -> &str {
    let info = info.trim_start_matches(['{', '.', ' ']);
    let mut words = info.split([' ', ',', '{', '}', '\t']);
    words.find(|word| !word.is_empty() && !CODE_DIRECTIVES.contains(word)).unwrap_or_default()
}
