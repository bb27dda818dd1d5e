//! A module's description of itself.

use serde::{Deserialize, Serialize};

/// All that the playground knows of a module. Names have ASCII letters, digits, `-` and `_`.
#[derive(Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Descriptor {
    /// Its name in scenarios.
    pub name: String,
    /// The library, its version and its licence, in a sentence or two.
    pub about: String,
    /// The protocol's word for an epoch: `term`, `ballot` or `view`. May be empty.
    pub epoch: String,
    /// The fewest nodes, the default, and the most.
    pub nodes: [u16; 3],
    /// The kinds of message.
    pub messages: Vec<MessageKind>,
    /// Each timer's name and description.
    pub timers: Vec<(String, String)>,
    /// Each command's name and description.
    pub commands: Vec<(String, String)>,
    /// The rules.
    pub rules: Vec<Rule>,
    /// The settings.
    pub settings: Vec<Setting>,
    /// The operations that clients may request, such as `get`.
    pub operations: Vec<String>,
    /// The invariants beside `no-trap`.
    pub invariants: Vec<Invariant>,
    /// The consistency model that clients are guaranteed, such as `linearizable`.
    pub guarantee: Option<String>,
    /// True if steps get the time.
    pub reads_clock: bool,
}

/// A kind of message.
#[derive(Serialize, Deserialize)]
#[non_exhaustive]
pub struct MessageKind {
    /// Its name in scenarios.
    pub name: String,
    /// Its colour family.
    pub tone: Tone,
    /// True if it answers another message.
    pub is_response: bool,
    /// The names of its fields.
    pub fields: Vec<String>,
}

/// The colour family of a message.
#[derive(Clone, Copy, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Tone {
    /// Carries data.
    Append,
    /// Asks for a vote, or gives one.
    Vote,
    /// Concerns a client's request.
    Client,
    /// Anything else.
    Control,
}

/// A switch for a mistake. It is on unless a scenario says otherwise.
#[derive(Serialize, Deserialize)]
#[non_exhaustive]
pub struct Rule {
    /// Its name in scenarios.
    pub name: String,
    /// What the code does while it is on.
    pub text: String,
    /// What goes wrong without it.
    pub without: String,
}

/// An adjustable quantity. Sweeps vary it.
#[derive(Serialize, Deserialize)]
#[non_exhaustive]
pub struct Setting {
    /// Its name in scenarios.
    pub name: String,
    /// Its description. Sweeps scale all settings together that are “in milliseconds”.
    pub text: String,
    /// Its values.
    pub range: SettingRange,
}

/// The values of a setting.
#[derive(Serialize, Deserialize)]
#[non_exhaustive]
pub enum SettingRange {
    /// The least, the default, and the greatest.
    Number([u32; 3]),
    /// The index of one of these words. The first is the default.
    Choice(Vec<String>),
}

/// An invariant that the playground checks on the facts that nodes report.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Invariant {
    /// An epoch has at most one leader: [`crate::Context::leads`].
    ElectionSafety,
    /// An index is never decided with two values: [`crate::Context::decides`].
    Agreement,
    /// All invariants of the built-in Raft, with its figure: [`crate::Context::raft_state`]. It excludes the
    /// other two. The first timer must be the election timeout.
    Raft,
}

fn owned(words: &[&str]) -> Vec<String> {
    words.iter().map(|word| (*word).to_owned()).collect()
}

impl Descriptor {
    /// For one to nine nodes, three by default.
    pub fn new(name: &str, about: &str) -> Self {
        Descriptor { name: name.into(), about: about.into(), nodes: [1, 3, 9], ..Self::default() }
    }

    /// Sets the word for an epoch.
    pub fn epoch(self, word: &str) -> Self {
        Descriptor { epoch: word.into(), ..self }
    }

    /// Sets the fewest nodes, the default, and the most.
    pub fn nodes(self, nodes: [u16; 3]) -> Self {
        Descriptor { nodes, ..self }
    }

    /// Adds a kind of message, with the names of the fields that are shown.
    pub fn message(self, name: &str, tone: Tone, fields: &[&str]) -> Self {
        self.kind(name, tone, false, fields)
    }

    /// Adds a kind of message that answers another. It is drawn in outline.
    pub fn response(self, name: &str, tone: Tone, fields: &[&str]) -> Self {
        self.kind(name, tone, true, fields)
    }

    fn kind(mut self, name: &str, tone: Tone, is_response: bool, fields: &[&str]) -> Self {
        let (name, fields) = (name.into(), owned(fields));
        self.messages.push(MessageKind { name, tone, is_response, fields });
        self
    }

    /// Adds a timer.
    pub fn timer(mut self, name: &str, text: &str) -> Self {
        self.timers.push((name.into(), text.into()));
        self
    }

    /// Adds an operator's command.
    pub fn command(mut self, name: &str, text: &str) -> Self {
        self.commands.push((name.into(), text.into()));
        self
    }

    /// Adds a [`Rule`].
    pub fn rule(mut self, name: &str, text: &str, without: &str) -> Self {
        self.rules.push(Rule { name: name.into(), text: text.into(), without: without.into() });
        self
    }

    /// Adds a [`Setting`] with its least, default and greatest value.
    pub fn number(self, name: &str, range: [u32; 3], text: &str) -> Self {
        self.setting(name, SettingRange::Number(range), text)
    }

    /// Adds a [`Setting`] that is one of these words, by default the first.
    pub fn choice(self, name: &str, words: &[&str], text: &str) -> Self {
        self.setting(name, SettingRange::Choice(owned(words)), text)
    }

    fn setting(mut self, name: &str, range: SettingRange, text: &str) -> Self {
        self.settings.push(Setting { name: name.into(), text: text.into(), range });
        self
    }

    /// Sets the operations that clients may request.
    pub fn operations(self, names: &[&str]) -> Self {
        Descriptor { operations: owned(names), ..self }
    }

    /// Adds an invariant.
    pub fn invariant(mut self, invariant: Invariant) -> Self {
        self.invariants.push(invariant);
        self
    }

    /// Sets the consistency model against which client histories are checked.
    pub fn guarantee(self, model: &str) -> Self {
        Descriptor { guarantee: Some(model.into()), ..self }
    }

    /// Allows [`crate::Context::now_ms`]. Time then becomes part of a search's states.
    pub fn reads_clock(self) -> Self {
        Descriptor { reads_clock: true, ..self }
    }
}
