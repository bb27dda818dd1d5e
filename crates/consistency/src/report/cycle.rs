//! Draws a dependency cycle in HTML: a card for each transaction, and a labelled arrow to the next. The
//! host's `cycle.css` supplies the styles.
//!
//! The cards run down the right column and up the left one; with an odd number, the first is centred on
//! top. The markup follows the cycle, so it also reads as a single column. The middle of a long cycle
//! is collapsed into one card.

use std::fmt::Write;

use serde::Serialize;
use stdx::{Phrase, phrase};

use super::anomaly::{AnomalyView, DependencyView};
use super::markup::escaped;
use crate::formats::Recorded;
use crate::history::label::{list, value_text};
use crate::history::{Answer, Command, Record, Step, Text, short};
use crate::transactions::Kind;

/// The maximum number of transaction cards in a drawn cycle, chosen to fit a phone's screen.
const CARDS_MAX: usize = 10;
/// The number of transactions drawn in full before the collapsed middle of a long cycle.
const BEFORE_FOLD: usize = 6;
/// The maximum number of reads and writes shown on a transaction's card.
const ROWS_MAX: usize = 4;
/// Keys and values are shortened to this many characters.
const VALUE_MAX: usize = 24;
/// The size of the colour palette for keys; further keys reuse the colours.
const COLOURS: usize = 5;

/// A dependency cycle, rendered as HTML.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct CycleView {
    /// The HTML; empty if the anomaly has no cycle.
    pub markup: String,
    /// The translatable strings in the markup. Each is the content of an element with the attribute
    /// `data-say`.
    #[cfg_attr(test, ts(as = "Vec<stdx::Untranslated>"))]
    pub texts: Vec<Phrase>,
}

/// An operation of a transaction on one key.
struct Access<'a> {
    key: &'a str,
    /// The operation without its key, such as `append 3`.
    text: String,
    written: Option<String>,
    /// True for an append to a list, as opposed to a read or an overwrite.
    appends: bool,
    /// The items of a list that was read.
    items: Vec<String>,
}

fn accesses(record: &Record) -> Vec<Access<'_>> {
    let read = |key, found: Option<&str>| {
        let text = ["read ", &short(found.unwrap_or("?"), VALUE_MAX)].concat();
        Access { key, text, written: None, appends: false, items: Vec::new() }
    };
    let read_list = |key, items: Option<&[Text]>| Access {
        items: items.into_iter().flatten().map(|item| short(item, VALUE_MAX)).collect(),
        ..read(key, items.map(list).as_deref())
    };
    let write = |key, verb: &str, value: &str| {
        let value = short(value, VALUE_MAX);
        let text = [verb, " ", &value].concat();
        Access { key, text, written: Some(value), appends: verb == "append", items: Vec::new() }
    };
    let key: &str = &record.key;
    match (&record.command, &record.answer) {
        (Command::Transaction(steps), _) => {
            let mut all = Vec::new();
            for step in steps {
                all.push(match step {
                    Step::Read(key, found) => {
                        read(key, found.as_ref().map(|it| value_text(it.as_ref())))
                    }
                    Step::ReadList(key, items) => read_list(key, items.as_deref()),
                    Step::Write(key, value) => write(key, "write", value_text(value.as_ref())),
                    Step::Append(key, item) => write(key, "append", item),
                    Step::Transfer(..) => continue,
                });
            }
            all
        }
        (Command::Write(value), _) => vec![write(key, "write", value_text(value.as_ref()))],
        (Command::Append(item), _) => vec![write(key, "append", item)],
        (_, Answer::Found(value)) => vec![read(key, Some(value_text(value.as_ref())))],
        (_, Answer::Items(items)) => vec![read_list(key, Some(items))],
        _ => Vec::new(),
    }
}

fn kind_of(dependency: &DependencyView) -> Kind {
    let kinds = [Kind::Write, Kind::Read, Kind::Anti, Kind::Session];
    kinds.into_iter().find(|kind| kind.name() == dependency.kind).unwrap_or(Kind::Time)
}

struct Drawing<'a> {
    view: CycleView,
    recorded: &'a Recorded,
    /// The key of each dependency, if it has one.
    keys: Vec<Option<Text>>,
}

