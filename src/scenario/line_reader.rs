//! Splits a line of scenario text into words with their columns, and parses the basic elements: numbers,
//! nodes, clients, sets and network links.

use super::bounds::WORDS_BYTES_MAX;
use super::{Language, TextError};
use crate::model::ids::{
    CLIENTS_MAX, ClientId, Endpoint, EndpointSet, NODES_MAX, NodeId, NodeSet, RuleId,
};
use crate::model::sites::Site;
use crate::protocol::Descriptor;
use crate::world::bounds::SPAN_MS_MAX;
use stdx::{Phrase, Say, phrase};

/// Reads one line word by word, and tracks its position for error messages.
#[derive(Clone)]
pub struct Line<'a> {
    number: u32,
    text: &'a str,
    /// Each word with the byte where it starts.
    words: Vec<(usize, &'a str)>,
    next: usize,
    sites: &'a [Site],
}

pub(crate) type Parsed<T> = Result<T, TextError>;

/// The lines of a text, numbered from 1.
pub(crate) struct Lines<'a> {
    rest: std::str::Lines<'a>,
    number: u32,
}

impl<'a> Lines<'a> {
    pub(crate) fn of(text: &'a str) -> Self {
        Lines { rest: text.lines(), number: 0 }
    }
}

impl<'a> Iterator for Lines<'a> {
    type Item = Line<'a>;

    #[inline(never)]
    fn next(&mut self) -> Option<Line<'a>> {
        self.number += 1;
        Some(Line::new(self.number, self.rest.next()?))
    }
}

impl<'a> Line<'a> {
    /// Splits a line into words. A `#` that stands alone or begins a word starts a comment.
    pub fn new(number: u32, text: &'a str) -> Self {
        Line { number, text, words: split(text), next: 0, sites: &[] }
    }

    /// The line, with these sites' names standing for their members.
    pub(crate) fn with_sites(self, sites: &'a [Site]) -> Self {
        Line { sites, ..self }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.words.is_empty()
    }

