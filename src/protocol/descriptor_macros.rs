//! The protocol descriptor, and the macros that declare a protocol's rules and settings. Each is declared
//! once, with its number, its name in code and its description, so that the number, the constant and the
//! descriptor's entry cannot drift apart.

use serde::Serialize;

use crate::model::ids::{RuleId, RuleSet, TimerId};
use crate::model::operation::OperationKind;
use crate::model::text;
use stdx::{Phrase, phrase};

/// Declares rules: a constant for each, and `RULES`, in the order of their numbers.
macro_rules! rules {
    ($($number:literal $name:ident $id:literal $source:literal
        $text:literal
        without $without:literal
        protects [$($protects:literal),*];)*) => {
        $(#[doc = $text] pub const $name: $crate::model::ids::RuleId = $crate::model::ids::RuleId($number);)*
        /// All rules, in the order of their numbers.
        pub const RULES: &[$crate::protocol::Rule] = &[$($crate::protocol::Rule {
            id: $id, source: $source, text: $text, without: $without, protects: &[$($protects),*],
        }),*];
    };
}
pub(crate) use rules;

/// Declares settings: a constant for the index of each, and `SETTINGS`, in that order.
macro_rules! settings {
    ($($number:literal $name:ident $id:literal $default:literal $range:expr, $text:literal;)*) => {
        $(#[doc = $text] pub const $name: u8 = $number;)*
        /// All settings, in the order of their numbers.
        pub const SETTINGS: &[$crate::protocol::Setting] = &[$($crate::protocol::Setting {
            id: $id, text: $text, default: $default, range: $range,
        }),*];
    };
}
pub(crate) use settings;

/// The description of a protocol: the page and the command line learn all they show from here.
#[derive(Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Descriptor {
    /// The name in scenarios, links and on the command line.
    pub id: &'static str,
    /// The name people read.
    #[serde(serialize_with = "text::name")]
    pub title: &'static str,
    /// The paper it follows.
    #[serde(serialize_with = "text::name")]
    pub source: &'static str,
    /// The strongest consistency that it promises with all rules on, and when it answers; one
    /// sentence.
    #[serde(serialize_with = "text::name")]
    pub guarantee: &'static str,
    /// The word for a period of leadership: term, ballot or view.
    #[serde(serialize_with = "text::name")]
    pub period: &'static str,
    /// The number of nodes of a scenario that names none.
    pub nodes_default: u16,
    /// The fewest and the most nodes.
    pub nodes_range: (u16, u16),
    /// The kinds of message. Append only: links hold the index.
    pub messages: &'static [MessageKind],
    /// The timers. Append only.
    pub timers: &'static [TimerKind],
    /// The commands of an operator. Append only.
    pub commands: &'static [CommandKind],
    /// The rules that its proof needs. Append only.
    pub rules: &'static [Rule],
    /// The invariants checked after every action. Append only.
    pub invariants: &'static [Invariant],
    /// The adjustable quantities. Append only.
    pub settings: &'static [Setting],
    /// The operations a client may call.
    pub operations: &'static [OperationKind],
}

/// A kind of message.
#[derive(Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct MessageKind {
    /// The paper's name.
    pub name: &'static str,
    /// Colour family.
    pub tone: Tone,
    /// True if it answers another message; drawn in outline.
    pub reply: bool,
}

/// Colour families of messages; meaning is always carried by a label too. Append only.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum Tone {
    /// Carries data.
    Append,
    /// Asks for or gives a vote.
    Vote,
    /// Concerns a client.
    Client,
    /// Concerns gaining or losing leadership, other than by voting.
    Control,
}

/// A timer.
#[derive(Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct TimerKind {
    /// One word, as in `timeout n1 election`.
    #[serde(serialize_with = "text::name")]
    pub name: &'static str,
    /// Its effect when it fires.
    #[serde(serialize_with = "text::name")]
    pub text: &'static str,
}

impl TimerKind {
    /// The name as a sentence has it: source code writes `view_change` for “view change”.
    pub fn words(&self) -> stdx::Phrase {
        let name = stdx::Say::said(&self.name);
        if self.name.contains('_') { name.excerpt(&self.name.replace('_', " ")) } else { name }
    }
}

