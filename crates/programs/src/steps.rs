//! The scripted steps of a run, one per line. They use the keywords of scenarios where both have the same
//! action, plus `until`, so that no step depends on lucky timing.

use serde_json::{Map, Value};

use crate::TextError;
use crate::settings::NODES_MAX;
use crate::workload::{Request, Workload};
use stdx::wording::counted;

/// The most bytes of a file of steps.
pub const TEXT_BYTES_MAX: usize = 262_144;

/// The most steps of a run.
pub const STEPS_MAX: usize = 10_000;

/// The longest time that a step can name, in milliseconds.
const SPAN_MS_MAX: u64 = 86_400_000;

/// A node's name, or a variable that begins with `$` and is bound to a node by a matching message.
pub type Place = String;

/// Messages by sender, receiver and kind; `None` stands for any.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Selector {
    /// The sender.
    pub from: Option<Place>,
    /// The receiver.
    pub to: Option<Place>,
    /// The kind, which is the field `type` of the body.
    pub kind: Option<String>,
}

/// One scripted action in a run.
#[derive(Clone, Debug, PartialEq)]
pub enum Step {
    /// Time passes, in milliseconds.
    Run(u64),
    /// Time passes until this many milliseconds after the start.
    At(u64),
    /// Time passes until such a message is on its way.
    UntilMessage(Selector),
    /// Time passes until a client has its answer.
    UntilReply(String),
    /// A note for whoever watches the run.
    Note(String),
    /// Messages on their way arrive at once.
    Deliver(Selector),
    /// The matching in-flight messages are dropped.
    Drop(Selector),
    /// The matching in-flight messages are duplicated.
    Duplicate(Selector),
    /// The matching in-flight messages are delayed by this many milliseconds.
    Delay(Selector, u64),
    /// Cuts the links from the first set of nodes to the second, and in both directions if the flag is true.
    Cut(Vec<Place>, Vec<Place>, bool),
    /// Restores the links from the first set of nodes to the second, and in both directions if the flag is
    /// true.
    Heal(Vec<Place>, Vec<Place>, bool),
    /// All cuts are healed.
    HealAll,
    /// These nodes are cut off from all others.
    Partition(Vec<Place>),
    /// Nodes are killed.
    Crash(Vec<Place>),
    /// Crashed nodes are started again.
    Restart(Vec<Place>),
    /// Nodes are suspended.
    Pause(Vec<Place>),
    /// Paused nodes go on.
    Resume(Vec<Place>),
    /// The folders of crashed nodes are emptied.
    LoseDisk(Vec<Place>),
    /// A client sends a request.
    Invoke {
        /// The client.
        client: String,
        /// The request, without its number.
        request: Value,
        /// The node that receives the request. By default it is the client's own node.
        to: Option<Place>,
    },
}

/// A line of steps.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    /// Its number, from one.
    pub number: usize,
    /// Its text.
    pub text: String,
    /// The steps parsed from the line.
    pub steps: Vec<Step>,
}

type Parsed<T> = Result<T, TextError>;

/// Parses the steps for a run with `nodes` nodes.
///
/// # Errors
/// The first thing that is wrong: line, column, and what was expected.
pub fn parse(text: &str, workload: Workload, nodes: u16) -> Parsed<Vec<Line>> {
    let mut lines = Vec::new();
    for (number, line) in (1..).zip(text.lines()) {
        let mut words = Words::new(number, line, nodes);
        if words.all.is_empty() {
            continue;
        }
        let mut steps = Vec::new();
        while words.peek().is_some() {
            steps.extend(step(&mut words, workload)?);
            // `at 412 crash n1` is short for two lines.
            if !matches!(steps.as_slice(), [Step::At(_)]) {
                words.end()?;
            }
        }
        let text = line.split(" #").next().unwrap_or(line).trim().to_owned();
        lines.push(Line { number, text, steps });
        if lines.len() > STEPS_MAX {
            return words.error(format!("a run has at most {STEPS_MAX} steps"));
        }
    }
    Ok(lines)
}

const STEPS: &str = "run, at, until, note, deliver, drop, duplicate, delay, cut, heal, partition, crash, \
    restart, pause, resume, lose-disk or invoke";

