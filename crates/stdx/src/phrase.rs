//! Text for people: English, together with the template and the values from which it was made.
//!
//! A translator looks the template up, and translates each value in turn. So a text stays translatable only
//! while it is passed on as a [`Phrase`]; `format!` and `to_string` keep just its English.

mod serialise;

use std::borrow::Cow;
use std::cmp::Ordering;
use std::fmt::{self, Display, Write};
use std::hash::{Hash, Hasher};
use std::sync::Arc;

#[cfg(feature = "typescript")]
pub use serialise::Untranslated;
pub use serialise::{Marked, serialise_with_parts};

use crate::wording;

const FIELD: &str = "{0} {1}";

/// A text for people. Phrases are compared, ordered and hashed as their English is.
#[derive(Clone)]
pub enum Phrase {
    /// A word, a number, or a text that is translated as a whole.
    Plain(String),
    /// A text with parts, such as [`phrase!`](crate::phrase!) makes.
    Composed(Arc<Composed>),
}

/// The English of a phrase, and its parts.
pub struct Composed {
    english: String,
    form: Form,
    values: Vec<Phrase>,
}

enum Form {
    /// The values fill the placeholders of a template.
    Template(Cow<'static, str>),
    /// A name, and its value.
    Field,
    /// The values, with this separator between them.
    List(&'static str),
    /// A piece or an abbreviation, and the full text.
    Excerpt,
    /// A user's key or value, which is never translated.
    Data,
    /// Words to type, which are translated together or not at all.
    Choices,
}

// The constructors are not inlined: each call then adds only its words and a list of values to a module.
impl Phrase {
    #[inline(never)]
    fn composed(english: String, form: Form, values: Vec<Phrase>) -> Phrase {
        Phrase::Composed(Arc::new(Composed { english, form, values }))
    }

    /// A template with a value for each placeholder; `phrase!` checks their number.
    #[inline(never)]
    pub fn sentence(template: &'static str, values: &[&dyn Say]) -> Phrase {
        Phrase::filled(template.into(), values.iter().map(|value| value.said()).collect())
    }

    /// The same for a template that may be made at run time, as those of source code are.
    #[inline(never)]
    pub fn filled(template: Cow<'static, str>, values: Vec<Phrase>) -> Phrase {
        Phrase::composed(wording::substituted(&template, &values), Form::Template(template), values)
    }

    /// A name with its value, as in `term 2`.
    #[inline(never)]
    pub fn field(name: &dyn Say, value: &dyn Say) -> Phrase {
        let values = vec![name.said(), value.said()];
        Phrase::composed(wording::substituted(FIELD, &values), Form::Field, values)
    }

    /// A user's key or value, which stays as it is even if a word of the protocol is spelled alike.
    pub fn data(text: &str) -> Phrase {
        Phrase::composed(text.to_owned(), Form::Data, Vec::new())
    }

    /// What an error offers to type, such as `site, rule or heal`. A page translates the members of other
    /// lists one by one, and would offer words that the parser refuses.
    #[inline(never)]
    pub fn choices(expected: &dyn Say) -> Phrase {
        match expected.said() {
            Phrase::Plain(text) => Phrase::composed(text, Form::Choices, Vec::new()),
            composed => composed,
        }
    }

    /// Phrases with a separator between them, such as `, ` or ` · `.
    #[inline(never)]
    pub fn join(mut members: Vec<Phrase>, separator: &'static str) -> Phrase {
        if members.len() < 2 {
            return members.pop().unwrap_or_default();
        }
        let mut english = String::new();
        for (index, member) in members.iter().enumerate() {
            english.push_str(if index == 0 { "" } else { separator });
            english.push_str(member.as_str());
        }
        Phrase::composed(english, Form::List(separator), members)
    }

    /// Clauses with commas between them. Unlike those of [`Phrase::join`], the commas are always translated.
    pub fn list(members: &[impl Say]) -> Phrase {
        match members {
            [] => Phrase::default(),
            [only] => only.said(),
            _ => {
                let (front, back) = members.split_at(members.len() / 2);
                Phrase::filled("{0}, {1}".into(), vec![Phrase::list(front), Phrase::list(back)])
            }
        }
    }

    /// A piece of this phrase's English. If the phrase has a part with that text, it is that part.
    #[inline(never)]
    pub fn part(&self, piece: &str) -> Phrase {
        self.find(piece).cloned().unwrap_or_else(|| piece.into())
    }

    fn find(&self, piece: &str) -> Option<&Phrase> {
        if self.as_str() == piece {
            return Some(self);
        }
        self.values().iter().find_map(|value| value.find(piece))
    }

    /// The beginning of this phrase, up to a separator. A template is cut at the same place.
    pub fn before(&self, separator: &str) -> Option<Phrase> {
        let (head, _) = self.as_str().split_once(separator)?;
        Some(match self.template().and_then(|it| it.split_once(separator)) {
            Some((own, _)) => Phrase::filled(own.to_owned().into(), self.values().to_vec()),
            None => self.part(head),
        })
    }

    /// A piece or an abbreviation of this phrase. If it has no translation of its own, it is translated by
    /// way of the full text.
    #[inline(never)]
    pub fn excerpt(&self, short: &str) -> Phrase {
        Phrase::composed(short.to_owned(), Form::Excerpt, vec![self.part(short), self.clone()])
    }

    /// The phrase in English.
    #[inline(never)]
    pub fn as_str(&self) -> &str {
        match self {
            Phrase::Plain(english) => english,
            Phrase::Composed(composed) => &composed.english,
        }
    }

    /// True for the empty text.
    pub fn is_empty(&self) -> bool {
        self.as_str().is_empty()
    }

    /// The template, if the phrase was made from one.
    pub fn template(&self) -> Option<&str> {
        match self {
            Phrase::Composed(it) if let Form::Template(template) = &it.form => Some(template),
            _ => None,
        }
    }

    /// The values of a template or a field, or the members of a list.
    pub fn values(&self) -> &[Phrase] {
        match self {
            Phrase::Plain(_) => &[],
            Phrase::Composed(composed) => &composed.values,
        }
    }
}

impl Default for Phrase {
    fn default() -> Self {
        Phrase::Plain(String::new())
    }
}

impl Display for Phrase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.as_str())
    }
}

