//! Finds scenarios and links in documents.
//!
//! `pulldown-cmark` reads Markdown's blocks of code, and `html5gum` tags. Markdown holds HTML, and code of
//! either shows runs, so that both are looked for everywhere. Left out: scripts that make links. A link that
//! is defined far from where it is used is found where it is defined.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use html5gum::emitters::default::DefaultEmitter;
use html5gum::{HtmlString, Spanned, StartTag, Token, Tokenizer};
use pulldown_cmark::{CodeBlockKind, CowStr, Event, Options, Parser, Tag, TagEnd};

/// Something in a document that can be run.
pub(super) struct Found {
    /// The line on which it begins, from one.
    pub(super) line: usize,
    pub(super) claim: Claim,
}

/// The claim.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Claim {
    /// A scenario's text; a block has one line in the document for each of its own, after the one it
    /// begins at.
    Text { text: String, is_block: bool },
    /// The name of a shipped scenario.
    Preset(String),
    /// A link, from `v1.` on.
    Link(String),
    /// The readable form.
    Query(String),
}

const NAME: &str = "consensus";
const CLASS: &str = "language-consensus";
const ELEMENT: &str = "<consensus-playground";
/// The beginnings of lines below which MkDocs reads indented text like the rest.
const INDENTING: [&str; 3] = ["!!!", "???", "==="];
/// Blocks in blocks are followed so deep.
const DEPTH_MAX: usize = 8;
/// No readable address of a run is as long.
const QUERY_BYTES_MAX: usize = 4096;

/// Everything in a document that can be run, in its order.
pub(super) fn claims(document: &str) -> Vec<Found> {
    let lines = Lines::of(document);
    let mut blocks = Vec::new();
    if !is_html(document) {
        take_blocks(document, 0, DEPTH_MAX, &mut blocks);
    }
    let mut rest = document.to_owned();
    let mut found = Vec::new();
    for Block { lines: taken, text } in blocks {
        blank(&mut rest, lines.start(*taken.start())..lines.start(taken.end() + 1));
        found.push(Found { line: *taken.start(), claim: Claim::Text { text, is_block: true } });
    }
    take_code(&mut rest, &lines, &mut found);
    take_elements(&mut rest, &lines, &mut found);
    take_links(&rest, &lines, &mut found);
    found.sort_by_key(|one| one.line);
    found
}

/// The offsets of a document's lines.
struct Lines(Vec<usize>, usize);

impl Lines {
    fn of(document: &str) -> Lines {
        let ends = document.match_indices('\n').map(|(place, _)| place + 1);
        Lines(std::iter::once(0).chain(ends).collect(), document.len())
    }

    /// The line, from one, that a place lies in.
    fn at(&self, place: usize) -> usize {
        self.0.partition_point(|start| *start <= place)
    }

    /// The place where a line begins, or where the document ends.
    fn start(&self, line: usize) -> usize {
        self.0.get(line.saturating_sub(1)).copied().unwrap_or(self.1)
    }
}

/// Makes a range of the text blank; places and lines stay.
fn blank(document: &mut String, range: std::ops::Range<usize>) {
    let blanks: String = document[range.clone()]
        .bytes()
        .map(|byte| if byte == b'\n' { '\n' } else { ' ' })
        .collect();
    document.replace_range(range, &blanks);
}

/// True if a document is HTML alone, in which indentation means nothing.
fn is_html(document: &str) -> bool {
    let start: String = document.trim_start().chars().take(9).collect();
    let start = start.to_ascii_lowercase();
    start.starts_with("<!doctype") || start.starts_with("<html")
}

/// A scenario in a block of code, and the lines of the document that the block takes, from one.
struct Block {
    lines: RangeInclusive<usize>,
    text: String,
}