fn step(words: &mut Words<'_>, workload: Workload) -> Parsed<Vec<Step>> {
    let keyword = words.word(STEPS)?;
    let step = match keyword {
        "run" => Step::Run(words.milliseconds()?),
        "at" => Step::At(words.milliseconds()?),
        "note" => Step::Note(words.rest().join(" ")),
        "until" => match words.word("message or reply")? {
            "message" => Step::UntilMessage(words.selector()?),
            "reply" => Step::UntilReply(words.client()?),
            found => return words.error(format!("expected message or reply, found “{found}”")),
        },
        "deliver" => Step::Deliver(words.selector()?),
        "drop" => Step::Drop(words.selector()?),
        "duplicate" => Step::Duplicate(words.selector()?),
        "delay" => {
            let selector = words.selector()?;
            match words.word("by and milliseconds")? {
                "by" => Step::Delay(selector, words.milliseconds()?),
                found => {
                    return words.error(format!("expected by and milliseconds, found “{found}”"));
                }
            }
        }
        "heal" if words.peek().is_none() => Step::HealAll,
        "cut" | "heal" => {
            let (left, right, both) = words.sides()?;
            if keyword == "cut" {
                Step::Cut(left, right, both)
            } else {
                Step::Heal(left, right, both)
            }
        }
        "partition" => {
            // All groups but the last are cut off. Nodes that are not named belong to the last group.
            let mut groups = vec![words.nodes()?];
            while words.peek() == Some("|") {
                words.next += 1;
                groups.push(words.nodes()?);
            }
            if groups.len() > 1 {
                groups.pop();
            }
            return Ok(groups.into_iter().map(Step::Partition).collect());
        }
        "crash" => Step::Crash(words.nodes()?),
        "restart" => Step::Restart(words.nodes()?),
        "pause" => Step::Pause(words.nodes()?),
        "resume" => Step::Resume(words.nodes()?),
        "lose-disk" => Step::LoseDisk(words.nodes()?),
        "invoke" => invoke(words, workload)?,
        found => return words.error(format!("“{found}” is no step; expected {STEPS}")),
    };
    Ok(vec![step])
}

/// `invoke c1 write x 5 to n1`: the node is optional, and JSON may stand for the words.
fn invoke(words: &mut Words<'_>, workload: Workload) -> Parsed<Step> {
    let client = words.client()?;
    let first = words.next;
    let mut rest = words.rest();
    let mut to = None;
    if let [.., "to", node] = rest.as_slice() {
        to = Some(node.to_string());
        words.next = words.all.len() - 1;
        words.node()?;
        rest.truncate(rest.len() - 2);
    }
    words.next = first + 1;
    let forms = || -> String {
        let form =
            |request: &Request| [&[request.kind], request.fields].concat().join(" ").to_uppercase();
        let forms: Vec<String> = workload.requests().iter().map(form).collect();
        forms.join(", ").to_lowercase()
    };
    let text = rest.join(" ");
    let request = match serde_json::from_str::<Value>(&text) {
        Ok(value) if value["type"].is_string() => value,
        _ => {
            let Some(request) = rest.first().and_then(|kind| workload.request(kind)) else {
                let found = rest.first().unwrap_or(&"nothing");
                return words.error(format!("expected {}; found “{found}”", forms()));
            };
            let values = &rest[1..];
            if values.len() != request.fields.len() {
                let count = values.len();
                return words.error(format!(
                    "expected {}; found {}",
                    forms(),
                    counted(count, "value")
                ));
            }
            let mut fields = Map::from_iter([("type".to_owned(), request.kind.into())]);
            for (field, value) in request.fields.iter().zip(values) {
                let value = serde_json::from_str(value).unwrap_or_else(|_| Value::from(*value));
                fields.insert((*field).to_owned(), value);
            }
            Value::Object(fields)
        }
    };
    words.next = words.all.len();
    Ok(Step::Invoke { client, request, to })
}

/// The words of a line, each with its column.
struct Words<'a> {
    line: usize,
    all: Vec<(usize, &'a str)>,
    next: usize,
    end: usize,
    nodes: u16,
}

