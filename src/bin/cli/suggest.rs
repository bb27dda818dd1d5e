//! Suggestions for a misspelled name.

use super::Diagnostic;

/// The least Jaro-Winkler similarity of a suggestion.
const SIMILARITY_MIN: f64 = 0.8;

/// The error for a name that is none of `names`. `noun` is "rule", for example.
pub fn unknown<'a>(noun: &str, word: &str, names: impl IntoIterator<Item = &'a str>) -> Diagnostic {
    let names: Vec<&str> = names.into_iter().collect();
    let hint = match closest(word, &names) {
        Some(name) => format!("did you mean {name}?"),
        None if names.is_empty() => format!("this protocol has no {noun}s"),
        None => format!("expected one of: {}", names.join(", ")),
    };
    format!("there is no {noun} “{word}”; {hint}").into()
}

/// The most similar name, if any is similar enough.
pub fn closest<'a>(word: &str, names: &[&'a str]) -> Option<&'a str> {
    // Also compare the last path segment, so that `figure-8` and `figure-8.txt` suggest `raft/figure-8`.
    let last = |name: &str| name.rsplit('/').next().unwrap_or_default().to_owned();
    let word = word.strip_suffix(".txt").unwrap_or(word);
    let similarity = |name: &str| {
        let whole = strsim::jaro_winkler(word, name);
        if word.contains('/') { whole } else { whole.max(strsim::jaro_winkler(word, &last(name))) }
    };
    let scores = names.iter().map(|name| (similarity(name), *name));
    let best = scores.max_by(|(one, _), (other, _)| one.total_cmp(other))?;
    (best.0 > SIMILARITY_MIN).then_some(best.1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_misspelled_name_gets_a_suggestion() {
        let names = ["raft/figure-8", "raft/leader-election", "abd/write-then-read"];
        for (word, name) in [
            ("raft/figur-8", Some("raft/figure-8")),
            ("figure-8", Some("raft/figure-8")),
            ("figure-8.txt", Some("raft/figure-8")),
            ("raft/leader_election", Some("raft/leader-election")),
            ("zzz", None),
            ("", None),
        ] {
            assert_eq!(closest(word, &names), name, "{word}");
        }
    }
}
