//! The fields and keywords of the two layouts of a history, and a user's mapping to them.

use std::borrow::Cow;
use std::cell::RefCell;

use stdx::phrase;
use tables::{Clock, Mapping, cell};

use super::coverage::Coverage;
use super::edn_json::Value;
use super::error::FileError;
use super::recorded::Format;

/// The names in a history that has a map or a row for each operation, or for each event.
#[derive(PartialEq, Eq)]
pub(super) struct Layout {
    pub format: Format,
    pub fields: &'static [&'static str],
    /// The fields by which a header is recognised.
    pub typical: &'static [&'static str],
    /// The fields without which nothing can be read.
    pub needed: &'static [&'static str],
    /// Each field that takes keywords, with its allowed keywords. The first field holds the operation's name.
    pub keywords: &'static [(&'static str, &'static [&'static str])],
}

#[rustfmt::skip]
pub(super) const OPERATIONS: Layout = Layout {
    format: Format::Jsonl,
    fields: &[
        "client", "session", "call", "return", "do", "key", "value", "expected", "steps", "found", "items",
        "present", "result",
    ],
    typical: &["client", "call", "return", "do"],
    needed: &["client", "call", "do"],
    keywords: &[
        ("do", &[
            "read", "write", "cas", "append", "add", "remove", "contains", "read-all", "enqueue", "dequeue",
            "propose", "lock", "unlock", "transaction",
        ]),
        ("result", OUTCOMES),
        ("present", &["true", "false"]),
    ],
};

#[rustfmt::skip]
pub(super) const EVENTS: Layout = Layout {
    format: Format::Json,
    fields: &["process", "type", "f", "key", "value", "time"],
    typical: &["process", "type", "f"],
    needed: &["type"],
    keywords: &[
        ("f", &[
            "read", "write", "cas", "get", "put", "append", "add", "remove", "enqueue", "dequeue", "drain",
            "acquire", "release", "lock", "unlock", "txn", "transfer", "generate", "broadcast",
        ]),
        ("type", &["invoke", "ok", "fail", "info"]),
    ],
};

pub(super) const LAYOUTS: [&Layout; 2] = [&OPERATIONS, &EVENTS];
/// The fields that only certain kinds of operation have.
pub(super) const OPERANDS: [&str; 6] = ["value", "expected", "steps", "found", "items", "present"];
/// The functions of events whose value is a result, and no argument.
pub(super) const READS: [&str; 4] = ["read", "get", "dequeue", "drain"];
pub(super) const OUTCOMES: &[&str] = &["ok", "refused", "aborted", "unknown", "open"];
const NIL: &str = "nil";

/// The fields of an operation's arguments, and those that may hold its result.
pub(super) fn operands_of(operation: &str) -> (&'static [&'static str], &'static [&'static str]) {
    match operation {
        "read" => (&[], &["found", "items"]),
        "dequeue" => (&[], &["found"]),
        "read-all" => (&[], &["items"]),
        "contains" => (&["value"], &["present"]),
        "propose" => (&["value"], &["found"]),
        "cas" => (&["value", "expected"], &[]),
        "transaction" => (&["steps"], &[]),
        "lock" | "unlock" => (&[], &[]),
        _ => (&["value"], &[]),
    }
}

/// True for the fields that may share a column, as the operation of a row chooses among them.
fn is_shareable(field: &str) -> bool {
    field == "result" || OPERANDS.contains(&field)
}

impl Layout {
    /// The layout that a mapping names a field of, unless the other has that field too.
    pub fn of(mapping: &Mapping) -> Option<&'static Layout> {
        mapping.columns().find_map(|(field, _)| {
            let mut having = LAYOUTS.into_iter().filter(|layout| layout.fields.contains(&field));
            having.next().filter(|_| having.next().is_none())
        })
    }

    pub fn words_of(&self, field: &str) -> Option<&'static [&'static str]> {
        self.keywords.iter().find(|(name, _)| *name == field).map(|(_, words)| *words)
    }
}

/// The reader's use of a column.
#[derive(PartialEq, Eq)]
pub(super) enum Use {
    Fields(Vec<&'static str>),
    /// The user ignores the column, or takes its field from another one.
    Ignored,
    Unknown,
}

impl Use {
    pub fn fields(&self) -> &[&'static str] {
        if let Use::Fields(fields) = self { fields } else { &[] }
    }
}

/// Resolves a file's column names to the fields of a layout, using the user's mapping.
pub(super) struct Fields<'a> {
    pub layout: &'static Layout,
    mapping: &'a Mapping,
    /// The mapped and ignored columns that the file turned out to have.
    met: RefCell<Vec<String>>,
}

impl<'a> Fields<'a> {
    pub fn new(layout: &'static Layout, mapping: &'a Mapping) -> Self {
        Fields { layout, mapping, met: RefCell::default() }
    }

    /// A clock that reads dates in the order that the user has stated.
    pub fn clock(&self) -> Clock {
        Clock::new(self.mapping.date_order)
    }

    /// Fails if the mapping names a field or a word that the layout lacks.
    pub fn check_mapping(&self) -> Result<(), FileError> {
        let keywords = self.layout.keywords.iter().flat_map(|(_, words)| *words);
        let words: Vec<&str> = keywords.copied().chain([NIL]).collect();
        let fields = self.mapping.columns().map(|(field, _)| (field, self.layout.fields));
        let mut all = fields.chain(self.mapping.words().map(|(word, _)| (word, &words[..])));
        match all.find(|(name, known)| !known.contains(name)) {
            Some((name, known)) => {
                let expected = phrase!("one of `{0}` before `=`", known.join(" "));
                Err(FileError::instead(1, &expected, name))
            }
            None => Ok(()),
        }
    }

