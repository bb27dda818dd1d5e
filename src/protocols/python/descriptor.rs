//! Builds the descriptor of a user-defined protocol from the names, docstrings and comments in its source
//! code.

use language::{Handler, MessageKind as Kind, Program};

use super::comments::{comment, is_word_in};
use super::view;
use crate::model::operation::OperationKind;
use crate::protocol::{
    CommandKind, Descriptor, Invariant, MessageKind, Rule, Setting, SettingRange, TimerKind, Tone,
};
use crate::protocols::interned::{self, Lists, word};
use consistency::Model;

/// The id by which scenarios select a user-defined protocol.
pub const ID: &str = "written";
/// The maximum value of a setting.
pub const SETTING_MAX: u32 = 1_000_000;
/// The default number of nodes, followed by the minimum and the maximum.
pub const NODES: (u16, (u16, u16)) = (3, (1, 100));
/// The longest title, in characters.
const TITLE_CHARS_MAX: usize = 60;
/// The built-in invariant that no handler fails. It comes after the protocol's own invariants.
const NO_FAILURE: Invariant =
    Invariant { id: "no-failure", source: "", text: "Every handler runs to its end." };

/// The built-in invariant of a protocol that uses `assert`. It comes just before `NO_FAILURE`.
const ASSERTIONS: Invariant =
    Invariant { id: "assertions", source: "", text: "Every assert holds." };

/// The placeholder descriptor used before any source code has been parsed.
pub static EMPTY: Descriptor = Descriptor {
    id: ID,
    title: "User-defined protocols",
    source: "",
    guarantee: "",
    period: "",
    nodes_default: NODES.0,
    nodes_range: NODES.1,
    messages: &[],
    timers: &[],
    commands: &[],
    rules: &[],
    invariants: &[],
    settings: &[],
    operations: &[],
};

/// The descriptor of a program.
pub fn of(
    program: &Program,
    source: &str,
    operations: Vec<OperationKind>,
    promised: Option<Model>,
) -> &'static Descriptor {
    let about = program.about.as_deref().map(one_line).unwrap_or_default();
    let guarantee = match promised {
        Some(model) => {
            format!("{} as long as all rules hold, says its source code.", model.info().title)
        }
        None => {
            "It guarantees nothing to clients, so its invariants are all that is checked.".into()
        }
    };
    let lists = Lists {
        messages: program.messages.iter().map(|kind| message(kind, source)).collect(),
        timers: program.timers.iter().map(timer).collect(),
        commands: program.commands.iter().map(command).collect(),
        rules: program.rules.iter().map(|name| rule(name, source)).collect(),
        invariants: program
            .invariants
            .iter()
            .map(invariant)
            .chain(program.design().has_asserts.then_some(ASSERTIONS))
            .chain([NO_FAILURE])
            .collect(),
        settings: (program.settings.iter().enumerate())
            .map(|(place, (name, value))| {
                setting(name, *value, program.setting_options(place), source)
            })
            .collect(),
        operations,
    };
    let descriptor = Descriptor {
        title: word(&title(&about)),
        source: word(&about),
        guarantee: word(&guarantee),
        period: view::period_field(program).map_or(EMPTY.period, |field| word(field)),
        ..EMPTY
    };
    interned::descriptor(descriptor, lists)
}

/// The first words of a docstring: up to a colon, or to the end of its first sentence.
fn title(about: &str) -> String {
    let end = [": ", ". ", "; "].iter().filter_map(|mark| about.find(mark)).min();
    let first = about[..end.unwrap_or(about.len())].trim_end_matches(['.', ':']);
    match first.char_indices().nth(TITLE_CHARS_MAX) {
        _ if first.is_empty() => EMPTY.title.to_owned(),
        Some((end, _)) => format!("{}…", first[..end].trim_end()),
        None => first.to_owned(),
    }
}

fn one_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Turns an identifier into a sentence: `one-vote-a-term` becomes “One vote a term.”
fn said(name: &str) -> String {
    format!("{}.", capitalised(&name.replace(['-', '_'], " ")))
}

fn capitalised(words: &str) -> String {
    let mut letters = words.chars();
    let first = letters.next().map(|first| first.to_uppercase().to_string()).unwrap_or_default();
    first + letters.as_str()
}

fn words_of(handler: &Handler) -> &'static str {
    match &handler.about {
        Some(about) => word(&one_line(about)),
        None => word(&said(&handler.name)),
    }
}

fn message(kind: &Kind, source: &str) -> MessageKind {
    let speaks_of = |words: &[&str]| {
        let name = kind.name.to_lowercase();
        let is_in = |text: &str| words.iter().any(|word| text.contains(word));
        is_in(&name) || kind.fields.iter().any(|field| is_in(field))
    };
    let tone = match () {
        () if speaks_of(&["vote", "grant", "promise"]) => Tone::Vote,
        () if speaks_of(&["client"]) => Tone::Client,
        () if speaks_of(&["append", "entr", "value", "data", "count", "number"]) => Tone::Append,
        () => Tone::Control,
    };
    // A kind of message counts as a reply if the source code sends it to the `sender` of another message.
    let reply = source.contains(&format!("send(sender, {}(", kind.name));
    MessageKind { name: word(&kind.name), tone, reply }
}

fn timer(handler: &Handler) -> TimerKind {
    TimerKind { name: word(&handler.name), text: words_of(handler) }
}

fn command(handler: &Handler) -> CommandKind {
    CommandKind { name: word(&id(&handler.name)), text: words_of(handler) }
}

fn invariant(handler: &Handler) -> Invariant {
    Invariant { id: word(&id(&handler.name)), source: "", text: words_of(handler) }
}

/// Converts a name from source code, where words are joined by `_`, to its form in scenarios, where they are
/// joined by `-`.
fn id(name: &str) -> String {
    name.replace('_', "-")
}

/// A rule, described by the comment next to its `rule(…)` call. The part after “Without it” says what happens
/// when the rule is off.
fn rule(name: &str, source: &str) -> Rule {
    let asked = [format!("rule(\"{name}\")"), format!("rule('{name}')")];
    let words = comment(source, |code| asked.iter().any(|asked| code.contains(asked.as_str())));
    let (text, without) = words.split_once("Without it").unwrap_or((words.as_str(), ""));
    let text = if text.trim().is_empty() { said(name) } else { text.trim().to_owned() };
    // “Without it” is left out here because the user interface adds these words itself.
    let without = capitalised(without.trim_start_matches([' ', ',']));
    Rule { id: word(name), source: "", text: word(&text), without: word(&without), protects: &[] }
}

fn setting(name: &str, value: i64, options: &[std::sync::Arc<str>], source: &str) -> Setting {
    let is_given = |code: &str| is_word_in(name, code) && code.contains('=');
    let words = comment(source, is_given);
    let text = if words.is_empty() { said(name) } else { words };
    let default = u32::try_from(value).unwrap_or(0);
    Setting {
        id: word(&id(name)),
        text: word(&text),
        default,
        range: match options {
            [] => SettingRange::Number(0, SETTING_MAX),
            _ => SettingRange::Choice(interned::words(options)),
        },
    }
}
