//! Reads the input of the command `render`, which runs in Node.js and draws with the page's code.

use files::Kind;
use language::perhaps;
use serde::Serialize;

use super::input::query_and_fragment;
use super::session::SessionError;
use consensus_playground::experiments::actions::sample_run;
use consensus_playground::input::find::Claim;
use consensus_playground::input::find::live::{self, Form, LiveRun};
use consensus_playground::input::target::Target;
use consensus_playground::protocols::{self, Entry, REGISTRY};
use consensus_playground::scenario::comparison::QUESTIONS;
use consensus_playground::scenario::{Scenario, program, text};

const MARKDOWN: [&str; 4] = ["md", "markdown", "mdx", "qmd"];

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) enum RenderInput {
    Subject(Subject),
    Document(Vec<DocumentRun>),
}

/// A run or a figure for `render` to draw.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Subject {
    kind: SubjectKind,
    value: String,
    /// The attributes of the HTML element that embeds the run, or the query parameters of its URL.
    options: Vec<(String, String)>,
}

#[derive(Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
enum SubjectKind {
    BuiltIn,
    Link,
    Text,
    Query,
    Lesson,
    Consistency,
    Compare,
}

/// A run that is embedded in a Markdown file. Offsets count UTF-16 code units, as JavaScript does.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct DocumentRun {
    subject: Subject,
    /// The run's line in the file. For a code block, this is the line before the block's content.
    line: usize,
    is_block: bool,
    is_html: bool,
    is_element: bool,
    start: usize,
    end: usize,
    /// The offset at which to insert a preview image into the run's HTML element; `None` if the run is not
    /// such an element, or already has an image.
    poster_at: Option<usize>,
    /// The text to put before and after a Markdown image that replaces the run, to keep it a paragraph.
    padding: [String; 2],
}

/// Resolves an argument that is not a file: scenario text, a link, or the name of a protocol or a comparison.
/// `scenarios` lists the built-in scenarios, one per line, for suggestions in the error message.
pub(crate) fn of_name(name: &str, scenarios: &str) -> Result<RenderInput, SessionError> {
    let questions = QUESTIONS.map(|(id, _)| id);
    Ok(RenderInput::Subject(if files::opens_scenario(name) {
        Subject::new(SubjectKind::Text, format!("{name}\n"))
    } else if name.contains("://")
        || ["compare.html", "consistency.html"].iter().any(|page| name.starts_with(page))
        || matches!(files::classify("", name.as_bytes()), Kind::Link | Kind::Document)
    {
        Subject::linked(Kind::Link, name)?
    } else if questions.contains(&name) && protocols::find(name).is_none() {
        Subject::new(SubjectKind::Compare, name.to_owned())
    } else {
        Subject::sample(consensus_playground::input::protocol(name).ok_or_else(|| {
            let mut known: Vec<&str> = scenarios.lines().chain(questions).collect();
            known.extend(REGISTRY.iter().map(|entry| -> &str { Entry::id(entry) }));
            let message = "there is no such file, and no built-in scenario, protocol or comparison";
            SessionError::text(perhaps(name, known).after(message.into()))
        })?)
    }))
}

/// Resolves the content of a file. If the file is a WebAssembly module (`is_module`), `content` is the text
/// of an empty scenario that uses the module.
pub(crate) fn of_file(
    name: &str,
    content: &str,
    is_module: bool,
) -> Result<RenderInput, SessionError> {
    let lower = name.to_ascii_lowercase();
    let is_markdown =
        lower.rsplit_once('.').is_some_and(|(_, extension)| MARKDOWN.contains(&extension));
    let kind = files::classify(name, content.as_bytes());
    Ok(RenderInput::Subject(match kind {
        _ if is_module => Subject::sample(text::parse(content)?),
        _ if is_markdown => return of_document(content),
        Kind::Document if files::classify(name, b"") != Kind::Document => {
            return of_document(content);
        }
        Kind::Scenario | Kind::Unknown => Subject::new(SubjectKind::Text, content.to_owned()),
        Kind::Source | Kind::Task => Subject::sample(program::read(content)?),
        Kind::Sql => Subject::new(SubjectKind::Text, text::print(&program::read_sql(content)?)),
        Kind::Link | Kind::Export | Kind::Replay => Subject::linked(kind, content)?,
        _ => return Err(SessionError::text(kind.refusal("a run, a protocol or Markdown").into())),
    }))
}

