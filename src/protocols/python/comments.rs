//! Extracts the comments that describe lines of a protocol's source code.

/// The comment for the first line whose code satisfies `is_meant`: the one at the end of that line, or else
/// the comment lines just above it.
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

/// Splits a line into its code and its comment, without the `#`.
fn split(line: &str) -> (&str, &str) {
    let mut quote = None;
    let mut is_escaped = false;
    for (place, letter) in line.char_indices() {
        match (quote, letter) {
            _ if is_escaped => is_escaped = false,
            (Some(_), '\\') => is_escaped = true,
            (Some(open), _) if open == letter => quote = None,
            (None, '"' | '\'') => quote = Some(letter),
            // A `#:` comment is an exercise marker, not the description of a rule.
            (None, '#') if line[place..].starts_with("#:") => return (&line[..place], ""),
            (None, '#') => return (&line[..place], line[place..].trim_matches(['#', ' '])),
            _ => {}
        }
    }
    (line, "")
}

/// True if `code` contains `name` as a whole identifier, not only as part of a longer one.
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