    pub(crate) fn text(&self) -> &'a str {
        self.text
    }

    /// The text up to the end of the last word.
    pub(crate) fn without_comment(&self) -> &'a str {
        &self.text[..self.words.last().map_or(0, |(byte, word)| byte + word.len())]
    }

    /// The number of bytes before the first word.
    pub(crate) fn indent(&self) -> usize {
        self.words.first().map_or(0, |(byte, _)| *byte)
    }

    /// An error at the word read last.
    pub(crate) fn error<T>(&self, message: impl Into<Phrase>) -> Parsed<T> {
        self.error_at(self.next.saturating_sub(1), message)
    }

    /// The position of the word read last, for an error that can be detected only later.
    pub(crate) fn place(&self) -> TextError {
        self.place_at(self.next.saturating_sub(1))
    }

    /// The position of the next word to be read.
    pub(crate) fn place_here(&self) -> TextError {
        self.place_at(self.next)
    }

    /// An error at the word to be read next.
    pub(crate) fn error_here<T>(&self, message: impl Into<Phrase>) -> Parsed<T> {
        self.error_at(self.next, message)
    }

    /// An error at the word read last: it is not what was expected.
    pub(crate) fn unexpected<T>(&self, expected: impl Say) -> Parsed<T> {
        Err(self.mismatch(&expected))
    }

    #[inline(never)]
    fn mismatch(&self, expected: &dyn Say) -> TextError {
        let message =
            phrase!("expected {0}, found “{1}”", Phrase::choices(expected), self.read_last());
        self.fault_read_last(message)
    }

    /// An error at the word read last: no such thing has that name.
    pub(crate) fn no_such<T>(&self, thing: &str, names: &[&str]) -> Parsed<T> {
        let (name, names) = (self.read_last(), Phrase::choices(&names.join(", ")));
        let message = phrase!("there is no {0} “{1}”; expected one of: {2}", thing, name, names);
        Err(self.fault_read_last(message))
    }

    fn read_last(&self) -> &'a str {
        self.words.get(self.next.saturating_sub(1)).map_or("", |(_, word)| *word)
    }

    fn error_at<T>(&self, place: usize, message: impl Into<Phrase>) -> Parsed<T> {
        Err(self.fault(place, message.into()))
    }

    // Not inlined, like other methods below, because it has many call sites and they are rarely executed.
    #[inline(never)]
    fn fault(&self, place: usize, message: Phrase) -> TextError {
        TextError { message, ..self.place_at(place) }
    }

    #[inline(never)]
    fn fault_read_last(&self, message: Phrase) -> TextError {
        self.fault(self.next.saturating_sub(1), message)
    }

    fn place_at(&self, place: usize) -> TextError {
        let byte = self.words.get(place).map_or(self.text.trim_end().len(), |(byte, _)| *byte);
        let column = self.text[..byte].chars().count() as u32 + 1;
        TextError { line: self.number, column, message: Phrase::default() }
    }

    /// The next word, if there is one, without reading it.
    pub(crate) fn peek(&self) -> Option<&'a str> {
        self.words.get(self.next).map(|(_, word)| *word)
    }

    /// The next word, or an error that says what was expected.
    #[inline(never)]
    pub(crate) fn word(&mut self, expected: &str) -> Parsed<&'a str> {
        self.word_for(&expected)
    }

    /// Like [`Line::word`], where what is expected is a phrase.
    #[inline(never)]
    pub(crate) fn word_for(&mut self, expected: &dyn Say) -> Parsed<&'a str> {
        match self.peek() {
            Some(word) => {
                self.next += 1;
                Ok(word)
            }
            None => self
                .error_here(phrase!("expected {0}, but the line ends", Phrase::choices(expected))),
        }
    }

    /// Reads the next word if it is this one.
    pub(crate) fn accept(&mut self, word: &str) -> bool {
        let found = self.peek() == Some(word);
        self.next += usize::from(found);
        found
    }

    /// All words that are left.
    #[inline(never)]
    pub(crate) fn rest(&mut self) -> Vec<&'a str> {
        let rest = self.words[self.next..].iter().map(|(_, word)| *word).collect();
        self.next = self.words.len();
        rest
    }

    /// The text after the word read last, as it was written; `#` means nothing in it.
    pub(crate) fn rest_of_text(&mut self) -> &'a str {
        let (byte, word) = self.words[self.next - 1];
        self.next = self.words.len();
        self.text[byte + word.len()..].trim()
    }

    /// Fails if any word of the line is still unread.
    pub fn end(&self) -> Parsed<()> {
        match self.peek() {
            None => Ok(()),
            Some(word) => {
                self.error_here(phrase!("expected the end of the line, found “{0}”", word))
            }
        }
    }

    /// The line's number, from one.
    pub(crate) fn number_of_line(&self) -> u32 {
        self.number
    }

    /// A whole number in a range.
    #[inline(never)]
    pub fn number(&mut self, what: &str, low: u64, high: u64) -> Parsed<u64> {
        let expected = phrase!("{0}, a whole number from {1} to {2}", what, low, high);
        let word = self.word_for(&expected)?;
        let digits = word.strip_suffix("ms").unwrap_or(word);
        match digits.parse::<u64>() {
            Ok(value) if (low..=high).contains(&value) && !digits.starts_with('+') => Ok(value),
            _ => self.unexpected(expected),
        }
    }

    /// A node such as `n3`.
    #[inline(never)]
    pub(crate) fn node(&mut self) -> Parsed<NodeId> {
        let word = self.word("a node such as n1")?;
        match node(word) {
            Some(node) => Ok(node),
            None => self.unexpected("a node such as n1"),
        }
    }

    /// A client such as `A`.
    #[inline(never)]
    pub(crate) fn client(&mut self) -> Parsed<ClientId> {
        let word = self.word("a client such as A")?;
        match client(word) {
            Some(client) => Ok(client),
            None => self.unexpected("a client such as A"),
        }
    }

    /// Reads a site's name, and returns its index.
    pub(crate) fn site(&mut self) -> Parsed<usize> {
        let name = self.word("the name of a site")?;
        self.site_named(name)
    }

    fn site_named(&self, name: &str) -> Parsed<usize> {
        let names: Vec<&str> = self.sites.iter().map(|site| &*site.name).collect();
        match names.iter().position(|other| *other == name) {
            Some(index) => Ok(index),
            None if names.is_empty() => self.error(phrase!(
                "there is no site “{0}”; expected a line such as `site {0} n1 A`",
                name
            )),
            None => self.error(phrase!(
                "there is no {0} “{1}”; expected one of: {2}",
                "site",
                name,
                Phrase::choices(&names.join(", "))
            )),
        }
    }

    /// Resolves a name to a node, a client, or the members of a site. Any other name is an error if the
    /// scenario has sites, and gives `None` if it has none. `|`, `*` and the empty name always give `None`.
    pub(crate) fn members_named(&self, name: &str) -> Parsed<Option<EndpointSet>> {
        Ok(match endpoint(name) {
            Some(endpoint) => Some(EndpointSet::of(endpoint)),
            None if self.sites.is_empty() || matches!(name, "" | "|" | "*") => None,
            None => Some(self.sites[self.site_named(name)?].members),
        })
    }

    /// Reads one or more nodes. A site's name stands for its nodes.
    pub(crate) fn nodes(&mut self) -> Parsed<NodeSet> {
        self.set(false).map(EndpointSet::nodes)
    }

    /// One or more nodes, clients and sites.
    pub(crate) fn members(&mut self) -> Parsed<EndpointSet> {
        self.set(true)
    }

    #[inline(never)]
    fn set(&mut self, has_clients: bool) -> Parsed<EndpointSet> {
        let (mut set, first) = (EndpointSet::default(), self.next);
        while let Some(word) = self.peek().filter(|word| has_clients || client(word).is_none()) {
            self.next += 1;
            let Some(members) = self.members_named(word)? else {
                self.next -= 1;
                break;
            };
            set = set.union(if has_clients { members } else { members.nodes().into() });
        }
        if set.is_empty() {
            self.next = first;
            self.node()?;
        }
        Ok(set)
    }

    /// A range of milliseconds such as `100..300`, or one number for both ends.
    #[inline(never)]
    pub(crate) fn span(&mut self, what: &str) -> Parsed<(u32, u32)> {
        let word = self.word(what)?;
        let (low, high) = word.split_once("..").unwrap_or((word, word));
        match (low.parse::<u32>(), high.parse::<u32>()) {
            (Ok(low), Ok(high)) if low <= high && high <= SPAN_MS_MAX => Ok((low, high)),
            _ => self.unexpected(phrase!("{0}, at most {1}", what, SPAN_MS_MAX)),
        }
    }

    /// A percentage with at most one decimal, in per mille.
    pub(crate) fn permille(&mut self, what: &str) -> Parsed<u32> {
        let expected = phrase!("{0} such as 5% or 0.5%", what);
        let word = self.word_for(&expected)?;
        let digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
        let parsed = word.strip_suffix('%').and_then(|number| {
            let (whole, tenth) = number.split_once('.').unwrap_or((number, "0"));
            if !digits(whole) || !digits(tenth) || tenth.len() != 1 {
                return None;
            }
            let (whole, tenth) = (whole.parse::<u32>().ok()?, tenth.parse::<u32>().ok()?);
            (whole <= 100).then_some(whole * 10 + tenth)
        });
        match parsed {
            Some(permille) if permille <= 1000 => Ok(permille),
            _ => self.unexpected(expected),
        }
    }

    /// A link such as `n1->n2` or `n1->*`; `None` stands for any.
    #[inline(never)]
    pub(crate) fn link(&mut self) -> Parsed<(Option<Endpoint>, Option<Endpoint>)> {
        const EXPECTED: &str = "a link such as n1->n2, A->n1 or n1->*";
        let word = self.word("a link such as n1->n2")?;
        let Some((from, to)) = word.split_once("->") else {
            return self.unexpected(EXPECTED);
        };
        match (end(from), end(to)) {
            (Some(from), Some(to)) => Ok((from, to)),
            _ => self.unexpected(EXPECTED),
        }
    }

    /// Two sets of nodes, clients and sites around an arrow: `n1 n2 -> n3`, both ways with `<->`.
    pub(crate) fn sides(&mut self) -> Parsed<(EndpointSet, EndpointSet, bool)> {
        const EXPECTED: &str = "expected nodes, an arrow and nodes, such as n1->n2 or n1 n2 <-> n3";
        let text: String = self.rest().join(" ");
        let (left, right, both) = match (text.split_once("<->"), text.split_once("->")) {
            (Some((left, right)), _) => (left, right, true),
            (None, Some((left, right))) => (left, right, false),
            (None, None) => return self.error(EXPECTED),
        };
        let set = |side: &str| {
            let mut set = EndpointSet::default();
            for name in side.split_whitespace() {
                let Some(members) = self.members_named(name)? else { return self.error(EXPECTED) };
                set = set.union(members);
            }
            if set.is_empty() { self.error(EXPECTED) } else { Ok(set) }
        };
        Ok((set(left)?, set(right)?, both))
    }
}