fn of_document(document: &str) -> Result<RenderInput, SessionError> {
    let units = |offset: usize| document[..offset].encode_utf16().count();
    let convert = |LiveRun { line, claim, attributes, span, form }| {
        let is_block = matches!(claim, Claim::Text { is_block: true, .. });
        let subject = match claim {
            // Like the embedding element, treat a block with a single word as a scenario's name or a link.
            Claim::Text { text, .. } if !text.trim().contains(char::is_whitespace) => {
                Ok(Subject::of(Target::of_scenario(text.trim())))
            }
            Claim::Text { text, .. } => Ok(Subject::new(SubjectKind::Text, text)),
            Claim::Address(address) => Subject::linked(Kind::Link, &address),
            Claim::Mistake(message) => Err(SessionError::text(message)),
        };
        let mut subject =
            subject.map_err(|error| SessionError { line: Some(line as u32), ..error })?;
        subject.options.extend(attributes);
        Ok(DocumentRun {
            subject,
            line,
            is_block,
            is_html: !matches!(form, Form::Fence),
            is_element: matches!(form, Form::Element(_)),
            start: units(span.start),
            end: units(span.end),
            poster_at: if let Form::Element(offset) = form { offset.map(units) } else { None },
            padding: live::padding(document, &span),
        })
    };
    live::runs(document)
        .into_iter()
        .map(convert)
        .collect::<Result<_, _>>()
        .map(RenderInput::Document)
}

impl Subject {
    fn new(kind: SubjectKind, value: String) -> Self {
        Subject { kind, value, options: Vec::new() }
    }

    /// A short sample run for a protocol that comes without steps, the same that other commands play.
    fn sample(protocol: Scenario) -> Self {
        Subject::new(SubjectKind::Text, text::print(&sample_run(protocol)))
    }

    fn of(target: Target) -> Self {
        match target {
            Target::Packed(link) => Subject::new(SubjectKind::Link, link),
            Target::Text(text) => Subject::new(SubjectKind::Text, text),
            Target::BuiltIn(id) => Subject::new(SubjectKind::BuiltIn, id),
            Target::Setup(query) => Subject::new(SubjectKind::Query, query),
            Target::Lesson(id) => Subject::new(SubjectKind::Lesson, id),
            Target::Script(script) => Subject::new(SubjectKind::Consistency, script),
            Target::Comparison(name) => Subject::new(SubjectKind::Compare, name),
        }
    }

    fn linked(kind: Kind, text: &str) -> Result<Self, SessionError> {
        let (target, mut address) = Target::in_file(kind, text).map_err(SessionError::text)?;
        let subject = if let Some(comparison) = address.get("compare") {
            Subject::new(SubjectKind::Compare, comparison.to_owned())
        } else if address.segments().next() == Some("compare.html") {
            let whole = query_and_fragment(&address);
            // `whole` already contains the time `at`, so do not pass it as an option too.
            address.parameters.retain(|(name, _)| name != "at");
            Subject::new(SubjectKind::Compare, whole)
        } else {
            Subject::of(target)
        };
        Ok(Subject { options: address.parameters, ..subject })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Replaces each embedded run of an ASCII Markdown document by `X`.
    fn replaced(document: &str) -> String {
        let Ok(RenderInput::Document(runs)) = of_file("a.md", document, false) else {
            panic!("{document}")
        };
        let mut copy = document.to_owned();
        for run in runs.iter().rev() {
            copy.replace_range(run.start..run.end, &run.padding.join("X"));
        }
        copy
    }

    #[test]
    fn a_picture_stays_in_the_container_of_its_run() {
        for (document, expected) in [
            ("a\n```consensus\nprotocol raft\n```\n---\n", "a\n\nX\n\n---\n"),
            ("> 1. ~~~consensus\n>    protocol raft\n>    ~~~\n>    b\n", "> 1. X\n>\n>    b\n"),
            ("!!! note\n\n    ```consensus\n    protocol raft\n    ```\n", "!!! note\n\n    X\n"),
            (
                "````{note}\n\n```{consensus}\n:name: a\nprotocol raft\n```\n````",
                "````{note}\n\nX\n\n````",
            ),
            ("> <consensus-playground\n>   scenario=a/b\n> ></consensus-playground>\n", "> X\n"),
            ("a <iframe src='embed/?scenario=a/b'></iframe> b", "a X b"),
            (
                "`<!--`\n\n```consensus\nnote <!--\n```\n\n```consensus\na/b\n```\n\n-->",
                "`<!--`\n\nX\n\nX\n\n-->",
            ),
        ] {
            assert_eq!(replaced(document), expected);
            assert_eq!(replaced(&document.replace('\n', "\r\n")), expected.replace('\n', "\r\n"));
        }
    }

    #[test]
    fn samples_comments_and_links_are_no_runs() {
        for document in [
            "```html\n<consensus-playground scenario=a/b>\n```",
            "a `<consensus-playground scenario=a/b>` and \\<consensus-playground scenario=a/b>",
            "Write:\n\n    ```consensus\n    protocol raft\n    ```\n",
            "```text\nprotocol raft\nnodes 3\n```",
            "<!--\n```consensus\nprotocol raft\n```\n-->",
            "[a](https://a.org/?scenario=raft/figure-8) <iframe src='https://a.org/embed/film'></iframe>",
        ] {
            assert_eq!(replaced(document), document);
        }
    }

    #[test]
    fn a_protocol_wins_over_a_comparison_of_the_same_name() {
        for (name, _) in QUESTIONS {
            let Ok(RenderInput::Subject(subject)) = of_name(name, "") else { panic!("{name}") };
            assert_eq!(
                subject.kind == SubjectKind::Compare,
                consensus_playground::input::protocol(name).is_none(),
                "{name}"
            );
        }
    }
}
