//! The conversion of a [`Phrase`] to English, and the table that undoes it for a translator.
//!
//! Released types and JSON fields hold text for people as plain strings. [`filled`] makes such a string and,
//! after [`record`], notes its template and values; [`of`] returns them. The notes never change a text, so
//! no run depends on them.

use std::borrow::Cow;
use std::cell::RefCell;
use std::fmt::Display;
use std::mem;

use crate::Phrase;
use crate::sorted_map::SortedMap;
use crate::stable_hash::hash_of;

/// The size of one generation of notes: some 20,000 different sentences. Two generations are kept.
const GENERATION_BYTES_MAX: usize = 1 << 22;
/// The memory that a string takes beside its letters, roughly.
const STRING_BYTES: usize = 32;
/// The length of `{0}`.
const HOLE_BYTES: usize = 3;

/// Templates, each followed by its values, by the hash of their English text.
// A hash table would add its code to every first load.
#[derive(Default)]
struct Notes {
    young: SortedMap<u64, Vec<String>>,
    old: SortedMap<u64, Vec<String>>,
    young_bytes: usize,
}

thread_local! {
    static NOTES: RefCell<Option<Notes>> = const { RefCell::new(None) };
}

impl Notes {
    fn add(&mut self, english: &str, template: &str, mut parts: Vec<String>) {
        let key = hash_of(english);
        if self.young.get(&key).is_some_and(|known| known[0] == template) {
            return;
        }
        if self.young_bytes > GENERATION_BYTES_MAX {
            self.old = mem::take(&mut self.young);
            self.young_bytes = 0;
        }
        parts.insert(0, template.to_owned());
        // Two templates can give one text. The later one is about to be translated.
        if let Some(known) = self.young.get_mut(&key) {
            *known = parts;
            return;
        }
        self.young_bytes += parts.iter().map(|part| part.len() + STRING_BYTES).sum::<usize>();
        self.young.insert(key, parts);
    }
}

/// Starts to take notes on this thread.
pub fn record() {
    NOTES.with_borrow_mut(|notes| _ = notes.get_or_insert_default());
}

/// The template of a text, followed by its values; empty if the text was not made from one, or long ago.
pub fn of(english: &str) -> Vec<String> {
    let key = hash_of(english);
    let find = |notes: &Notes| notes.young.get(&key).or_else(|| notes.old.get(&key)).cloned();
    NOTES.with_borrow(|notes| notes.as_ref().and_then(find)).unwrap_or_default()
}

/// Fills the placeholders `{0}` to `{9}` of a template. Nothing else writes to the table.
///
/// A count names both forms of the words after it: `{0|node is|nodes are}`. The noted template, which is the
/// key of a translation, has the plural: `{0} nodes are`.
#[inline(never)]
pub fn filled(template: &str, values: Vec<String>) -> String {
    let english = substituted(template, &values);
    NOTES.with_borrow_mut(|notes| {
        if let Some(notes) = notes {
            notes.add(&english, &plural(template), values);
        }
    });
    english
}

/// Like [`filled`], without a note.
pub(crate) fn substituted(template: &str, values: &[String]) -> String {
    let own = inflected(template, &|number| values.get(number).is_some_and(|value| value == "1"));
    let (mut english, mut from) = (String::new(), 0);
    for at in 0..own.len() {
        if let Some(value) = hole(own.as_bytes(), at, b'}').and_then(|number| values.get(number)) {
            english.push_str(&own[from..at]);
            english.push_str(value);
            from = at + HOLE_BYTES;
        }
    }
    english.push_str(&own[from..]);
    english
}

/// A template with plain placeholders, and with the singular after each count that is one.
#[inline(never)]
pub(crate) fn inflected<'a>(template: &'a str, is_one: &dyn Fn(usize) -> bool) -> Cow<'a, str> {
    let (mut plain, mut from) = (String::new(), 0);
    for at in 0..template.len() {
        if let Some(number) = hole(template.as_bytes(), at, b'|')
            && at >= from
            && let Some((forms, rest)) = template[at + HOLE_BYTES..].split_once('}')
            && let Some((one, many)) = forms.split_once('|')
        {
            for piece in [
                &template[from..at + HOLE_BYTES - 1],
                "} ",
                if is_one(number) { one } else { many },
            ] {
                plain.push_str(piece);
            }
            from = template.len() - rest.len();
        }
    }
    if from == 0 { template.into() } else { (plain + &template[from..]).into() }
}

