//! The client operations that protocols can support, and their results.

use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

use serde::Serialize;
use stdx::{Phrase, Say, phrase};

/// A key or a value: short text, shared rather than copied.
pub type Text = Arc<str>;

/// The longest key or value, in bytes.
pub const TEXT_BYTES_MAX: usize = 32;

/// A kind of operation: its keyword and the names of its arguments, in order. Usage texts such as `put KEY
/// VALUE` are generated from it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct OperationKind {
    /// The word in scenarios.
    pub name: &'static str,
    /// The names of the arguments after the keyword: `key`, `value`, `amount` and so on.
    pub parts: &'static [&'static str],
}

/// Declares an `OperationKind` constant and an `Operation` variant for each operation, in the order of their
/// numbers in links, so that keyword, number and variant stay consistent.
macro_rules! operations {
    ($($constant:ident $variant:ident $name:literal
        { $($(#[$field_doc:meta])* $field:ident: $type:ty,)* } $doc:literal;)*) => {
        $(#[doc = $doc]
        pub const $constant: OperationKind =
            OperationKind { name: $name, parts: &[$(stringify!($field)),*] };)*

        /// All kinds of operation, in the order of their numbers. Append only.
        pub const OPERATION_KINDS: &[OperationKind] = &[$($constant),*];

        /// One operation of a client.
        #[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Operation {
            $(#[doc = $doc] $variant { $($(#[$field_doc])* $field: $type,)* },)*
        }

        impl Operation {
            /// Its kind.
            pub fn kind(&self) -> OperationKind {
                match self {
                    $(Operation::$variant { .. } => $constant,)*
                }
            }

            /// The values of its parts, in the order of [`OperationKind::parts`].
            pub fn parts(&self) -> Vec<String> {
                let parts: &[&dyn std::fmt::Display] = match self {
                    $(Operation::$variant { $($field),* } => &[$($field),*],)*
                };
                parts.iter().map(ToString::to_string).collect()
            }

            /// Builds an operation from its keyword and arguments; `None` if the arguments do not fit the
            /// keyword.
            fn from_words(words: &[&str]) -> Option<Self> {
                let (name, parts) = words.split_first()?;
                match *name {
                    $($name => match parts {
                        [$($field),*] => {
                            Some(Operation::$variant { $($field: <$type as Part>::read($field)?),* })
                        }
                        _ => None,
                    },)*
                    _ => None,
                }
            }
        }
    };
}

operations! {
    GET Get "get" {
        /// The key read.
        key: Text,
    } "Reads the value of a key.";
    PUT Put "put" {
        /// The key written.
        key: Text,
        /// Its new value.
        value: Text,
    } "Sets the value of a key.";
    APPEND Append "append" {
        /// The key written.
        key: Text,
        /// The text added.
        value: Text,
    } "Adds text to the end of a value; not idempotent, so a duplicate shows.";
    CAS Cas "cas" {
        /// The key written.
        key: Text,
        /// The value that must be there.
        expected: Text,
        /// Its new value.
        value: Text,
    } "Sets a value only where the present one is the expected one.";
    DELETE Delete "delete" {
        /// The key to delete.
        key: Text,
    } "Removes a key and its value.";
    ENQUEUE Enqueue "enqueue" {
        /// The queue to add the item to.
        queue: Text,
        /// The item added at the end.
        value: Text,
    } "Adds an item at the end of a queue.";
    DEQUEUE Dequeue "dequeue" {
        /// The queue to take an item from.
        queue: Text,
    } "Takes the first item of a queue.";
    LOCK Lock "lock" {
        /// The file locked.
        file: Text,
    } "Takes the lock of a file, unless another client has it.";
    UNLOCK Unlock "unlock" {
        /// The file unlocked.
        file: Text,
    } "Gives the lock of a file back; only its holder can.";
    TRANSFER Transfer "transfer" {
        /// The account that pays.
        payer: Text,
        /// The account that is paid.
        payee: Text,
        /// The amount, in whole units.
        amount: u32,
    } "Moves money from one account to another, unless the payer has too little.";
    PROPOSE Propose "propose" {
        /// The value proposed.
        value: Text,
    } "Proposes a value and waits for the one that is chosen.";
    STAMP Stamp "stamp" {
        /// The key written.
        key: Text,
    } "Sets a key to the time on the clock: not a function of the state alone.";
}

impl OperationKind {
    /// The index of this kind in [`OPERATION_KINDS`].
    pub fn number(&self) -> u8 {
        // The search cannot fail, because one macro declares both the kinds and the list.
        OPERATION_KINDS.iter().position(|kind| kind == self).unwrap_or_default() as u8
    }

    /// The usage text of this kind of operation, such as `put KEY VALUE`.
    pub fn form(&self) -> String {
        let mut form = self.name.to_owned();
        for part in self.parts {
            form.push(' ');
            form.push_str(&part.to_ascii_uppercase());
        }
        form
    }
}

/// A type that an argument of an operation can have.
trait Part: Sized {
    fn read(word: &str) -> Option<Self>;
}

impl Part for Text {
    fn read(word: &str) -> Option<Self> {
        Some(Arc::from(word))
    }
}

impl Part for u32 {
    fn read(word: &str) -> Option<Self> {
        word.parse().ok().filter(|amount| *amount <= AMOUNT_MAX)
    }
}

/// The most that one transfer moves, so that sums over all accounts stay far from any overflow.
pub const AMOUNT_MAX: u32 = 1_000_000;

/// The operations of the commit protocols, whose keys are accounts and whose values are amounts.
pub const BANK_OPERATIONS: &[OperationKind] = &[GET, PUT, TRANSFER];

impl Operation {
    /// True if the operation leaves the store as it is.
    pub fn is_read(&self) -> bool {
        matches!(self, Operation::Get { .. })
    }

    /// Its subject: the key, queue, file, paying account or proposed value.
    pub fn key(&self) -> &Text {
        match self {
            Operation::Get { key }
            | Operation::Put { key, .. }
            | Operation::Append { key, .. }
            | Operation::Cas { key, .. }
            | Operation::Delete { key }
            | Operation::Stamp { key } => key,
            Operation::Enqueue { queue, .. } | Operation::Dequeue { queue } => queue,
            Operation::Lock { file } | Operation::Unlock { file } => file,
            Operation::Transfer { payer, .. } => payer,
            Operation::Propose { value } => value,
        }
    }

    /// A compact label for the operation, such as `x=5`.
    pub fn brief(&self) -> Phrase {
        match self {
            Operation::Get { key } => format!("{key}?").into(),
            Operation::Put { key, value } => format!("{key}={value}").into(),
            Operation::Append { key, value } => format!("{key}+{value}").into(),
            Operation::Cas { key, expected, value } => format!("{key}:{expected}→{value}").into(),
            Operation::Delete { key } => format!("{key}=∅").into(),
            Operation::Enqueue { queue, value } => format!("{queue}←{value}").into(),
            Operation::Dequeue { queue } => format!("{queue}→").into(),
            Operation::Transfer { payer, payee, amount } => {
                format!("{payer}→{payee} {amount}").into()
            }
            Operation::Propose { value } => value.said(),
            Operation::Stamp { key } => phrase!("{0}=now", key),
            Operation::Lock { .. } | Operation::Unlock { .. } => self.said(),
        }
    }

    /// The value in [`Self::brief`], if the operation writes one to a key or a queue.
    pub fn brief_value(&self) -> Option<&str> {
        match self {
            Operation::Put { value, .. }
            | Operation::Append { value, .. }
            | Operation::Cas { value, .. }
            | Operation::Enqueue { value, .. } => Some(value),
            Operation::Delete { .. } => Some("∅"),
            _ => None,
        }
    }

    /// Reads an operation from its words, such as `put x 5`.
    ///
    /// # Errors
    /// Says what was expected, for showing to the person who wrote it.
    pub fn parse(words: &[&str]) -> Result<Self, Phrase> {
        for word in words.iter().skip(1) {
            if word.is_empty() {
                return Err("a key or value of at least one character".into());
            }
            if word.starts_with('#') {
                return Err("a key or value that does not begin with `#`".into());
            }
            if *word == "to" {
                return Err(
                    "a key or value other than `to`, which names the request's receiver".into()
                );
            }
            if word.len() > TEXT_BYTES_MAX {
                return Err(phrase!("at most {0} bytes in a key or value", TEXT_BYTES_MAX));
            }
        }
        Operation::from_words(words).ok_or_else(|| {
            let name = words.first().copied().unwrap_or_default();
            match OPERATION_KINDS.iter().find(|kind| kind.name == name) {
                Some(kind) if kind.parts.contains(&"amount") => {
                    phrase!("{0}, the amount at most {1}", kind.form(), AMOUNT_MAX)
                }
                Some(kind) => kind.form().into(),
                None => {
                    let forms: Vec<String> =
                        OPERATION_KINDS.iter().map(|kind| kind.form()).collect();
                    forms.join(", ").into()
                }
            }
        })
    }
}

impl fmt::Display for Operation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.kind().name)?;
        for part in self.parts() {
            write!(f, " {part}")?;
        }
        Ok(())
    }
}

stdx::said_as_printed!(Operation);

/// The result of an operation.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outcome {
    /// A write took effect.
    Done,
    /// A read found this value.
    Found(Text),
    /// A read found no value.
    Absent,
    /// A compare-and-set found what it expected and wrote.
    Swapped,
    /// A compare-and-set found something else and wrote nothing.
    NotSwapped,
    /// A lock is held by another client, or an account holds too little: nothing changed.
    Refused,
    /// A transaction was aborted: nothing changed.
    Aborted,
    /// A read found several concurrent values, each written without knowledge of the others.
    Siblings(Vec<Text>),
}

