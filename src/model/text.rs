//! Serialisers for fields of views whose text needs special treatment in translation, used as
//! `#[serde(serialize_with = "text::name")]`. Any other user-visible field is just a [`Phrase`].

use serde::ser::{Serialize, Serializer};
use stdx::{Marked, Phrase, Say};

use super::view::Field;

fn as_name(phrase: &Phrase) -> Marked<'_> {
    Marked { is_name: true, ..Marked::new(phrase) }
}

/// Serialises a text marked as a name, such as a role, so that it is never taken for a client's key or value.
#[inline(never)]
pub fn name<S: Serializer>(text: &dyn Say, serializer: S) -> Result<S::Ok, S::Error> {
    as_name(&text.said()).serialize(serializer)
}

/// A list of texts as in [`name`].
pub(crate) fn names<S: Serializer>(texts: &[Phrase], serializer: S) -> Result<S::Ok, S::Error> {
    list(texts, true, None, serializer)
}

/// Serialises a list that holds a full text followed by its shorter forms.
pub(crate) fn forms<S: Serializer>(texts: &[Phrase], serializer: S) -> Result<S::Ok, S::Error> {
    list(texts, false, texts.first(), serializer)
}

#[inline(never)]
fn list<S: Serializer>(
    texts: &[Phrase],
    is_name: bool,
    full: Option<&Phrase>,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    let marked = |phrase| Marked { phrase, is_name, full: full.filter(|full| *full != phrase) };
    serializer.collect_seq(texts.iter().map(marked))
}

/// The fields of a node or a message.
#[inline(never)]
pub fn fields<S: Serializer>(fields: &[Field], serializer: S) -> Result<S::Ok, S::Error> {
    serializer
        .collect_seq(fields.iter().map(|it| Named { name: as_name(&it.name), value: &it.value }))
}

/// Serialises clients' keys with their values. A protocol may add words to a key, as in “lock x”.
pub fn data<S: Serializer>(fields: &[Field], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_seq(
        fields.iter().map(|it| Named { name: Marked::new(&it.name), value: it.value.as_str() }),
    )
}

/// Fields whose names and values are all written alike in every language.
pub fn literal<S: Serializer>(fields: &[Field], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_seq(
        fields.iter().map(|it| Named { name: it.name.as_str(), value: it.value.as_str() }),
    )
}

#[derive(serde::Serialize)]
struct Named<N, V> {
    name: N,
    value: V,
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};
    use stdx::phrase;

    use super::*;
    use crate::model::view::NodeView;

    fn with_parts(view: impl Serialize) -> Value {
        stdx::serialise_with_parts(true);
        let value = json!(view);
        stdx::serialise_with_parts(false);
        value
    }

    #[test]
    fn a_phrase_has_its_parts_only_on_request() {
        let data = vec![Field::new(phrase!("lock {0}", "x"), "leader")];
        let view = NodeView { role: "leader", data, ..NodeView::default() };
        let phrased = with_parts(&view);
        assert_eq!(phrased["role"], json!({"english": "leader", "isName": true}));
        let name =
            json!({"english": "lock x", "template": "lock {0}", "values": [{"english": "x"}]});
        assert_eq!(phrased["data"], json!([{"name": name, "value": "leader"}]));
        assert_eq!(json!(view)["role"], "leader");
        assert_eq!(json!(view)["data"], json!([{"name": "lock x", "value": "leader"}]));
    }

    #[test]
    fn the_template_of_a_count_is_its_plural() {
        let parts = json!({"english": "1 node", "template": "{0} nodes", "values": ["1"]});
        assert_eq!(with_parts(phrase!("{0|node|nodes}", 1)), parts);
    }

    #[test]
    fn data_is_a_bare_string_even_in_the_place_of_a_name() {
        assert_eq!(with_parts(as_name(&Phrase::data("term"))), "term");
    }

    #[test]
    fn an_excerpt_carries_its_full_text_and_a_list_its_members() {
        let full = json!({"english": "1 · lost", "separator": " · ", "values": ["1", {"english": "lost"}]});
        let excerpt = Phrase::from("1 · lost").excerpt("lost");
        assert_eq!(with_parts(excerpt), json!({"english": "lost", "full": full}));
    }
}