/// Finds the scenarios in Markdown's blocks of code: those that say so, and those that look like one.
/// `before` is how many lines the document has before this part of it.
fn take_blocks(markdown: &str, before: usize, depth: usize, found: &mut Vec<Block>) {
    let markdown = &*without_containers(markdown);
    let lines = Lines::of(markdown);
    let mut text = String::new();
    let mut info: Option<CowStr<'_>> = None;
    for (event, range) in Parser::new_ext(markdown, Options::empty()).into_offset_iter() {
        match event {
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
                // The line that opens a fence is none of the text; indented text has no such line.
                let opening = if info.is_some() { first } else { first - 1 };
                let is_ours = info.as_deref().is_some_and(|info| language(info) == NAME);
                // Remarks that generators indent or put between fences are read like the rest.
                let holds_blocks = info.as_deref().is_none_or(|info| info.starts_with('{'));
                if is_ours || is_scenario(&text) {
                    found.push(Block { lines: opening..=last, text: text.clone() });
                } else if holds_blocks && depth > 0 {
                    take_blocks(&text, opening, depth - 1, found);
                }
            }
            _ => {}
        }
    }
}

/// The text with the lines blank that hold what stands below them: CommonMark would not see it.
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
    info.split([' ', ',', '{', '}', '\t']).next().unwrap_or_default()
}

/// True if a block begins as every scenario does, with `protocol` and the name of a protocol or an example.
pub(super) fn is_scenario(text: &str) -> bool {
    let mut lines = text.lines().map(|line| line.split(" #").next().unwrap_or_default().trim());
    let first = lines.find(|line| !line.is_empty() && !line.starts_with('#'));
    let words: Vec<&str> = first.unwrap_or_default().split_whitespace().collect();
    matches!(words[..], ["protocol", _] | ["protocol", "written" | "wasm", _])
}

/// `<code class="language-consensus">…</code>`, as generators write such a block, and what looks like one.
fn take_code(rest: &mut String, lines: &Lines, found: &mut Vec<Found>) {
    for (open, close) in [("<pre", "</pre>"), ("<code", "</code>")] {
        let mut from = 0;
        while let Some(end) = rest[from..].find(close).map(|at| from + at) {
            let before = from;
            from = end + close.len();
            // The last one before the end: others are only talked about.
            let Some(start) = rest[before..end].rfind(open).map(|at| before + at) else { continue };
            let Some(Code { text, place, is_ours }) = code(&rest[start..end]) else { continue };
            if is_ours || text.trim_end().contains('\n') && is_scenario(&text) {
                // Its first line stands where the block begins.
                let line = lines.at(start + place) - 1;
                found.push(Found { line, claim: Claim::Text { text, is_block: true } });
                blank(rest, start..from);
            }
        }
    }
}

/// The contents of an element for code.
struct Code {
    /// Without the tags that colour it.
    text: String,
    /// Its offset.
    place: usize,
    /// True if it is said to be a scenario.
    is_ours: bool,
}