/// Hashes the variant's index and its content, as a derived implementation would.
impl Hash for Outcome {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let (place, value) = match self {
            Outcome::Done => (0, None),
            Outcome::Found(value) => (1, Some(value.clone())),
            Outcome::Absent => (2, None),
            Outcome::Swapped => (3, None),
            Outcome::NotSwapped => (4, None),
            Outcome::Refused => (5, None),
            Outcome::Aborted => (6, None),
            // Hashed like `Found` with the values as one text, because fingerprints in stored links depend on
            // that.
            Outcome::Siblings(_) => (1, Some(Text::from(self.to_string()))),
        };
        state.write_isize(place);
        value.into_iter().for_each(|value| value.hash(state));
    }
}

impl fmt::Display for Outcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Outcome::Done => f.write_str("ok"),
            Outcome::Found(value) => f.write_str(value),
            Outcome::Absent => f.write_str("absent"),
            Outcome::Swapped => f.write_str("swapped"),
            Outcome::NotSwapped => f.write_str("not-swapped"),
            Outcome::Refused => f.write_str("refused"),
            Outcome::Aborted => f.write_str("aborted"),
            Outcome::Siblings(values) => f.write_str(&values.join("|")),
        }
    }
}

stdx::said_as_printed!(Outcome);

#[cfg(test)]
mod tests {
    use super::*;
    use stdx::stable_hash::hash_of;

    /// The form that an outcome had when its hash was derived.
    #[derive(Hash)]
    #[expect(dead_code, reason = "only the places of the variants matter")]
    enum Derived {
        Done,
        Found(Text),
        Absent,
        Swapped,
        NotSwapped,
        Refused,
        Aborted,
    }

    #[test]
    fn outcomes_hash_as_they_always_did() {
        let found = |value: &str| hash_of(&Derived::Found(value.into()));
        assert_eq!(hash_of(&Outcome::Found("5".into())), found("5"));
        assert_eq!(hash_of(&Outcome::Aborted), hash_of(&Derived::Aborted));
        assert_eq!(hash_of(&Outcome::Siblings(vec!["a".into(), "b".into()])), found("a|b"));
    }
}