impl AnomalyView {
    /// Renders the anomaly's dependency cycle as HTML. `line` formats a line number of the file as a label.
    pub fn cycle(&self, recorded: &Recorded, line: &dyn Fn(u32) -> Phrase) -> CycleView {
        if self.circle.len() < 2 {
            return CycleView::default();
        }
        let keys = self.circle.iter().map(|one| one.key.clone()).collect();
        let mut drawing = Drawing { view: CycleView::default(), recorded, keys };
        let last = self.circle.len() - 1;
        let mut cards: Vec<Option<usize>> = (0..=last).map(Some).collect();
        if cards.len() > CARDS_MAX {
            cards.splice(BEFORE_FOLD..last, [None]);
        }
        let (count, on_top) = (cards.len(), cards.len() % 2);
        let first_up = on_top + count / 2;
        let shape = if on_top == 1 { "odd" } else { "even" };
        let size = if count < 4 { " small" } else { "" };
        drawing.put(&format!("<div class=\"cycle\"><div class=\"ring {shape}{size}\">"));
        drawing.name(self);
        // With an even number of cards, the first one starts the right column; with an odd number it is
        // centred above both.
        for (at, card) in cards.iter().enumerate() {
            let is_last = at + 1 == count;
            if at == on_top || at == first_up {
                let column = if at == on_top { "down" } else { "up" };
                drawing.put(&format!("<div class=\"column {column}\">"));
            }
            match card {
                Some(index) => drawing.card(self, *index, line),
                None => drawing.fold(self, line),
            }
            if is_last || at + 1 == first_up {
                drawing.put("</div>");
            }
            let way = match at {
                _ if is_last => "closing",
                _ if at < on_top => "opening",
                _ if at + 1 == first_up => "across",
                _ => "along",
            };
            drawing.put(&format!("<div class=\"arrow {way}"));
            match card.or((self.more == 0).then(|| last - 1)) {
                Some(index) => drawing.arrow(self, index),
                None => drawing.put("\">"),
            }
            drawing.put("</div>");
        }
        drawing.put("</div></div>");
        drawing.view
    }
}