/// A template with the plural after each count.
pub(crate) fn plural(template: &str) -> Cow<'_, str> {
    inflected(template, &|_| false)
}

/// Like [`filled`], for values that print.
// One function for all sentences: each adds only its words and a list of values to a module.
#[inline(never)]
pub fn printed(template: &str, values: &[&dyn Display]) -> String {
    filled(template, values.iter().map(ToString::to_string).collect())
}

/// [`Phrase::list`] in English.
pub fn listed(members: &[String]) -> String {
    Phrase::list(members).english()
}

/// A number with its noun in English, for text that is not translated: `1 seed`, `2 histories`.
pub fn counted(count: impl Display, noun: &str) -> String {
    let count = count.to_string();
    match noun.strip_suffix('y').filter(|stem| !stem.ends_with(['a', 'e', 'o'])) {
        _ if count == "1" => format!("1 {noun}"),
        Some(stem) => format!("{count} {stem}ies"),
        None if noun.ends_with(['s', 'x']) || noun.ends_with("sh") => format!("{count} {noun}es"),
        None => format!("{count} {noun}s"),
    }
}

/// The number of the hole that begins at this byte, if `end` follows the number.
const fn hole(template: &[u8], at: usize, end: u8) -> Option<usize> {
    let is_hole = at + HOLE_BYTES <= template.len()
        && template[at] == b'{'
        && template[at + 1].is_ascii_digit()
        && template[at + 2] == end;
    if is_hole { Some((template[at + 1] - b'0') as usize) } else { None }
}

/// The number of values that a template needs.
pub const fn holes(template: &str) -> usize {
    let (mut at, mut most) = (0, 0);
    while at < template.len() {
        if let (Some(number), _) | (_, Some(number)) =
            (hole(template.as_bytes(), at, b'}'), hole(template.as_bytes(), at, b'|'))
            && number >= most
        {
            most = number + 1;
        }
        at += 1;
    }
    most
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::worded;

    #[test]
    fn a_text_gives_back_its_template_and_values_once_notes_are_taken() {
        assert!(of(&worded!("term {0}", 1)).is_empty());
        record();
        let text = worded!("{1} takes {0} from {1}", "{1} from", worded!("client {0}", 'A'));
        assert_eq!(text, "client A takes {1} from from client A");
        assert_eq!(of(&text), ["{1} takes {0} from {1}", "{1} from", "client A"]);
        assert_eq!(of("client A"), ["client {0}", "A"]);
        assert!(of("client B").is_empty());
        assert_eq!(of(&worded!("{0} {1}", "client", 'A')), ["{0} {1}", "client", "A"]);
    }

    #[test]
    fn a_count_chooses_its_form_and_is_noted_in_the_plural() {
        record();
        let text = |nodes: u8, clients: u8| {
            worded!("{0|node is|nodes are} up, {1|client|clients}.", nodes, clients)
        };
        assert_eq!(text(1, 0), "1 node is up, 0 clients.");
        assert_eq!(text(11, 1), "11 nodes are up, 1 client.");
        assert_eq!(of(&text(1, 1)), ["{0} nodes are up, {1} clients.", "1", "1"]);
        assert_eq!(filled("{0|a} {0|{0|b} {0|", vec!["2".to_owned()]), "{0|a} 2 b {0|");
    }

    #[test]
    fn notes_outlive_one_generation_and_not_two() {
        record();
        let first = worded!("term {0}", 1);
        let fill = |letter: &str| worded!("value {0}", letter.repeat(GENERATION_BYTES_MAX));
        fill("a");
        fill("b");
        assert_eq!(of(&first), ["term {0}", "1"]);
        fill("c");
        assert!(of(&first).is_empty());
    }
}
