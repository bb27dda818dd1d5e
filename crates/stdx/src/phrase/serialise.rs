//! A phrase is serialised as its English string, or with its parts for a page that translates.

use std::cell::Cell;

use serde::ser::SerializeStruct;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::{FIELD, Form, Phrase};
use crate::wording;

/// Python source code writes lists as plain strings with these separators, the outer one first.
const SEPARATORS: [&str; 2] = [" · ", ", "];

thread_local! {
    // A derived `Serialize` cannot pass an option on to its fields.
    static WITH_PARTS: Cell<bool> = const { Cell::new(false) };
}

/// Chooses whether this thread serialises phrases with their parts. `Phrase` in `www/i18n/phrase.js`
/// describes that form. Returns the former choice.
pub fn serialise_with_parts(with_parts: bool) -> bool {
    WITH_PARTS.replace(with_parts)
}

/// A phrase, with what its place in a view says about it.
#[derive(Clone, Copy)]
pub struct Marked<'a> {
    /// The phrase.
    pub phrase: &'a Phrase,
    /// True for a name of the protocol, which is translated even if a client's key is spelled alike.
    pub is_name: bool,
    /// The text that this one shortens.
    pub full: Option<&'a Phrase>,
}

impl<'a> Marked<'a> {
    /// A phrase without marks.
    pub fn new(phrase: &'a Phrase) -> Self {
        Marked { phrase, is_name: false, full: None }
    }
}

/// The separator and the members of a plain string that is a list.
fn split(text: &str) -> Option<(&'static str, Vec<Phrase>)> {
    SEPARATORS.into_iter().find_map(|separator| {
        let (mut members, mut rest) = (Vec::new(), text);
        while let Some((member, others)) = rest.split_once(separator) {
            members.push(member.into());
            rest = others;
        }
        (!members.is_empty()).then(|| {
            members.push(rest.into());
            (separator, members)
        })
    })
}

impl Serialize for Marked<'_> {
    #[inline(never)]
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Marked { phrase, is_name, full } = *self;
        let (english, mut values) = (phrase.as_str(), phrase.values());
        let form =
            if let Phrase::Composed(composed) = phrase { Some(&composed.form) } else { None };
        let is_number = || english.bytes().all(|byte| byte.is_ascii_digit());
        if !WITH_PARTS.get() || is_number() || matches!(form, Some(Form::Data)) {
            return serializer.serialize_str(english);
        }
        if let (Some(Form::Excerpt), [own, full]) = (form, values) {
            return Marked { phrase: own, is_name, full: Some(full) }.serialize(serializer);
        }
        let mut fields = serializer.serialize_struct("Phrase", 5)?;
        fields.serialize_field("english", &english)?;
        let plain_list = if form.is_none() { split(english) } else { None };
        match (form, &plain_list) {
            (Some(Form::Template(it)), _) => {
                fields.serialize_field("template", &&*wording::plural(it))?
            }
            (Some(Form::Field), _) => fields.serialize_field("template", FIELD)?,
            (Some(Form::List(separator)), _) => fields.serialize_field("separator", separator)?,
            (_, Some((separator, members))) => {
                fields.serialize_field("separator", separator)?;
                values = members;
            }
            _ => {}
        }
        if !values.is_empty() {
            let mut values: Vec<Marked<'_>> = values.iter().map(Marked::new).collect();
            values[0].is_name = matches!(form, Some(Form::Field));
            fields.serialize_field("values", &values)?;
        }
        if is_name {
            fields.serialize_field("isName", &true)?;
        }
        if let Some(full) = full {
            fields.serialize_field("full", full)?;
        }
        fields.end()
    }
}

impl Serialize for Phrase {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        Marked::new(self).serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Phrase {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        String::deserialize(deserializer).map(Phrase::Plain)
    }
}

/// A phrase with its parts, which the page translates where it shows it.
#[cfg(feature = "typescript")]
#[derive(ts_rs::TS)]
#[ts(rename = "Phrase", type = "string | { english: string }")]
pub struct Untranslated;

/// The page translates the answers of a run before it reads them, so their types have strings. The answers of
/// workers declare their fields as [`Untranslated`].
#[cfg(feature = "typescript")]
impl ts_rs::TS for Phrase {
    type WithoutGenerics = Self;
    type OptionInnerType = Self;

    fn name(_: &ts_rs::Config) -> String {
        "string".to_owned()
    }

    fn inline(config: &ts_rs::Config) -> String {
        Self::name(config)
    }
}