impl Drawing<'_> {
    fn put(&mut self, markup: &str) {
        self.view.markup += markup;
    }

    /// Writes an HTML element with translatable text. `tag` is the element's name, optionally followed
    /// by attributes.
    fn say(&mut self, tag: &str, text: Phrase) {
        let name = tag.split(' ').next().unwrap_or(tag);
        let _ = write!(self.view.markup, "<{tag} data-say>{}</{name}> ", escaped(text.as_str()));
        self.view.texts.push(text);
    }

    fn accesses(&self, one: &DependencyView) -> Vec<Access<'_>> {
        accesses(&self.recorded.history.records[one.place as usize])
    }

    /// The CSS class that gives a key its colour; empty for a key outside the cycle.
    fn colour(&self, key: &str) -> String {
        let mut before: Vec<&str> = Vec::new();
        for other in self.keys.iter().flatten() {
            if **other == *key {
                return format!("key{}", before.len() % COLOURS);
            }
            if !before.contains(&&**other) {
                before.push(other);
            }
        }
        String::new()
    }

    fn name(&mut self, anomaly: &AnomalyView) {
        self.put("<p class=\"name\">");
        self.say("b", anomaly.name.clone());
        if let Some(also) = anomaly.also {
            self.say("i", also.into());
        }
        self.say("span", "Each must come before the next, so no serial order exists.".into());
        self.put("</p>");
    }

    /// Draws one transaction, with the reads and writes that cause its two dependencies. If neither
    /// dependency has a key, all are shown.
    fn card(&mut self, anomaly: &AnomalyView, index: usize, line: &dyn Fn(u32) -> Phrase) {
        let one = &anomaly.circle[index];
        let before = (index + self.keys.len() - 1) % self.keys.len();
        let (coming, going) = (self.keys[before].as_deref(), self.keys[index].as_deref());
        // A dependency joins two writes, except that a read dependency ends at a read and an
        // anti-dependency starts at one.
        let ends_at_write = anomaly.circle[before].kind != Kind::Read.name();
        let begins_at_write = one.kind != Kind::Anti.name();
        let (reached, left) = (self.ends(anomaly, before).1, self.ends(anomaly, index).0);
        let (reached, left) = (reached.filter(|_| ends_at_write), left.filter(|_| begins_at_write));
        let mut rows = Vec::new();
        for Access { key, text, written, .. } in self.accesses(one) {
            let is_shown = (coming, going) == (None, None)
                || (coming, &reached) == (Some(key), &written)
                || (going, &left) == (Some(key), &written);
            let row = (self.colour(key), short(key, VALUE_MAX), text);
            if is_shown && !rows.contains(&row) {
                rows.push(row);
            }
        }
        let (place, text) = (one.place, escaped(&one.text));
        self.put(&format!("<div class=\"card\" data-place=\"{place}\" title=\"{text}\"><p>"));
        self.say("b", line(one.line));
        self.say("span", phrase!("client {0}", one.client));
        self.put("</p>");
        let more = rows.len().saturating_sub(ROWS_MAX);
        for (colour, key, text) in rows.into_iter().take(ROWS_MAX) {
            self.put(&format!("<p class=\"access {colour}\">"));
            if !key.is_empty() {
                self.say("span", phrase!("key {0}", key));
            }
            self.put(&format!("<b>{}</b></p>", escaped(&text)));
        }
        if more > 0 {
            self.say("span", phrase!("… {0} more", more));
        }
        self.put("</div>");
    }

    /// Draws the collapsed middle of a long cycle as one card, with only line numbers and kinds of
    /// dependency.
    fn fold(&mut self, anomaly: &AnomalyView, line: &dyn Fn(u32) -> Phrase) {
        let folded = &anomaly.circle[BEFORE_FOLD..anomaly.circle.len() - 1];
        self.put("<div class=\"card fold\"><p>");
        self.say("b", phrase!("… {0} more", folded.len() + anomaly.more));
        self.put("</p><p>");
        for (at, one) in folded.iter().enumerate() {
            self.put(&format!("<span title=\"{}\">", escaped(&one.text)));
            match at {
                0 => self.say("b", line(one.line)),
                _ => self.put(&format!("<b>{}</b> ", one.line)),
            }
            if at + 1 < folded.len() || anomaly.more > 0 {
                self.put(&format!("<i class=\"{0}\">{0}</i>", kind_of(one).sign()));
            }
            self.put("</span> ");
        }
        self.put(if anomaly.more > 0 { "…</p></div>" } else { "</p></div>" });
    }

    /// The values that the source and the target transaction of a dependency wrote to its key.
    fn ends(&self, anomaly: &AnomalyView, index: usize) -> (Option<String>, Option<String>) {
        let of_key = |place: usize| {
            let mut all = self.accesses(&anomaly.circle[place % anomaly.circle.len()]);
            all.retain(|access| Some(access.key) == self.keys[index].as_deref());
            all
        };
        let (own, next) = (of_key(index), of_key(index + 1));
        let last = |all: &[Access<'_>]| all.iter().rev().find_map(|it| it.written.clone());
        // The arrow points to the next version: the target's first append that the source did not read,
        // or else the target's last write.
        let is_unread =
            |item: &String| own.iter().any(|it| it.written.is_none() && !it.items.contains(item));
        let is_anti = kind_of(&anomaly.circle[index]) == Kind::Anti;
        let mut appended = next.iter().filter(|it| it.appends).filter_map(|it| it.written.clone());
        let following = appended.find(|item| !is_anti || is_unread(item));
        (last(&own), following.or_else(|| last(&next)))
    }

    /// Completes the opening tag of a dependency's arrow, which the caller began, and writes the
    /// arrow's labels.
    fn arrow(&mut self, anomaly: &AnomalyView, index: usize) {
        let (one, key) = (&anomaly.circle[index], self.keys[index].clone());
        let (kind, (from, to)) = (kind_of(one), self.ends(anomaly, index));
        let label = match (kind, from, to) {
            (Kind::Write, Some(first), Some(then)) => phrase!("{0} follows {1}", then, first),
            (Kind::Read, Some(value), _) => phrase!("the read saw {0}", value),
            (Kind::Anti, _, Some(value)) => phrase!("the read missed {0}", value),
            (Kind::Session, ..) => "same client, later".into(),
            (Kind::Time, ..) => "ended before the next began".into(),
            _ => one.why.clone(),
        };
        let sign = kind.sign();
        let colour = key.map_or(String::new(), |key| self.colour(&key));
        self.put(&format!(" {sign}\"><span class=\"sign {colour}\">{sign}</span> <p>"));
        self.say("b", label);
        self.say("span", one.kind.into());
        self.say("span class=\"why\"", one.why.clone());
        self.put("</p>");
    }
}

