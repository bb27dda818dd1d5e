//! No message says “1 clients”.

use super::sources;

/// The nouns that messages count.
const NOUNS: &str = "acceptances acceptors actions addresses arguments backups bytes characters \
    clients copies deliveries disks entries events executions faults fields futures \
    histories ids items keys lines links logs members messages nodes operations \
    others outcomes pre-votes processes replicas replies requests rounds rules runs seeds servers \
    sites states steps threads timers transactions updates values votes";
const ADJECTIVES: [&str; 4] = ["more", "other", "random", "client"];
/// A count near one of these is a fixed limit.
const LIMITS: [&str; 3] = ["_MAX", "_max", "{most}"];
/// A verb follows the placeholder, or the text is only used for several.
const EXCEPTIONS: [&str; 7] = [
    "{SEEDS} seeds",
    "{} seeds failed",
    "{name} runs",
    "{name} votes",
    "{name} links",
    "{count} executions",
    "all {count} ids",
];

/// True if a plural follows a plain placeholder.
fn has_bare_plural(line: &str) -> bool {
    line.match_indices("} ").any(|(at, end)| {
        let is_placeholder = line[..at]
            .trim_end_matches(|it: char| it.is_alphanumeric() || it == '_')
            .ends_with('{');
        let mut words = line[at + end.len()..].split(|it: char| !it.is_alphabetic() && it != '-');
        let noun = words.find(|word| !ADJECTIVES.contains(word));
        is_placeholder && NOUNS.split(' ').any(|known| Some(known) == noun)
    })
}

#[test]
fn a_counted_noun_has_a_singular() {
    assert!(has_bare_plural("{1} nodes,") && has_bare_plural("{count} more steps"));
    assert!(has_bare_plural("{0} of the {1} pre-votes"));
    assert!(!has_bare_plural("{1|node|nodes} runs") && !has_bare_plural("{0} leads"));
    let mut wrong = Vec::new();
    for source in sources() {
        let is_product = source.is_below(&["src/", "crates/", "www/locale/en"])
            && !source.path.contains("tests");
        // A node keeps the text of its runtime error, so the fingerprints in links depend on that text.
        if !is_product
            || !source.ends(&[".rs", ".js"])
            || source.is_below(&["crates/language/src/run/"])
        {
            continue;
        }
        let lines = Vec::from_iter(source.text.lines().take_while(|line| *line != "mod tests {"));
        for (index, line) in lines.iter().enumerate().filter(|(_, line)| has_bare_plural(line)) {
            let mut near = lines[index..].iter().take(3);
            let is_exempt = line.trim_start().starts_with("//")
                || EXCEPTIONS.iter().any(|it| line.contains(it))
                || near.any(|line| LIMITS.iter().any(|it| line.contains(it)));
            if !is_exempt {
                wrong.push(format!("{}:{}: {}", source.path, index + 1, line.trim()));
            }
        }
    }
    assert!(
        wrong.is_empty(),
        "write a count as {{0|node|nodes}}, or in `format!` by `counted`:\n{}",
        wrong.join("\n")
    );
}
