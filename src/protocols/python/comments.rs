//! Comments of a text: the words that people have beside a line.

/// The comment at the end of the first line whose code is meant, or the one that stands alone above it.
pub fn comment(source: &str, is_meant: impl Fn(&str) -> bool) -> String {
    let lines: Vec<(&str, &str)> = source.lines().map(split).collect();
    let Some(place) = lines.iter().position(|(code, _)| is_meant(code)) else {
        return String::new();
    };
    if !lines[place].1.is_empty() {
        return lines[place].1.to_owned();
    }
    let above = lines[..place].iter().rev();
    let mut words: Vec<&str> = above
        .take_while(|(code, comment)| code.trim().is_empty() && !comment.is_empty())
        .map(|(_, comment)| *comment)
        .collect();
    words.reverse();
    words.join(" ")
}

/// The code of a line, and its comment without its mark.
fn split(line: &str) -> (&str, &str) {
    let mut quote = None;
    let mut is_escaped = false;
    for (place, letter) in line.char_indices() {
        match (quote, letter) {
            _ if is_escaped => is_escaped = false,
            (Some(_), '\\') => is_escaped = true,
            (Some(open), _) if open == letter => quote = None,
            (None, '"' | '\'') => quote = Some(letter),
            // The marks of a task describe no rule.
            (None, '#') if line[place..].starts_with("#:") => return (&line[..place], ""),
            (None, '#') => return (&line[..place], line[place..].trim_matches(['#', ' '])),
            _ => {}
        }
    }
    (line, "")
}

/// True if code has this name, and not only as a part of another.
pub fn is_word_in(name: &str, code: &str) -> bool {
    code.split(|c: char| !c.is_alphanumeric() && c != '_').any(|word| word == name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_comment_is_beside_its_line_or_above_it() {
        let source = "x = \"#1\"  # one\n\n# Two lines\n# above.\ny = 2\nz = '\\'# no'\n";
        let of = |name: &str| comment(source, |code| is_word_in(name, code));
        assert_eq!([of("x"), of("y"), of("z"), of("w")], ["one", "Two lines above.", "", ""]);
    }
}
