//! Extracts the bare link from pasted text. Chats, mails and documents wrap links in brackets, append
//! punctuation, and percent-encode them once or twice. All of that is accepted.

use super::declared_chars;

/// The link in `text`, from its `v` on. Its length and checksum are still to be verified, which makes
/// these repairs safe.
pub(super) fn strip(text: &str) -> String {
    let text = fully_decoded(text);
    let is_link = |c: char| c.is_ascii_alphanumeric() || "-_+/".contains(c);
    let fragment = fragment_of(&text).trim_matches(|c| !is_link(c));
    // Chats mark italics with underscores.
    let fragment = fragment.trim_start_matches('_');
    let mut link = unwrapped(fragment).replace('+', "-").replace('/', "_");
    // Text after the declared end is not part of the link, if anything separates the two.
    if let Some(due) = declared_chars(&link)
        && link.get(..due).is_some_and(str::is_ascii)
        && let Some((last, _)) = unwrapped_chars(fragment).nth(due - 1)
        && !fragment[last + 1..]
            .trim_start_matches(['-', '_'])
            .starts_with(|c: char| c.is_ascii_alphanumeric())
    {
        link.truncate(due);
    }
    link
}

/// The part of an address that holds a link or a script, without appended parameters.
pub(super) fn fragment_of(text: &str) -> &str {
    let mut parts = text.rsplit('#');
    let fragment = parts.clone().find(|part| is_versioned(part)).or(parts.next());
    fragment.unwrap_or_default().split(['?', '&']).find(|part| !part.is_empty()).unwrap_or_default()
}

/// True if a text begins like `v1.`, `s1.` or `c1.`.
pub fn is_versioned(text: &str) -> bool {
    let version = text.strip_prefix(['v', 's', 'c']).unwrap_or_default();
    let rest = version.trim_start_matches(|c: char| c.is_ascii_digit());
    rest.len() < version.len() && rest.starts_with('.')
}

/// Removes line breaks with the `>` quote markers after them, spaces, invisible characters and backslashes.
pub(super) fn unwrapped(text: &str) -> String {
    unwrapped_chars(text).map(|(_, c)| c).collect()
}

fn unwrapped_chars(text: &str) -> impl Iterator<Item = (usize, char)> {
    let mut is_gap = false;
    text.char_indices().filter(move |&(_, c)| {
        is_gap = c.is_whitespace()
            || matches!(c, '\\' | '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}')
            || is_gap && c == '>';
        !is_gap
    })
}

/// Percent-decodes a text three times, because each program that passes a link on may encode it again.
pub(super) fn fully_decoded(text: &str) -> String {
    (0..3).fold(text.to_owned(), |text, _| percent_decode(&text))
}

/// Replaces each `%` and two hexadecimal digits by the byte they stand for; any other `%` stays.
pub(super) fn percent_decode(text: &str) -> String {
    // `decode_utf8_lossy` would add 400 bytes to the first load.
    let mut decoded = Vec::with_capacity(text.len());
    percent_encoding::percent_decode_str(text).for_each(|byte| decoded.push(byte));
    String::from_utf8_lossy(&decoded).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn decorations_go_and_the_link_stays() {
        for text in [
            "v1.a-b_c",
            "#v1.a-b_c",
            "  v1.a-b_c\n",
            "https://example.org/play/?lang=zh#v1.a-b_c",
            "https://example.org/play/%23v1.a-b_c",
            "https%3A%2F%2Fexample.org%2Fplay%2F%23v1.a-b_c",
            "https%253A%252F%252Fexample.org%252Fplay%252F%2523v1.a-b_c",
            "<https://example.org/#v1.a-b_c>",
            "[here](https://example.org/#v1.a-b_c).",
            "v1.a-b_c==",
            "v1.a+b/c",
            "“v1.a-b_c”。",
        ] {
            assert_eq!(strip(text), "v1.a-b_c", "{text}");
        }
    }

    #[test]
    fn a_percent_sign_that_encodes_nothing_stays() {
        assert_eq!(percent_decode("5% of 100%25 is %zz"), "5% of 100% is %zz");
        assert_eq!(percent_decode("%E4%B8%AD"), "中");
        assert_eq!(percent_decode("%"), "%");
    }
}
