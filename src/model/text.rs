//! Texts for people in views.
//!
//! A view marks each such field with one of this module's serialisers:
//! `#[serde(serialize_with = "text::one")]`. The field is serialised as its English string, or, for a page
//! that translates, as a phrase with its values. An unmarked field is notation or a user's data.

use std::cell::Cell;

use serde::ser::{Serialize, SerializeStruct, Serializer};
use stdx::{Phrase, worded, wording};

use super::view::Field;

/// The template of a name with its value.
const FIELD: &str = "{0} {1}";
/// The template of a client's key or request.
pub(crate) const KEY: &str = "{0}";
/// Python source code writes lists as plain strings with these separators, the outer one first.
const SEPARATORS: [&str; 2] = [" · ", ", "];

thread_local! {
    static AS_PHRASES: Cell<bool> = const { Cell::new(false) };
}

/// Chooses between phrases and English strings for all views that this thread serialises.
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) fn serialise_as_phrases(as_phrases: bool) {
    AS_PHRASES.set(as_phrases);
}

/// A text for people. `Text` in `www/i18n/messages.js` is its form as a phrase.
#[derive(Clone, Copy)]
pub(crate) struct Text<'a> {
    english: &'a str,
    /// True for a name of the protocol, which is translated even if a client's key is spelled alike.
    is_name: bool,
    /// The text that this one shortens.
    full: Option<&'a str>,
}

impl<'a> Text<'a> {
    pub fn new(english: &'a str) -> Self {
        Text { english, is_name: false, full: None }
    }

    fn name(english: &'a str) -> Self {
        Text { is_name: true, ..Text::new(english) }
    }
}

impl Serialize for Text<'_> {
    #[inline(never)]
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Text { english, mut is_name, full } = *self;
        if !AS_PHRASES.get() || english.bytes().all(|byte| byte.is_ascii_digit()) {
            return serializer.serialize_str(english);
        }
        let mut phrase = serializer.serialize_struct("Text", 5)?;
        phrase.serialize_field("english", &english)?;
        let (parts, mut values) = (wording::of(english), Vec::new());
        match parts.split_first() {
            // With the template `{0}`, the value is the text itself, and the recursion would not end.
            Some((template, own)) if own.iter().any(|it| it.len() >= english.len()) => {
                is_name &= template != KEY;
            }
            Some((template, own)) => {
                phrase.serialize_field("template", template)?;
                for value in own {
                    let is_name = values.is_empty() && template == FIELD;
                    values.push(Text { is_name, ..Text::new(value) });
                }
            }
            None => {
                for separator in SEPARATORS {
                    let mut rest = english;
                    while let Some((member, others)) = rest.split_once(separator) {
                        values.push(Text::new(member));
                        rest = others;
                    }
                    if !values.is_empty() {
                        values.push(Text::new(rest));
                        phrase.serialize_field("separator", &separator)?;
                        break;
                    }
                }
            }
        }
        if !values.is_empty() {
            phrase.serialize_field("values", &values)?;
        }
        if is_name {
            phrase.serialize_field("isName", &true)?;
        }
        if let Some(full) = full {
            phrase.serialize_field("full", &Text::new(full))?;
        }
        phrase.end()
    }
}

/// A piece or an abbreviation of a text. Having no template, it is translated by way of the full text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Excerpt {
    pub text: String,
    full: String,
}

impl Excerpt {
    #[inline(never)]
    pub fn new(text: &str, full: &str) -> Self {
        Excerpt { text: text.to_owned(), full: full.to_owned() }
    }
}

impl Serialize for Excerpt {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        Text { full: Some(&self.full), ..Text::new(&self.text) }.serialize(serializer)
    }
}

/// Marks a client's key or request, which may be spelled like a name or a phrase of the protocol.
pub(crate) fn key(key: &str) -> String {
    worded!("{0}", key)
}

/// A text that no released type holds. Only its plain strings are looked up in the side table.
#[inline(never)]
pub(crate) fn phrase<S: Serializer>(phrase: &Phrase, serializer: S) -> Result<S::Ok, S::Error> {
    let english = phrase.to_text();
    if !AS_PHRASES.get() || matches!(phrase, Phrase::Plain(_)) {
        return one(&english, serializer);
    }
    let mut text = serializer.serialize_struct("Text", 2)?;
    text.serialize_field("english", &&*english)?;
    text.serialize_field("phrase", phrase)?;
    text.end()
}

