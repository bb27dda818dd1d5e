//! Recorded runs: an event a line, as JSON. docs/programs.md says what each field means.
//!
//! The same events are drawn live, written to disk and read again. Fields and words are only ever added.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::io::BufRead;

use serde::{Deserialize, Serialize};

use crate::TextError;
use crate::message::{Body, Name};

/// The version in the first line of a recording.
pub const VERSION: u32 = 1;

/// The most events of one run. More fill disks and memories, and nobody looks at them.
pub const EVENTS_MAX: usize = 5_000_000;

/// The `why` of a verdict's sentence that gives no reason, but says what was not checked.
pub const NOTE: &str = "note";

/// The first line of a recording.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Header {
    /// The version of the format.
    pub trace: u32,
    /// The workload.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub workload: String,
    /// The names of the nodes.
    pub nodes: Vec<Name>,
    /// The seed of delays, losses and requests.
    #[serde(default)]
    pub seed: u64,
    /// The number of clients that ask by themselves.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub clients: Option<u16>,
    /// The requests of the workload: the kind of each, and its fields.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub requests: Vec<Vec<String>>,
    /// The format from which it was read, if that was not ours.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub source: String,
    /// True if times only give the order of events.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub untimed: bool,
}

/// The kind of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Kind {
    /// A program is started as a node.
    Start,
    /// A message is sent.
    Say,
    /// A message arrives.
    Arrive,
    /// A message is lost, and `why`.
    Lost,
    /// The network makes a copy of the message `of`.
    Copy,
    /// A message is held up `by` milliseconds.
    Delay,
    /// The content of a message is another from now on.
    Edit,
    /// From now on messages between nodes wait until somebody lets them arrive.
    Hold,
    /// They no longer do.
    Release,
    /// The time is the host's, and passes so many `times` as fast as for whoever watches.
    Pace,
    /// A client asks for something.
    Call,
    /// A client is answered, or gives up where there is no `body`.
    Return,
    /// Messages `from` some nodes `to` others no longer arrive.
    Cut,
    /// They arrive again; without names, all do.
    Heal,
    /// A node is killed.
    Crash,
    /// A node stands still.
    Pause,
    /// A paused node goes on.
    Resume,
    /// The folder of a crashed node is emptied.
    LoseDisk,
    /// A program ended by itself, and `why`.
    Exit,
    /// A line that a program wrote to standard error.
    Log,
    /// A node's words about itself, in `body`.
    View,
    /// Something that is told about a node, such as a mistake.
    Remark,
    /// A step of the steps that are played.
    Step,
    /// The end: a sentence of the verdict.
    Verdict,
    /// The host has fallen behind: a message came `by` milliseconds late.
    Late,
    /// This run begins as a replay of another.
    Replay,
    /// In the replay, `node` sent `body` in place of `was`. One of the two may be missing.
    Differs,
    /// The replay is over.
    Replayed,
    /// An event of a later version.
    #[serde(other)]
    Other,
}

/// Something that happened.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Event {
    /// The time since the start, in milliseconds.
    pub at: f64,
    /// The event.
    #[serde(rename = "do")]
    pub kind: Kind,
    /// The node or client to which it happened; of a message, who wrote it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<Name>,
    /// The sender that a message names.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub src: Option<Name>,
    /// The receiver of a message.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<Name>,
    /// The number of the message.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub msg: Option<u64>,
    /// The number of the message that was copied.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub of: Option<u64>,
    /// Milliseconds of a delay.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub by: Option<u64>,
    /// The time at which a message arrives if nothing happens to it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub due: Option<f64>,
    /// The pace of the host's clock.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub times: Option<f64>,
    /// The two sides of a cut.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sides: Option<[Vec<Name>; 2]>,
    /// The content of a message, a request or an answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub body: Option<Body>,
    /// The reason, in words.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub why: Option<String>,
    /// The words of a log, a step or a verdict.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// The parts of `text`, for translation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub phrase: Option<Box<Phrase>>,
    /// The content of a message in the run that is replayed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub was: Option<Body>,
    /// The result of a verdict: true for a pass, none where it is undecided.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub holds: Option<bool>,
}