fn code(html: &str) -> Option<Code> {
    let mut found: Option<Code> = None;
    for token in tokens(html) {
        match token {
            Token::StartTag(tag) => {
                let class = attribute(&tag.attributes, "class").unwrap_or_default();
                let is_ours = class.split_whitespace().any(|one| one == CLASS);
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

/// `<consensus-playground …>`, by what its attributes ask for.
fn take_elements(rest: &mut String, lines: &Lines, found: &mut Vec<Found>) {
    let mut from = 0;
    while let Some(start) = rest[from..].find(ELEMENT).map(|at| from + at) {
        let is_tag = |token: &Token<usize>| !matches!(token, Token::Error(_));
        let Some(Token::StartTag(StartTag { attributes, span, .. })) =
            tokens(&rest[start..]).find(is_tag)
        else {
            break;
        };
        from = start + span.end;
        let get = |name: &str| attribute(&attributes, name);
        let claim = match (get("scenario"), get("protocol")) {
            (Some(scenario), _) if !scenario.is_empty() => Some(scenario_claim(&scenario)),
            (_, Some(protocol)) => {
                let mut text = format!("protocol {protocol}\n");
                for name in ["nodes", "seed"] {
                    let value = get(name).filter(|value| !value.is_empty());
                    text += &value.map_or(String::new(), |value| format!("{name} {value}\n"));
                }
                Some(Claim::Text { text, is_block: false })
            }
            _ => None,
        };
        let line = lines.at(start);
        found.extend(claim.map(|claim| Found { line, claim }));
        blank(rest, start..from);
    }
}

/// The claim that an element's `scenario` makes: a link, a text, or a shipped scenario.
fn scenario_claim(scenario: &str) -> Claim {
    let fragment = scenario.rsplit_once('#').map_or(scenario, |(_, fragment)| fragment);
    if is_link(fragment) {
        Claim::Link(fragment.to_owned())
    } else if scenario.contains('\n') || scenario.starts_with("protocol ") {
        Claim::Text { text: format!("{scenario}\n"), is_block: false }
    } else {
        Claim::Preset(scenario.to_owned())
    }
}

/// `v`, a number, and a dot.
fn is_link(text: &str) -> bool {
    let Some((version, _)) = text.split_once('.') else { return false };
    version.strip_prefix('v').is_some_and(|number| {
        !number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit())
    })
}

/// Links and addresses, wherever they stand.
fn take_links(document: &str, lines: &Lines, found: &mut Vec<Found>) {
    let ends = |c: char| c.is_whitespace() || "\"'<>`)]}\\|".contains(c);
    let token = |rest: &str| {
        let token = &rest[..rest.find(ends).unwrap_or(rest.len())];
        token.trim_end_matches(['.', ',', ';']).to_owned()
    };
    for (place, mark) in document.match_indices(['#', '?']) {
        let rest = &document[place + 1..];
        let claim = if mark == "#" {
            // No link goes on behind another one.
            let token = token(
                rest.split('#').next().filter(|rest| rest.starts_with('v')).unwrap_or_default(),
            );
            let payload = token.split_once('.').map_or("", |(_, payload)| payload);
            // A link that is cut short to talk about it (`#v1.…`) is none.
            let is_whole =
                payload.starts_with(|c: char| c.is_ascii_alphanumeric() || "-_".contains(c));
            (is_link(&token) && is_whole && !payload.contains('…')).then_some(Claim::Link(token))
        } else if rest.starts_with(|c: char| c.is_ascii_alphabetic()) {
            let end = rest.floor_char_boundary(QUERY_BYTES_MAX);
            query_claim(&token(&rest[..end]))
        } else {
            None
        };
        found.extend(claim.map(|claim| Found { line: lines.at(place), claim }));
    }
}

/// The run that a query asks for, if it does. A link after `#` wins over it and is found by itself.
fn query_claim(token: &str) -> Option<Claim> {
    // In HTML `&` is written `&amp;`.
    let query = token.split('#').next().unwrap_or_default().replace("&amp;", "&");
    let fragment = token.split_once('#').map_or("", |(_, fragment)| fragment);
    if is_link(fragment) || query.contains('…') {
        return None;
    }
    let get = |name: &str| {
        query
            .split('&')
            .find_map(|part| part.strip_prefix(name)?.strip_prefix('='))
            .map(str::to_owned)
    };
    if get("protocol").is_some() {
        // An embed's own parameters are not about the run.
        let looks = [
            "at", "autoplay", "loop", "speed", "controls", "height", "loading", "poster",
            "program", "code",
        ];
        let is_run = |part: &&str| !looks.contains(&part.split('=').next().unwrap_or_default());
        return Some(Claim::Query(query.split('&').filter(is_run).collect::<Vec<_>>().join("&")));
    }
    let id = get("scenario")?.replace("%2F", "/").replace("%2f", "/");
    let is_name = |part: &str| {
        !part.is_empty() && part.chars().all(|c| c.is_ascii_alphanumeric() || "_-".contains(c))
    };
    let (protocol, name) = id.split_once('/')?;
    (is_name(protocol) && is_name(name)).then_some(Claim::Preset(id))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(document: &str) -> Vec<(usize, Claim)> {
        claims(document).into_iter().map(|Found { line, claim }| (line, claim)).collect()
    }

    fn block(text: &str) -> Claim {
        Claim::Text { text: text.to_owned(), is_block: true }
    }

    #[test]
    fn fences_are_found_in_lists_and_quotations_and_others_are_not() {
        let document = "a\n```consensus\nprotocol raft\n```\n> ~~~~ consensus x\n\
                        > protocol abd\n> ~~~\n\
                        > ~~~~\n- ```{consensus}\n  nodes 3\n  ```\n```text\n\
                        ```consensus\n?scenario=a/b\n```\n\
                        ```consensus\nopen";
        assert_eq!(
            of(document),
            [
                (2, block("protocol raft\n")),
                (5, block("protocol abd\n~~~\n")),
                (9, block("nodes 3\n")),
                (14, Claim::Preset("a/b".into())),
                (16, block("open")),
            ]
        );
    }

    #[test]
    fn html_is_read_as_generators_write_it() {
        let document = "<pre><code class=\"hljs language-consensus\">protocol x\nnote a &lt; b &amp;lt;\n\
                        </code></pre>\n<consensus-playground scenario='a/b' at=3 autoplay>\n\
                        <consensus-playground protocol=raft nodes=\"5\" height=300>\n\
                        <consensus-playground scenario=\"v1.AAA\">";
        let text = "protocol raft\nnodes 5\n".to_owned();
        assert_eq!(
            of(document),
            [
                (0, block("protocol x\nnote a < b &lt;\n")),
                (4, Claim::Preset("a/b".into())),
                (5, Claim::Text { text, is_block: false }),
                (6, Claim::Link("v1.AAA".into())),
            ]
        );
    }

    #[test]
    fn links_are_found_and_the_rest_of_an_address_is_not_theirs() {
        let document = "[a](https://x/#v1.AbC-_9).\n`#v1.…` and #v2 and ?protocol=raft&amp;nodes=3&at=4 \n\
                        <a href=\"embed/?lang=zh&amp;scenario=raft%2Fb\">, x/?protocol=raft#v1.Q what? #1";
        assert_eq!(
            of(document),
            [
                (1, Claim::Link("v1.AbC-_9".into())),
                (2, Claim::Query("protocol=raft&nodes=3".into())),
                (3, Claim::Preset("raft/b".into())),
                (3, Claim::Link("v1.Q".into())),
            ]
        );
    }

    #[test]
    fn blocks_in_the_ways_of_generators_are_found() {
        let text = "protocol raft\nnodes 3\n";
        let indented = text.replace("protocol", "    protocol").replace("nodes", "    nodes");
        for (line, document) in [
            (3, format!("!!! note\n\n    ```consensus\n{indented}    ```\n")),
            (2, format!("=== \"Raft\"\n    ```consensus\n{indented}    ```\n")),
            (2, format!("<div markdown>\n```consensus\n{text}```\n</div>\n")),
            (2, format!("````{{note}}\n```{{consensus}}\n{text}```\n````\n")),
            (1, "<PRE>\n<pre class='x'><span>protocol</span> raft\nnodes 3\n</pre>".to_owned()),
            (1, format!("<!doctype html>\n<pre><code>{text}</code></pre>")),
        ] {
            let found = of(&document);
            assert!(found.iter().any(|one| *one == (line, block(text))), "{document}: {found:?}");
            assert_eq!(found.len(), 1, "{document}: {found:?}");
        }
    }

    #[test]
    fn a_long_page_takes_as_long_as_its_parts() {
        let section =
            "## What is a quorum?\n\nSee [a](b.md#c) and `x#1`, or <code>a < b</code>.\n\n";
        let page = section.repeat(40_000) + "[a](?scenario=raft/b)\n" + &"?a=#v1.".repeat(2_000);
        let begun = std::time::Instant::now();
        assert!(of(&page).contains(&(160_001, Claim::Preset("raft/b".into()))));
        // Three megabytes take a fraction of a second; each look back to the beginning would take minutes.
        assert!(begun.elapsed().as_secs() < 20, "{:?}", begun.elapsed());
    }
}
