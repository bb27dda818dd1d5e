//! The one kind of translatable message: an English template with its values.
//!
//! It is not called `Message`, which in this project is what nodes send. [`phrase!`](crate::phrase!) makes
//! one, and private code passes it on. Released types and JSON fields hold plain strings:
//! [`Phrase::english`] converts for them, and [`worded!`](crate::worded) is short for both steps.

use std::fmt::{Display, Write};

use serde::ser::{Serialize, SerializeStruct, Serializer};

use crate::wording;

/// A sentence or word, or something that is written the same in every language.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Phrase {
    /// A name, a number, an operation; or one word.
    Plain(String),
    /// A sentence.
    Sentence {
        /// The English sentence with numbered placeholders, as [`wording::filled`] reads them.
        template: &'static str,
        /// The values of the placeholders, by their numbers.
        values: Vec<Phrase>,
    },
}

impl Phrase {
    /// A sentence with a value for each placeholder; `phrase!` checks their number.
    // One function for all sentences: each adds only its words and a list of values to a module.
    #[inline(never)]
    pub fn sentence(template: &'static str, values: &[&dyn Say]) -> Phrase {
        Phrase::Sentence { template, values: values.iter().map(|value| value.said()).collect() }
    }

    /// Joins a few phrases by commas. The list stays translatable where a member has commas of its own.
    pub fn list(members: &[impl Say]) -> Phrase {
        match members {
            [] => Phrase::default(),
            [only] => only.said(),
            _ => {
                let (front, back) = members.split_at(members.len() / 2);
                let values = vec![Phrase::list(front), Phrase::list(back)];
                Phrase::Sentence { template: "{0}, {1}", values }
            }
        }
    }

    /// The phrase in English, for a released type or a JSON field.
    pub fn english(&self) -> String {
        match self {
            Phrase::Plain(text) => text.clone(),
            Phrase::Sentence { template, values } => {
                wording::filled(template, values.iter().map(Phrase::english).collect())
            }
        }
    }

    /// The phrase in English, for measuring or comparing. [`wording::of`] cannot undo this conversion.
    pub fn to_text(&self) -> String {
        match self {
            Phrase::Plain(text) => text.clone(),
            Phrase::Sentence { template, values } => {
                wording::substituted(template, &Vec::from_iter(values.iter().map(Phrase::to_text)))
            }
        }
    }
}

impl Default for Phrase {
    fn default() -> Self {
        Phrase::Plain(String::new())
    }
}

/// A string, or a `template` with plain placeholders and its `values`. If a count made the template singular,
/// `plural` is the key of its translation.
impl Serialize for Phrase {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let (template, values) = match self {
            Phrase::Plain(text) => return serializer.serialize_str(text),
            Phrase::Sentence { template, values } => (template, values),
        };
        let is_one =
            |number: usize| matches!(values.get(number), Some(Phrase::Plain(it)) if it == "1");
        let (own, plural) = (wording::inflected(template, &is_one), wording::plural(template));
        let mut fields = serializer.serialize_struct("Phrase", 2 + usize::from(own != plural))?;
        fields.serialize_field("template", &&*own)?;
        fields.serialize_field("values", values)?;
        if own != plural {
            fields.serialize_field("plural", &&*plural)?;
        }
        fields.end()
    }
}

/// The value of a placeholder: a phrase, or anything that prints.
pub trait Say {
    /// It as a phrase.
    fn said(&self) -> Phrase;
}

impl Say for Phrase {
    fn said(&self) -> Phrase {
        self.clone()
    }
}

impl<T: Display> Say for T {
    fn said(&self) -> Phrase {
        plain(self)
    }
}

#[inline(never)]
fn plain(value: &dyn Display) -> Phrase {
    let mut text = String::new();
    // Writing to a string cannot fail.
    let _ = write!(text, "{value}");
    Phrase::Plain(text)
}

/// A [`Phrase`] from a template and its values: `phrase!("{0} leads term {1}", node, term)`.
#[macro_export]
macro_rules! phrase {
    ($template:literal $(, $value:expr)* $(,)?) => {{
        const VALUES: &[&str] = &[$(stringify!($value)),*];
        const { assert!($crate::wording::holes($template) == VALUES.len()) };
        $crate::Phrase::sentence($template, &[$(&$value),*])
    }};
}

/// Short for `phrase!(…).english()`, where the text goes straight into a released type or a JSON field.
/// It skips building the phrase, so its values must print.
#[macro_export]
macro_rules! worded {
    ($template:literal $(, $value:expr)+ $(,)?) => {{
        const { assert!($crate::wording::holes($template) == [$(stringify!($value)),+].len()) };
        $crate::wording::printed($template, &[$(&$value),+])
    }};
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_conversion_to_english_records_a_template() {
        wording::record();
        let who = phrase!("client {0}", 'A');
        let phrase = phrase!("{1} takes {0} from {1}.", 3, who);
        assert_eq!(phrase.to_text(), "client A takes 3 from client A.");
        assert!(wording::of("client A").is_empty());
        let text = phrase.english();
        assert_eq!(text, "client A takes 3 from client A.");
        assert_eq!(wording::of(&text), ["{1} takes {0} from {1}.", "3", "client A"]);
        assert_eq!(wording::of("client A"), ["client {0}", "A"]);
        assert_eq!(worded!("{1} takes {0} from {1}.", 3, who.english()), text);
        assert_eq!(phrase!("It is over.").english(), "It is over.");
    }

    #[test]
    fn a_list_keeps_its_members_apart() {
        wording::record();
        assert_eq!(Phrase::list(&["a, b", "c"]).english(), "a, b, c");
        assert_eq!(wording::of("a, b, c"), ["{0}, {1}", "a, b", "c"]);
        assert_eq!(Phrase::list(&[""; 0]).english(), "");
    }
}