impl fmt::Debug for Phrase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self.as_str(), f)
    }
}

impl std::error::Error for Phrase {}

impl Eq for Phrase {}

impl Ord for Phrase {
    fn cmp(&self, other: &Self) -> Ordering {
        self.as_str().cmp(other.as_str())
    }
}

impl PartialOrd for Phrase {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Hash for Phrase {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.as_str().hash(state);
    }
}

macro_rules! equal_to {
    ($($text:ty),*) => {$(
        impl PartialEq<$text> for Phrase {
            fn eq(&self, other: &$text) -> bool {
                self.as_str() == &other[..]
            }
        }
    )*};
}

equal_to!(str, &str, String);

impl PartialEq for Phrase {
    fn eq(&self, other: &Self) -> bool {
        self.as_str() == other.as_str()
    }
}

impl From<String> for Phrase {
    fn from(text: String) -> Self {
        Phrase::Plain(text)
    }
}

impl From<&str> for Phrase {
    #[inline(never)]
    fn from(text: &str) -> Self {
        Phrase::Plain(text.to_owned())
    }
}

impl From<&String> for Phrase {
    fn from(text: &String) -> Self {
        text.as_str().into()
    }
}

impl From<&Phrase> for Phrase {
    fn from(phrase: &Phrase) -> Self {
        phrase.clone()
    }
}

/// The value of a placeholder. A type whose text has words of its own builds a phrase; for one that is
/// written alike in every language, [`said_as_printed!`](crate::said_as_printed) implements this.
pub trait Say {
    /// The value as a phrase.
    fn said(&self) -> Phrase;
}