impl<'a> Words<'a> {
    /// The words of a line; what follows a `#` is a comment.
    fn new(line: usize, text: &'a str, nodes: u16) -> Self {
        let column = |word: &str| {
            let byte = word.as_ptr() as usize - text.as_ptr() as usize;
            text[..byte].chars().count() + 1
        };
        let words = text.split_whitespace().take_while(|word| !word.starts_with('#'));
        let all = words.map(|word| (column(word), word)).collect();
        Words { line, all, next: 0, end: text.trim_end().chars().count() + 1, nodes }
    }

    /// An error at the word that was read last.
    fn error<T>(&self, message: String) -> Parsed<T> {
        let column =
            self.all.get(self.next.saturating_sub(1)).map_or(self.end, |(column, _)| *column);
        Err(TextError { line: Some(self.line), column: Some(column), message })
    }

    fn peek(&self) -> Option<&'a str> {
        self.all.get(self.next).map(|(_, word)| *word)
    }

    fn word(&mut self, expected: &str) -> Parsed<&'a str> {
        self.next += 1;
        match self.all.get(self.next - 1) {
            Some((_, word)) => Ok(word),
            None => self.error(format!("expected {expected}, but the line ends")),
        }
    }

    fn rest(&mut self) -> Vec<&'a str> {
        let rest = self.all[self.next..].iter().map(|(_, word)| *word).collect();
        self.next = self.all.len();
        rest
    }

    fn end(&mut self) -> Parsed<()> {
        match self.peek() {
            None => Ok(()),
            Some(found) => {
                self.next += 1;
                self.error(format!("expected the end of the line, found “{found}”"))
            }
        }
    }

    fn milliseconds(&mut self) -> Parsed<u64> {
        let expected = format!("milliseconds, a whole number up to {SPAN_MS_MAX}");
        let word = self.word(&expected)?;
        match word.strip_suffix("ms").unwrap_or(word).parse() {
            Ok(number) if number <= SPAN_MS_MAX => Ok(number),
            _ => self.error(format!("expected {expected}, found “{word}”")),
        }
    }

    fn client(&mut self) -> Parsed<String> {
        let word = self.word("a client such as c1")?;
        match word.strip_prefix('c').and_then(|number| number.parse::<u16>().ok()) {
            Some(1..) => Ok(word.to_owned()),
            _ => self.error(format!("expected a client such as c1, found “{word}”")),
        }
    }

    /// Parses the name of an existing node, or a `$` variable that stands for one.
    fn place(&self, word: &str) -> Parsed<Place> {
        const EXPECTED: &str = "expected a node such as n1, or a name for one such as $leader";
        let number = word.strip_prefix('n').and_then(|number| number.parse::<u16>().ok());
        match number {
            Some(number) if number >= self.nodes => {
                let last = self.nodes - 1;
                self.error(format!("there is no {word}: the nodes are n0 to n{last}"))
            }
            None if !(word.len() > 1 && word.starts_with('$')) => {
                self.error(format!("{EXPECTED}; found “{word}”"))
            }
            _ => Ok(word.to_owned()),
        }
    }

    fn node(&mut self) -> Parsed<Place> {
        let word = self.word("a node such as n1")?;
        self.place(word)
    }

    fn nodes(&mut self) -> Parsed<Vec<Place>> {
        let mut nodes = vec![self.node()?];
        while self.peek().is_some_and(|word| word != "|") {
            nodes.push(self.node()?);
        }
        Ok(nodes)
    }

    /// Two sets of nodes around an arrow: `n1 n2 -> n3`, both ways with `<->`.
    fn sides(&mut self) -> Parsed<(Vec<Place>, Vec<Place>, bool)> {
        const EXPECTED: &str = "expected nodes, an arrow and nodes, such as n1->n2 or n1 n2 <-> n3";
        let text = self.rest().join(" ");
        let (left, right, both) = match (text.split_once("<->"), text.split_once("->")) {
            (Some((left, right)), _) => (left, right, true),
            (None, Some((left, right))) => (left, right, false),
            (None, None) => return self.error(EXPECTED.to_owned()),
        };
        let side = |side: &str| -> Parsed<Vec<Place>> {
            let places: Vec<Place> =
                side.split_whitespace().map(|word| self.place(word)).collect::<Parsed<_>>()?;
            if places.is_empty() { self.error(EXPECTED.to_owned()) } else { Ok(places) }
        };
        Ok((side(left)?, side(right)?, both))
    }

    /// `n1->n2 append_entries`: the kind is optional, and `*` is any node.
    fn selector(&mut self) -> Parsed<Selector> {
        const EXPECTED: &str = "a link such as n1->n2, c1->n0 or n1->*";
        let word = self.word(EXPECTED)?;
        let Some((from, to)) = word.split_once("->") else {
            return self.error(format!("expected {EXPECTED}, found “{word}”"));
        };
        let end = |end: &str| -> Parsed<Option<Place>> {
            let is_other = end.starts_with('c') || crate::services::SERVICES.contains(&end);
            match end {
                "*" => Ok(None),
                _ if is_other => Ok(Some(end.to_owned())),
                _ => self.place(end).map(Some),
            }
        };
        let (from, to) = (end(from)?, end(to)?);
        let kind = self.peek().filter(|word| *word != "by").map(str::to_owned);
        self.next += usize::from(kind.is_some());
        Ok(Selector { from, to, kind })
    }
}

