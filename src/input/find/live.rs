//! The runs that a Markdown file shows when it is published, and the places for their pictures. Code samples
//! and comments hold claims too, but show no run.

use std::ops::Range;

use super::html::{self, ELEMENT, Tag};
use super::{Claim, Found, Lines, Markup, claims, markdown};
use crate::input::target::Target;
use crate::scenario::link::address::Address;

const FRAME: &str = "iframe";

pub struct LiveRun {
    /// As in [`Found`].
    pub line: usize,
    pub claim: Claim,
    /// The attributes, if the run is embedded by an element.
    pub attributes: Vec<(String, String)>,
    /// The byte range of the run's whole markup in the document.
    pub span: Range<usize>,
    pub form: Form,
}

pub enum Form {
    Fence,
    /// A frame, or a code block in HTML.
    Html,
    /// An embedding element, with the offset at which to insert a poster image; `None` if the author has put
    /// an image there.
    Element(Option<usize>),
}

pub fn runs(document: &str) -> Vec<LiveRun> {
    let (lines, lower) = (Lines::of(document), document.to_ascii_lowercase());
    let marked = claims(".md", document).into_iter().filter_map(|found| marked(found, &lower));
    let frames = html::take_tags(&mut document.to_owned(), FRAME);
    let mut runs: Vec<LiveRun> =
        marked.chain(frames.iter().filter_map(|tag| framed(tag, &lines, &lower))).collect();
    runs.sort_by_key(|run| run.span.start);
    let hidden = hidden(&lines, &runs);
    runs.retain(|LiveRun { span, .. }| {
        !document[..span.start].ends_with('\\')
            && !hidden.iter().any(|range| range.contains(&span.start))
    });
    runs.dedup_by(|inner, outer| inner.span.start < outer.span.end);
    runs
}

fn marked(Found { line, claim, markup, .. }: Found, lower: &str) -> Option<LiveRun> {
    let (span, form, attributes) = match markup? {
        Markup::Fence(span) => (span, Form::Fence, Vec::new()),
        Markup::HtmlCode(span) => (span, Form::Html, Vec::new()),
        Markup::Element(tag) => {
            let span = with_content(&tag, ELEMENT, lower);
            let has_image = lower[tag.span.end..span.end].contains("<img");
            (span, Form::Element((!has_image).then_some(tag.span.end)), tag.attributes)
        }
    };
    Some(LiveRun { line, claim, attributes, span, form })
}

fn framed(tag: &Tag, lines: &Lines<'_>, lower: &str) -> Option<LiveRun> {
    let (_, source) = tag.attributes.iter().find(|(name, _)| name == "src")?;
    let address = Address::parse(source);
    let is_ours = address.segments().next() == Some("embed") && Target::of(&address).is_some();
    is_ours.then(|| LiveRun {
        line: lines.at(tag.span.start),
        claim: Claim::Address(source.clone()),
        attributes: Vec::new(),
        span: with_content(tag, FRAME, lower),
        form: Form::Html,
    })
}

/// The span of an element up to its end tag, if it has one.
fn with_content(tag: &Tag, name: &str, lower: &str) -> Range<usize> {
    let rest = lower[tag.span.end..].split(&format!("<{name}")).next().unwrap_or_default();
    let length =
        rest.find(&format!("</{name}")).and_then(|at| Some(at + rest[at..].find('>')? + 1));
    tag.span.start..tag.span.end + length.unwrap_or(0)
}

/// The ranges of code samples and comments, in which markup shows no run.
fn hidden(lines: &Lines<'_>, runs: &[LiveRun]) -> Vec<Range<usize>> {
    let samples = markdown::code(lines.text).samples.into_iter();
    let mut hidden: Vec<_> =
        samples.map(|it| lines.offset(it.start)..lines.offset(it.end)).collect();
    for (start, _) in lines.text.match_indices("<!--") {
        if !hidden
            .iter()
            .chain(runs.iter().map(|run| &run.span))
            .any(|range| range.contains(&start))
        {
            hidden.extend(lines.text[start..].find("-->").map(|length| start..start + length));
        }
    }
    hidden
}

/// The texts before and after a Markdown image in place of `span`, which make the image a paragraph of the
/// same list item or quotation.
pub fn padding(document: &str, span: &Range<usize>) -> [String; 2] {
    let mut above = document[..span.start].rsplit('\n');
    let mut below = document[span.end..].split('\n');
    let (prefix, suffix) = (above.next().unwrap_or_default(), below.next().unwrap_or_default());
    let has_text = |line: &str| line.contains(|c: char| c != '>' && !c.is_whitespace());
    if prefix.contains(char::is_alphabetic) || has_text(suffix) {
        return Default::default();
    }
    let margin = prefix.replace(|c| c != '>' && c != '\t', " ");
    let line_break = if document.contains("\r\n") { "\r\n" } else { "\n" };
    let empty_line =
        |is_needed, margin| if is_needed { [line_break, margin].concat() } else { String::new() };
    [
        empty_line(!has_text(prefix) && above.next().is_some_and(has_text), &margin),
        empty_line(below.next().is_some_and(has_text), margin.trim_end()),
    ]
}
