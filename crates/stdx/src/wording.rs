//! The syntax of a [`Phrase`]'s template: placeholders, and the singular and plural after a count.

use std::borrow::Cow;
use std::fmt::Display;

use crate::Phrase;

/// The length of `{0}`.
const HOLE_BYTES: usize = 3;

/// Fills the placeholders `{0}` to `{9}` of a template. A count names both forms of the words after it:
/// `{0|node is|nodes are}`.
pub(crate) fn substituted(template: &str, values: &[Phrase]) -> String {
    let own = inflected(template, &|number| values.get(number).is_some_and(|value| *value == "1"));
    let (mut english, mut from) = (String::new(), 0);
    for at in 0..own.len() {
        if let Some(value) = hole(own.as_bytes(), at, b'}').and_then(|number| values.get(number)) {
            english.push_str(&own[from..at]);
            english.push_str(value.as_str());
            from = at + HOLE_BYTES;
        }
    }
    english.push_str(&own[from..]);
    english
}

/// A template with plain placeholders, and with the singular after each count that is one.
#[inline(never)]
fn inflected<'a>(template: &'a str, is_one: &dyn Fn(usize) -> bool) -> Cow<'a, str> {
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

/// A template with the plural after each count, which is the key of its translation.
pub fn plural(template: &str) -> Cow<'_, str> {
    inflected(template, &|_| false)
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