/// The default names of `count` nodes.
pub fn node_names(count: u16) -> Vec<crate::message::Name> {
    (0..count.min(NODES_MAX)).map(|number| format!("n{number}").into()).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn read(text: &str) -> Vec<Step> {
        let lines = parse(text, Workload::LinKv, 5).unwrap_or_else(|error| panic!("{error}"));
        lines.into_iter().flat_map(|line| line.steps).collect()
    }

    #[test]
    fn steps_are_those_of_scenarios() {
        let steps = read(
            "# a comment\nat 400 crash n1 n2\npartition n0 n1 | n2 n3 n4\ncut n0 n1 -> n2 # one way\n\
             delay n0->* by 50ms\nuntil message $leader->n1 append_entries\nheal",
        );
        let places =
            |names: &[&str]| -> Vec<Place> { names.iter().map(|name| name.to_string()).collect() };
        let from = |from: &str, to: Option<&str>, kind: Option<&str>| Selector {
            from: Some(from.to_owned()),
            to: to.map(str::to_owned),
            kind: kind.map(str::to_owned),
        };
        assert_eq!(
            steps,
            [
                Step::At(400),
                Step::Crash(places(&["n1", "n2"])),
                Step::Partition(places(&["n0", "n1"])),
                Step::Cut(places(&["n0", "n1"]), places(&["n2"]), false),
                Step::Delay(from("n0", None, None), 50),
                Step::UntilMessage(from("$leader", Some("n1"), Some("append_entries"))),
                Step::HealAll,
            ]
        );
    }

    #[test]
    fn requests_are_words_or_json() {
        let request = json!({ "type": "write", "key": "x", "value": 5 });
        let expected = |to: Option<&str>| Step::Invoke {
            client: "c1".to_owned(),
            request: request.clone(),
            to: to.map(str::to_owned),
        };
        assert_eq!(read("invoke c1 write x 5 to n3"), [expected(Some("n3"))]);
        assert_eq!(
            read(r#"invoke c1 {"type": "write", "key": "x", "value": 5}"#),
            [expected(None)]
        );
    }

    #[test]
    fn errors_say_where_and_what_was_expected() {
        for (text, expected) in [
            ("\n  sing n1", "line 2, column 3: “sing” is no step; expected run, at, until"),
            ("crash", "line 1, column 6: expected a node such as n1, but the line ends"),
            ("crash n5", "line 1, column 7: there is no n5: the nodes are n0 to n4"),
            ("cut n1 n2", "column 8: expected nodes, an arrow and nodes"),
            (
                "run fast",
                "column 5: expected milliseconds, a whole number up to 86400000, found “fast”",
            ),
            (
                "heal n1->n2 now",
                "column 13: expected a node such as n1, or a name for one such as $leader",
            ),
            ("invoke A read x", "column 8: expected a client such as c1, found “A”"),
            (
                "invoke c1 put x",
                "column 11: expected read key, write key value, cas key from to; found “put”",
            ),
            ("invoke c1 write x", "found 1 value"),
            ("drop n1", "column 6: expected a link such as n1->n2, c1->n0 or n1->*, found “n1”"),
            ("pause n1 for 5", "column 10: expected a node such as n1"),
        ] {
            let error = parse(text, Workload::LinKv, 5).unwrap_err().to_string();
            assert!(error.contains(expected), "{text}: {error}");
        }
    }
}
