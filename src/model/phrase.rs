//! The released path of the translatable message, which `stdx` defines.

pub use stdx::{Phrase, Say};

/// The shape of [`Phrase`] for the page's type declarations: `ts-rs` cannot describe another crate's type.
#[cfg(test)]
pub(crate) mod declared {
    /// A sentence or word, or something that is written the same in every language.
    #[derive(ts_rs::TS)]
    #[ts(untagged)]
    #[expect(dead_code, reason = "only its declaration is used")]
    pub(crate) enum Phrase {
        Plain(String),
        Sentence {
            /// The English sentence with numbered holes.
            template: String,
            /// The values in the holes, by their numbers.
            values: Vec<Phrase>,
            /// The key of the translation, if a count of one made `template` singular.
            #[ts(optional)]
            plural: Option<String>,
        },
    }
}

#[cfg(test)]
mod tests {
    use stdx::phrase;

    #[test]
    fn a_phrase_is_serialised_as_it_is_declared() {
        let phrase = phrase!("{1} takes {0} from {1}.", 3, phrase!("client {0}", 'A'));
        let parts = serde_json::json!({
            "template": "{1} takes {0} from {1}.",
            "values": ["3", { "template": "client {0}", "values": ["A"] }],
        });
        assert_eq!(serde_json::to_value(&phrase).unwrap(), parts);
        let singular =
            serde_json::json!({ "template": "{0} node", "values": ["1"], "plural": "{0} nodes" });
        assert_eq!(serde_json::to_value(phrase!("{0|node|nodes}", 1)).unwrap(), singular);
    }
}