/// A sentence as the page translates it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Phrase {
    /// The name of the sentence.
    pub key: String,
    /// The values in it, by their names.
    pub values: BTreeMap<String, String>,
}

impl Event {
    /// An event of which no more is known.
    pub fn new(at: f64, kind: Kind) -> Self {
        Event {
            at,
            kind,
            node: None,
            src: None,
            to: None,
            msg: None,
            of: None,
            by: None,
            due: None,
            times: None,
            sides: None,
            body: None,
            why: None,
            text: None,
            phrase: None,
            was: None,
            holds: None,
        }
    }

    /// The event with a sentence: `template`, with each `{name}` replaced by its value.
    /// `{name|one node|all # nodes}` chooses the singular or the plural, with the value in place of `#`.
    pub fn saying(self, key: &str, template: &str, values: &[(&str, &dyn Display)]) -> Self {
        let values: BTreeMap<String, String> =
            values.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect();
        // In one pass: a value may hold braces of its own.
        let mut pieces = template.split('{');
        let mut text = pieces.next().unwrap_or_default().to_owned();
        let filled = |hole: &str| {
            let mut parts = hole.split('|');
            let value = values.get(parts.next()?)?;
            Some(parts.nth(usize::from(value != "1")).unwrap_or("#").replace('#', value))
        };
        for piece in pieces {
            match piece.split_once('}').and_then(|(hole, rest)| Some((filled(hole)?, rest))) {
                Some((value, rest)) => text.extend([&value, rest]),
                None => text.extend(["{", piece]),
            }
        }
        let phrase = Some(Box::new(Phrase { key: key.to_owned(), values }));
        Event { text: Some(text), phrase, ..self }
    }

    /// True for a sentence on input that a reader did not use.
    pub fn is_omission(&self) -> bool {
        self.kind == Kind::Remark && self.why.as_deref() == Some(stdx::conclusion::IGNORED)
    }

    /// The result of a verdict: true for a pass, `None` where it is undecided. The earliest recordings have
    /// neither `holds` nor a phrase, and only their words tell.
    pub fn result(&self) -> Option<bool> {
        let Some(text) =
            self.text.as_ref().filter(|_| self.holds.is_none() && self.phrase.is_none())
        else {
            return self.holds;
        };
        let begins = |text: &str, words: &[&str]| words.iter().any(|word| text.starts_with(word));
        let counted = text.trim_start_matches(|c: char| c.is_ascii_digit());
        let is_pass = begins(counted, &["all ", " operations are ", " polls found "]);
        (!begins(text, &["undecided ", "a run has at most ", "more than "])).then_some(is_pass)
    }
}

/// A recording, as it was read.
#[derive(Clone, Debug, PartialEq)]
pub struct Trace {
    /// The first line.
    pub header: Header,
    /// The events, in their order.
    pub events: Vec<Event>,
}

impl Trace {
    /// The first sentence of its verdict with the worst result, if it has a verdict.
    pub fn verdict(&self) -> Option<&Event> {
        let sentences = self.events.iter().filter(|event| event.kind == Kind::Verdict);
        sentences.min_by_key(|event| event.result().map_or(1, |holds| if holds { 2 } else { 0 }))
    }

    /// The lines of its file.
    pub fn lines(&self) -> impl Iterator<Item = String> {
        std::iter::once(line(&self.header)).chain(self.events.iter().map(line))
    }
}

/// A line of a recording, without its end.
pub fn line(of: &impl Serialize) -> String {
    // Headers and events have text keys only, so writing them cannot fail.
    serde_json::to_string(of).unwrap_or_default()
}

