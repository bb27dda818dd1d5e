//! The ways to write one history: its format, names, words, times, nulls, letter case and order of rows.

use super::Random;
use super::history::{Datum, Operation};

type Row = Vec<(&'static str, Datum)>;

/// Other names of fields, from usual to arbitrary.
const NAMES: [(&str, &[&str]); 14] = [
    ("client", &["client_id", "who"]),
    ("process", &["thread_no", "c1"]),
    ("call", &["start", "began at"]),
    ("return", &["end", "结束"]),
    ("time", &["ts", "logged_at", "c2"]),
    ("do", &["op", "action"]),
    ("f", &["function", "c3"]),
    ("type", &["event", "c4"]),
    ("key", &["k", "account", "c5"]),
    ("value", &["arg", "data"]),
    ("found", &["output", "c6"]),
    ("items", &["members"]),
    ("present", &["has"]),
    ("result", &["status", "state", "Ergebnis", "c7"]),
];
const WORDS: [(&str, &[&str]); 8] = [
    ("read", &["select", "lesen"]),
    ("write", &["set", "写"]),
    ("ok", &["success", "200", "0", "成功"]),
    ("aborted", &["failed", "409", "rollback"]),
    ("fail", &["failed", "409"]),
    ("open", &["timeout", "504", "lost"]),
    ("info", &["timeout"]),
    ("invoke", &["begin"]),
];
/// The last is known to no reader.
const NULLS: [&str; 9] = ["", "", "\\N", "NULL", "NA", "#N/A", "None", "-", "missing"];
const BOOLEANS: [[&str; 2]; 4] = [["false", "true"], ["f", "t"], ["0", "1"], ["FALSE", "TRUE"]];
const BRACKETS: [[&str; 3]; 4] =
    [["[", ",", "]"], ["[", ", ", "]"], ["{", ",", "}"], ["c(", ", ", ")"]];
const CLOCKS: usize = 9;
/// The clock whose dates may begin with the day or the month.
const AMBIGUOUS: usize = CLOCKS - 1;

#[derive(Clone, Copy, PartialEq)]
enum Notation {
    Lines,
    Array,
    Edn,
    Log,
    Table(&'static str),
}

#[derive(Clone, Copy, PartialEq)]
enum Order {
    Time,
    Client,
    Reversed,
    Shuffled,
}

pub struct Spelling {
    notation: Notation,
    has_events: bool,
    names: Vec<(&'static str, &'static str)>,
    words: Vec<(&'static str, &'static str)>,
    /// True if the user maps these names and words.
    is_mapped: bool,
    is_upper: bool,
    quotes_all: bool,
    has_extras: bool,
    clock: usize,
    null: &'static str,
    booleans: [&'static str; 2],
    brackets: [&'static str; 3],
    order: Order,
}

pub struct Written {
    pub text: String,
    /// The mapping, as options of the checker.
    pub options: String,
    /// True if the manual promises to read this spelling.
    pub must_be_read: bool,
}

impl Spelling {
    pub fn plain() -> Self {
        Spelling {
            notation: Notation::Lines,
            has_events: false,
            names: Vec::new(),
            words: Vec::new(),
            is_mapped: true,
            is_upper: false,
            quotes_all: false,
            has_extras: false,
            clock: 0,
            null: "",
            booleans: BOOLEANS[0],
            brackets: BRACKETS[0],
            order: Order::Time,
        }
    }

    pub fn random(operations: &[Operation], random: &mut Random) -> Self {
        use Notation::{Array, Edn, Lines, Log, Table};
        let has_events = random.one_in(2) && operations.iter().all(|it| it.name != "contains");
        let notation = match random.pick(&[
            Lines,
            Array,
            Edn,
            Log,
            Table(","),
            Table(","),
            Table(";"),
            Table("\t"),
            Table("|"),
        ]) {
            Edn | Log if !has_events => Lines,
            Log if operations.iter().any(|it| it.key != Datum::Nil) => Edn,
            Log => return Spelling { notation: Log, has_events, ..Spelling::plain() },
            notation => notation,
        };
        let mut others = |all: &[(&'static str, &[&'static str])], one_in| {
            let chosen = all
                .iter()
                .map(|(ours, theirs)| (*ours, random.pick(theirs), random.one_in(one_in)));
            let chosen =
                chosen.filter(|it| it.2 && !(notation == Edn && it.1.contains([' ', '0', '4'])));
            Vec::from_iter(chosen.map(|(ours, theirs, _)| (ours, theirs)))
        };
        let mut spelling = Spelling {
            notation,
            has_events,
            names: others(&NAMES, 6),
            words: others(&WORDS, 8),
            is_mapped: !random.one_in(4),
            is_upper: random.one_in(4),
            quotes_all: random.one_in(4),
            has_extras: random.one_in(3),
            clock: random.below(CLOCKS),
            null: random.pick(&NULLS),
            booleans: random.pick(&BOOLEANS),
            brackets: random.pick(&BRACKETS),
            order: random.pick(&[
                Order::Time,
                Order::Time,
                Order::Client,
                Order::Reversed,
                Order::Shuffled,
            ]),
        };
        // Events with all of Jepsen's fields may have any others, so no reader can tell that one is the key.
        let is_like_jepsen = has_events
            && spelling.has_extras
            && spelling.clock == 0
            && !matches!(notation, Table(_));
        spelling.is_mapped |= is_like_jepsen && spelling.names.iter().any(|it| it.0 == "key");
        spelling
    }

    pub fn write(&self, operations: &[Operation], random: &mut Random) -> Written {
        let mut rows = match self.has_events {
            true => operations.iter().flat_map(events).collect(),
            false => Vec::from_iter(operations.iter().map(row)),
        };
        let number = |row: &Row, index: usize| match row[index].1 {
            Datum::Number(number) => number as usize,
            Datum::Time(time) => time,
            _ => unreachable!(),
        };
        rows.sort_by_key(|row| number(row, 1));
        for (index, row) in (0..).zip(&mut rows).filter(|_| self.has_extras) {
            let node = Datum::Text(format!("n{}", random.below(3)));
            row.extend([
                ("index", Datum::Number(index)),
                ("node", node),
                ("latency_ms", Datum::Number(random.below(9) as i64)),
            ]);
        }
        match self.order {
            Order::Time => {}
            Order::Client => rows.sort_by_key(|row| number(row, 0)),
            Order::Reversed => rows.reverse(),
            Order::Shuffled => random.shuffle(&mut rows),
        }
        let mut columns: Vec<&str> = Vec::new();
        for (name, _) in rows.iter().flatten() {
            columns.extend((!columns.contains(name)).then_some(*name));
        }
        random.shuffle(&mut columns);
        let is_table = matches!(self.notation, Notation::Table(_));
        let is_in_order = self.order == Order::Time || is_table || !self.has_events;
        let is_known = self.null != "missing" || !is_table;
        let options = self.options(&rows, &columns);
        let must_be_read = self.is_mapped
            && is_in_order
            && is_known
            && self.clock != AMBIGUOUS
            && !(is_table && self.null == "-");
        Written { text: self.text(&rows, &columns), options, must_be_read }
    }

    fn options(&self, rows: &[Row], columns: &[&str]) -> String {
        let is_used = |word| rows.iter().flatten().any(|(_, datum)| *datum == Datum::Keyword(word));
        let names = self.names.iter().filter(|it| columns.contains(&it.0)).map(|it| ("column", it));
        let words = self.words.iter().filter(|it| is_used(it.0)).map(|it| ("word", it));
        let pairs = names.chain(words).filter(|_| self.is_mapped);
        pairs.map(|(option, (ours, theirs))| format!("\n{option} {ours}={theirs}")).collect()
    }

    fn renamed(&self, ours: &str, pairs: &[(&str, &str)]) -> String {
        let name = pairs.iter().find(|it| it.0 == ours).map_or(ours, |it| it.1);
        if self.is_upper { name.to_uppercase() } else { name.to_owned() }
    }

    fn text(&self, rows: &[Row], columns: &[&str]) -> String {
        let name = |field: &str| self.renamed(field, &self.names);
        let datum = |row: &Row, field: &str| {
            row.iter().find(|it| it.0 == field).map_or(Datum::Nil, |it| it.1.clone())
        };
        let map = |row: &Row| {
            let entries = row.iter().map(|(field, datum)| match self.notation {
                Notation::Edn => format!(":{} {}", name(field), self.data(datum, true)),
                _ => format!("{:?}: {}", name(field), self.data(datum, true)),
            });
            format!("{{{}}}", Vec::from_iter(entries).join(", "))
        };
        let lines: Vec<String> = match self.notation {
            Notation::Array => {
                return format!("[{}]\n", Vec::from_iter(rows.iter().map(map)).join(",\n"));
            }
            Notation::Lines | Notation::Edn => rows.iter().map(map).collect(),
            Notation::Log => {
                let line = |row| {
                    ["process", "type", "f", "value"]
                        .map(|it| self.data(&datum(row, it), true))
                        .join("\t")
                };
                rows.iter().map(line).collect()
            }
            Notation::Table(delimiter) => {
                let quoted = |cell: String| match self.quotes_all
                    || cell.contains(delimiter)
                    || cell.contains('"')
                {
                    true => format!("\"{}\"", cell.replace('"', "\"\"")),
                    false => cell,
                };
                let line = |cell: &dyn Fn(&str) -> String| {
                    Vec::from_iter(columns.iter().map(|it| quoted(cell(it)))).join(delimiter)
                };
                let rows = rows.iter().map(|row| line(&|field| self.cell(&datum(row, field))));
                [line(&name)].into_iter().chain(rows).collect()
            }
        };
        lines.join("\n") + "\n"
    }

    /// A datum in JSON or EDN. The words in a list are not the user's.
    fn data(&self, datum: &Datum, is_field: bool) -> String {
        let is_edn = matches!(self.notation, Notation::Edn | Notation::Log);
        match datum {
            Datum::Nil => if is_edn { "nil" } else { "null" }.to_owned(),
            Datum::Number(number) => number.to_string(),
            Datum::Text(text) => format!("{text:?}"),
            Datum::Keyword(word) => {
                let word =
                    if is_field { self.renamed(word, &self.words) } else { (*word).to_owned() };
                if is_edn { format!(":{word}") } else { format!("{word:?}") }
            }
            Datum::Boolean(boolean) => boolean.to_string(),
            Datum::Time(time) if self.clock < 2 => self.time(*time),
            Datum::Time(time) => format!("{:?}", self.time(*time)),
            Datum::List(items) => format!(
                "[{}]",
                Vec::from_iter(items.iter().map(|it| self.data(it, false))).join(", ")
            ),
        }
    }

    fn cell(&self, datum: &Datum) -> String {
        match datum {
            Datum::Nil => self.null.to_owned(),
            Datum::Text(text) => text.clone(),
            Datum::Keyword(word) => self.renamed(word, &self.words),
            Datum::Boolean(boolean) => self.booleans[usize::from(*boolean)].to_owned(),
            Datum::Time(time) => self.time(*time),
            Datum::Number(_) | Datum::List(_) => self.member(datum),
        }
    }

    fn member(&self, datum: &Datum) -> String {
        let Datum::List(items) = datum else { return self.data(datum, false) };
        let [opening, separator, closing] = self.brackets;
        format!(
            "{opening}{}{closing}",
            Vec::from_iter(items.iter().map(|it| self.member(it))).join(separator)
        )
    }

    /// Times are a quarter of a second apart, and pass midnight at the end of February.
    fn time(&self, time: usize) -> String {
        const DAY: usize = 24 * 60 * 60;
        let offset = if self.clock == 3 { time % 3 } else { 0 };
        let (seconds, fraction) = (DAY - 2 + time / 4 + offset * 60 * 60, time % 4 * 25);
        let (month, day) = [(2, 28), (3, 1)][seconds / DAY];
        let (hour, rest) = (
            seconds % DAY / 3600,
            format!("{:02}:{:02}.{fraction:02}", seconds / 60 % 60, seconds % 60),
        );
        let (clock, half) = ((hour + 11) % 12 + 1, ["AM", "PM"][hour / 12]);
        match self.clock {
            0 => time.to_string(),
            1 => format!("{}.{fraction:02}", 1_772_236_800 + seconds),
            2 => format!("2026-{month:02}-{day:02}T{hour:02}:{rest}Z"),
            3 => format!("2026-{month:02}-{day:02} {hour:02}:{rest}+{offset:02}"),
            4 => format!("2026-{month:02}-{day:02} {hour:02}:{rest}"),
            5 => format!("{day:02}.{month:02}.2026 {hour:02}:{rest} CET"),
            6 => format!("2026/{month}/{day} {hour}:{rest}"),
            7 => format!("{} {day}, 2026 {clock}:{rest} {half}", ["Feb", "Mar"][month - 2]),
            _ => format!("{month}/{day}/2026 {clock}:{rest} {half}"),
        }
    }
}

fn row(operation: &Operation) -> Row {
    let mut row = vec![
        ("client", Datum::Number(operation.client as i64)),
        ("call", Datum::Time(operation.call)),
        ("return", Datum::Time(operation.end)),
        ("do", Datum::Keyword(operation.name)),
        ("result", Datum::Keyword(operation.outcome)),
    ];
    row.extend((operation.key != Datum::Nil).then(|| ("key", operation.key.clone())));
    row.extend(operation.arguments.iter().chain(&operation.found).cloned());
    row
}

fn events(operation: &Operation) -> [Row; 2] {
    let (function, mut values) =
        (operation.name, operation.arguments.iter().map(|it| it.1.clone()));
    let argument = if function == "cas" {
        Datum::List(values.collect())
    } else {
        values.next().unwrap_or(Datum::Nil)
    };
    let function = [("read-all", "read"), ("transaction", "txn")]
        .iter()
        .find(|it| it.0 == function)
        .map_or(function, |it| it.1);
    let end = [("aborted", "fail"), ("open", "info")]
        .iter()
        .find(|it| it.0 == operation.outcome)
        .map_or("ok", |it| it.1);
    let result = operation.found.clone().map_or(argument.clone(), |found| found.1);
    [("invoke", operation.call, argument), (end, operation.end, result)].map(
        |(kind, time, value)| {
            let mut row = vec![
                ("process", Datum::Number(operation.client as i64)),
                ("time", Datum::Time(time)),
                ("type", Datum::Keyword(kind)),
                ("f", Datum::Keyword(function)),
                ("value", value),
            ];
            row.extend((operation.key != Datum::Nil).then(|| ("key", operation.key.clone())));
            row
        },
    )
}
