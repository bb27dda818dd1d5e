//! The nulls, booleans and arrays in cells.

use std::borrow::Cow;

/// The deepest array, which prevents a stack overflow.
const DEPTH_MAX: u32 = 8;

fn is_among(text: &str, words: &[&str]) -> bool {
    words.iter().any(|word| word.eq_ignore_ascii_case(text))
}

/// True for a cell that means no value in any table.
pub fn is_null(cell: &str) -> bool {
    cell.is_empty() || cell == "\\N" || cell == "None" || is_among(cell, &["nil", "null"])
}

/// True for a cell that some tables use for no value and others as data: signs alone, such as `-`, or an
/// abbreviation among any signs, such as `NA`, `#N/A` or `(null)`.
pub fn may_be_null(cell: &str) -> bool {
    const BYTES_MAX: usize = 12;
    if cell.len() > BYTES_MAX || is_null(cell) || cell.bytes().any(|byte| byte.is_ascii_digit()) {
        return false;
    }
    let letters: String = cell.chars().filter(|c| c.is_alphabetic()).collect();
    is_among(&letters, &["na", "nan", "nat", "nil", "null", "none", "undefined"])
        || letters.is_empty() && !cell.contains(['[', '{'])
}

/// The truth value of a cell that must have one.
pub fn boolean(cell: &str) -> Option<bool> {
    let is_true = is_among(cell, &["true", "t", "yes", "y", "1", "1.0"]);
    (is_true || is_among(cell, &["false", "f", "no", "n", "0", "0.0"])).then_some(is_true)
}

/// A member of an array.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Item<'a> {
    /// A text, without its quotes.
    Text(Cow<'a, str>),
    /// An array.
    Array(Vec<Item<'a>>),
}

/// Reads PostgreSQL's `{a,"b c"}`, R's `c("a", "b c")` or Python's `['a', 'b c']`.
pub fn array(cell: &str) -> Option<Item<'_>> {
    if cell.ends_with("(0)") && ["character(0)", "numeric(0)", "integer(0)"].contains(&cell) {
        return Some(Item::Array(Vec::new()));
    }
    let (item, rest) = item(cell, None, DEPTH_MAX)?;
    (rest.is_empty() && matches!(item, Item::Array(_))).then_some(item)
}

/// The item at the start of a text, and the text after it. `closing` ends the array around it.
fn item(text: &str, closing: Option<char>, depth: u32) -> Option<(Item<'_>, &str)> {
    const BRACKETS: [(&str, char); 5] =
        [("{", '}'), ("[", ']'), ("(", ')'), ("c(", ')'), ("list(", ')')];
    // PostgreSQL quotes only for its own signs, so other brackets and apostrophes are letters there.
    let is_in_braces = closing == Some('}');
    for (opening, closing) in &BRACKETS[..if is_in_braces { 1 } else { BRACKETS.len() }] {
        if let Some(rest) = text.strip_prefix(opening) {
            return members(rest, *closing, depth.checked_sub(1)?);
        }
    }
    let closing = closing?;
    let first = text.chars().next()?;
    if first == '"' || first == '\'' && !is_in_braces {
        return quoted(&text[1..], first);
    }
    let (word, rest) = text.split_at(text.find([',', closing])?);
    // A word with a space or a quote belongs to another notation, such as the maps of EDN and JSON.
    (!word.is_empty() && !word.contains([' ', '"'])).then_some((Item::Text(word.into()), rest))
}

fn members(mut text: &str, closing: char, depth: u32) -> Option<(Item<'_>, &str)> {
    let mut items = Vec::new();
    loop {
        if let Some(rest) = text.strip_prefix(closing) {
            return Some((Item::Array(items), rest));
        }
        if !items.is_empty() {
            text = text.strip_prefix(',')?.trim_start();
        }
        let (next, rest) = item(text, Some(closing), depth)?;
        items.push(next);
        text = rest;
    }
}

fn quoted(text: &str, quote: char) -> Option<(Item<'_>, &str)> {
    let (mut content, mut rest) = (String::new(), text.char_indices());
    loop {
        match rest.next()? {
            (end, next) if next == quote => {
                let content =
                    if content.len() == end { text[..end].into() } else { content.into() };
                return Some((Item::Text(content), &text[end + 1..]));
            }
            (_, '\\') => content.push(match rest.next()?.1 {
                'n' => '\n',
                't' => '\t',
                other => other,
            }),
            (_, next) => content.push(next),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arrays_of_every_notation_are_read() {
        let text = |text: &'static str| Item::Text(text.into());
        let expected = Item::Array(vec![text("7"), text("a \"b"), Item::Array(vec![])]);
        for cell in [r#"{7,"a \"b",{}}"#, r#"list(7, "a \"b", c())"#, r#"[7, 'a "b', []]"#] {
            assert_eq!(array(cell).as_ref(), Some(&expected), "{cell}");
        }
        for other in ["7", "", "{0 6, 1 4}", r#"{"a":1}"#, "{a", "{a,}", "{a}b", &"{".repeat(9_999)]
        {
            assert_eq!(array(other), None, "{other}");
        }
    }

    #[test]
    fn a_doubtful_null_is_not_a_null() {
        assert!(["NA", "#N/A", "<NA>", "(null)", "-", "∅"].iter().all(|it| may_be_null(it)));
        assert!(!["", "\\N", "-1", "name", "[]", "一"].iter().any(|it| may_be_null(it)));
    }
}
