//! The sentences of a verdict, which the page translates by their keys (`www/locale/zh.programs.js`).

use std::fmt::Display;

use crate::trace::{Event, Kind};

/// An English template with its key and its named values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Sentence {
    key: &'static str,
    template: &'static str,
    values: Vec<(&'static str, String)>,
}

impl Sentence {
    pub(crate) fn new(key: &'static str, template: &'static str) -> Self {
        Sentence { key, template, values: Vec::new() }
    }

    /// The sentence with one more value. A translation may use one that the English does not.
    pub(crate) fn with(mut self, name: &'static str, value: &dyn Display) -> Self {
        self.values.push((name, value.to_string()));
        self
    }

    /// Returns `event` with this sentence attached as its text.
    pub(crate) fn said_by(&self, event: Event) -> Event {
        let values: Vec<(&str, &dyn Display)> =
            self.values.iter().map(|(name, value)| (*name, value as &dyn Display)).collect();
        event.saying(self.key, self.template, &values)
    }

    /// The sentence in English.
    pub(crate) fn text(&self) -> String {
        self.said_by(Event::new(0.0, Kind::Verdict)).text.unwrap_or_default()
    }
}

/// A [`Sentence`], with values as `format!` names them: `sentence!("key", "{a} {b}", a, b = 2)`.
macro_rules! sentence {
    (@value $name:ident) => { $name };
    (@value $name:ident $value:expr) => { $value };
    ($key:literal, $template:literal $(, $name:ident $(= $value:expr)?)* $(,)?) => {
        $crate::sentence::Sentence::new($key, $template)
            $(.with(stringify!($name), &sentence!(@value $name $($value)?)))*
    };
}
pub(crate) use sentence;
