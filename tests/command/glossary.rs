//! What users read uses the field's terms.

use std::fs;
use std::path::Path;

use consensus_playground::scenario::text;

use crate::common::command::{complains, ends, json};

/// Retired words, and what to write instead. A word that ends in `*` stands for all that begin like it.
const RETIRED: &[(&str, &str)] = &[
    ("surprise*", "event, or fault"),
    ("promis*", "guarantee or invariant; a promise is Paxos's message"),
    ("circle*", "cycle"),
    ("judg*", "check"),
    ("hunt*", "known counterexample"),
    ("liar*", "Byzantine node"),
    ("lying", "Byzantine"),
    ("protocol's text", "source code"),
    ("protocol text", "source code"),
    ("written protocol*", "user-defined protocol"),
    ("dead message*", "obsolete message"),
    ("on offer", "allowed"),
    ("timely", "drop stale messages"),
    ("client asks", "sends a request"),
    ("clients ask", "send requests"),
    ("by hand", "manual"),
    ("defect*", "internal error"),
    ("current moment", "step, or time"),
    ("present moment", "step, or time"),
    ("this moment", "step, or time"),
    ("at place", "index, or slot"),
    ("to place", "index, or slot"),
    ("shipped", "built-in"),
    ("preset*", "built-in"),
];

/// A retired word is right in a text whose path or content has one of these.
const EXCEPTIONS: &[(&str, &[&str])] = &[
    // Paxos's message, also where Paxos Commit sends it, and its row in the Chinese glossary.
    (
        "promis*",
        &["paxos", "acceptor", "ballot", "[promised ", "a promise is on the disk", "| 承诺 |"],
    ),
    // A gloss beside the term. The role `liar` and the examples' comments are part of scenarios and links.
    ("liar*", &["byzantine", "a liar is in both"]),
    ("lying", &["a lying commander", "a lying leader gets", "a lying leader replaces"]),
    // The arrangement of nodes, which is no cycle of dependencies.
    (
        "circle*",
        &[
            "circle of nodes",
            "figure or circle",
            "figure 或 circle",
            "figure, circle",
            "circle, rows",
        ],
    ),
    // A field's name, which scenarios spell in `expect n2 ended-by-hand`.
    ("by hand", &["ended by hand"]),
    // The library for parallel searches, and the adjective in its usual meaning.
    ("timely", &["dataflow", "timely's", "leaves out timely", "timely, reliable"]),
];

fn has(text: &str, word: &str) -> bool {
    let (stem, is_prefix) = word.strip_suffix('*').map_or((word, false), |stem| (stem, true));
    let is_letter = |c: char| c.is_ascii_alphanumeric() || "-_/".contains(c);
    text.match_indices(stem).any(|(at, _)| {
        !text[..at].ends_with(is_letter)
            && (is_prefix || !text[at + stem.len()..].starts_with(is_letter))
    })
}

/// The retired words of a text. Code in backticks and `{placeholders}` are names, not words.
fn retired_in(place: &str, text: &str) -> Vec<String> {
    let prose: String = text.split('`').step_by(2).collect();
    let prose: String = prose.split(['{', '}']).step_by(2).collect();
    let prose = prose.split_whitespace().collect::<Vec<_>>().join(" ").to_lowercase();
    let context = format!("{place} {}", text.to_lowercase());
    let is_excepted = |word: &str| {
        let contexts = EXCEPTIONS.iter().filter(|(excepted, _)| *excepted == word);
        contexts.flat_map(|(_, contexts)| *contexts).any(|known| context.contains(known))
    };
    (RETIRED.iter())
        .filter(|(word, _)| has(&prose, word) && !is_excepted(word))
        .map(|(word, term)| format!("{place}: for “{word}” write {term}: {}", text.trim()))
        .collect()
}