fn split(text: &str) -> Vec<(usize, &str)> {
    let mut words = Vec::new();
    for word in text.split_whitespace() {
        let byte = word.as_ptr() as usize - text.as_ptr() as usize;
        let is_comment =
            word.starts_with('#') && !word.as_bytes().get(1).is_some_and(u8::is_ascii_digit);
        if is_comment {
            break;
        }
        words.push((byte, word));
    }
    words
}

pub fn node(word: &str) -> Option<NodeId> {
    NodeId::from_name(word, NODES_MAX)
}

pub(crate) fn client(word: &str) -> Option<ClientId> {
    match word.as_bytes() {
        [letter @ b'A'..=b'Z'] if letter - b'A' < CLIENTS_MAX => Some(ClientId(letter - b'A')),
        _ => None,
    }
}

/// An end of a link: a node, a client, or any of them.
fn end(word: &str) -> Option<Option<Endpoint>> {
    if word == "*" {
        return Some(None);
    }
    endpoint(word).map(Some)
}

pub fn endpoint(word: &str) -> Option<Endpoint> {
    node(word).map(Endpoint::Node).or_else(|| client(word).map(Endpoint::Client))
}

/// Splits a keyword such as `title.zh` into its stem and its language; `None` unless the stem is `plain`.
pub(super) fn language_of<'a>(keyword: &'a str, plain: &str) -> Option<(&'a str, Language)> {
    Language::ALL.into_iter().find_map(|language| {
        let stem = keyword.strip_suffix(language.suffix())?;
        (stem == plain).then_some((stem, language))
    })
}

#[inline(never)]
pub(crate) fn words(line: &mut Line<'_>) -> Parsed<String> {
    let text = line.rest_of_text();
    if text.is_empty() {
        return line.error("expected some words after this");
    }
    if text.len() > WORDS_BYTES_MAX {
        return line.error(phrase!("at most {0} bytes of words", WORDS_BYTES_MAX));
    }
    Ok(text.to_owned())
}

#[inline(never)]
pub(super) fn rule(line: &mut Line<'_>, descriptor: &Descriptor) -> Parsed<RuleId> {
    let name = line.word("the name of a rule")?;
    match descriptor.rule(name) {
        Some(rule) => Ok(rule),
        None => {
            let names: Vec<&str> = descriptor.rules.iter().map(|rule| rule.id).collect();
            line.no_such("rule", &names)
        }
    }
}