    /// Fails if a mapped column was not met.
    pub(crate) fn check_met(&self, line: u32) -> Result<(), FileError> {
        let met = self.met.borrow();
        match self.mapping.columns().find(|(_, name)| !met.iter().any(|it| it == name)) {
            Some((_, name)) => Err(FileError::no_column(line, name)),
            None => Ok(()),
        }
    }

    pub fn account(&self, coverage: &mut Coverage) {
        let met = self.met.borrow().clone();
        coverage.unwanted = met.into_iter().filter(|it| self.use_of(it) == Use::Ignored).collect();
    }

    pub(crate) fn use_of(&self, column: &str) -> Use {
        let field = |name: &str| self.layout.fields.iter().find(|it| it.eq_ignore_ascii_case(name));
        let mapped = self.mapping.columns().filter(|(_, name)| name.eq_ignore_ascii_case(column));
        let mut fields: Vec<&str> = mapped.filter_map(|(name, _)| field(name).copied()).collect();
        let own = field(column).copied();
        let is_ignored = self.mapping.ignores(column, own.is_some() || !fields.is_empty());
        let is_kept = |own: &&str| {
            self.mapping.columns().all(|(field, _)| field != *own)
                && fields.iter().all(|field| is_shareable(field) && is_shareable(own))
        };
        fields.extend(own.filter(is_kept));
        if !is_ignored && own.is_none() && fields.is_empty() {
            return Use::Unknown;
        }
        let mut met = self.met.borrow_mut();
        if !met.iter().any(|name| name.eq_ignore_ascii_case(column)) {
            met.push(column.to_ascii_lowercase());
        }
        if is_ignored || fields.is_empty() { Use::Ignored } else { Use::Fields(fields) }
    }

    /// The fields that get a column's `text` in a row with this operation.
    pub fn takers<'f>(&self, of: &'f Use, operation: &str, text: &str) -> &'f [&'static str] {
        let fields = of.fields();
        if fields.len() < 2 || !fields.iter().all(|field| is_shareable(field)) {
            return fields;
        }
        let is_it = |word: &str| word.eq_ignore_ascii_case(text);
        let is_failure = OUTCOMES[1..].iter().any(|ours| {
            is_it(ours) || self.mapping.words().any(|word| word.0 == *ours && is_it(word.1))
        });
        let (arguments, results) = operands_of(operation);
        let mut wanted =
            [arguments, if is_failure { &["result"] } else { &[] }, results, &["result"]]
                .into_iter()
                .flatten();
        let index =
            wanted.find_map(|wanted| fields.iter().position(|it| it == wanted)).unwrap_or(0);
        &fields[index..=index]
    }

    /// The keyword that a text stands for in a field.
    pub fn meaning(&self, field: &str, text: &str) -> Option<&'static str> {
        self.mapping.meaning(text, self.layout.words_of(field)?)
    }

    /// The same as a value, as the layout's parser expects it.
    pub fn keyword(&self, field: &str, text: &str) -> Option<Value<'static>> {
        let word = self.meaning(field, text);
        match field {
            "present" => cell::boolean(word.unwrap_or(text)).map(Value::Boolean),
            "f" => word.map(Value::Name),
            _ => word.map(|word| Value::Text(Cow::Borrowed(word))),
        }
    }

    /// True if the user writes nil like this.
    pub(crate) fn is_nil(&self, text: &str) -> bool {
        self.mapping.words().any(|(ours, theirs)| ours == NIL && theirs.eq_ignore_ascii_case(text))
    }

    /// Gives a map of EDN or JSON the layout's names and words.
    pub fn apply<'v>(&self, map: Value<'v>) -> Value<'v> {
        let has_capital = |(name, _): &(Value<'_>, _)| {
            let name = name.word().unwrap_or_default();
            name.starts_with(|first: char| first.is_ascii_uppercase())
                && self.layout.fields.iter().any(|field| field.eq_ignore_ascii_case(name))
        };
        let entries = match map {
            Value::Map(entries) if !self.mapping.is_empty() || entries.iter().any(has_capital) => {
                entries
            }
            other => return other,
        };
        if entries.iter().any(|(name, _)| name.word() == Some("history")) {
            return Value::Map(entries);
        }
        let uses = entries.iter().map(|(name, _)| self.use_of(name.word().unwrap_or_default()));
        let uses: Vec<Use> = uses.collect();
        let naming = self.layout.keywords[0].0;
        let index = uses.iter().position(|it| it.fields().contains(&naming));
        let operation = index.and_then(|index| self.meaning(naming, &entries[index].1.spelling()));
        let mut renamed = Vec::new();
        for ((name, value), of) in entries.into_iter().zip(&uses) {
            let text = value.spelling();
            for field in self.takers(of, operation.unwrap_or_default(), &text) {
                let is_nil = value == Value::Nil || self.is_nil(&text);
                let value = if is_nil { Some(Value::Nil) } else { self.keyword(field, &text) }
                    .unwrap_or_else(|| value.clone());
                renamed.push((Value::Name(field), value));
            }
            if *of == Use::Unknown {
                renamed.push((name, value));
            }
        }
        Value::Map(renamed)
    }
}