/// Reads a recording.
///
/// # Errors
/// The line, what was expected there and what was found.
pub fn read(from: impl BufRead) -> Result<Trace, TextError> {
    let mut lines = (1..)
        .zip(from.lines())
        .filter(|(_, line)| !line.as_ref().is_ok_and(|line| line.trim().is_empty()));
    let wrong = |number: usize, why: &dyn std::fmt::Display| TextError::at(number, why.to_string());
    let Some((_, first)) = lines.next() else {
        return Err("the file is empty; expected a recorded run".to_owned().into());
    };
    let first = first.map_err(|error| wrong(1, &error))?;
    let header: Header = serde_json::from_str(first.trim_start_matches('\u{feff}')).map_err(|_| {
        wrong(1, &"expected the first line of a recorded run, such as {\"trace\":1,\"nodes\":[\"n0\"]}")
    })?;
    if header.trace != VERSION {
        let found = header.trace;
        return Err(wrong(
            1,
            &format!("expected version {VERSION} of recorded runs, found {found}"),
        ));
    }
    let mut events = Vec::new();
    for (number, line) in lines {
        let line = line.map_err(|error| wrong(number, &error))?;
        if events.len() == EVENTS_MAX {
            return Err(wrong(number, &format!("a recorded run has at most {EVENTS_MAX} events")));
        }
        let event = serde_json::from_str(&line)
            .map_err(|error| TextError::in_json(number, &line, "an event", &error))?;
        events.push(event);
    }
    Ok(Trace { header, events })
}

#[cfg(test)]
mod tests {
    use super::*;

    const RECORDED: &str = r#"{"trace":1,"workload":"echo","nodes":["n0"],"seed":3}
{"at":0.0,"do":"say","node":"c1","src":"c1","to":"n0","msg":1,"body":{"id":99999999999999999999}}
{"at":0.125,"do":"arrive","msg":1}
{"at":0.5,"do":"cut","sides":[["n0"],["n1"]]}
"#;

    #[test]
    fn what_is_written_is_read_again() {
        let trace = read(RECORDED.as_bytes()).unwrap();
        let mut written = Vec::new();
        use std::io::Write;
        writeln!(written, "{}", serde_json::to_string(&trace.header).unwrap()).unwrap();
        for event in &trace.events {
            writeln!(written, "{}", serde_json::to_string(event).unwrap()).unwrap();
        }
        assert_eq!(String::from_utf8(written).unwrap(), RECORDED);
    }

    #[test]
    fn recordings_of_later_programs_can_be_read() {
        let later =
            "{\"trace\":1,\"nodes\":[],\"more\":2}\n{\"at\":1,\"do\":\"sing\",\"loud\":true}\n";
        assert_eq!(read(later.as_bytes()).unwrap().events[0].kind, Kind::Other);
    }

    #[test]
    fn verdicts_without_a_result_are_told_by_their_words() {
        for (text, result) in [
            ("all 3 ids differ", Some(true)),
            ("40 operations are linearizable", Some(true)),
            ("not linearizable: …", Some(false)),
            ("3 of 9 requests did not succeed", Some(false)),
            ("undecided whether 9 operations are causal", None),
        ] {
            let event = Event { text: Some(text.to_owned()), ..Event::new(0.0, Kind::Verdict) };
            assert_eq!(event.result(), result, "{text}");
        }
    }

    #[test]
    fn a_value_is_no_template() {
        let said =
            Event::new(0.0, Kind::Remark).saying("", "{a} {b} {c", &[("a", &"{b}"), ("b", &2)]);
        assert_eq!(said.text.unwrap(), "{b} 2 {c");
    }

    #[test]
    fn a_count_chooses_the_singular_or_the_plural() {
        for (count, text) in [(1, "a node"), (0, "0 nodes"), (11, "11 nodes")] {
            let event =
                Event::new(0.0, Kind::Remark).saying("", "{n|a node|# nodes}", &[("n", &count)]);
            assert_eq!(event.text.unwrap(), text);
        }
    }

    #[test]
    fn errors_name_the_line() {
        let error = |text: &str| read(text.as_bytes()).unwrap_err().to_string();
        assert!(error("").contains("empty"));
        assert!(error("{}").starts_with("line 1: expected the first line of a recorded run"));
        assert!(error("{\"trace\":2,\"nodes\":[]}").contains("expected version 1"));
        assert_eq!(
            error("{\"trace\":1,\"nodes\":[]}\n\n{\"text\":\"余额\",\"at\":1}"),
            "line 3, column 20: expected an event: missing field `do`"
        );
    }
}
