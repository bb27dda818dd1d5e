//! Interns strings and descriptors, so that they live as long as the process, like those of built-in
//! protocols. Each is stored once, so editing a protocol's source code for hours leaks only what is new in
//! it. The programs themselves are not stored.

use std::sync::{Mutex, PoisonError};

use crate::model::operation::OperationKind;
use crate::protocol::{CommandKind, Descriptor, Invariant, MessageKind, Rule, Setting, TimerKind};

/// All interned strings, sorted.
static WORDS: Mutex<Vec<&'static str>> = Mutex::new(Vec::new());
static SHEETS: Mutex<Vec<&'static Descriptor>> = Mutex::new(Vec::new());

/// No new role name is interned once this many strings are. A user's program can make up role names as it
/// runs, so their number needs a limit.
const ROLES_MAX: usize = 20_000;
/// The longest role, in bytes.
const ROLE_BYTES_MAX: usize = 24;

/// Interns a text.
pub fn word(text: &str) -> &'static str {
    find(text, usize::MAX).unwrap_or_default()
}

/// Interns a role name. Returns `None` if it is empty or too long, or if it is new and `ROLES_MAX` has been
/// reached.
pub fn role(text: &str) -> Option<&'static str> {
    (1..=ROLE_BYTES_MAX).contains(&text.len()).then(|| find(text, ROLES_MAX))?
}

fn find(text: &str, most: usize) -> Option<&'static str> {
    let mut words = WORDS.lock().unwrap_or_else(PoisonError::into_inner);
    match words.binary_search(&text) {
        Ok(place) => Some(words[place]),
        Err(_) if words.len() >= most => None,
        Err(place) => {
            let kept: &'static str = Box::leak(text.into());
            words.insert(place, kept);
            Some(kept)
        }
    }
}

/// Interns a list of strings. Equal lists are shared, because the editor parses the same source code again
/// after every keystroke.
pub(crate) fn words(texts: &[impl AsRef<str>]) -> &'static [&'static str] {
    static LISTS: Mutex<Vec<&[&str]>> = Mutex::new(Vec::new());
    let list: Vec<&str> = texts.iter().map(|text| word(text.as_ref())).collect();
    let mut lists = LISTS.lock().unwrap_or_else(PoisonError::into_inner);
    let place = lists.iter().position(|known| *known == list).unwrap_or_else(|| {
        lists.push(list.leak());
        lists.len() - 1
    });
    lists[place]
}

/// The owned lists of a descriptor that is about to be interned.
pub struct Lists {
    pub messages: Vec<MessageKind>,
    pub timers: Vec<TimerKind>,
    pub commands: Vec<CommandKind>,
    pub rules: Vec<Rule>,
    pub invariants: Vec<Invariant>,
    pub settings: Vec<Setting>,
    pub operations: Vec<OperationKind>,
}

/// Interns a descriptor with these lists.
pub fn descriptor(descriptor: Descriptor, lists: Lists) -> &'static Descriptor {
    let Lists { messages, timers, commands, rules, invariants, settings, operations } = lists;
    let mut descriptors = SHEETS.lock().unwrap_or_else(PoisonError::into_inner);
    let is_it = |known: &&&'static Descriptor| {
        let words = |descriptor: &Descriptor| {
            (descriptor.title, descriptor.source, descriptor.guarantee, descriptor.period)
        };
        words(known) == words(&descriptor)
            && (known.id, known.nodes_range) == (descriptor.id, descriptor.nodes_range)
            && known.nodes_default == descriptor.nodes_default
            && (known.messages, known.timers) == (&messages[..], &timers[..])
            && (known.commands, known.rules) == (&commands[..], &rules[..])
            && (known.invariants, known.settings) == (&invariants[..], &settings[..])
            && known.operations == &operations[..]
    };
    if let Some(known) = descriptors.iter().find(is_it) {
        return known;
    }
    let kept: &'static Descriptor = Box::leak(Box::new(Descriptor {
        messages: messages.leak(),
        timers: timers.leak(),
        commands: commands.leak(),
        rules: rules.leak(),
        invariants: invariants.leak(),
        settings: settings.leak(),
        operations: operations.leak(),
        ..descriptor
    }));
    descriptors.push(kept);
    kept
}
