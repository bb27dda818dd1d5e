//! Text for a terminal, which obeys control characters: those from files, links and names are shown instead.

use std::io::{Write, stderr, stdout};

use stdx::one_line::shown;

/// Prints a line. A reader that stops listening (`| head`) is no error of ours.
pub(super) fn say_line(line: &str) {
    let _ = writeln!(stdout(), "{}", shown(line));
}

/// Says in one line what is wrong.
pub(super) fn complain(message: &str) {
    let _ = writeln!(stderr(), "{}", shown(message));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_object_on_a_line_stays_the_same() {
        let object = serde_json::json!({ "title": "\u{9b}1m\u{202e}\x1b" });
        let line = object.to_string();
        assert!(!shown(&line).contains(['\u{9b}', '\u{202e}', '\x1b']));
        assert_eq!(serde_json::from_str::<serde_json::Value>(&shown(&line)).unwrap(), object);
    }
}