#[cfg(test)]
mod tests {
    use crate::Limits;
    use crate::report::Judging;

    /// A history with a cycle of `count` anti-dependencies: each client reads its own key and appends
    /// to the previous client's.
    fn ring(count: u32) -> Judging {
        let mut events = Vec::new();
        for (kind, found) in [("invoke", "nil"), ("ok", "[]")] {
            for client in 0..count {
                let (before, value) = ((client + count - 1) % count, 100 + client);
                let steps =
                    format!("[:r {client} {found}] [:append {before} {value}] [:r 99 {found}]");
                events
                    .push(format!("{{:process {client} :type :{kind} :f :txn :value [{steps}]}}"));
            }
        }
        Judging::open(&events.join("\n"), None, None, "", Limits::default()).unwrap()
    }

    #[test]
    fn a_read_has_missed_the_first_of_several_appends() {
        let event = |client, kind, steps: &str| {
            format!("{{:process {client} :type :{kind} :f :txn :value [{steps}]}}\n")
        };
        let text = [
            event(0, "invoke", "[:r 1 nil] [:append 2 6] [:append 2 7]"),
            event(1, "invoke", "[:r 2 nil] [:append 1 3]"),
            event(0, "ok", "[:r 1 []] [:append 2 6] [:append 2 7]"),
            event(1, "ok", "[:r 2 []] [:append 1 3]"),
        ];
        let mut judging = Judging::open(&text.concat(), None, None, "", Limits::default()).unwrap();
        judging.levels();
        let cycle = judging.cycle("serializable");
        assert!(cycle.texts.iter().any(|text| text == "the read missed 6"), "{cycle:?}");
        assert!(cycle.markup.contains("append 6<") && !cycle.markup.contains("append 7<"));
    }

    #[test]
    fn a_cycle_has_a_card_and_an_arrow_for_each_of_at_most_ten_transactions() {
        for (count, cards) in [(2, 2), (3, 3), (4, 4), (7, 7), (10, 10), (11, 8), (40, 8)] {
            let mut judging = ring(count);
            let levels = judging.levels();
            let state = |id| levels.iter().find(|level| level.id == id).unwrap().verdict.state;
            assert_eq!((state("serializable"), state("snapshot-isolation")), ("violated", "holds"));
            let html = judging.cycle("serializable").markup;
            assert_eq!(html.matches("class=\"card").count(), cards, "{html}");
            assert_eq!(html.matches("class=\"arrow ").count(), cards, "{html}");
            assert_eq!(html.matches("<div").count(), html.matches("</div>").count(), "{html}");
            assert!(!html.contains(">key 99<"), "only the keys of the cycle: {html}");
            assert_eq!(judging.cycle("snapshot-isolation").markup, "");
        }
    }

    #[test]
    fn the_fold_counts_its_transactions_and_keeps_the_dependencies_that_are_known() {
        for (count, folded, signs) in
            [(13, "… 6 more", 13), (30, "… 23 more", 30), (40, "… 33 more", 30)]
        {
            let mut judging = ring(count);
            judging.levels();
            let cycle = judging.cycle("serializable");
            assert!(cycle.texts.iter().any(|text| text == folded), "{:?}", cycle.texts);
            assert_eq!(cycle.markup.matches(">rw<").count(), signs, "{}", cycle.markup);
        }
    }

    #[test]
    fn an_arrow_names_its_value_and_calls_a_number_a_key() {
        let mut judging = ring(2);
        judging.levels();
        let texts = judging.cycle("serializable").texts;
        let at = texts.iter().position(|it| it == "client 0 read key 0 before client 1 wrote it");
        assert_eq!(texts[at.unwrap() - 2], "the read missed 101");
    }
}