/// A command that an operator can give to one node, with another node as its argument.
#[derive(Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct CommandKind {
    /// The word in scenarios.
    pub name: &'static str,
    /// Its effect.
    #[serde(serialize_with = "text::name")]
    pub text: &'static str,
}

/// A rule from the protocol's paper that its correctness proof needs, and that the user can switch off.
#[derive(Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Rule {
    /// Stable name in scenarios.
    pub id: &'static str,
    /// Where the rule is stated in the literature.
    #[serde(serialize_with = "text::name")]
    pub source: &'static str,
    /// Its text.
    #[serde(serialize_with = "text::name")]
    pub text: &'static str,
    /// A description of what goes wrong when the rule is switched off.
    #[serde(serialize_with = "text::name")]
    pub without: &'static str,
    /// The ids of the invariants it protects.
    pub protects: &'static [&'static str],
}

/// A safety property over the whole cluster.
#[derive(Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Invariant {
    /// Stable name in scenarios.
    pub id: &'static str,
    /// Where the invariant is stated in the literature.
    #[serde(serialize_with = "text::name")]
    pub source: &'static str,
    /// Its text.
    #[serde(serialize_with = "text::name")]
    pub text: &'static str,
}

/// An adjustable quantity.
#[derive(Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Setting {
    /// Stable name in scenarios.
    pub id: &'static str,
    /// A description, with its unit.
    #[serde(serialize_with = "text::name")]
    pub text: &'static str,
    /// The value where the scenario says nothing.
    pub default: u32,
    /// The values that it may take.
    pub range: SettingRange,
}

/// The values a setting may take.
#[derive(Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum SettingRange {
    /// A whole number between two others, both included.
    Number(u32, u32),
    /// One of these words; the value is its index.
    Choice(&'static [&'static str]),
}

impl Setting {
    /// Reads a value.
    ///
    /// # Errors
    /// Says which values are allowed.
    pub fn parse(&self, word: &str) -> Result<u32, Phrase> {
        match self.range {
            SettingRange::Number(low, high) => match word.parse::<u32>() {
                Ok(value) if (low..=high).contains(&value) => Ok(value),
                _ => Err(phrase!("a number from {0} to {1}", low, high)),
            },
            SettingRange::Choice(words) => words
                .iter()
                .position(|candidate| *candidate == word)
                .map(|place| place as u32)
                .ok_or_else(|| phrase!("one of {0}", Phrase::data(&words.join(", ")))),
        }
    }

    /// Formats a value of the setting as it is written in a scenario.
    pub fn print(&self, value: u32) -> String {
        match self.range {
            SettingRange::Number(..) => value.to_string(),
            SettingRange::Choice(words) => {
                words.get(value as usize).copied().unwrap_or("?").to_owned()
            }
        }
    }
}

impl Descriptor {
    /// The set of all rules.
    pub fn all_rules(&self) -> RuleSet {
        let mut rules = RuleSet::default();
        for rule in 0..self.rules.len() {
            rules.insert(RuleId(rule as u8));
        }
        rules
    }

    /// The rule of that id.
    pub fn rule(&self, id: &str) -> Option<RuleId> {
        place(self.rules, |rule| rule.id == id).map(RuleId)
    }

    /// The timer of that name.
    pub fn timer(&self, name: &str) -> Option<TimerId> {
        place(self.timers, |timer| timer.name == name).map(TimerId)
    }

    /// The index of the invariant with this id.
    pub fn invariant(&self, id: &str) -> Option<u8> {
        place(self.invariants, |invariant| invariant.id == id)
    }

    /// The index of the setting with this id.
    pub fn setting(&self, id: &str) -> Option<u8> {
        place(self.settings, |setting| setting.id == id)
    }

    /// The index of the command with this name.
    pub fn command(&self, name: &str) -> Option<u8> {
        place(self.commands, |command| command.name == name)
    }

    /// The index of the message kind with this name, among the protocol's kinds.
    pub fn message(&self, name: &str) -> Option<u8> {
        place(self.messages, |message| message.name == name)
    }
}

fn place<T>(items: &[T], is_it: impl Fn(&T) -> bool) -> Option<u8> {
    items.iter().position(is_it).and_then(|place| u8::try_from(place).ok())
}
