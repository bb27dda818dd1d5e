//! Shorter alternatives of texts. Sources and modules give plain text, so the alternatives follow from its
//! punctuation, by the same rules for all protocols.

use super::{Entry, Row, ShortRow};
use stdx::{Phrase, Say};

/// The minimum number of letters of a name that may be abbreviated to its first few letters.
const LONG_NAME: usize = 7;

/// The parts of a text such as `ballot 1 · promised 2`.
#[inline(never)]
pub fn pieces(text: &str) -> Vec<&str> {
    text.split('·').map(str::trim_ascii).filter(|piece| !piece.is_empty()).collect()
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Derives the shorter forms of a log entry that is given as plain text: the part after the last `·`, and
/// within that part the value after an operator such as `=`.
pub fn parse_entry(entry: &mut Entry) {
    let Some(last) = pieces(entry.text.as_str()).pop() else { return };
    entry.number = entry.text.as_str().parse().ok();
    entry.is_no_op = last == "no-op";
    let value = match last.split_once(['=', '+', '←', '→']) {
        Some((key, value)) if !key.is_empty() => value.trim_ascii(),
        _ if entry.is_no_op => "–",
        _ => "",
    };
    for text in [last, value] {
        if !text.is_empty() && entry.text != text {
            entry.shorter.push(entry.text.excerpt(text));
        }
    }
}

/// Separates the version from a row that is given as plain text, such as `v1 · x = tea`.
pub fn parse_row(row: &mut Row) {
    if let Some((version, text)) = row.text.as_str().split_once([':', '·'])
        && text.starts_with(' ')
        && version.trim_ascii().strip_prefix('v').is_some_and(is_number)
    {
        (row.version, row.text) =
            (version.trim_ascii().to_owned(), row.text.part(text.trim_ascii()));
    }
}

/// Adds the shorter alternatives of a table row. None of them shows a name without its value.
pub fn shorten_row(row: &mut Row) {
    let (text, note) = (row.text.as_str(), row.note.as_str());
    if note.is_empty() {
        return;
    }
    let mut add = |text: &str, note: &str| {
        row.shorter.push(ShortRow { text: row.text.excerpt(text), note: row.note.excerpt(note) })
    };
    for piece in pieces(note).into_iter().rev().filter(|piece| *piece != note) {
        add(text, piece);
    }
    if !row.version.is_empty() {
        let text = Phrase::join(vec![row.version.said(), row.text.clone()], " · ");
        return row.shorter.push(ShortRow { text, note: Phrase::default() });
    }
    if text.contains(['=', ':']) {
        return add(text, "");
    }
    let items: Vec<&str> = note.split(' ').collect();
    if items.len() > 2 && items.iter().all(|item| is_number(item.trim_matches(['n', ',']))) {
        for count in (1..items.len()).rev() {
            add(text, &format!("{} +{}", items[..count].join(" "), items.len() - count));
        }
    }
    // An outcome is never abbreviated.
    if text.len() >= LONG_NAME
        && text.bytes().all(|it| it.is_ascii_lowercase())
        && row.outcome.is_none()
    {
        for length in [4, 3] {
            add(&format!("{}.", &text[..length]), note);
        }
    }
}

/// A message's label without its details, or without a kind in capitals that stands before them.
pub fn of_label(label: &Phrase) -> Option<Phrase> {
    if let Some((head, details)) = label.as_str().rsplit_once(':')
        && details.starts_with(' ')
        && head.ends_with(|last: char| last.is_ascii_digit())
    {
        return Some(label.part(head));
    }
    let (head, details) = label.as_str().split_once('·')?;
    let is_kind = head.trim_ascii().bytes().all(|byte| byte.is_ascii_uppercase());
    Some(label.part(if is_kind { details } else { head }.trim_ascii()))
}
