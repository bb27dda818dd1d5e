//! Finds code blocks and embedded runs in HTML, and blanks them so that their links are not found again.

use std::collections::BTreeMap;
use std::ops::Range;

use html5gum::emitters::default::DefaultEmitter;
use html5gum::{HtmlString, Spanned, Token, Tokenizer};

use super::{Found, Lines, Markup, Unchecked, blank, element};

const CLASSES: [&str; 2] = ["language-consensus", "consensus"];
pub(super) const ELEMENT: &str = "consensus-playground";

/// Collects the scenarios in `<code class="language-consensus">…</code>` and in other code elements that look
/// like a scenario.
pub(super) fn take_code(rest: &mut String, lines: &Lines<'_>, found: &mut Vec<Found>) {
    for (open, close) in [("<pre", "</pre>"), ("<code", "</code>")] {
        let mut from = 0;
        while let Some(end) = rest[from..].find(close).map(|at| from + at) {
            let before = from;
            from = end + close.len();
            // Use the last start tag before the end tag: earlier ones are only mentioned in the prose.
            let Some(start) = rest[before..end].rfind(open).map(|at| before + at) else { continue };
            let Some(Code { text, place, is_ours }) = code(&rest[start..end]) else { continue };
            if is_ours || text.trim_end().contains('\n') && files::opens_scenario(&text) {
                // Its first line stands where the block begins.
                let line = lines.at(start + place) - 1;
                let markup = is_ours.then_some(Markup::HtmlCode(start..from));
                found.push(Found { markup, ..lines.block_after(line, text) });
                blank(rest, start..from);
            }
        }
    }
}

/// The contents of an element for code.
struct Code {
    /// The code, without the tags for syntax highlighting.
    text: String,
    /// Its offset.
    place: usize,
    /// True if the markup labels the code as a scenario.
    is_ours: bool,
}

fn code(html: &str) -> Option<Code> {
    let mut found: Option<Code> = None;
    for token in tokens(html) {
        match token {
            Token::StartTag(tag) => {
                let class = attribute(&tag.attributes, "class").unwrap_or_default();
                let is_ours = class.split_whitespace().any(|one| CLASSES.contains(&one));
                let code = found.get_or_insert(Code { text: String::new(), place: 0, is_ours });
                code.is_ours |= is_ours;
                if code.text.is_empty() {
                    code.place = tag.span.end;
                }
            }
            Token::String(part) => found.as_mut()?.text += &String::from_utf8_lossy(&part),
            _ => {}
        }
    }
    found
}

fn tokens(html: &str) -> impl Iterator<Item = Token<usize>> {
    let tokenizer = Tokenizer::new_with_emitter(html, DefaultEmitter::<usize>::new_with_span());
    tokenizer.flatten()
}

type Attributes = BTreeMap<HtmlString, Spanned<HtmlString, usize>>;

fn attribute(attributes: &Attributes, name: &str) -> Option<String> {
    let value = attributes.get(name.as_bytes())?;
    Some(String::from_utf8_lossy(value).trim().to_owned())
}

/// Returns the elements that are not checked completely, by their lines.
pub(super) fn take_elements(
    rest: &mut String,
    lines: &Lines<'_>,
    found: &mut Vec<Found>,
) -> Vec<(usize, Unchecked)> {
    let mut unchecked = Vec::new();
    for tag in take_tags(rest, ELEMENT) {
        if element::is_partly_computed(&tag.attributes) {
            unchecked.push((lines.at(tag.span.start), Unchecked::ComputedElement));
        }
        found.extend(element::claims(tag.attributes.clone()).into_iter().map(|claim| Found {
            markup: Some(Markup::Element(tag.clone())),
            ..lines.found_at(tag.span.start, claim)
        }));
    }
    // All whole tags are blank by now.
    let lower = rest.to_ascii_lowercase();
    let open = lower
        .match_indices("<consensus-playground")
        .map(|(at, tag)| (at, &lower[at + tag.len()..]));
    let open = open.filter(|(_, after)| after.starts_with(char::is_whitespace));
    unchecked.extend(open.map(|(at, _)| (lines.at(at), Unchecked::OpenTag)));
    unchecked
}

/// A start tag.
#[derive(Clone)]
pub(super) struct Tag {
    pub(super) span: Range<usize>,
    pub(super) attributes: Vec<(String, String)>,
}

pub(super) fn take_tags(rest: &mut String, name: &str) -> Vec<Tag> {
    let (lower, opening) = (rest.to_ascii_lowercase(), format!("<{name}"));
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).trim().to_owned();
    let (mut from, mut found) = (0, Vec::new());
    while let Some(start) = lower[from..].find(&opening).map(|at| from + at) {
        blank_quotation_marks(rest, start);
        let is_tag = |token: &Token<usize>| !matches!(token, Token::Error(_));
        let Some(Token::StartTag(tag)) = tokens(&rest[start..]).find(is_tag) else { break };
        if text(&tag.name) != name {
            from = start + opening.len();
            continue;
        }
        from = start + tag.span.end;
        let attributes = tag.attributes.iter().map(|(name, value)| (text(name), text(value)));
        found.push(Tag { span: start..from, attributes: attributes.collect() });
        blank(rest, start..from);
    }
    found
}

/// Blanks the `>` markers of a Markdown block quote, which would otherwise end a multi-line tag that starts
/// at `offset`.
fn blank_quotation_marks(rest: &mut String, offset: usize) {
    let marks = |text: &str| -> Vec<usize> {
        let margin = text.len() - text.trim_start_matches([' ', '\t', '>']).len();
        text[..margin].match_indices('>').map(|(at, _)| at).collect()
    };
    let mut start = rest[..offset].rfind('\n').map_or(0, |end| end + 1);
    let depth = marks(&rest[start..]).len();
    while let Some(last) =
        depth.checked_sub(1).and_then(|last| marks(&rest[start..]).get(last).copied())
    {
        blank(rest, start..start + last + 1);
        start = rest[start..].find('\n').map_or(rest.len(), |end| start + end + 1);
    }
}