/// A text, which may be a client's key or value.
#[inline(never)]
pub(crate) fn one<S: Serializer>(text: &str, serializer: S) -> Result<S::Ok, S::Error> {
    Text::new(text).serialize(serializer)
}

/// A text that is never just a client's key or value, such as a role.
#[inline(never)]
pub(crate) fn name<S: Serializer>(text: &str, serializer: S) -> Result<S::Ok, S::Error> {
    Text::name(text).serialize(serializer)
}

pub(crate) fn optional<S: Serializer>(
    text: &Option<impl AsRef<str>>,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    text.as_ref().map(|text| Text::new(text.as_ref())).serialize(serializer)
}

pub(crate) fn each<S: Serializer>(texts: &[String], serializer: S) -> Result<S::Ok, S::Error> {
    list(texts, Text::new(""), serializer)
}

/// A list of texts as in [`name`].
pub(crate) fn names<S: Serializer>(texts: &[String], serializer: S) -> Result<S::Ok, S::Error> {
    list(texts, Text::name(""), serializer)
}

/// A text, followed by its shorter forms.
pub(crate) fn forms<S: Serializer>(texts: &[String], serializer: S) -> Result<S::Ok, S::Error> {
    list(texts, Text { full: texts.first().map(String::as_str), ..Text::new("") }, serializer)
}

#[inline(never)]
fn list<S: Serializer>(texts: &[String], like: Text<'_>, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_seq(texts.iter().map(|english| Text {
        english,
        full: like.full.filter(|full| full != english),
        ..like
    }))
}

/// The fields of a node or a message.
#[inline(never)]
pub(crate) fn fields<S: Serializer>(fields: &[Field], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_seq(
        fields.iter().map(|it| Named { name: Text::name(&it.name), value: Text::new(&it.value) }),
    )
}

/// Clients' keys with their values. A protocol may add to a key, as in “lock x”.
pub(crate) fn data<S: Serializer>(fields: &[Field], serializer: S) -> Result<S::Ok, S::Error> {
    serializer
        .collect_seq(fields.iter().map(|it| Named { name: Text::new(&it.name), value: &it.value }))
}

#[derive(serde::Serialize)]
struct Named<'a, V> {
    name: Text<'a>,
    value: V,
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::model::picture::Journey;
    use crate::model::view::NodeView;

    fn as_phrases(view: impl Serialize) -> Value {
        serialise_as_phrases(true);
        let value = json!(view);
        serialise_as_phrases(false);
        value
    }

    #[test]
    fn a_marked_field_is_a_phrase_only_on_request() {
        wording::record();
        let data = vec![Field::new(worded!("lock {0}", "x"), "leader")];
        let view = NodeView { role: "leader", data, ..NodeView::default() };
        let phrased = as_phrases(&view);
        assert_eq!(phrased["role"], json!({"english": "leader", "isName": true}));
        let name =
            json!({"english": "lock x", "template": "lock {0}", "values": [{"english": "x"}]});
        assert_eq!(phrased["data"], json!([{"name": name, "value": "leader"}]));
        assert_eq!(json!(view)["role"], "leader");
        assert_eq!(json!(view)["data"], json!([{"name": "lock x", "value": "leader"}]));
    }

    #[test]
    fn a_phrase_bypasses_the_side_table() {
        wording::record();
        let view = Journey { note: stdx::phrase!("lost before {0}", "n2"), ..Journey::default() };
        let phrase = json!({"template": "lost before {0}", "values": ["n2"]});
        assert_eq!(
            as_phrases(&view)["note"],
            json!({"english": "lost before n2", "phrase": phrase})
        );
        assert_eq!(json!(view)["note"], "lost before n2");
        assert!(wording::of("lost before n2").is_empty());
    }

    #[test]
    fn a_key_is_no_name() {
        wording::record();
        assert_eq!(as_phrases(Text::name(&key("term"))), json!({"english": "term"}));
    }

    #[test]
    fn an_excerpt_carries_its_full_text_and_a_list_its_members() {
        let full = json!({"english": "1 · lost", "separator": " · ", "values": ["1", {"english": "lost"}]});
        assert_eq!(
            as_phrases(Excerpt::new("lost", "1 · lost")),
            json!({"english": "lost", "full": full})
        );
    }
}