impl Say for Phrase {
    fn said(&self) -> Phrase {
        self.clone()
    }
}

impl<T: Say + ?Sized> Say for &T {
    fn said(&self) -> Phrase {
        T::said(self)
    }
}

impl<T: Say + ?Sized> Say for &mut T {
    fn said(&self) -> Phrase {
        T::said(self)
    }
}

impl<T: Say + ?Sized> Say for Box<T> {
    fn said(&self) -> Phrase {
        T::said(self)
    }
}

impl<T: Say + ?Sized> Say for Arc<T> {
    fn said(&self) -> Phrase {
        T::said(self)
    }
}

impl Phrase {
    /// The printed form of a value.
    #[inline(never)]
    pub fn printed(value: &dyn Display) -> Phrase {
        let mut text = String::new();
        // Writing to a string cannot fail.
        let _ = write!(text, "{value}");
        Phrase::Plain(text)
    }
}

/// Implements [`Say`] for types that print notation, such as ids and numbers.
#[macro_export]
macro_rules! said_as_printed {
    ($($type:ty),* $(,)?) => {$(
        impl $crate::Say for $type {
            fn said(&self) -> $crate::Phrase {
                $crate::Phrase::printed(&self)
            }
        }
    )*};
}

said_as_printed!(str, String, Cow<'_, str>, char, bool);
said_as_printed!(u8, u16, u32, u64, u128, usize, i16, i32, i64, i128);

/// Implements `Display` for types that implement [`Say`], as the English of their phrase.
#[macro_export]
macro_rules! printed_as_said {
    ($($type:ty),* $(,)?) => {$(
        impl ::std::fmt::Display for $type {
            fn fmt(&self, f: &mut ::std::fmt::Formatter<'_>) -> ::std::fmt::Result {
                f.pad($crate::Say::said(self).as_str())
            }
        }
    )*};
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::stable_hash::hash_of;

    #[test]
    fn a_phrase_keeps_its_template_and_values() {
        let phrase = phrase!("{1} takes {0} from {1}.", "{1} from", phrase!("client {0}", 'A'));
        assert_eq!(phrase.to_string(), "client A takes {1} from from client A.");
        assert_eq!(phrase.template(), Some("{1} takes {0} from {1}."));
        assert_eq!(phrase.values()[1].template(), Some("client {0}"));
    }

    #[test]
    fn a_count_chooses_its_form() {
        let text = |nodes: u8, clients: u8| {
            phrase!("{0|node is|nodes are} up, {1|client|clients}.", nodes, clients)
        };
        assert_eq!(text(1, 0), "1 node is up, 0 clients.");
        assert_eq!(text(11, 1), "11 nodes are up, 1 client.");
        assert_eq!(Phrase::filled("{0|a} {0|{0|b} {0|".into(), vec!["2".into()]), "{0|a} 2 b {0|");
    }

    #[test]
    fn a_list_keeps_its_members_apart() {
        for list in
            [Phrase::list(&["a, b", "c"]), Phrase::join(vec!["a, b".into(), "c".into()], ", ")]
        {
            assert_eq!(list, "a, b, c");
            assert_eq!(list.values(), ["a, b", "c"]);
        }
        assert!(Phrase::list(&[""; 0]).is_empty() && Phrase::join(Vec::new(), ", ").is_empty());
    }

    #[test]
    fn a_piece_of_the_english_is_the_part_that_made_it() {
        let whole = Phrase::join(vec![phrase!("ballot {0}", 1), "open".into()], " · ");
        assert_eq!(whole.part("ballot 1").template(), Some("ballot {0}"));
        assert_eq!(whole.part("ballot").template(), None);
    }

    /// Nodes hold the phrases of their failures, and stored links hold the hashes of nodes.
    #[test]
    fn a_phrase_hashes_as_its_english_does() {
        assert_eq!(hash_of(&phrase!("term {0}", 2)), hash_of("term 2"));
    }
}
