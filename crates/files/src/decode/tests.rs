//! The cases that the page's decoder must pass too, and the warning.

use super::*;

fn unescaped(escaped: &str) -> Vec<u8> {
    let mut pieces = escaped.split('%');
    let mut bytes = pieces.next().unwrap().as_bytes().to_vec();
    for piece in pieces {
        bytes.push(u8::from_str_radix(&piece[..2], 16).unwrap());
        bytes.extend(piece[2..].bytes());
    }
    bytes
}

#[test]
fn each_case_has_its_text_or_its_position() {
    for case in include_str!("cases.txt").lines().filter(|line| !line.starts_with('#')) {
        let (input, expected) = case.split_once(" => ").unwrap();
        let (label, escaped) = input.split_once(' ').unwrap();
        let chosen = (label != "-").then(|| label.parse().unwrap());
        let found = match decode("a", unescaped(escaped), chosen, false) {
            Ok(decoded) => decoded.text.trim_end().replace('\0', "%00"),
            Err(error) => {
                error.position.map(|at| format!("refused {}:{}", at.line, at.column)).unwrap()
            }
        };
        assert_eq!(found, expected, "{input}");
    }
}

#[test]
fn a_log_may_end_within_a_character() {
    for (escaped, text) in [("a%0A%E9%A2", "a\n"), ("%D3%E0%B6", "余"), ("%FF%FEa%00b", "a")] {
        assert_eq!(decode("a", unescaped(escaped), "gbk".parse().ok(), true).unwrap().text, text);
    }
}

#[test]
fn only_a_file_with_two_possible_readings_gets_a_warning() {
    for (escaped, is_warned) in
        [("%D2%BB", true), ("abc", false), ("%EF%BB%BF%D2%BB", false), ("%D3%E0", false)]
    {
        let decoded = decode("a", unescaped(escaped), "gbk".parse().ok(), false).unwrap();
        assert_eq!(decoded.warning.is_some(), is_warned, "{escaped}");
    }
}