/// Fails on a retired word in the texts that `texts_of` finds in the files below these paths.
fn check_files(paths: &[&str], ending: &str, texts_of: fn(&str) -> Vec<&str>) {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut pending: Vec<_> = paths.iter().map(|path| root.join(path)).collect();
    let (mut wrong, mut count) = (Vec::new(), 0);
    while let Some(path) = pending.pop() {
        let place = path.strip_prefix(root).unwrap().to_string_lossy().into_owned();
        assert!(path.exists(), "there is no {place}");
        if path.is_dir() {
            pending.extend(fs::read_dir(&path).unwrap().map(|entry| entry.unwrap().path()));
        } else if place.ends_with(ending) {
            for text in texts_of(&fs::read_to_string(&path).unwrap()) {
                count += 1;
                wrong.extend(retired_in(&place, text));
            }
        }
    }
    assert!(count > 100, "only {count} texts in {paths:?}");
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

/// The string literals of several words in Rust, JavaScript or JSON. A single word is a key or a name.
fn phrases(source: &str) -> Vec<&str> {
    let code = source.split("#[cfg(test)]\nmod tests").next().unwrap_or(source);
    (code.lines())
        .filter(|line| !line.trim_start().starts_with("//") && !line.contains("<circle"))
        .flat_map(|line| line.split('"').skip(1).step_by(2))
        .filter(|literal| literal.trim().contains(' '))
        .collect()
}

#[test]
fn the_lint_finds_a_retired_word_and_passes_names_and_exceptions() {
    assert_eq!(retired_in("", "Surprises, at most: a broken promise").len(), 2);
    assert_eq!(retired_in("", "a written\n  protocol").len(), 1);
    assert_eq!(retired_in("", "`--hunt` {judged}: an acceptor promises, manually"), [""; 0]);
}

#[test]
fn the_page_uses_no_retired_word() {
    // The last literal of a line is the value, also where that is one word.
    check_files(&["www/locale"], ".js", |source| {
        let entries = source.lines().filter(|line| line.ends_with("\","));
        entries.filter_map(|line| line.rsplit('"').nth(1)).collect()
    });
}

#[test]
fn messages_use_no_retired_word() {
    check_files(&["src", "crates"], ".rs", phrases);
}

#[test]
fn scenarios_and_lessons_use_no_retired_word() {
    check_files(&["scenarios", "content/course"], ".txt", |text| {
        let keywords = ["title ", "about ", "note ", "say ", "ask ", "choice ", "hint "];
        text.lines().filter(|line| keywords.iter().any(|word| line.starts_with(word))).collect()
    });
}

#[test]
fn the_manual_uses_no_retired_word() {
    let paths = ["README.md", "docs", "crates", "npm", "tests/benches"];
    check_files(&paths, ".md", |text| {
        let prose = text.split("```").step_by(2).flat_map(|part| part.split("\n\n"));
        prose.flat_map(|block| block.split("\n|")).flat_map(|block| block.split("\n- ")).collect()
    });
}

#[test]
fn the_help_uses_no_retired_word() {
    let help = ends(0, &["--help"], None);
    let listed = help.split("Commands:\n").nth(1).unwrap().lines();
    let commands: Vec<&str> = listed.map_while(|line| line.split_whitespace().next()).collect();
    assert!(commands.contains(&"explore"), "{commands:?}");
    let mut wrong = retired_in("--help", &help);
    for command in commands {
        let help = ends(0, &["help", command], None);
        wrong.extend(help.lines().flat_map(|line| retired_in(command, line)));
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

/// The states and steps that a search counts.
fn counts(code: i32, arguments: &[&str], input: Option<&str>) -> [serde_json::Value; 4] {
    let result = json(&ends(code, &[&["explore", "--json"], arguments].concat(), input));
    ["distinct", "generated", "pruned", "budget"].map(|name| result[name].clone())
}

#[test]
fn the_options_of_a_search_have_the_terms_of_the_glossary() {
    let raft = ["raft", "--nodes", "3", "--clients", "0", "--budget", "timers=2"];
    let raft = [&raft[..], &["--without", "pre-vote", "--silent", "heartbeat"]].concat();
    let with = |more: &[&str]| counts(0, &[&raft[..], more].concat(), None);
    let usual = with(&[]);
    for option in
        [&["--allow", "timeout n1 election"][..], &["--drop-stale"], &["--no", "obsolete"]]
    {
        assert_ne!(with(option), usual, "{option:?} changes nothing here");
    }
    for (option, complaint) in [
        ("--hunt=pre-vote", "unexpected argument '--hunt'"),
        ("--offer=crash", "unexpected argument '--offer'"),
        ("--timely", "unexpected argument '--timely'"),
        ("--no=dead", "expected a reduction (obsolete, idle, "),
        ("--budget=liars=1", "expected byzantine"),
    ] {
        assert!(complains(&["explore", "raft", option], b"").contains(complaint), "{option}");
    }
}

#[test]
fn a_stored_keyword_gives_the_same_link_and_is_printed_by_its_present_name() {
    let link = |pace: &str, kind: &str, verb: &str| {
        let text = format!(
            "protocol written generals\npace {pace}\nbudget {kind} 1\n\
             corrupt n3\ncommand n1 attack n1\n{verb} n3 n2 Heard('retreat')\n"
        );
        ends(0, &["link", "-"], Some(&text))
    };
    assert_eq!(link("manual", "byzantine", "forge"), link("by-hand", "liars", "lie"));
    let stored = text::parse(include_str!("../stored/files/forged.txt")).unwrap();
    let printed = text::print(&stored);
    for line in ["\npace manual\n", "\nbudget byzantine 1\n", "\nforge n"] {
        assert!(printed.contains(line), "{printed}");
    }
    assert_eq!(text::parse(&printed).unwrap(), stored);
}
