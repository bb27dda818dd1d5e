//! Text from files, links and programs as one line of a terminal or a transcript.

use std::borrow::Cow;

/// One line of text in which nothing moves the cursor, ends the line, or changes colours, titles or the
/// direction of writing. Such characters are written as JSON writes them: an object on a line stays the same.
pub fn shown(line: &str) -> Cow<'_, str> {
    if !line.contains(is_obeyed) {
        return Cow::Borrowed(line);
    }
    let mut shown = String::with_capacity(line.len() + 16);
    for c in line.chars() {
        if is_obeyed(c) {
            shown += &format!("\\u{:04x}", u32::from(c));
        } else {
            shown.push(c);
        }
    }
    Cow::Owned(shown)
}

fn is_obeyed(c: char) -> bool {
    c.is_control() && c != '\t'
        || matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{2028}' | '\u{2029}')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_a_terminal_would_obey_is_shown_and_the_rest_stays() {
        for plain in ["", "a\tb → c", "领导者 👩‍💻 e\u{301}", "\u{200f}שלום"] {
            assert!(matches!(shown(plain), Cow::Borrowed(line) if line == plain), "{plain}");
        }
        assert_eq!(shown("\x1b[2Ja\r\nb\u{7f}"), "\\u001b[2Ja\\u000d\\u000ab\\u007f");
        assert_eq!(shown("\u{9b}31m \u{202e}x\u{2069}"), "\\u009b31m \\u202ex\\u2069");
    }
}
